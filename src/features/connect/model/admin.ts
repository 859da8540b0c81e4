// The observed state of Kafka Connect, and the interface to its workers.
import type { HostName } from '../../../model/cluster.js';
import type { ResolvedInstances } from '../../../model/component.js';
import type { ConnectorConfig, ConnectorTargetState } from './settings.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ReadResult } from '../../../model/observed.js';

/** The state that Connect reports for a connector instance or a task. It does not prove that records flow. */
export interface ReportedState {
  /** `RUNNING`, `PAUSED`, `STOPPED`, `FAILED`, `UNASSIGNED` or `RESTARTING`. */
  readonly state: string;
  /** `ADDRESS:PORT` */
  readonly worker: string | null;
  readonly trace: string | null;
  /** The plugin's version; absent until the connector has started. */
  readonly version?: string;
}

export interface DeployedConnector extends ReportedState {
  readonly name: string;
  /** `source`, `sink`, or `unknown` if the plugin is missing. */
  readonly type: string;
  /** With references in place of secrets. */
  readonly config: ConnectorConfig;
  readonly tasks: readonly (ReportedState & { readonly id: number })[];
}

/** What a task has done on one worker; see jobs/connect. */
export interface TaskActivity {
  readonly connector: string;
  /** -1 for the connector instance. */
  readonly task: number;
  /** Records since the task started; null if it does not run on this worker. */
  readonly records: number | null;
  /** Time since the last record, or since the task started. */
  readonly idleMs: number;
  /** Oldest first. The worker has restarted the task after each failure. */
  readonly failureAgesMs: readonly number[];
  /** The stack trace of the last failure. */
  readonly failure: string | null;
  /** The exceptions that the task has logged since its last record. */
  readonly retrying: { readonly errors: number; readonly ageMs: number; readonly trace: string } | null;
  /** Set while a source task has unacknowledged records. */
  readonly sending: { readonly topic: string; readonly waitedMs: number } | null;
  /** A sink task's lowest consumer lag in each of the last minutes, oldest first. */
  readonly lagByMinute: readonly number[];
  /** Records committed since the task started. */
  readonly committed: number;
  /** Time since the task started. */
  readonly runningMs: number;
  /** Whether the plugin has not yet returned from its start. */
  readonly starting: boolean;
  /** The last warning that the task has logged since it started. */
  readonly warning: string | null;
  /** The tables of table.include.list that its PostgreSQL publication lacks. */
  readonly unpublished?: readonly string[];
  /** Time since a sink task last read a record, or started. */
  readonly readAgeMs: number | null;
  /** Time since a source task last changed an offset; null if it has written none. */
  readonly offsetAgeMs: number | null;
  /** The rate at which a task of the mirror receives, while it mostly waits for the network. */
  readonly saturatedBytesPerSecond?: number | null;
  /** The partitions in which a sink task has read beyond its last commit. */
  readonly uncommitted: readonly UncommittedRecords[];
  /** The value of `committed` in the last run that failed. */
  readonly committedBeforeFailure: number;
  /** How many failed runs in a row have written the same records as the run before them. */
  readonly repeats: number;
  /** Why the worker does not restart it: it repeats records, it has crashed the worker, or it may have and waits for its turn. */
  readonly heldBack: 'repeats' | 'crashes' | 'suspect' | null;
  /** The records that the task has skipped since it last delivered one. */
  readonly rejectedInARow: number;
  /** The stack trace of the last skipped record, with errors.log.enable. */
  readonly rejection: string | null;
  /** For the connector instance: what all its tasks have ever skipped on this worker. */
  readonly rejected: {
    readonly dropped: number;
    readonly deadLettered: number;
    /** Those of the dropped records that Kafka deleted before a sink read them. */
    readonly deleted: number;
    readonly droppedAgeMs: number;
  } | null;
}

export interface UncommittedRecords {
  readonly topic: string;
  readonly partition: number;
  /** The first of them. */
  readonly offset: number;
  /** The offset after the last of them. */
  readonly end: number;
  /** Whether they were filtered or dead-lettered. Many plugins commit only the records that they were given. */
  readonly isSkipped: boolean;
  /** Time since the task read it, or last committed in this partition. */
  readonly ageMs: number;
  /** How often the consumer has gone back to records that it had already delivered. */
  readonly rereads: number;
}

export type StateTopicOffsets = ReadonlyMap<string, { readonly start: number; readonly end: number } | null>;

export interface ConnectState {
  readonly connectors: readonly DeployedConnector[];
  readonly activity: ReadonlyMap<HostName, ReadResult<readonly TaskActivity[]>>;
  /** The topics of the cluster; absent if they were not read. */
  readonly topics?: readonly string[];
  /** The offsets of the state topics of connectors, such as a schema history; null for a topic whose offsets could not be read. */
  readonly stateTopics?: StateTopicOffsets;
  /** The last stable offsets of the partitions in which a sink has consumer lag, by partition name. */
  readonly stableOffsets?: ReadonlyMap<string, ReadResult<number>>;
}

/** Both objects are the plugin's own. A null offset deletes it. */
export interface ConnectorOffset {
  readonly partition: Readonly<Record<string, unknown>> | null;
  readonly offset: Readonly<Record<string, unknown>> | null;
}

export interface ConfigValidation {
  /** `key` is null for an error of the whole config. */
  readonly errors: readonly { readonly key: string | null; readonly message: string }[];
  /** The keys that the plugin declares. It may accept others. */
  readonly knownKeys: readonly string[];
}

/** The files of connectors on one worker. */
export interface ConnectorFiles {
  /** The SHA-256 of each secret, by file name. */
  readonly secrets: ReadonlyMap<string, string>;
  /** The connectors that have a certificate. */
  readonly certificates: readonly string[];
}

/** Requests go to any worker that responds, and are repeated during a rebalance. Every method throws if it gets no valid response. */
export interface ConnectAdmin {
  connectors(): Promise<readonly DeployedConnector[]>;
  /** Null if the connector does not exist. */
  config(name: string): Promise<ConnectorConfig | null>;
  /** Lets the plugin check the config. Many log in to their database for that. */
  validate(config: ConnectorConfig): Promise<ConfigValidation>;
  /** The sum over the tasks on the workers that respond; null if the network limits none of them. */
  saturatedBytesPerSecond(name: string): Promise<number | null>;
  /** Creates the connector in the stopped state. */
  create(name: string, config: ConnectorConfig): Promise<void>;
  /** The tasks of a running connector restart soon after. Those of a paused one keep the old config until after it has resumed. */
  update(name: string, config: ConnectorConfig): Promise<void>;
  /** Returns before the state is reached. */
  setState(name: string, state: ConnectorTargetState): Promise<void>;
  /** Restarts the connector and all its tasks. */
  restart(name: string): Promise<void>;
  /** Succeeds if the connector does not exist. Its offsets stay. */
  delete(name: string): Promise<void>;
  offsets(name: string): Promise<readonly ConnectorOffset[]>;
  /** The offsets as JSON text, in which large numbers stay exact. Null if there are none. Throws if Connect cannot read them all. */
  exportOffsets(name: string): Promise<string | null>;
  /** Replaces all offsets with those of `exportOffsets`. The connector must be stopped. */
  importOffsets(name: string, offsets: string): Promise<void>;
  /** The topics that the connector has used in this cluster. */
  topics(name: string): Promise<readonly string[]>;
  /** The connector must be stopped. */
  resetOffsets(name: string): Promise<void>;
  /** The connector must be stopped. Its other offsets stay. */
  alterOffsets(name: string, offsets: readonly ConnectorOffset[]): Promise<void>;
  files(host: HostName): Promise<ConnectorFiles>;
  readSecret(host: HostName, file: string): Promise<Buffer>;
  /** Removes secrets by file name, then the certificate of `connector` if one is given. */
  removeFiles(host: HostName, secrets: readonly string[], connector: string | null): Promise<void>;
}

export type ConnectAdminFactory = (resolved: ResolvedInstances, live: LiveCluster) => ConnectAdmin;

/** Connect does not report the target state. A failed or unassigned connector may have any; `setState` is idempotent. */
export const reportedTargetState = ({ state }: Pick<DeployedConnector, 'state'>): ConnectorTargetState =>
  state === 'PAUSED' ? 'paused' : state === 'STOPPED' ? 'stopped' : 'running';
