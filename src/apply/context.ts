import type { Bundle } from '../bundle/obtain.js';
import type { AppError } from '../errors/app-error.js';
import type { Clock } from '../util/clock.js';
import type { ComponentName, HostName } from '../model/cluster.js';
import type { ServiceDefinition } from '../model/component.js';
import type { EventSink } from '../model/event.js';
import type { ComponentRuntime } from '../model/component-runtime.js';
import type { KafkaAdminFactory, KafkaAdmin } from '../model/kafka-admin.js';
import type { LiveCluster } from '../model/live.js';
import type { ResolvedCluster } from '../model/resolved.js';
import type { RiskName, Stage } from '../model/plan/action.js';
import type { ExecutorsByKind, CoreExecutors } from './executors/executor.js';
import type { isLockHolderDead, currentProcessAsLockHolder } from './lock/holder.js';
import type { recordRun } from './history.js';
import type { openJournal } from './journal.js';
import type { RollingRestartPacer } from './pacing.js';
import type { ArchiveDistributor } from './relay.js';
import type { tryJava } from '../hosts/java-trial.js';
import type { readLastSnapshot } from '../kafka/live.js';
import type { Checkout } from '../plan/inventory-standing.js';
import type { probeWrite } from '../hosts/write-probe.js';

/** All I/O needed to apply a plan. Tests inject simulated implementations. */
export interface ApplyDependencies {
  /** A feature supplies the executors of the actions that it plans. */
  readonly executors: CoreExecutors & Partial<ExecutorsByKind>;
  readonly createAdmin: KafkaAdminFactory;
  /** Runtime behaviour of each component: readiness gates and the risks of a stop. */
  readonly runtimeOf: (component: ComponentName) => ComponentRuntime;
  /** Returns the error of a service that keeps crashing, or null while its supervisor has not given up. */
  readonly serviceFailure: (live: LiveCluster, host: HostName, service: ServiceDefinition) => Promise<AppError | null>;
  readonly tryJava: typeof tryJava;
  readonly probeWrite: typeof probeWrite;
  readonly clock: Clock;
  /** Returns this process's identity, which other runs see as the holder of the cluster lock. */
  readonly holder: typeof currentProcessAsLockHolder;
  readonly isDead: typeof isLockHolderDead;
  readonly journal: typeof openJournal;
  readonly recordRun: typeof recordRun;
  readonly lastSnapshot: typeof readLastSnapshot;
  readonly readCheckout: (resolved: ResolvedCluster, env: NodeJS.ProcessEnv) => Promise<Checkout>;
  /** Version of the running fams-ops. */
  readonly release: string;
}

export interface ApplyContext extends ApplyDependencies {
  readonly resolved: ResolvedCluster;
  readonly live: LiveCluster;
  readonly admin: KafkaAdmin;
  /** The software archives to install on hosts, by bundle name. */
  readonly bundles: Readonly<Record<string, Bundle>>;
  /** Risks accepted with --allow. */
  readonly allow: ReadonlySet<RiskName>;
  readonly pacing: RollingRestartPacer;
  readonly relay: ArchiveDistributor;
  readonly sink: EventSink;
  /** Aborted by the first Ctrl-C, after which no new action starts. */
  readonly signal: AbortSignal;
  /** Plans a stage whose actions depend on the cluster state after the earlier stages. */
  readonly planLate: (stage: Stage) => Promise<Stage>;
}
