// What differs between the supported Spark generations (1.3 and 4). A cluster's Kafka version determines its Spark generation.
import type { ComponentName } from './cluster.js';
import type { PlannedCertificate } from './membership.js';
import type { ComponentSpec, ConfigKeyTable, Instance, PlannedFile, ResolvedInstances } from './component.js';
import type { JavaFacts } from './facts.js';

export interface SparkGeneration {
  /** Oldest first. */
  readonly releases: readonly string[];
  /** The release of the paths and files on hosts that name none. It never changes, because fams-ops 0.9.0 had no other. */
  readonly impliedRelease: string;
  /** The jar directory, relative to the Spark home. */
  readonly jars: string;
  /** The script that a worker executes to start an executor, relative to the Spark home; null if it needs none. */
  readonly executorScript: string | null;
  /** The module in jobs/ that is built for this generation. */
  readonly jobs: 'spark-1.3' | 'spark-4';
  /** The config keys that Spark masters and workers accept under `config:` in the inventory. */
  readonly keys: ConfigKeyTable;
  readonly minJava: number;
  /** Whether its services use class data sharing. */
  readonly usesCds: boolean;
  /** The value of JDK_JAVA_OPTIONS, which a worker's executors inherit; null if this Java needs none. */
  readonly javaOptions: (java: JavaFacts) => string | null;
  /** Additional environment variables for the Spark services. */
  readonly environment: Readonly<Record<string, string>>;
  /** The command-line option that sets the address of a master or worker. */
  readonly hostOption: string;
  /** Whether the web UIs bind to all interfaces instead of only the configured address. */
  readonly uiBindsAllInterfaces: boolean;
  readonly supportsStandbyMasters: boolean;
  /** With it come PySpark for today's Python, and S3. */
  readonly hasStructuredStreaming: boolean;
  /** The template and file name suffix of the log4j configuration. */
  readonly logging: { readonly template: string; readonly suffix: string; readonly log4j2?: true };
  /** The Spark properties that set the ports of drivers and executors. */
  readonly programPorts: readonly string[];
  /** Whether this Spark version's Kafka client is too old for newer brokers. */
  readonly hasLegacyClient: boolean;
  /** The option that makes a submitted application log warnings to stderr. */
  readonly consoleLog: string;
  readonly submitted: SparkSubmitSettings;
  /** Inventory name of the broker port that Spark applications connect to. */
  readonly brokerPort: string;
  /** The Kafka client files for the producer or calculator; null if brokers do not authenticate clients. */
  readonly clientFilesOf: (job: ComponentName, instance: Instance, resolved: ResolvedInstances) => JobKafkaClientFiles | null;
}

/** A streaming component's spec, without the fields that all of them share or that depend on the Spark generation. */
export type StreamingComponentSpec = Omit<ComponentSpec, 'tier' | 'id' | 'roster' | 'formsQuorum' | 'deployedConfig' | 'keys' | 'minJava'>;

export interface SparkSubmitSettings {
  /** The fams-ops listener classes to register with the application. */
  readonly listeners: readonly string[];
  /** Whether the driver serves its local files to the executors, so that a checkpoint can be local. Otherwise it needs shared storage. */
  readonly sharesFiles: boolean;
  readonly scala: string;
  /** JVM options that only the driver of a submitted application gets. */
  readonly javaOptions: (java: JavaFacts) => readonly string[];
}

export interface JobKafkaClientFiles {
  /** The Kafka client config, which changes with the certificate. */
  readonly settings: PlannedFile;
  readonly truststore: PlannedFile;
  readonly certificate: PlannedCertificate;
}
