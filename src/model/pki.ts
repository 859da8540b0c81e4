// The cluster id, CA and certificates with which Kafka 4 nodes authenticate each other. Created once and stored only on the hosts.
import type { HostName } from './cluster.js';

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

/** Certificate common names: `node` for every Kafka process, `fams-ops` for the admin client, and one for each streaming job. */
export type CertificateName = 'node' | 'fams-ops' | StreamingJobName;

export type StreamingJobName = 'producer' | 'calculator';

/** A certificate from the inventory's `tls`, for one broker's client listener. */
export interface ListenerCertificate {
  /** PEM: the server certificate, then the intermediate certificates. */
  readonly chain: string;
  /** PEM: the root CA certificate. */
  readonly ca: string;
}

export type ListenerCertificateState =
  /** `hasKey`: whether the private key is available, locally or on a host. `expired`: why it is not valid now; null if it is. */
  | ({
      readonly kind: 'loaded';
      readonly hasKey: boolean;
      readonly expired: string | null;
      readonly keyProblem: string;
    } & ListenerCertificate)
  /** The certificate or CA file is not on this machine. */
  | { readonly kind: 'unreadable'; readonly reason: string }
  | { readonly kind: 'invalid'; readonly reason: string; readonly remedy: string };

export interface ListenerCertificateFiles {
  /** The keystore with the private key and the chain; readable only by its owner. */
  readonly path: string;
  /** The chain alone. It is written last, once the broker has loaded the keystore. */
  readonly publicPath: string;
  readonly caPath: string;
}
