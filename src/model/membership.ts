// The files that make a process a member of its cluster: cluster id, certificates and storage format. See pki.ts.
import type { ComponentName, HostName } from './cluster.js';
import type { CertificateName, CertificateValidity } from './pki.js';

/** A file with a cluster secret. Plans contain only its hash. */
export interface PlannedSecret {
  readonly path: string;
  /** Hash of the file. Processes are started with the hash in JDK_JAVA_OPTIONS, which shows which secret they use. */
  readonly sha256: string;
}

export interface ClusterMembershipFiles {
  /** Path of the file with the cluster id. */
  readonly clusterId: string;
  /** Path of the file with the trusted CA certificates. */
  readonly truststore: string;
  /** The key of the issuing CA, which is stored on the hosts that hold the cluster lock; null on other hosts. */
  readonly caKey: CaKeyFile | null;
  /** The key of the CA for applications, on the same hosts; absent unless a user has a client certificate. */
  readonly clientCaKey?: CaKeyFile;
  /** Path of the file with the credentials that users have had, on the same hosts. */
  readonly passwordHistory?: string;
  readonly format: StorageFormatSpec;
}

export const caKeyFilesOf = (membership: ClusterMembershipFiles | undefined): readonly CaKeyFile[] =>
  [membership?.caKey ?? [], membership?.clientCaKey ?? []].flat();

export interface CaKeyFile extends PlannedSecret {
  /** Path of the world-readable CA certificate chain. The chain is written before the key, which is useless on its own. */
  readonly publicPath: string;
}

/** A certificate from the cluster's CA. It is issued only when the action that installs it runs. */
export interface PlannedCertificate extends CertificateValidity {
  /** Path of the PEM file with key, certificate and CA certificates; readable only by its owner. */
  readonly path: string;
  /** Path of a world-readable file with only the certificate. */
  readonly publicPath: string;
  readonly name: CertificateName;
  /** The subject alternative name; null for a client certificate. */
  readonly address: string | null;
  /** A second subject alternative name: the one that the broker advertises. */
  readonly advertised?: string;
  /** The name that the broker advertised until now. Clients may still bootstrap from it. */
  readonly formerName?: string;
  /** A second certificate with the same names and dates, from a separate CA of this name; see `deriveCa`. The file ends with that CA. */
  readonly derived?: { readonly ca: string; readonly path: string };
}

export interface StorageFormatSpec {
  /** Name of the file that is written last and marks a directory as formatted. */
  readonly markerFile: string;
  /** The marker file's lines, except those that differ between the node's data directories. */
  readonly lines: readonly string[];
  /** Only for controllers: the voters that bootstrap a new cluster. */
  readonly initialQuorum: InitialQuorum | null;
  /** Set for a repair: the directories already hold data, and only their damaged files are rewritten. */
  readonly repair?: KraftStorageRepair;
}

export interface KraftStorageRepair {
  /** Node id of the voter whose directory id is recovered from the metadata log; null to generate new directory ids. */
  readonly voterId: number | null;
  /** Path of the quorum-state file to reset; null leaves it. */
  readonly quorumState: string | null;
  /** The epoch to write to that file. With the default, 0, Kafka uses the last epoch in the metadata log. */
  readonly epoch?: number;
}

/** Arguments for the tool that writes the bootstrap metadata of a cluster. */
export interface InitialQuorum {
  readonly java: string;
  readonly classPath: string;
  readonly config: string;
  readonly clusterId: string;
  /** Comma-separated `ID@ADDRESS:PORT:DIRECTORY` entries; the same on all hosts. */
  readonly voters: string;
  /** Only for a controller that replaces a lost voter: the quorum epoch to start in. */
  readonly epoch?: number;
}

export interface MetadataLogLocation {
  readonly host: HostName;
  readonly component: ComponentName;
  /** `<home>/.fams-ops/<cluster>` */
  readonly base: string;
  /** The data directory that contains the KRaft metadata log. */
  readonly dir: string;
}

interface MovedController extends MetadataLogLocation {
  readonly id: number;
  /** Null if meta.properties is damaged. Its repair takes the id from the log. */
  readonly directoryId: string | null;
  readonly address: string;
  readonly port: number;
}

/** The reachable nodes that have a metadata log, and the new endpoints of the controllers. */
export interface VoterEndpointChange {
  readonly controllers: readonly MovedController[];
  readonly brokers: readonly MetadataLogLocation[];
}
