// The cluster id, CA and certificates with which Kafka 4 nodes authenticate each other. Created once and stored only on the hosts.
import type { ErrorLocation } from '../errors/app-error.js';
import type { HostName, ComponentName } from './cluster.js';

export interface ClusterPki {
  /** The Kafka cluster id: 16 bytes in base64url. */
  readonly clusterId: string;
  readonly authority: CertificateAuthority;
  /** The trusted CA certificates as PEM: the current CA, and a previous one while a running node still has a certificate from it. */
  readonly authorities: string;
  /** The current or planned validity of each certificate, by host. */
  readonly certificates: ReadonlyMap<HostName, Readonly<Partial<Record<CertificateName, CertificateValidity>>>>;
  /** Whether a broker is running with a plaintext listener without authentication. */
  readonly open: boolean;
  /** IP addresses of replaced hosts, which the controllers reject; absent if there are none. */
  readonly replaced?: readonly string[];
  /** By broker host; absent if the inventory has no `tls`. */
  readonly listeners?: ReadonlyMap<HostName, ListenerCertificateState>;
  /** PEM: the root CAs of the listener certificates, both those in the inventory and those on the hosts. */
  readonly listenerCas?: string;
  /** Absent unless a user has a client certificate. */
  readonly clients?: ClientTrust;
  /** Absent unless the inventory has `oauth.ca`. The certificates are PEM; with a problem, they are those that the brokers have. */
  readonly providerCa?: { readonly certificates: string; readonly problem?: ClientCaProblem };
  /** By host, for the brokers that respond. Only the commands that install certificates probe them. */
  readonly clientListeners?: ReadonlyMap<HostName, ObservedClientListener>;
}

/** The CAs that the certificate listener trusts. */
export interface ClientTrust {
  /** Issues the certificates for `certificate: true`. Its own certificate is followed by those of earlier client CAs whose key is lost. */
  readonly authority: CertificateAuthority;
  /** PEM: the CAs from `tls.clientCa`, or `deployedCas` if there is a problem. */
  readonly otherCas: string;
  /** PEM: the CAs from `tls.clientCa` that the brokers have now. */
  readonly deployedCas: string;
  /** The ids of the CAs that `tls.clientCa` has had, and that a broker has stopped or will stop trusting; absent if there are none. */
  readonly removedCas?: readonly string[];
  readonly problem?: ClientCaProblem;
}

export interface ClientCaProblem extends CertificateDefect {
  /** True if the brokers keep their CAs: the file is only missing on this machine, or the command does not change them. */
  readonly isHarmless: boolean;
  /** The position of the key in the inventory. */
  readonly where?: ErrorLocation;
}

export interface CertificateAuthority {
  /** The CA's name, derived from its key. */
  readonly name: string;
  /** PEM: the CA certificate, followed by cross-signed certificates for clients that trust only a previous CA. */
  readonly certificates: string;
  /** SHA-256 of the key file; null if no host has the key any more. */
  readonly key: string | null;
}

/** Start and end dates, such as `2026-12-24`, each meaning the start of that day. Both are empty until the hosts have been inspected. */
export interface CertificateValidity {
  readonly since: string;
  readonly until: string;
}

/** Certificate common names: `node` for every Kafka process, `fams-ops` for the admin client, and a client component's or connector's name. */
export type CertificateName = 'node' | 'fams-ops' | ComponentName | `connector-${string}`;

/** A certificate from the inventory's `tls`, for one broker's client listener. */
export interface ListenerCertificate {
  /** PEM: the server certificate, then the intermediate and cross-signed certificates. */
  readonly chain: string;
  /** PEM: the root CAs that clients may trust. Each of them alone validates the chain. */
  readonly ca: string;
  /** Identifies the content of the `tls.ca` file. Absent on a host that fams-ops 0.5.0 set up. */
  readonly caFileSha256?: string;
}

/** Why Java cannot serve a certificate, or clients reject it. */
export interface CertificateDefect {
  readonly reason: string;
  readonly remedy: string;
}

export interface LoadedListenerCertificate extends Required<ListenerCertificate> {
  readonly kind: 'loaded';
  /** PEM: every root in `tls.ca` that validates the chain. */
  readonly roots: string;
  readonly defect: CertificateDefect | null;
  /** The subjects of the broker's deployed root CAs that do not validate the chain. */
  readonly abandonedCas: readonly string[];
  /** Whether a deployed root is missing from `tls.ca`. */
  readonly lacksDeployedCa: boolean;
  /** The certificates in `tls.certificate` that are not part of the chain. */
  readonly omitted: readonly string[];
  /** Whether the private key is available, locally or on a host. */
  readonly hasKey: boolean;
  readonly keyProblem: string;
  /** SHA-256 of the broker's desired keystore file; null if the key is not on this machine. */
  readonly keystoreSha256: string | null;
}

export type ListenerCertificateState =
  | LoadedListenerCertificate
  /** The certificate or CA file is not on this machine. */
  | { readonly kind: 'unreadable'; readonly reason: string }
  | ({ readonly kind: 'invalid' } & CertificateDefect);

/** The result of probing the client listener of a running broker. */
export interface ObservedClientListener {
  /** PEM: the chain that the TLS listener presents; null if there is no such listener or its handshake fails. */
  readonly presented: string | null;
  /** Why clients cannot use the broker; null if they can. */
  readonly problem: string | null;
}

/** The TLS listener of a running broker. */
export interface ListenerEndpoint {
  readonly host: HostName;
  readonly port: number;
  /** The port of the certificate listener, which presents the same certificate; absent if there is none. */
  readonly mtlsPort?: number;
  /** The host name or address that the broker advertises. */
  readonly name: string;
}

export interface ListenerCertificateFiles {
  /** The keystore with the private key and the chain; readable only by its owner. */
  readonly path: string;
  /** The keystore to go back to. It is empty or absent unless a reload is unfinished. */
  readonly previousPath: string;
  /** The chain alone. It is written last, once the broker has loaded the keystore. */
  readonly publicPath: string;
  readonly caPath: string;
}

/** `certificates`: the run only reloads, so a broker that would keep its certificate is a failure, not a note. */
export type ProvisionScope = 'all' | 'certificates';
