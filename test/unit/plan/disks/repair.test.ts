// The plans for full disks. The invariant: only a stopped broker loses files, and only the oldest segments of an ordinary topic.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { chooseTrimCuts } from '../../../../src/flows/topics/trim.js';
import { facts as factsSource } from '../../../../src/model/checks/check.js';
import { buildCheckEvidence, perHostEvidenceEntry } from '../../../../src/model/checks/evidence.js';
import type { Topic } from '../../../../src/model/cluster.js';
import type { HostFacts } from '../../../../src/model/facts.js';
import type { Action, SegmentDeletion, Stage } from '../../../../src/model/plan/action.js';
import type { ObservedCluster } from '../../../../src/model/resolved.js';
import type { Segment } from '../../../../src/model/segments.js';
import { assessDiskIncident, type DiskIncident } from '../../../../src/plan/disks/incident.js';
import { reserveStage } from '../../../../src/plan/disks/reserve.js';
import { planRetentionRepair } from '../../../../src/plan/disks/retention.js';
import { planTopicRepair } from '../../../../src/plan/disks/topic-repair.js';
import { sumOf } from '../../../../src/util/collections.js';
import { hostDisk } from '../../../../src/verify/checks/disk.js';
import { diskUsageSource } from '../../../../src/verify/disk-usage.js';
import { hostDiskSpace } from '../../../../src/verify/preflight/space.js';
import { failedRead, healthy, hostFacts, metadata, read, reportsOf, resolvedCluster, topic } from '../../../support/fixtures/evidence.js';
import { fileOf } from '../../../support/fixtures/facts.js';
import { service } from '../../../support/fixtures/service-facts.js';

const LOGS = '/home/fams/kafka-logs';
const GIB_KB = 1 << 20;
const GIB = 2 ** 30;
const NOW = Date.parse('2026-01-02T00:00:00Z');

interface Scene {
  readonly declared?: Topic;
  readonly freeKb?: number;
  readonly reserveKb?: number;
  readonly down?: readonly string[];
}

function observe({ declared = topic('t', 1), freeKb = 0, reserveKb = GIB_KB, down = ['n1', 'n2', 'n3'] }: Scene): ObservedCluster {
  const resolved = resolvedCluster({ topics: [declared] });
  const disk = { mount: '/', sizeKb: 100 * GIB_KB, freeKb, inodes: 0, freeInodes: 0 };
  const factsOf = (name: string): HostFacts => {
    const host = hostFacts(resolved, name);
    return {
      ...host,
      dirs: Object.fromEntries(
        Object.entries(host.dirs).map(([path, dir]) => [path, { ...dir, disk, ...(path === LOGS && { reserveKb }) }]),
      ),
      services: { ...host.services, ...(down.includes(name) && { kafka: service({ state: 'starting' }) }) },
    };
  };
  const facts = new Map(resolved.cluster.hosts.map(({ name }) => [name, factsOf(name)]));
  return { resolved, facts, metadata: down.length === 3 ? failedRead('down') : read(metadata(resolved)) };
}

const segmentsOf = (shapes: readonly { bytes: number; ageMs: number }[]): readonly Segment[] =>
  shapes.map(({ bytes, ageMs }, i) => ({ base: String(i * 100).padStart(20, '0'), bytes, newestMs: NOW - ageMs }));
const oldSegments = (length: number): readonly Segment[] => segmentsOf(Array.from({ length }, () => ({ bytes: GIB, ageMs: 60_000 })));

function incidentOf(scene: Scene, segments: readonly Segment[], { name = 't', wasCompacted = false } = {}): DiskIncident {
  const observed = observe(scene);
  const files = [...observed.facts.keys()].map(
    (host) =>
      [host, { repairedTopic: null, replicas: [{ host, logDir: LOGS, topic: name, partition: 0, segments, wasCompacted }] }] as const,
  );
  const incident = assessDiskIncident(observed, new Map(files), { limit: [] });
  if (incident === null) throw new Error('no incident');
  return incident;
}

const actionsOf = (stages: readonly Stage[]): readonly Action[] => stages.flatMap(({ actions }) => actions);
const SHORT = topic('t', 1, 3, { 'retention.ms': '1000' });

/** Replays a plan, and returns how many segments each deletion takes. */
function replay(stages: readonly Stage[], segments: readonly Segment[]): readonly number[] {
  const stopped = new Set<string>();
  const countOf = ({ replicas }: SegmentDeletion): number => {
    const count = segments.findIndex(({ base }) => base === replicas[0]?.keepFrom);
    expect(count).toBeGreaterThan(0);
    return count;
  };
  return actionsOf(stages).flatMap((action) => {
    if (action.kind === 'service-stop') stopped.add(action.host);
    if (action.kind === 'service-start') stopped.delete(action.host);
    if (action.kind === 'segments-restart') return action.deletions.map(countOf);
    if (action.kind !== 'segments-delete') return [];
    expect(stopped).toContain(action.host);
    return [countOf(action)];
  });
}

it('keeps the invariant, and every record within the retention, on random logs', async () => {
  const logs = fc.array(fc.record({ bytes: fc.nat(GIB), ageMs: fc.nat(10_000) }), { minLength: 2, maxLength: 8 }).map(segmentsOf);
  let deletions = 0;
  const property = fc.property(logs, fc.subarray(['n1', 'n2', 'n3']), fc.nat(10_000), fc.nat(2 * GIB - 1), (segments, down, ms, bytes) => {
    const incident = incidentOf(
      { down, declared: topic('t', 1, 3, { 'retention.ms': String(ms), 'retention.bytes': String(bytes) }) },
      segments,
    );
    const { freeing, rolling } = planRetentionRepair(incident, new Map());
    for (const count of replay([...freeing, ...rolling], segments)) {
      deletions += 1;
      const isTooOld = segments.slice(0, count).every(({ newestMs }) => NOW - newestMs > ms);
      expect(isTooOld || sumOf(segments.slice(count), (segment) => segment.bytes) >= bytes).toBe(true);
    }
    expect(replay(planTopicRepair(incident, { cuts: chooseTrimCuts('t', incident, new Map()) }).stages, segments)).toHaveLength(3);
  });
  await fc.assert(property, { seed: 1, numRuns: 40 });
  expect(deletions).toBeGreaterThan(20);
});

it('sets aside a file that the full disk has damaged, once there is space and before the broker starts', () => {
  const incident = incidentOf({ reserveKb: 0 }, oldSegments(3));
  const damaged = [{ name: 'recovery-point-offset-checkpoint', problem: 'is truncated or corrupt', losesMetadata: false } as const];
  const facts = new Map(
    [...incident.observed.facts].map(([name, host]) => [name, { ...host, scans: { [LOGS]: { isLoaded: false, damaged } } }]),
  );
  const { stages, refusals } = planTopicRepair(
    { ...incident, observed: { ...incident.observed, facts } },
    { cuts: chooseTrimCuts('t', incident, new Map()) },
  );
  expect(refusals).toEqual([]);
  const kinds = actionsOf(stages).flatMap(({ host, component, kind }) => (host === 'n1' && component === 'kafka' ? [kind] : []));
  expect(kinds.slice(0, 4)).toEqual(['service-stop', 'segments-delete', 'set-aside', 'service-start']);
});

describe('a lower retention', () => {
  const MINUTE_AGO = NOW - 60_000;
  const END = '7'.padStart(20, '0');
  function planWithEnds(down: readonly string[], newestMs?: number) {
    const incident = incidentOf({ declared: SHORT, down }, oldSegments(1));
    const { needEnds } = planRetentionRepair(incident, new Map());
    const ends = new Map(newestMs === undefined ? [] : needEnds.map((replica) => [replica, { base: END, newestMs }]));
    const { freeing, beforeBrokers, afterBrokers, consequences } = planRetentionRepair(incident, new Map(), new Map(), ends);
    return {
      deleted: actionsOf(freeing).flatMap((action) => (action.kind === 'segments-delete' ? action.replicas : [])),
      configs: actionsOf(beforeBrokers).flatMap((action) =>
        action.kind === 'topic-metadata' ? Object.keys(action.change?.set ?? {}) : [],
      ),
      waits: actionsOf(afterBrokers).filter(({ kind }) => kind === 'segments-expire').length,
      warning: consequences[0]?.text,
    };
  }
  const ALL = ['n1', 'n2', 'n3'];
  const configs = ['retention.ms', 'file.delete.delay.ms', 'segment.ms'];

  it('replaces an expired active segment in an outage, and rejects no write', () => {
    const { warning, ...plan } = planWithEnds(ALL, MINUTE_AGO);
    expect(plan).toEqual({ deleted: ALL.map(() => ({ name: 't-0', keepFrom: END, activeBytes: GIB })), configs, waits: 0 });
    expect(warning).toContain('offsets 0 to 6 of t-0');
  });

  it('leaves it to Kafka if the cluster serves, or its end is unreadable', () => {
    expect(planWithEnds(['n1'], MINUTE_AGO)).toMatchObject({ deleted: [], configs });
    expect(planWithEnds(ALL)).toMatchObject({ deleted: [], configs, waits: 3 });
  });

  it('keeps it if a record has a timestamp within the retention', () => {
    expect(planWithEnds(ALL, NOW + 60_000)).toMatchObject({ deleted: [], waits: 0 });
  });

  it('keeps an override that the repair does not need to remove', () => {
    const { beforeBrokers } = planRetentionRepair(incidentOf({ declared: SHORT, down: ['n1'] }, oldSegments(1)), new Map());
    expect(actionsOf(beforeBrokers)).toMatchObject([{ change: { unset: [] } }]);
  });

  it.each([
    ['a lowered default', 9000, 'STATIC_BROKER_CONFIG', [1, 1, 1]],
    ['no raised default', 1, 'STATIC_BROKER_CONFIG', []],
    ['no default that a dynamic one overrides', 9000, 'DYNAMIC_DEFAULT_BROKER_CONFIG', []],
  ] as const)('applies %s', (_title, hours, source, counts) => {
    const segments = segmentsOf([1e10, 0].map((ageMs) => ({ bytes: GIB, ageMs })));
    const incident = incidentOf({}, segments);
    const paths = incident.brokers.flatMap(({ placed: { layout } }) => (layout.config ? [layout.config.path, layout.config.started] : []));
    const files = Object.fromEntries(paths.map((path) => [path, fileOf(`log.retention.hours=${hours}\n`, 0o644)]));
    const facts = new Map([...incident.observed.facts].map(([name, host]) => [name, { ...host, files }]));
    const running = new Map([[0, { settings: new Map(), topicDefaults: new Map([['retention.ms', { value: '-1', source }]]) }]]);
    const { freeing } = planRetentionRepair({ ...incident, observed: { ...incident.observed, facts } }, new Map(), running);
    expect(replay(freeing, segments)).toEqual(counts);
  });

  it('forms the first ZooKeeper quorum with the server that has accepted the highest epoch', () => {
    const acceptedEpochs = new Map(Object.entries({ n1: 1, n2: 1, n3: 4 }));
    const { freeing, facts } = planRetentionRepair({ ...incidentOf({}, oldSegments(1)), acceptedEpochs }, new Map());
    expect(freeing[0]?.actions.filter(({ component }) => component === 'zookeeper')).toMatchObject([{ host: 'n2', kind: 'service-stop' }]);
    expect(freeing.at(-1)?.after).toEqual([{ component: 'zookeeper', hosts: ['n3', 'n1'] }]);
    expect(facts.get('n2')?.services.zookeeper?.state).toBe('stopped');
  });

  it('starts a quorum member anew that keeps crashing on its full disk', () => {
    const incident = incidentOf({}, oldSegments(3));
    const zookeeper = service({ state: 'running', lastExit: 'it exited with status 1 after 64 s' });
    const facts = new Map(
      [...incident.observed.facts].map(([name, host]) => [
        name,
        name === 'n2' ? { ...host, services: { ...host.services, zookeeper } } : host,
      ]),
    );
    const { stages } = planTopicRepair({ ...incident, observed: { ...incident.observed, facts } }, { cuts: [] });
    expect(actionsOf(stages).filter(({ component, kind }) => component === 'zookeeper' && kind !== 'disk-reserve')).toMatchObject([
      { host: 'n2', kind: 'service-stop' },
      { host: 'n2', kind: 'service-start' },
    ]);
  });

  it('stops no broker that serves', () => {
    const { freeing, rolling } = planRetentionRepair(incidentOf({ declared: SHORT, down: [] }, oldSegments(3)), new Map());
    expect(actionsOf([...freeing, ...rolling]).map(({ kind }) => kind)).toEqual(Array(3).fill('disk-reserve'));
  });

  it('resumes after a kill that followed the release, and releases no more', () => {
    const released = { declared: SHORT, freeKb: GIB_KB * 0.75, reserveKb: GIB_KB / 4 };
    const kinds = actionsOf(planRetentionRepair(incidentOf(released, oldSegments(3)), new Map()).freeing).map(({ kind }) => kind);
    expect(new Set(kinds)).toEqual(new Set(['service-stop', 'segments-delete']));
  });

  it('changes nothing if it can free nothing', () => {
    const { freeing, stuck } = planRetentionRepair(incidentOf({ reserveKb: 0 }, oldSegments(3)), new Map());
    expect([freeing.length, stuck.length]).toEqual([0, 3]);
  });
});

describe('topics trim', () => {
  it('deletes only enough to clear the warning', () => {
    expect(chooseTrimCuts('t', incidentOf({}, oldSegments(90)), new Map()).map(({ count }) => count)).toEqual([15, 15, 15]);
  });

  const compact = { 'cleanup.policy': 'compact,delete' };
  it.each([
    { why: /it is compacted/, declared: topic('t', 1, 3, { ...SHORT.config, ...compact }) },
    { why: /it is compacted/, known: new Map([['t', compact]]) },
    { why: /it is compacted/, wasCompacted: true },
    { why: /internal/, name: '__cluster_metadata' },
    { why: /internal/, name: 'fams-ops-snapshots' },
    { why: /may be compacted/, name: 'by-hand' },
    { why: /no closed segment/, length: 1 },
  ])('refuses, as a retention spares it: $why', ({ why, declared = SHORT, known, name = 't', wasCompacted = false, length = 3 }) => {
    const incident = incidentOf({ declared }, oldSegments(length), { name, wasCompacted });
    expect(() => chooseTrimCuts(name, incident, new Map(known))).toThrow(why);
    expect(replay(planRetentionRepair(incident, new Map(known)).freeing, oldSegments(length))).toEqual([]);
  });
});

it.each([
  [80 * GIB_KB, /; Kafka takes 80 GiB \(topic t/, true],
  [100, /; files other than Kafka's data take 100 GiB/, false],
])('verify offers to delete a topic of %i KiB only if that helps', (kb, message, isOffered) => {
  const { resolved, facts: byHost } = observe({});
  const usage = new Map([
    ['/', { usedKb: 100 * GIB_KB, kafkaKb: kb, kafkaFiles: 9, kbByTopic: new Map([['t', kb]]), strayKb: 0, compacted: [] }],
  ]);
  const evidence = buildCheckEvidence([
    perHostEvidenceEntry(factsSource, new Map([...byHost].map(([name, host]) => [name, read(host)]))),
    perHostEvidenceEntry(diskUsageSource, new Map([['n1', read(usage)]])),
  ]);
  const [finding] = hostDisk.judge({ evidence, resolved, hosts: ['n1'], placed: resolved.placed });
  expect(finding?.message).toMatch(message);
  expect(finding?.commands.some(({ effect }) => effect === 'destroys')).toBe(isOffered);
});

describe('the reserve', () => {
  const sizes = (scene: Scene, setting: { diskReserveBytes?: number } = {}): readonly number[] => {
    const { resolved, facts } = observe(scene);
    const { actions } = reserveStage({ ...resolved, cluster: { ...resolved.cluster, ...setting } }, facts);
    return actions.flatMap((action) => (action.kind === 'disk-reserve' && action.host === 'n1' ? [action.kb] : []));
  };

  it('is planned once for each file system that has room, in the size that the inventory sets', () => {
    const freeKb = 50 * GIB_KB;
    expect(sizes({ freeKb, reserveKb: 0 })).toEqual([GIB_KB]);
    expect(sizes({ freeKb })).toEqual([]);
    expect(sizes({ freeKb: 10.5 * GIB_KB, reserveKb: 0 })).toEqual([]);
    expect(sizes({ freeKb }, { diskReserveBytes: 0 })).toEqual([0]);
    expect(sizes({ freeKb }, { diskReserveBytes: 40 * GIB })).toEqual([5 * GIB_KB]);
  });

  it.each([
    ['causes no warning', hostDisk, { freeKb: 9.5 * GIB_KB }, 'ok'],
    ['hides no full disk', hostDisk, { reserveKb: 5 * GIB_KB }, 'crit'],
    ['hides no nearly full disk', hostDisk, { freeKb: GIB_KB / 10, reserveKb: 4 * GIB_KB }, 'crit'],
    ['causes no preflight refusal', hostDiskSpace, {}, 'ok'],
  ])('%s', (_title, check, scene, status) => {
    const { resolved, facts } = observe(scene);
    const evidence = { ...healthy(resolved), facts: new Map([...facts].map(([name, host]) => [name, read(host)])) };
    expect(reportsOf(check, evidence, resolved)[0]?.status).toBe(status);
  });
});
