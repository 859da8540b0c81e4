// A team edits the retention: with typos, with missing lines, and from old checkouts. Runs are killed or limited, and the cluster is
// sometimes stopped. The records' ages are modelled here, and the oracle reads only what the simulated brokers have loaded.
import { AppError } from '../../src/errors/app-error.js';
import { decideProvision } from '../../src/flows/provision.js';
import { parseInventory } from '../../src/inventory/parse.js';
import type { MetadataSnapshot } from '../../src/kafka/index.js';
import type { Cluster } from '../../src/model/cluster.js';
import type { KafkaAdmin } from '../../src/model/kafka-admin.js';
import { partitionName, type PartitionId } from '../../src/model/plan/replicas.js';
import { componentSpecs } from '../../src/registry/specs.js';
import { resolveClusterFromInventory } from '../../src/run/assumed.js';
import { reconcile, type Reconciler } from '../../src/run/reconcile/reconcile.js';
import type { Run } from '../../src/run/run.js';
import { DAY_MS, HOUR_MS } from '../../src/util/units.js';
import { simulatedAdmin } from './admin.js';
import { requested } from './commands.js';
import { Operator } from './operator.js';
import { describeEnd, runToEnd, type RunEnd } from './postconditions.js';
import { simulatedRun } from './simulated-run.js';
import type { Simulation } from './simulation.js';
import { verifyRun, type Verified } from './verification.js';
import { Violation } from './world.js';
import { placedInstancesOf } from '../../src/model/queries/instances.js';
import type { PlacedInstance } from '../../src/model/resolved.js';
import { decideHostReplacement } from '../../src/flows/replace/decision.js';

const TOPIC = 'orders';
const RECORDS = 1000;
/** The age of the oldest record, unless retention is shorter. */
const SPAN_MS = 10 * DAY_MS;
const KAFKA_DEFAULT_HOURS = 168;

/** Null: the line is missing. */
export interface Edit {
  readonly topicMs: number | null;
  readonly brokerHours: number | null;
}

export const TOPIC_RETENTIONS = [30 * DAY_MS, 30 * DAY_MS, 12 * DAY_MS, (30 * DAY_MS) / 1000, null, null] as const;
export const BROKER_RETENTIONS = [720, 720, 300, 7, null] as const;

const retentionMsOf = ({ topicMs, brokerHours }: Edit): number => topicMs ?? (brokerHours ?? KAFKA_DEFAULT_HOURS) * HOUR_MS;

function inventoryOf({ topicMs, brokerHours }: Edit, { shape }: Simulation, operator: string): Cluster {
  const text = `# The checkout of ${operator}
cluster: fams
ssh: { user: fams }
streaming: false
hosts: [10.0.0.1, 10.0.0.2, 10.0.0.3]
kafka: { ${shape === 'kraft' ? 'version: 4.4.0, ' : ''}config: { ${brokerHours === null ? '' : `log.retention.hours: ${brokerHours}`} } }
topics: [{ name: ${TOPIC}, partitions: 1, config: { ${topicMs === null ? '' : `retention.ms: ${topicMs}`} } }]
`;
  return parseInventory(text, `/home/${operator}/fams.yaml`, { home: `/home/${operator}`, specs: componentSpecs }).cluster;
}

export interface SlipOptions {
  readonly name: string;
  readonly yes: boolean;
  readonly limit?: readonly string[];
  readonly killAt?: number;
  /** Runs while the question is open. */
  readonly meanwhile?: () => void;
  /** Runs `replace` for this host instead. */
  readonly replaces?: string;
}

export interface SlipOutcome {
  readonly ending: RunEnd;
  readonly isRefused: boolean;
  readonly notes: readonly string[];
}

export class Team {
  readonly #sim: Simulation;
  readonly #brokers: readonly PlacedInstance[];
  /** The age of the oldest record that is left. */
  #keptMs = 0;
  #snapshot: MetadataSnapshot | null = null;
  #cluster: Cluster | null = null;
  /** log.retention.hours by host, as its broker process has loaded it. */
  readonly #loaded = new Map<string, { readonly pid: number; readonly hours: number }>();

  constructor(sim: Simulation) {
    this.#sim = sim;
    this.#brokers = placedInstancesOf(resolveClusterFromInventory(sim.cluster), 'kafka');
  }

  wouldDelete = (edit: Edit): boolean => retentionMsOf(edit) < this.#keptMs;

  async stop(): Promise<void> {
    await runToEnd(this.#sim.world, this.#sim.attempt(requested('stop'), 'alice', {}, this.#cluster ?? this.#sim.cluster));
  }

  /** Lets the topic fill up to its present retention. */
  fill(): void {
    const retention = this.#retentionMs();
    if (retention !== Infinity) this.#keptMs = Math.min(SPAN_MS, retention);
  }

  /** @throws Violation if records are deleted without a yes, or if a run on a running cluster asks only after it has changed something */
  async provision(edit: Edit, { name, yes, limit = [], killAt, meanwhile, replaces }: SlipOptions): Promise<SlipOutcome> {
    const { world } = this.#sim;
    const notes: string[] = [];
    let isConfirmed = false;
    const watch = (): void => {
      const retention = this.#retentionMs();
      if (retention >= this.#keptMs) return;
      if (!isConfirmed) world.violate(`${name} deleted records without a confirmation`);
      this.#keptMs = retention;
    };
    const onStep = (step: number, operator: Operator): void => {
      watch();
      if (step === killAt) operator.kill();
    };
    this.#cluster = inventoryOf(edit, this.#sim, name);
    const request = replaces === undefined ? requested('provision', { limit }) : requested('replace', { replaced: [replaces] });
    const operator = new Operator(world, this.#cluster, request, { name: `${name} ${world.operators.length}`, onStep });
    const confirm = (): Promise<boolean> => {
      meanwhile?.();
      isConfirmed = yes;
      return Promise.resolve(yes);
    };
    const reconciler: Reconciler<Verified> = {
      decide: replaces === undefined ? (observation, run) => decideProvision(observation, run) : decideHostReplacement(replaces, []),
      finish: (applied) => verifyRun(operator, applied),
    };
    const result = reconcile(this.#runOf(operator, confirm, notes), reconciler, { allow: [], planOnly: false })
      .then(({ ok, result: verified }) => ({ ...verified, ok }))
      .finally(() => operator.ends());
    result.catch(() => undefined);
    const ending = await runToEnd(world, { operator, result });
    await this.#sim.passTime(40_000);
    watch();
    if (world.violation !== null) throw world.violation;
    const isRefused = ending.kind === 'failed' && ending.error instanceof AppError && ending.error.code === 'QUESTION_UNANSWERED';
    if (ending.kind === 'failed' && !isRefused && limit.length === 0 && replaces === undefined)
      throw new Violation(`provision failed: ${describeEnd(ending)}`);
    if (isRefused && operator.conduct.acted > 0 && describeEnd(ending).includes('Nothing was changed'))
      throw new Violation(`${name} was told that nothing was changed, after ${operator.conduct.acted} actions`);
    const listed = ending.kind === 'ended' ? (ending.result.applied.warnings ?? []).map(({ text }) => text) : [];
    return { ending, isRefused, notes: [...notes, ...listed] };
  }

  #runOf(operator: Operator, confirm: () => Promise<boolean>, notes: string[]): Run {
    const run = simulatedRun(operator);
    const keep = (snapshot: MetadataSnapshot | null): Promise<void> => {
      this.#snapshot = snapshot ?? this.#snapshot;
      return Promise.resolve();
    };
    return {
      ...run,
      options: {
        ...run.options,
        questions: { ...run.options.questions, confirm },
        sink: (event) => {
          if (event.kind === 'note') notes.push(event.text);
        },
      },
      dependencies: {
        ...run.dependencies,
        createAdmin: () => this.#adminOf(operator),
        lastSnapshot: () => Promise.resolve(this.#snapshot),
        recordRun: (_, start) => Promise.resolve({ failures: new Map(), end: ({ snapshot }) => keep(snapshot ?? start.snapshot) }),
      },
    };
  }

  #adminOf(operator: Operator): KafkaAdmin {
    const offsetAtAge = (ms: number): number => Math.ceil(RECORDS * (1 - Math.max(0, Math.min(ms, this.#keptMs)) / SPAN_MS));
    const each = <T>(partitions: readonly PartitionId[], value: T): Promise<ReadonlyMap<string, { ok: true; value: T }>> =>
      Promise.resolve(new Map(partitions.map((partition) => [partitionName(partition), { ok: true, value }])));
    return {
      ...simulatedAdmin(operator),
      listOffsets: (partitions, at) => each(partitions, at === 'first' ? offsetAtAge(Infinity) : RECORDS),
      offsetsForTime: (partitions, time) => {
        const offset = offsetAtAge(Date.now() - time);
        return each(partitions, { earliest: offset, latest: offset });
      },
    };
  }

  /** The shortest retention of a running broker. Also keeps the copy of the config that a real start script makes. */
  #retentionMs(): number {
    const { world } = this.#sim;
    const own = world.brokers.topicConfig(TOPIC)['retention.ms'];
    const retentions = this.#brokers.map(({ instance, layout: { config } }) => {
      const machine = world.machine(instance.host.name);
      const pid = machine.processOf('kafka')?.pid;
      const file = machine.files.get(config?.path ?? '');
      if (pid === undefined || config === null || file === undefined) return Infinity;
      if (this.#loaded.get(machine.name)?.pid !== pid) {
        machine.files.set(config.started, file);
        this.#loaded.set(machine.name, { pid, hours: Number(machine.setting(config.path, 'log.retention.hours') ?? KAFKA_DEFAULT_HOURS) });
      }
      return own === undefined ? (this.#loaded.get(machine.name)?.hours ?? NaN) * HOUR_MS : Number(own);
    });
    return Math.min(...retentions);
  }
}
