// The plugins and connectors in the inventory.
import type { TextPosition } from '../../../model/cluster.js';

declare module '../../../model/cluster.js' {
  interface Cluster {
    /** Absent unless a host has the `connect` role. */
    readonly connect?: ConnectSettings;
  }
}

export interface ConnectSettings {
  readonly version: string;
  readonly plugins: readonly ConnectPlugin[];
  readonly connectors: readonly Connector[];
}

export interface ConnectPlugin {
  /** Lower-case letters, digits and hyphens. It names the plugin's directory, and does not change with the version. */
  readonly name: string;
  /** The plugin itself, then its extra jars. */
  readonly sources: readonly PluginSource[];
  readonly position: TextPosition;
}

export interface PluginSource {
  readonly kind: 'maven' | 'url' | 'path';
  /** `GROUP:ARTIFACT:VERSION[:TYPE[:CLASSIFIER]]`, a URL, or a path on the local machine. */
  readonly location: string;
  readonly sha256: string | null;
  /** Applies to Maven coordinates that name no type. */
  readonly packaging?: MavenPackaging;
}

export interface MavenPackaging {
  readonly type: string;
  readonly classifier: string;
}

export type ConnectorTargetState = 'running' | 'paused' | 'stopped';

export type ConnectorConfig = Readonly<Record<string, string>>;

export interface Connector {
  readonly name: string;
  /** The user whose ACLs the connector gets; null with `access: open`. */
  readonly user: string | null;
  readonly state: ConnectorTargetState;
  /** The name of an environment variable by config key, never the secret itself. */
  readonly secretsEnv: Readonly<Record<string, string>>;
  /** A path on the local machine by config key. The plugin gets the path of the worker's copy. */
  readonly secretFiles: Readonly<Record<string, string>>;
  /** The prefixes of the config keys that the plugin passes to a Kafka client of its own. */
  readonly kafkaClients: readonly string[];
  readonly config: ConnectorConfig;
  /** The keys of the inventory that are left out above, because fams-ops connects that Kafka client itself. */
  readonly replacedKeys: readonly string[];
  readonly position: TextPosition;
  /** By key of `config`, `secretsEnv` and `secretFiles`. */
  readonly positions: Readonly<Record<string, TextPosition>>;
}
