// Triggers the known log cleaner crashes of Kafka 0.8.2.1 on a real broker, and applies the remedies that the check suggests.
// @module-tag mvn
import { setMaxListeners } from 'node:events';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { topicAlterExecutor } from '../../src/apply/executors/topics.js';
import { kafkaCleaner } from '../../src/kafka/checks/cleaner.js';
import { createAdmin } from '../../src/kafka/live/generations.js';
import { CLEANER_LOG } from '../../src/kafka/live/log-cleaner.js';
import { maxCompactedSegmentBytes } from '../../src/kafka/zk/config/compaction.js';
import type { CheckReport } from '../../src/model/check.js';
import { gatherCheckEvidence } from '../../src/verify/gather.js';
import { evaluateChecks } from '../../src/verify/judge.js';
import { append } from '../support/clients/append.js';
import { healthy, topic } from '../support/fixtures/evidence.js';
import { LoopbackCluster } from '../support/bed/loopback-cluster.js';
import { loopbackLive, withBrokers, type LoopbackLive } from '../support/bed/loopback-live.js';
import { readsOf } from '../support/fixtures/reads.js';
import { waitUntil } from '../support/runner/wait-until.js';
import { systemClock } from '../../src/util/clock.js';

const TIMEOUT_MS = 180_000;
const BUFFER = 'log.cleaner.dedupe.buffer.size';
const LOAD = 'log.cleaner.io.buffer.load.factor';
const COMPACT = { 'cleanup.policy': 'compact', 'segment.ms': '1000' };
const KEYLESS = topic('keyless', 1, 1, COMPACT);
const controller = new AbortController();
setMaxListeners(0, controller.signal);
let cluster: LoopbackCluster;
let bed: LoopbackLive;

beforeAll(async () => {
  // The smallest buffer that a broker accepts holds 45,833 keys.
  const brokerConfig = { 'log.cleaner.enable': 'true', [BUFFER]: '1100000', 'log.cleaner.backoff.ms': '300', [LOAD]: '0.5' };
  cluster = await LoopbackCluster.start({ nodes: 1, brokerConfig });
  bed = await loopbackLive(cluster, [KEYLESS], controller.signal);
  const [placed] = bed.resolved.placed.filter(({ instance }) => instance.component === 'kafka');
  symlinkSync(cluster.node(0).broker.log, placed?.layout.service.logs.find((path) => path.endsWith(CLEANER_LOG)) ?? '');
}, TIMEOUT_MS);
afterAll(async () => {
  bed.close();
  await cluster.stop();
});

async function runCheck(): Promise<CheckReport> {
  const given = withBrokers(healthy(bed.resolved), cluster);
  const gathered = await gatherCheckEvidence([kafkaCleaner], readsOf(given, bed.resolved, bed.live));
  const [report] = evaluateChecks([kafkaCleaner], gathered, bed.resolved);
  if (report === undefined) throw new Error('the check returned no finding');
  return report;
}

const waitForFinding = (pattern: RegExp): Promise<void> =>
  waitUntil(`the check to report ${String(pattern)}`, 60_000, async () => {
    const { status, message } = await runCheck();
    return pattern.test(`${status} ${message}`) || `${status} ${message}`;
  });

/** Sends one more batch after segment.ms has passed, because the active segment is never compacted. */
async function send(name: string, keys: readonly (string | null)[]): Promise<void> {
  const batch = (batchKeys: readonly (string | null)[]): Promise<void> =>
    append(
      cluster,
      { topic: name, partition: 0 },
      batchKeys.map((key) => ({ key, value: 'x' })),
    );
  for (let sent = 0; sent < keys.length; sent += 2000) await batch(keys.slice(sent, sent + 2000));
  await new Promise((resolve) => setTimeout(resolve, 1500));
  await batch(keys.slice(0, 1));
}

/** Shuts down cleanly, so that the only broker does not have to wait for its previous ZooKeeper session to expire. */
async function restart(): Promise<void> {
  const { broker } = cluster.node(0);
  broker.signal('SIGTERM');
  await waitUntil('the broker to exit', 60_000, () => Promise.resolve(!broker.running || broker.tail()));
  broker.start();
  await cluster.waitForBroker(cluster.node(0));
}

const waitForCompaction = (name: string): Promise<void> =>
  waitUntil(`the compaction of ${name}`, 60_000, () =>
    Promise.resolve(readFileSync(cluster.node(0).broker.log, 'utf8').includes(`cleaned log ${name}-0`) || 'not yet'),
  );

it('keeps running while every record has a key', { timeout: TIMEOUT_MS }, async () => {
  await waitForFinding(/^ok the log cleaner is running/);
  await cluster.createTopic('keyed', 1, 1, COMPACT);
  await send('keyed', ['a', 'b', 'a']);
  await waitForCompaction('keyed');
  await waitForFinding(/^ok the log cleaner is running/);
});

it('handles any number of distinct keys with the segment size that fams-ops chooses', { timeout: TIMEOUT_MS }, async () => {
  const config = { [BUFFER]: '1100000', [LOAD]: '0.5', 'message.max.bytes': '100000' };
  const size = maxCompactedSegmentBytes([{ heap: '256m', ports: {}, dirs: {}, config }]);
  await cluster.createTopic('fitting', 1, 1, { 'cleanup.policy': 'compact', 'segment.bytes': String(size) });
  await send(
    'fitting',
    Array.from({ length: 80_000 }, (_, i) => String(i)),
  );
  await waitForCompaction('fitting');
  await waitForFinding(/^ok the log cleaner is running/);
});

it('dies on a record without a key, and recovers after disabling compaction and restarting', { timeout: TIMEOUT_MS }, async () => {
  await cluster.createTopic(KEYLESS.name, 1, 1, COMPACT);
  await send(KEYLESS.name, [null, null]);
  await waitForFinding(/^crit the log cleaner died on topic keyless: a record has no key/);
  expect((await runCheck()).fix).toBe(
    'Set cleanup.policy: delete for keyless under topics: in the inventory, run "fams-ops provision", then run "fams-ops restart kafka --allow downtime".',
  );
  // A restart alone does not help.
  await restart();
  await waitForFinding(/^crit the log cleaner died on topic keyless/);
  const admin = createAdmin(bed.resolved, bed.live);
  const context = { admin, resolved: bed.resolved, live: bed.live, signal: controller.signal, sink: () => undefined, clock: systemClock };
  const change = { partitions: null, set: { 'cleanup.policy': 'delete' }, unset: [] };
  const action = { id: 'x', host: 'n1', component: 'kafka', summary: '', risks: [], kind: 'topic-alter' } as const;
  expect(await topicAlterExecutor.run([{ ...action, topic: KEYLESS, change }], context)).toEqual([{ result: 'changed' }]);
  await restart();
  await waitForFinding(/^ok the log cleaner is running/);
  await cluster.createTopic('later', 1, 1, COMPACT);
  await send('later', ['a', 'a']);
  await waitForCompaction('later');
  await waitForFinding(/^ok the log cleaner is running/);
});

it('dies when the keys of a segment overflow the dedupe buffer, and recovers with a larger one', { timeout: TIMEOUT_MS }, async () => {
  // A segment holds about 59,000 records.
  await cluster.createTopic('many', 1, 1, { 'cleanup.policy': 'compact', 'segment.bytes': '1900000' });
  await send(
    'many',
    Array.from({ length: 70_000 }, (_, i) => String(i)),
  );
  await waitForFinding(/^crit the log cleaner died on topic many: a segment has more distinct keys than fit in the dedupe buffer/);
  const { broker } = cluster.node(0);
  const config =
    readFileSync(`/proc/${String(broker.pid)}/cmdline`, 'utf8')
      .split('\0')
      .at(-2) ?? '';
  writeFileSync(config, readFileSync(config, 'utf8').replace(`${BUFFER}=1100000`, `${BUFFER}=2200000`));
  await restart();
  await waitForCompaction('many');
  await waitForFinding(/^ok the log cleaner is running/);
});
