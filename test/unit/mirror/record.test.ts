// Tests which copies of conf/mirror.json make a majority for a read.
import { expect, it } from 'vitest';
import { recordStore } from '../../../src/features/mirror/flows/member/host-state.js';
import { mirrorRecordPath } from '../../../src/features/mirror/model/names.js';
import { formatMirrorRecord, recordedMirrorOf } from '../../../src/features/mirror/model/record.js';
import type { MirrorRecord } from '../../../src/features/mirror/model/state.js';
import { hostDirsOf } from '../../../src/service-files/paths.js';
import { kraftCluster } from '../../support/fixtures/kraft-facts.js';
import { dirOf, fileOf, freshHost } from '../../support/fixtures/facts.js';

const peer = { name: 'west', clusterId: 'id', inventory: 'west.yaml' };
const RECORD: MirrorRecord = { role: 'primary', epoch: 1, phase: null, peer, topics: [], denied: [], takeover: [] };

/** Reads the record of three controller hosts, of which the first `damaged` have a truncated file. */
function read(damaged: number): MirrorRecord | null {
  const { resolved } = kraftCluster({ hosts: ['127.0.0.1', '127.0.0.2', '127.0.0.3'] });
  const facts = new Map(
    resolved.cluster.hosts.map((host, i) => {
      const file = fileOf(formatMirrorRecord(RECORD, 7).slice(0, i < damaged ? 20 : undefined), 0o644);
      return [host.name, { ...freshHost(host.name), files: { [mirrorRecordPath(resolved.cluster, host)]: file } }];
    }),
  );
  const mirror = recordedMirrorOf(resolved.cluster, facts);
  const session = (): never => expect.unreachable();
  return recordStore('east', { resolved: { ...resolved, ...(mirror && { mirror }) }, facts, live: { session } }).record();
}

it('tolerates a damaged copy on a minority of the hosts', () => {
  expect(read(1)).toEqual(RECORD);
});

it('does not trust one intact copy of three, because the damaged ones may have had a later role', () => {
  expect(() => read(2)).toThrow('Could not read the mirror record on a majority');
});

it.each([
  [['kafka'], false],
  [['spark-worker'], true],
  [[], true],
] as const)('a new host with the roles %j and no copy leaves the record complete: %s', (roles, expected) => {
  const { resolved } = kraftCluster({ hosts: ['127.0.0.1', { address: '127.0.0.2', roles }] });
  const { cluster } = resolved;
  const facts = new Map(
    cluster.hosts.map((host) => [host.name, freshHost(host.name, { dirs: { [hostDirsOf(cluster, host).conf]: dirOf([]) } })]),
  );
  const mirror = { record: RECORD, revision: 7, outdated: ['127.0.0.2'] };
  const store = recordStore('east', { resolved: { ...resolved, mirror }, facts, live: { session: () => expect.unreachable() } });
  expect(store.isRecordComplete()).toBe(expected);
});
