// The description of a plugin family. Each family is one file in this folder, and no other code names a plugin.
import type { Connector, ConnectorConfig, MavenPackaging } from '../settings.js';

export interface PluginFamily {
  readonly connectors: readonly ConnectorProfile[];
  /** The artifact to download for Maven coordinates that name no type; undefined for the jar with its dependencies. */
  readonly packaging?: (group: string, artifact: string) => MavenPackaging | undefined;
  /** Whether a transformation of this family leaves the topic of each record unchanged. @param settings its keys, without their prefix */
  readonly keepsTopic?: (type: string, settings: ConnectorConfig) => boolean;
  /** Is found in the JSON of a source offset from which a restarted task starts over, instead of continuing. Java must understand it too. */
  readonly unfinishedOffset?: RegExp;
  /** Is found in the warning that a task logs for each record or value that its plugin drops. Java must understand it too. */
  readonly skipWarning?: RegExp;
}

/** A connector of the inventory or of the workers. The value of a secret key is a reference. */
export type NamedConfig = Pick<Connector, 'name' | 'config'>;

export interface ConnectorProfile {
  /** With their packages. */
  readonly classes: readonly string[];
  readonly type: 'source' | 'sink';
  /** Values for the keys that the inventory does not set. */
  readonly defaults?: (connector: NamedConfig, context: DefaultsContext) => ConnectorConfig;
  /** The Kafka clients that the plugin creates itself. */
  readonly clients?: (connector: NamedConfig) => readonly PluginClient[];
  /** The topics that a source writes through Connect besides its data, such as heartbeats. */
  readonly topics?: (connector: NamedConfig) => readonly PluginTopic[];
  /** The topics of a source's data, before transformations; null if the config does not tell. */
  readonly output?: (config: ConnectorConfig) => SourceOutput | null;
  readonly claims?: (connector: NamedConfig) => readonly Claim[];
  /** The keys with which this config lets the plugin drop records that nothing counts, and how to have them counted. */
  readonly silentSkips?: (config: ConnectorConfig) => readonly { readonly key: string; readonly fix: string }[];
  /** Set if the plugin can write or apply the event for a TRUNCATE. Null if this config decides that itself. */
  readonly truncations?: (config: ConnectorConfig) => TruncationSupport | null;
  /** The error of a source that cannot convert a value, and what to change in its config. */
  readonly badValue?: { readonly error: RegExp; readonly advice: string };
  /** Null if this config turns them off. */
  readonly heartbeats?: (config: ConnectorConfig) => Heartbeats | null;
  /** The effects of a config change that users do not expect, each with the config key and what to do. */
  readonly changeWarnings?: (before: ConnectorConfig, after: ConnectorConfig) => readonly ChangeWarning[];
  /** The error of a task whose own topic does not exist. It is not allowed to create it. */
  readonly missingTopic?: RegExp;
  /** The errors of a source that cannot continue from its offsets, and what to do before a reset. */
  readonly lostPosition?: readonly { readonly error: RegExp; readonly advice: (config: ConnectorConfig) => string }[];
}

export interface TruncationSupport {
  /** The keys that turn it on. */
  readonly settings?: ConnectorConfig;
  /** Why that is not safe with this config; a clause that follows "because". */
  readonly obstacle?: string;
}

export interface ChangeWarning {
  readonly key: string;
  readonly message: string;
  readonly hint: string;
  /** Whether the connector cannot continue from its offsets afterwards. */
  readonly detaches: boolean;
}

/** Records that a source writes also when it has no input. */
export interface Heartbeats {
  readonly intervalMs: number;
  /** Set if each heartbeat also moves the source's offsets: what to check if they do not move. */
  readonly advance: string | null;
}

export interface DefaultsContext {
  readonly cluster: string;
  /** The configs of the connectors above this one in the inventory. */
  readonly earlier: readonly ConnectorConfig[];
}

export interface PluginClient {
  /** For messages, such as `schema history`. */
  readonly purpose: string;
  /** The key of its bootstrap servers. */
  readonly serversKey: string;
  /** The plugin passes the keys with these prefixes to a producer, consumer or admin client. */
  readonly prefixes: readonly string[];
  readonly topics: readonly PluginTopic[];
  readonly groups: readonly string[];
}

export interface PluginTopic {
  readonly name: string;
  /** The config key that names the topic, or turns it on. */
  readonly key: string;
  /** `state`: the connector reads and writes it, and cannot continue from its offsets without every record of it. */
  readonly use: 'read' | 'write' | 'state';
  /** Whether this config makes the connector build its state again if the topic is empty. */
  readonly isRebuilt?: boolean;
}

export interface SourceOutput {
  /** The config key that selects the topics. */
  readonly key: string;
  /** Names, which may differ from the real ones in case, or prefixes that end with `*`. */
  readonly topics: readonly string[];
}

/** Something that only one connector can use. */
export interface Claim {
  /** Such as `replication slot orders on db.example.com:5432`. Equal texts mean the same resource. */
  readonly resource: string;
  /** The config key that chooses it. */
  readonly key: string;
  /** The consequence if two connectors use it. */
  readonly ifShared: string;
  /** Set if two connectors that run at the same time never work. Otherwise it depends on what they capture. */
  readonly isExclusive?: boolean;
  /** Set if it outlives the connector and does harm: the harm, and how to remove it. */
  readonly ifAbandoned?: string;
}
