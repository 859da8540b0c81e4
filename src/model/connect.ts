// The observed state of Kafka Connect, and the interface to its workers.
import type { HostName } from './cluster.js';
import type { ResolvedInstances } from './component.js';
import type { ConnectorConfig, ConnectorTargetState } from './connect-settings.js';
import type { LiveCluster } from './live.js';
import type { ReadResult } from './read-result.js';

export type * from './connect-settings.js';

/** The state that Connect reports for a connector instance or a task. It does not prove that records flow. */
export interface ReportedState {
  /** `RUNNING`, `PAUSED`, `STOPPED`, `FAILED`, `UNASSIGNED` or `RESTARTING`. */
  readonly state: string;
  /** `ADDRESS:PORT` */
  readonly worker: string | null;
  readonly trace: string | null;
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
}

export interface ConnectState {
  readonly connectors: readonly DeployedConnector[];
  readonly activity: ReadonlyMap<HostName, ReadResult<readonly TaskActivity[]>>;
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
  /** Creates the connector in the stopped state. */
  create(name: string, config: ConnectorConfig): Promise<void>;
  /** Restarts the connector and its tasks with the new config. */
  update(name: string, config: ConnectorConfig): Promise<void>;
  /** Returns before the state is reached. */
  setState(name: string, state: ConnectorTargetState): Promise<void>;
  /** Restarts the connector and all its tasks. */
  restart(name: string): Promise<void>;
  /** Succeeds if the connector does not exist. Its offsets stay. */
  delete(name: string): Promise<void>;
  offsets(name: string): Promise<readonly ConnectorOffset[]>;
  /** The offsets as JSON text, in which large numbers stay exact. Null if there are none. */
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
