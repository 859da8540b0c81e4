// Transactions and groups of Kafka's Java clients on Kafka 4, with zstd as the broker codec: show, reset, delete and abort.
// @module-tag mvn
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { GroupsResult } from '../../src/flows/groups.js';
import type { GroupDetails } from '../../src/flows/groups/show.js';
import type { CheckReport } from '../../src/model/check.js';
import { CliSandbox, type CliResult, type CliProcess } from '../cli/cli-process.js';
import { waitUntil } from '../support/runner/wait-until.js';

const WORKLOAD = fileURLToPath(new URL('../support/java/GroupsWorkload.java', import.meta.url));
/** A loopback address that no other test uses. */
const ADDRESS = `127.${100 + Math.floor(Math.random() * 100)}.${process.pid % 250}.2`;
const BROKERS = `${ADDRESS}:9092`;
const TIMEOUT_MS = 300_000;
const ODD_NAME = '-billing:eu/ü\n1';

const inventory = (dir: string): string => `cluster: groups
connection: local
access: both
kafka:
  version: 4.4.0
  heap: 256m
  jvmOptions: [-XX:TieredStopAtLevel=1]
  config: { compression.type: zstd, offsets.topic.num.partitions: 5, transaction.state.log.num.partitions: 3, share.coordinator.state.topic.num.partitions: 3 }
controller: { heap: 128m }
hosts: [{ name: n1, address: ${ADDRESS}, roles: [controller, kafka], paths: { home: ${dir}/n1 } }]
topics: [{ name: pay, partitions: 1 }, { name: jobs, partitions: 3 }, { name: txn, partitions: 1 }]
verify: { kafka.transactions: { warnSeconds: 1 } }
`;

describe.skipIf(process.platform !== 'linux')('groups and transactions on Kafka 4', () => {
  let sandbox: CliSandbox;
  let workload: CliProcess | undefined;
  const env = { XDG_CACHE_HOME: process.env['XDG_CACHE_HOME'] ?? `${process.env['HOME'] ?? ''}/.cache`, FAMS_OPS_INVENTORY: 'groups.yaml' };

  const fams = (...args: readonly string[]): Promise<CliResult> => sandbox.start(args, env).ended;
  const resultOf = ({ stdout }: CliResult): unknown => (JSON.parse(stdout) as { readonly result: unknown }).result;
  const show = async (group: string): Promise<GroupDetails> =>
    resultOf(await fams('groups', 'show', '--json', '--', group)) as GroupDetails;
  const verify = async (id: string): Promise<readonly CheckReport[]> =>
    (resultOf(await fams('verify', '--only', id, '--json')) as { readonly checks: readonly CheckReport[] }).checks.filter(
      (one) => one.id === id,
    );

  beforeAll(async () => {
    sandbox = new CliSandbox();
    sandbox.write('groups.yaml', inventory(sandbox.dir));
    // On a busy machine, the checks of the first run may time out.
    await fams('provision');
    const provisioned = await fams('provision');
    expect(provisioned.code, provisioned.stdout + provisioned.stderr).toBe(0);
    workload = sandbox.command([
      'java',
      '-XX:TieredStopAtLevel=1',
      '-Xmx200m',
      '-cp',
      join(sandbox.dir, 'n1/kafka_2.13-4.4.0/libs/*'),
      WORKLOAD,
      BROKERS,
      'stop',
    ]);
    await workload.says('ready');
    await waitUntil('all groups to be assigned', TIMEOUT_MS, async () => {
      const { groups } = resultOf(await fams('groups', '--json')) as GroupsResult;
      const ready = groups.filter(({ topics }) => topics.includes('jobs')).map(({ name }) => name);
      return ['twins', 'modern', 'workers', 'flink'].every((name) => ready.includes(name)) || ready.join();
    });
  });
  afterAll(async () => {
    workload?.child.kill('SIGKILL');
    await fams('destroy', '--data', '--confirm', 'groups');
    sandbox.remove();
  });

  it('passes the round trip with zstd', async () => {
    expect((await verify('kafka.round-trip')).map(({ message }) => message)).toEqual([
      expect.stringContaining('1 record produced to and fetched from'),
    ]);
  });

  it('tails committed records only, with their headers', async () => {
    const { stdout } = await fams('topics', 'tail', 'txn', '-n', '3', '--json');
    const headers = [
      { key: 'reason', value: 'late' },
      { key: 'reason', value: { base64: 'AP8=' } },
      { key: 'empty', value: null },
    ];
    const records = stdout
      .trim()
      .split('\n')
      .map((line): unknown => JSON.parse(line));
    expect(records).toMatchObject([9, 10, 11].map((i) => ({ offset: 2 * i, value: `committed ${i}`, headers })));
  });

  it('measures lag up to the high watermark, and treats transaction markers as read', async () => {
    expect(await show('audit')).toMatchObject({ lag: 21, transactions: [{ transactionalId: '-sink:eu 1' }] });
    expect(await show('markers')).toMatchObject({ lag: 5, markerLag: 5, status: 'ok' });
  });

  it('attributes partitions to members that share a client id, and to a static member', async () => {
    await waitUntil('both members to own partitions', TIMEOUT_MS, async () => {
      const { consumers, places } = await show('twins');
      return (
        (consumers.length === 2 && consumers.every(({ id }) => places.some(({ owner, host }) => owner === id && host !== null))) ||
        JSON.stringify(places)
      );
    });
    expect(await show('modern')).toMatchObject({ type: 'consumer', consumers: [{ instanceId: 'static-1' }] });
  });

  it('resets partitions without a committed offset, even for a group with an unusual name', async () => {
    const committed = async (): Promise<unknown> => (await show(ODD_NAME)).places.map((place) => place.committed);
    expect(await committed()).toEqual([4, null, null]);
    await fams('groups', 'reset', '--to', '+1', '--yes', '--', ODD_NAME);
    expect(await committed()).toEqual([5, null, null]);
    await fams('groups', 'reset', '--to', 'latest', '--yes', '--', ODD_NAME);
    expect(await committed()).toEqual([10, 10, 10]);
  });

  it('refuses to reset a share group with members, and a group whose client commits without joining', async () => {
    for (const group of ['workers', 'flink'])
      expect((await fams('groups', 'reset', group, '--to', 'earliest', '--yes')).code, group).toBe(5);
  });

  it('aborts an open transaction with the printed command', async () => {
    expect((await fams('topics', 'tail', 'pay')).stderr).toContain('blocks read_committed consumers at pay/0 offset 0');
    const [finding] = await verify('kafka.transactions');
    expect(finding).toMatchObject({ status: 'warn', target: 'transaction -sink:eu 1' });
    const aborted = await sandbox.shell(/on n1: "(.*)"\.$/.exec(finding?.fix ?? '')?.[1] ?? 'false');
    expect(aborted.code, aborted.stderr).toBe(0);
    await waitUntil(
      'the transaction to be aborted',
      TIMEOUT_MS,
      async () => (await verify('kafka.transactions'))[0]?.status === 'ok' || 'still open',
    );
    expect((await fams('topics', 'tail', 'pay', '--from', 'earliest', '-n', '1')).stdout).toBe('0/1  plain 0\n');
  });

  it('resets and deletes a share group once its members have left', async () => {
    sandbox.write('stop', '');
    await workload?.ended;
    const reset = await fams('groups', 'reset', 'workers', '--to', '3', '--yes');
    expect(reset.code, reset.stderr).toBe(0);
    expect(await show('workers')).toMatchObject({ type: 'share', lag: 21 });
    expect((await fams('groups', 'delete', 'workers', '--topic', 'jobs', '--yes')).code).toBe(0);
    expect((await fams('groups', 'delete', 'workers', '--yes')).code).toBe(0);
    expect((await fams('groups', 'show', 'workers')).code).toBe(2);
  });
});
