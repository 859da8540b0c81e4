// Invariant: wherever the change is interrupted, every log keeps its valid records, only a log with all committed records can win an
// election, and each new record has an epoch of its own, which a majority has entered.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { metadataLogFilesAt, readStoredLog, type MetadataLogFiles } from '../../../../../src/kafka/kraft/quorum/live/metadata-log.js';
import { writeVoterEndpoints } from '../../../../../src/kafka/kraft/quorum/live/voter-endpoints.js';
import type { MetadataLogLocation, VoterEndpointChange } from '../../../../../src/model/membership.js';
import { buildBatch, encodeContent } from '../../../../../src/wire/kafka-4/batch-builder.js';
import { encodeVotersBatch, scanMetadataSegment, type Voter } from '../../../../../src/wire/kafka-4/metadata-segment.js';
import { AT } from '../../../../../src/wire/kafka-4/raw-batch.js';
import { SHELLS, TestHost } from '../../../../support/fakes/test-shells.js';
import { Random } from '../../../../world/random.js';

const IDS = [0, 1, 2];
const segmentAt = (offset: number): string => `${String(offset).padStart(20, '0')}.log`;
const snapshotAt = (offset: number): string => `${String(offset).padStart(20, '0')}-0000000001.checkpoint`;
const SEGMENT = segmentAt(0);
const directoryIdOf = (id: number): string => Buffer.alloc(16, id).toString('base64url');
const votersAt = (site: string): readonly Voter[] =>
  IDS.map((id) => ({
    id,
    directoryId: directoryIdOf(id),
    endpoints: [{ listener: 'CONTROLLER', host: `${site}${id}`, port: 9095 }],
    kraftVersions: { min: 0, max: 1 },
  }));
const FIRST_BATCH = encodeVotersBatch(votersAt('old'), 0, 1, 0);

const controllerOf = (id: number): VoterEndpointChange['controllers'][number] => ({
  host: String(id),
  component: 'controller',
  base: '',
  dir: '',
  id,
  directoryId: directoryIdOf(id),
  address: `new${id}`,
  port: 9095,
});
const changeOf = (ids: readonly number[]): VoterEndpointChange => ({ controllers: ids.map(controllerOf), brokers: [] });

function batches(from: number, count: number, epoch: number): readonly Buffer[] {
  return Array.from({ length: count }, (_, i) => {
    const batch = buildBatch([{ offset: from + i, time: 0, content: encodeContent({ key: null, value: Buffer.of(epoch) }) }]);
    batch.writeInt32BE(epoch, AT.epoch);
    return batch;
  });
}

type Disk = Record<string, Buffer>;

/** Hosts are named by their index. @param writes how many writes succeed */
function filesOn(disks: readonly Disk[], writes = Infinity): (location: MetadataLogLocation) => MetadataLogFiles {
  let left = writes;
  return ({ host }) => {
    const disk = disks[Number(host)] ?? {};
    const read = (name: string): Buffer => disk[name] ?? Buffer.of();
    const write = (name: string, bytes: Buffer): Promise<unknown> =>
      left-- > 0 ? Promise.resolve((disk[name] = bytes)) : Promise.reject(new Error('killed'));
    return {
      list: () => Promise.resolve(Object.keys(disk)),
      read: (name) => Promise.resolve(read(name)),
      fence: (_log, leaderEpoch) => write('quorum-state', Buffer.from(JSON.stringify({ leaderEpoch }))),
      forgetLeader: (leaderEpoch) => write('quorum-state', Buffer.from(JSON.stringify({ leaderEpoch }))),
      append: ({ lastSegment: { name, validBytes } }, batch) => write(name, Buffer.concat([read(name).subarray(0, validBytes), batch])),
    };
  };
}

it('keeps the invariant on random logs, with any majority and any interruption', async () => {
  for (let seed = 0; seed < 100; seed++) {
    const random = new Random(seed);
    const common = [FIRST_BATCH, ...batches(1, random.between(0, 4), 1)];
    const committed = [...common, ...batches(common.length, random.between(1, 4), 2)];
    // A deposed leader can have the highest offset.
    const deposed = random.between(0, 2);
    const logs = IDS.map((id) =>
      Buffer.concat(
        id === deposed
          ? [...common, ...batches(common.length, random.between(0, 12), 1)]
          : [...committed, ...batches(committed.length, random.between(0, 3), 2)],
      ),
    );
    const tornEnd = (): Buffer => random.pick([FIRST_BATCH, Buffer.alloc(99)]).subarray(0, random.between(0, 99));
    const disks = logs.map((log): Disk => ({ [SEGMENT]: Buffer.concat([log, tornEnd()]) }));
    const startsWith = (id: number, prefix: Buffer): boolean => disks[id]?.[SEGMENT]?.indexOf(prefix) === 0;
    const readAll = () => Promise.all(IDS.map((id) => readStoredLog(filesOn(disks)(controllerOf(id)))));
    for (const isLast of [false, false, true]) {
      const absent = isLast ? null : random.between(0, 3);
      await writeVoterEndpoints(
        changeOf(IDS.filter((id) => id !== absent)),
        filesOn(disks, isLast ? Infinity : random.between(0, 6)),
        0,
      ).catch((error: unknown) => expect(error).toEqual(new Error('killed')));
      expect(
        logs.every((log, id) => startsWith(id, log)),
        `seed ${seed}`,
      ).toBe(true);
      const stored = await readAll();
      for (const [id, { end }] of stored.entries()) {
        const votes = stored.filter((voter) => (end.epoch - voter.end.epoch || end.offset - voter.end.offset) >= 0).length;
        expect(votes < 2 || startsWith(id, Buffer.concat(committed)), `seed ${seed}`).toBe(true);
      }
      for (const { end } of stored.filter((log) => log.end.epoch > 2)) {
        expect(stored.filter(({ epoch }) => epoch >= end.epoch).length, `seed ${seed}`).toBeGreaterThan(1);
        expect(
          stored.filter((log) => log.end.epoch === end.epoch),
          `seed ${seed}`,
        ).toHaveLength(1);
      }
    }
    for (const { voters } of await readAll()) expect(voters).toEqual(votersAt('new'));
    expect(await writeVoterEndpoints(changeOf(IDS), filesOn(disks, 0), 0)).toBe(false);
  }
});

it('stops reading a segment at a damaged batch', () => {
  const random = new Random(1);
  for (let at = AT.magic; at < FIRST_BATCH.length; at++) {
    const damaged = encodeVotersBatch(votersAt('new'), 1, 2, 0);
    damaged.writeUInt8(damaged.readUInt8(at) ^ random.between(1, 255), at);
    expect(scanMetadataSegment(Buffer.concat([FIRST_BATCH, damaged, ...batches(2, 1, 2)]))).toEqual({
      validBytes: FIRST_BATCH.length,
      end: { epoch: 1, offset: 1 },
      voters: votersAt('old'),
    });
  }
});

it('takes the voters and the end from the snapshot if the log after it is empty', async () => {
  const files = filesOn([{ [snapshotAt(70)]: FIRST_BATCH, [segmentAt(70)]: Buffer.of() }])(controllerOf(0));
  expect(await readStoredLog(files)).toMatchObject({ end: { epoch: 1, offset: 70 }, voters: votersAt('old') });
});

describe('writes nothing', () => {
  const intact: Disk = { [SEGMENT]: FIRST_BATCH };

  it.each<[string, Disk]>([
    ['has no segment', {}],
    ['records are missing', { ...intact, [segmentAt(5)]: Buffer.of() }],
    ['is corrupt', { [SEGMENT]: Buffer.alloc(99), [segmentAt(1)]: Buffer.of() }],
    ['ends before its newest snapshot', { ...intact, [snapshotAt(9)]: FIRST_BATCH }],
  ])('if the majority needs a damaged log: %s', async (problem, disk) => {
    await expect(writeVoterEndpoints(changeOf([0, 1]), filesOn([intact, disk], 0), 0)).rejects.toThrow(problem);
  });

  it('if the majority needs a disk that is not a voter', async () => {
    const controllers = [controllerOf(0), { ...controllerOf(1), directoryId: directoryIdOf(9) }];
    await expect(writeVoterEndpoints({ controllers, brokers: [] }, filesOn([intact, intact], 0), 0)).rejects.toThrow(
      'controller 1 is missing',
    );
  });

  it('if a broker has committed metadata that the controllers lack', async () => {
    const files = filesOn([intact, intact, { [snapshotAt(9)]: FIRST_BATCH }], 0);
    await expect(writeVoterEndpoints({ ...changeOf([0, 1]), brokers: [controllerOf(2)] }, files, 0)).rejects.toThrow('up to offset 9');
  });
});

it.each(SHELLS)('%s copies the log, and changes it only while it is unchanged and its node is stopped', async (shell) => {
  const host = new TestHost(shell);
  const session = host.session();
  onTestFinished(() => {
    session.close();
    host.remove();
  });
  const dir = join(host.home, '__cluster_metadata-0');
  for (const path of [dir, join(host.base, 'bin')]) mkdirSync(path, { recursive: true });
  const original = Buffer.concat([FIRST_BATCH, Buffer.alloc(7)]);
  writeFileSync(join(dir, SEGMENT), original);
  const files = metadataLogFilesAt(
    { ...controllerOf(0), base: host.base, dir: host.home },
    { session: () => session, signal: new AbortController().signal },
  );
  const log = await readStoredLog(files);
  const batch = encodeVotersBatch(votersAt('new'), 1, 5, 0);

  writeFileSync(join(host.base, 'bin/service.sh'), 'echo state starting');
  await expect(files.fence(log, 5)).rejects.toThrow('controller is not stopped');
  await expect(files.append(log, batch)).rejects.toThrow('controller is not stopped');

  writeFileSync(join(host.base, 'bin/service.sh'), 'echo state stopped');
  await files.forgetLeader(3);
  await files.fence(log, 4);
  await files.forgetLeader(5);
  expect((await readStoredLog(files)).epoch).toBe(5);
  await files.append(log, batch);
  await expect(files.append(log, batch)).rejects.toThrow('has changed since it was read');
  expect(readFileSync(join(dir, SEGMENT))).toEqual(Buffer.concat([FIRST_BATCH, batch]));
  expect(readFileSync(join(host.base, 'run/metadata-log-1-1', SEGMENT))).toEqual(original);
  expect(readdirSync(dir)).toEqual([SEGMENT, 'quorum-state']);
});
