// Faults injected in order into a running streaming tier, each with what status and verify must report.
import { randomBytes } from 'node:crypto';
import type { Bed } from '../bed/bed.js';
import type { Fams } from '../bed/fams.js';
import { BASE, type Faults } from './faults.js';
import { LIST, TOPIC, type StreamingGeneration } from '../bed/streaming-generations.js';
import type { Streaming } from '../fixtures/streaming.js';
import { waitUntil } from '../runner/wait-until.js';

/** Everything runs on the first host. */
export interface StreamingFaultContext {
  readonly bed: Bed;
  readonly faults: Faults;
  readonly stream: Streaming;
  readonly fams: Fams;
  /** The reason that status reported. */
  readonly reason: string;
}

export interface StreamingFault {
  readonly name: string;
  readonly inject: (scene: StreamingFaultContext) => Promise<unknown>;
  /** State of the job, or `failed` if its service cannot start. */
  readonly state: 'counting' | 'waiting-for-cores' | 'failed';
  /** Must match the reason in status and the verify finding or, if the job keeps counting, its log. */
  readonly says: RegExp;
  /** Caused by an intentional stop, which verify does not report as critical. */
  readonly onPurpose?: true;
  /** Omitted if the next fault is injected on top of this one. */
  readonly heal?: (scene: StreamingFaultContext) => Promise<unknown>;
}

const HOST = 1;
const TIMEOUT_MS = 300_000;
const JAR = `${BASE}/jobs/fams-jobs.jar`;

const kill = ({ faults }: StreamingFaultContext): Promise<void> => faults.signal(HOST, 'calculator', 'KILL');
const stop = ({ fams }: StreamingFaultContext, component = 'calculator'): Promise<unknown> => fams.succeed('stop', component);
/** Bypasses "fams-ops start", which would report that the calculator does not come up. */
const startUnchecked = async ({ faults }: StreamingFaultContext): Promise<void> => {
  await faults.run(HOST, ['sh', `${BASE}/bin/service.sh`, 'start', BASE, 'calculator']);
};
const launch = ({ stream }: StreamingFaultContext): Promise<unknown> => stream.relaunch();

const waitForDeletion = ({ faults }: StreamingFaultContext, topic: string): Promise<void> =>
  waitUntil(`the deletion of ${topic}`, TIMEOUT_MS, async () => {
    const there = await faults.topics(HOST, '--list');
    return !there.split('\n').includes(topic) || there;
  });
async function deleteTopic(scene: StreamingFaultContext, topic: string): Promise<void> {
  await scene.faults.topics(HOST, '--delete', '--topic', topic);
  await waitForDeletion(scene, topic);
}

/** Runs the command with which the calculator's message ends. */
async function resetAsInstructed({ reason, fams }: StreamingFaultContext): Promise<void> {
  const [, command] = /in the topic, run "fams-ops ([^"]*)"/.exec(reason) ?? [];
  if (command === undefined) throw new Error(`no command in: ${reason}`);
  await fams.succeed(...command.split(' '), '--yes');
}

/** About 1,000 incompressible bytes. */
const longName = (): string => randomBytes(748).toString('base64url');

const CLOCK_AHEAD: StreamingFault = {
  name: 'the clock was three days ahead for a while',
  inject: async (scene) => {
    await stop(scene);
    await scene.bed.clock(HOST, '+3d');
    await scene.fams.succeed('start', 'calculator');
    const today = new Date().toISOString().slice(0, 10);
    await scene.stream.listOf('a hot list for a future day', ({ day }) => day > today || day);
    await stop(scene);
    await scene.bed.clock(HOST, '0');
    await startUnchecked(scene);
  },
  state: 'failed',
  says: /the snapshot is dated \S+, but this host's date is \S+: correct the clock/,
  heal: resetAsInstructed,
};

const REJECTED_TIMESTAMPS: StreamingFault = {
  name: 'the clock is three days ahead for a while, and the brokers reject the timestamps',
  inject: async (scene) => {
    await stop(scene);
    await scene.bed.clock(HOST, '+3d');
    // The clock offset applies only to processes started over SSH.
    await scene.bed.ssh(HOST, ['sh', `${BASE}/bin/service.sh`, 'start', BASE, 'calculator'], { timeoutMs: 60_000 });
    await waitUntil('the rejection', TIMEOUT_MS, async () => {
      const log = await scene.faults.run(HOST, ['tail', '-n', '30', `${BASE}/log/calculator.out`]);
      return log.includes('rejected the record timestamps') || log;
    });
    await stop(scene);
    await scene.bed.clock(HOST, '0');
    await scene.fams.succeed('start', 'calculator');
  },
  state: 'counting',
  says: /the brokers rejected the record timestamps/,
  heal: () => Promise.resolve(),
};

export const streamingFaults = ({ takenOver, damaged, lost, refusesTime }: StreamingGeneration): readonly StreamingFault[] => [
  {
    name: 'another calculator commits',
    inject: takenOver.inject,
    state: 'counting',
    says: takenOver.says,
    heal: () => Promise.resolve(),
  },
  {
    name: 'no free cores: the worker is stopped',
    inject: async (scene) => {
      await stop(scene, 'spark-worker');
      await kill(scene);
    },
    state: 'waiting-for-cores',
    onPurpose: true,
    says: /Spark has not allocated an executor/,
    heal: ({ fams }) => fams.succeed('start', 'spark-worker'),
  },
  {
    name: 'the jar is missing',
    inject: async (scene) => {
      await scene.faults.run(HOST, ['rm', JAR]);
      await kill(scene);
    },
    state: 'failed',
    says: /keeps exiting within 10 s/,
    heal: launch,
  },
  {
    name: 'the output topic was deleted',
    inject: async (scene) => {
      await scene.faults.topics(HOST, '--delete', '--topic', LIST);
      await waitForDeletion(scene, LIST);
      await kill(scene);
    },
    state: 'failed',
    says: /topic page-popularity-topic does not exist/,
    heal: async ({ faults, fams }) => {
      await faults.topics(HOST, '--create', '--topic', LIST, '--partitions', '1', '--replication-factor', '1');
      await fams.succeed('start', 'calculator');
    },
  },
  {
    name: 'the committed snapshot is corrupt',
    inject: async (scene) => {
      await stop(scene);
      await damaged.inject(scene);
      await startUnchecked(scene);
    },
    state: 'failed',
    says: damaged.says,
    heal: resetAsInstructed,
  },
  {
    name: 'the committed snapshot is missing',
    inject: async (scene) => {
      await stop(scene);
      await lost.inject(scene);
      await startUnchecked(scene);
    },
    state: 'failed',
    says: lost.says,
    heal: resetAsInstructed,
  },
  {
    name: 'retention deleted unprocessed records',
    inject: async (scene) => {
      await stop(scene);
      const { offsets } = await scene.stream.newest();
      await scene.faults.configure(HOST, TOPIC, { 'retention.ms': '1000', 'segment.ms': '1000' });
      await waitUntil('the deletion of unprocessed records', TIMEOUT_MS, async () => {
        const begins = await scene.stream.kcat.begins(TOPIC, 3);
        return begins.some((one, i) => one > (offsets[String(i)]?.next ?? 0)) || `the log start offsets are ${begins.join(' ')}`;
      });
      await startUnchecked(scene);
    },
    state: 'failed',
    says: /\d+ records were deleted before they were counted: user-behavior-topic\/\d was processed up to offset \d+/,
    heal: async (scene) => {
      await scene.faults.configure(HOST, TOPIC, { 'retention.ms': null, 'segment.ms': null });
      await resetAsInstructed(scene);
    },
  },
  {
    name: 'the snapshot exceeds the size limit',
    inject: async ({ stream }) => {
      for (let i = 0; i < 4; i++)
        await stream.kcat.produce(
          TOPIC,
          Array.from({ length: 500 }, () => `${longName()}|1|0.5|1`),
        );
    },
    state: 'failed',
    says: /the snapshot of \S+ \(\d+ pages\) has \d+ bytes, but the limit is \d+: raise message\.max\.bytes/,
    heal: async (scene) => {
      await scene.fams.writeInventory({ kafka: { config: { 'message.max.bytes': 8_388_608 } } });
      await scene.fams.succeed('provision', '--allow', 'downtime');
      await launch(scene);
    },
  },
  {
    name: 'the input topic was deleted',
    inject: async (scene) => {
      await stop(scene, 'producer');
      await stop(scene);
      await deleteTopic(scene, TOPIC);
      await startUnchecked(scene);
    },
    state: 'failed',
    says: /topic user-behavior-topic does not exist: create it/,
  },
  {
    name: 'the input topic was recreated',
    inject: async (scene) => {
      await scene.fams.succeed('provision');
      await startUnchecked(scene);
    },
    state: 'failed',
    says: /was processed up to offset \d+, but its end offset is 0: the topic was deleted and recreated/,
    heal: async (scene) => {
      await resetAsInstructed(scene);
      await launch(scene);
    },
  },
  refusesTime ? REJECTED_TIMESTAMPS : CLOCK_AHEAD,
];
