// The steps that the upgrades from all releases share.
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import type { ActionReport } from '../../../src/model/plan/action.js';
import { describeCluster, describeGenerations, type ClusterOptions, type TestCluster } from '../../support/bed/cluster-fixture.js';
import { Fams, LATE_BATCHES } from '../../support/bed/fams.js';
import { hostsWith, STREAMING_ROLES } from '../../support/bed/inventory.js';
import { buildRelease, releaseAvailable } from '../../support/bed/previous-release.js';
import { DEFAULT_GENERATION, KAFKA_4, TOPIC, type StreamingGeneration } from '../../support/bed/streaming-generations.js';
import { listed, recount } from '../../support/clients/recount.js';

export interface Release {
  readonly version: string;
  readonly commit: string;
  /** The components that `provision` restarts on Kafka 4; null for a release without Kafka 4. On Kafka 0.8, it restarts the brokers. */
  readonly kraftRestarts: readonly string[] | null;
  /** Covers what this release was the first to store. */
  readonly scenario: Scenario;
}

export interface Scenario {
  readonly options: (generation: StreamingGeneration) => ClusterOptions;
  readonly tests: (cluster: TestCluster, upgrade: Upgrade) => void;
}

export const DEPLOY_MS = 1_800_000;
/** The streaming tier has its old files until `launch`. */
export const BEFORE_LAUNCH = [...LATE_BATCHES, 'host.config', 'host.bundle'];
const RECORDS = Array.from({ length: 1000 }, (_, i) => `record ${i}`);

export class Upgrade {
  private readonly restarts: readonly string[];
  private readonly commit: string;
  private readonly cluster: TestCluster;

  constructor({ commit, kraftRestarts }: Release, cluster: TestCluster) {
    this.commit = commit;
    this.cluster = cluster;
    this.restarts = cluster.generation === KAFKA_4 ? (kraftRestarts ?? []) : ['kafka'];
  }

  /** @returns the earlier release, with its software in the cache */
  async build(): Promise<Fams> {
    const { bed } = this.cluster;
    const release = new Fams(bed, 'fams', buildRelease(this.commit, join(bed.dir, 'release')));
    await release.bundle();
    return release;
  }

  /** @returns the earlier release, after its `provision` and `launch` */
  async deploy(): Promise<Fams> {
    const release = await this.build();
    await release.succeed('provision');
    await release.succeedDespite(LATE_BATCHES, 'launch');
    return release;
  }

  writeRecords(): Promise<void> {
    return this.cluster.kcat.produce('orders', RECORDS);
  }

  async expectRecords(): Promise<void> {
    expect((await this.cluster.kcat.consume('orders')).toSorted()).toEqual(RECORDS.toSorted());
  }

  async kafkaProcesses(): Promise<readonly string[]> {
    const { fams, generation } = this.cluster;
    return (await fams.processes()).filter((line) => ['kafka', generation.voter].includes(line.split(' ')[1] ?? ''));
  }

  /**
   * Expects `provision` to plan and make exactly the restarts of the table, and to leave nothing to do.
   * @param risk what a restart needs on fewer than three hosts
   * @returns the actions of the run
   */
  async provision(warnings: readonly string[], risk?: 'downtime' | 'min-isr'): Promise<readonly ActionReport[]> {
    const { fams } = this.cluster;
    const before = await this.kafkaProcesses();
    const expected = this.restarts.flatMap((component) => before.filter((line) => line.split(' ')[1] === component));
    const planned = (await fams.run('plan')).result.actions.filter(({ kind }) => kind === 'service-restart');
    expect(planned.map(({ component }) => component)).toEqual(expected.map((line) => line.split(' ')[1]));
    const allow = risk === undefined ? [] : ['--allow', risk];
    const { actions } = (await fams.succeedDespite(warnings, 'provision', ...allow)).result;
    const after = await this.kafkaProcesses();
    expect(before.filter((line) => !after.includes(line)).toSorted()).toEqual(expected.toSorted());
    expect((await fams.run('plan')).result.actions).toEqual([]);
    return actions;
  }

  /** Compares the calculator's totals with kcat's count. The producer must have stopped. @returns the calculator's epoch */
  async expectTotals(): Promise<number> {
    const { stream, kcat } = this.cluster;
    const document = await stream.caughtUp();
    const lines = await kcat.consume(TOPIC);
    expect([document.records, document.malformed, listed(document)]).toEqual([lines.length, 0, recount(lines)]);
    return document.epoch;
  }
}

export function describeUpgrade(release: Release): void {
  const { version, commit, kraftRestarts, scenario } = release;
  const title = `upgrade from ${version}`;
  const options = (generation: StreamingGeneration): ClusterOptions => ({
    ...scenario.options(generation),
    deploy: 'nothing',
    needs: releaseAvailable(commit),
  });
  const tests = (cluster: TestCluster): void => scenario.tests(cluster, new Upgrade(release, cluster));
  if (kraftRestarts === null) describeCluster(title, options(DEFAULT_GENERATION), tests);
  else describeGenerations(title, options, tests);
}

/** Three brokers with records, under the sample producer and the calculator. */
export const SAMPLE_JOB: Scenario = {
  options: ({ voter }) => ({
    hosts: 3,
    inventory: {
      hosts: hostsWith([voter, 'kafka'], [STREAMING_ROLES, [], []]),
      spark: { workerCores: 2 },
      topics: [
        { name: TOPIC, partitions: 3 },
        { name: 'orders', partitions: 2 },
      ],
      streaming: { producer: { every: '200ms', messages: [20, 40] }, calculator: { top: 200, interval: '2s', cores: 1 } },
    },
  }),
  tests: ({ fams, generation, stream }, upgrade) => {
    beforeAll(() => upgrade.deploy().then(() => upgrade.writeRecords()), DEPLOY_MS);

    it('provision restarts only what the table lists, and keeps all records', async () => {
      await upgrade.provision([]);
      await upgrade.expectRecords();
    });

    it('launch restarts the calculator, which keeps its totals, and Spark 4 needs a new secret once', async () => {
      const { epoch } = await stream.newest();
      const flags = generation === KAFKA_4 ? ['--new-secret'] : [];
      if (generation === KAFKA_4) expect((await fams.fail(5, 'DATA_REFUSED', 'launch')).todo.join()).toContain('launch --new-secret');
      await fams.succeedDespite(LATE_BATCHES, 'launch', ...flags);
      await fams.succeed('launch', '--plan');
      await fams.succeed('launch', '--stop', 'producer');
      expect(await upgrade.expectTotals()).toBeGreaterThan(epoch);
    });
  },
};
