// After a power loss has damaged files, verify names them first, and its remedies bring back the cluster with every acknowledged record.
import { beforeAll, beforeEach, expect, it } from 'vitest';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { KAFKA_4, type StreamingGeneration } from '../support/bed/streaming-generations.js';
import { cutPower, cutPowerAndDamageCheckpoints, damageFiles } from '../support/faults/files.js';
import { followRemedies } from '../support/faults/follow-remedies.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3];
const BASE = '/home/fams/.fams-ops/fams';
const SNAPSHOTS = { 'metadata.log.max.record.bytes.between.snapshots': 8000 };
/** More than one segment. */
const LARGE = Array.from({ length: 1500 }, (_, i) => `${i} `.padEnd(1000, 'x'));

const REBUILDABLE = [
  'kafka-logs/*-offset-checkpoint',
  'kafka-*/*/leader-epoch-checkpoint',
  'kafka-*/*/partition.metadata',
  'kafka-*/*/*index',
  'kafka-*/*/*.snapshot',
  'kafka-*/__cluster_metadata-0/*.checkpoint',
  'zk_data/version-2/*Epoch',
  'zk_data/myid',
  '*/fams-ops.started',
];

const options = (generation: StreamingGeneration): ClusterOptions => ({
  hosts: 3,
  inventory: {
    kafka: { config: { 'offsets.topic.num.partitions': 1, ...(generation === KAFKA_4 && SNAPSHOTS) } },
    ...(generation === KAFKA_4 && { controller: { config: SNAPSHOTS } }),
    topics: [
      { name: 'user-behavior-topic', partitions: 2 },
      { name: 'large', partitions: 1, config: { 'segment.bytes': 1_048_576 } },
    ],
  },
});

describeGenerations('damaged files', options, ({ bed, fams, kcat, generation }) => {
  const acknowledged: string[] = [];
  const onHost = async (host: number, script: string): Promise<string> => (await bed.user(host, ['sh', '-c', script])).stdout;
  const metadataLog = generation === KAFKA_4 ? ['kafka-*/__cluster_metadata-0/*.log'] : ['zk_data/version-2/log.*'];

  /** Starts the service as a reboot does, and waits until it has exited. */
  async function crashLoop(host: number, component: string): Promise<void> {
    await onHost(host, `rm -f ${BASE}/run/${component}.exit; sh ${BASE}/bin/service.sh boot ${BASE} ${component}`);
    await waitUntil(
      `${component} to exit`,
      120_000,
      async () => (await onHost(host, `cat ${BASE}/run/${component}.exit`)) !== '' || 'running',
    );
  }

  async function underWrites(name: string, incident: () => Promise<void>): Promise<void> {
    const writer = kcat.write('user-behavior-topic', name);
    try {
      await waitUntil('a write', 60_000, () => Promise.resolve(writer.acknowledged.length > 0 || 'none is acknowledged'));
      await incident();
    } finally {
      await writer.stop();
    }
    acknowledged.push(...writer.acknowledged);
    const found = new Set([...(await kcat.consume('user-behavior-topic')), ...(await kcat.consume('large'))]);
    expect([...acknowledged, ...LARGE].filter((record) => !found.has(record)).map((record) => record.slice(0, 20))).toEqual([]);
  }

  beforeAll(async () => {
    for (let from = 0; from < LARGE.length; from += 500) await kcat.produce('large', LARGE.slice(from, from + 500));
  });

  beforeEach(({ onTestFailed }) =>
    onTestFailed(async () => {
      for (const host of HOSTS)
        console.log(await onHost(host, `cd ${BASE}; head run/*.exit; grep -aE -A1 'ERROR|FATAL' log/*.log | tail -n 12`));
    }),
  );

  it('repairs every rebuildable file on all hosts at once', () =>
    underWrites('all', async () => {
      await cutPower(bed, ...HOSTS);
      await damageFiles(bed, 1, 'zeroed', REBUILDABLE);
      await damageFiles(bed, 2, 'truncated', REBUILDABLE);
      await damageFiles(bed, 3, 'empty', REBUILDABLE);
      await crashLoop(1, generation.voter);
      const { services } = (await fams.run('status')).result;
      await fams.fail(5, 'DATA_REFUSED', 'start');
      const { cause, commands } = await followRemedies(fams);
      expect([cause.id, commands[0]]).toEqual(['host.files', 'fams-ops provision']);
      expect(services.find(({ host, component }) => `${host}/${component}` === cause.target)?.reason).toContain(cause.value);
      expect(await onHost(1, `find ${BASE}/damaged -type f`)).toContain('kafka-logs/large-0/00000000000000000000.index');
    }));

  it('asks before two of three quorum members fetch the metadata again', () =>
    underWrites('metadata', async () => {
      await cutPower(bed, ...HOSTS);
      for (const host of [1, 2]) await damageFiles(bed, host, 'zeroed', [...metadataLog, 'zk_data/version-2/snapshot.*']);
      await fams.fail(5, 'RISK_REFUSED', 'provision');
      const { cause, commands } = await followRemedies(fams, { accept: /--allow quorum/ });
      expect([cause.id, commands[0]]).toEqual(['host.files', 'fams-ops provision --allow quorum']);
    }));

  it('repairs one broker that keeps exiting while the others serve', () =>
    underWrites('one', async () => {
      await waitUntil('a recovery point', 90_000, async () => (await onHost(3, 'cat /home/fams/kafka-logs/recovery-*')) !== '' || 'none');
      const damaged = await cutPowerAndDamageCheckpoints(bed, 3);
      await crashLoop(3, 'kafka');
      const { cause } = await followRemedies(fams);
      expect(cause).toMatchObject({ id: 'host.files', status: 'crit', target: `${bed.address(3)}/kafka` });
      for (const path of damaged) expect(cause.message).toContain(`${path} contains only NUL bytes`);
    }));
});
