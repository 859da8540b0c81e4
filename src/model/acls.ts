// ACLs and SASL/SCRAM credentials.

/** An ACL of the kind that fams-ops creates: it allows one named user one operation, from any host. */
export interface ManagedAcl {
  /** The principal without `User:`. For a certificate, its subject: `CN=h1`. */
  readonly user: string;
  readonly operation: AclOperation;
  readonly on: AclResourceType;
  readonly name: string;
  /** Kafka's literal (where `*` matches everything) and prefixed pattern types. */
  readonly pattern: 'exactly' | 'prefix';
}

export const ACL_RESOURCE_TYPES = ['topic', 'group', 'cluster', 'transactions'] as const;
export const ACL_OPERATIONS = [
  ...(['all', 'read', 'write', 'create', 'delete', 'alter', 'describe'] as const),
  ...(['clusterAction', 'describeConfigs', 'alterConfigs', 'idempotentWrite'] as const),
];
export type AclResourceType = (typeof ACL_RESOURCE_TYPES)[number];
export type AclOperation = (typeof ACL_OPERATIONS)[number];

/** Any ACL, in the terms of kafka-acls.sh. A code that this release does not know is kept as `Unknown(42)`. */
export interface Acl {
  /** Includes the principal type: `User:shop`, `User:*`. */
  readonly principal: string;
  /** The client's IP address, or `*`. */
  readonly host: string;
  /** `Allow` or `Deny`. */
  readonly permission: string;
  /** For example `Read` or `DescribeConfigs`. */
  readonly operation: string;
  /** For example `Topic` or `TransactionalId`. */
  readonly resourceType: string;
  readonly resourceName: string;
  /** `Literal` or `Prefixed`. */
  readonly patternType: string;
}

export interface ScramCredential {
  readonly user: string;
  /** `SCRAM-SHA-512` */
  readonly mechanism: string;
  readonly iterations: number;
}

export interface CredentialsAndAcls {
  readonly credentials: readonly ScramCredential[];
  /** The users that have a placeholder in place of a password; absent if there are none. See queries/scram-placeholders.ts. */
  readonly placeholders?: readonly string[];
  /** ACLs of the kind that fams-ops creates, whoever created them. */
  readonly acls: readonly ManagedAcl[];
  /** All other ACLs, except the marker ACLs that record `managedUsers`. */
  readonly otherAcls: readonly Acl[];
  /** The principals whose ACLs fams-ops manages. The list is stored in the cluster itself. */
  readonly managedUsers: readonly string[];
  /** The ACLs that the inventory has granted to principals which also have ACLs from elsewhere; absent if there are none. */
  readonly recordedAcls?: readonly ManagedAcl[];
  /** The user's name for each managed principal that differs from it; absent if there are none. */
  readonly owners?: Readonly<Record<string, string>>;
  /** All client quotas; absent if there are none. */
  readonly quotas?: readonly ClientQuota[];
}

export interface AclChange {
  /** The principal. */
  readonly user: string;
  /** The user's name, if it differs from the principal. */
  readonly owner?: string;
  /** The name that the principal had so far, if the user was renamed. */
  readonly previousOwner?: string;
  readonly toCreate: readonly ManagedAcl[];
  readonly toDelete: readonly ManagedAcl[];
  /** Whether fams-ops manages this user's ACLs after the change. */
  readonly isManaged: boolean;
  /** The changes to `recordedAcls`. */
  readonly records?: { readonly toAdd: readonly ManagedAcl[]; readonly toRemove: readonly ManagedAcl[] };
  /** Set if the user has left the inventory, or has returned to it after its ACLs were revoked. */
  readonly transition?: 'leaves' | 'returns';
}

export interface ClientQuota {
  /** By entity type (`user`, `client-id` or `ip`); a null name is the default entity. */
  readonly entity: Readonly<Record<string, string | null>>;
  /** By key, such as `producer_byte_rate`. In a change, null removes the quota. */
  readonly values: Readonly<Record<string, number | null>>;
}

export interface PasswordLogin {
  readonly user: string;
  readonly password: string;
}

/** PEM. The key is in PKCS #8. */
export interface CertificateLogin {
  readonly certificate: string;
  readonly key: string;
}

/** The secret with which a client authenticates. */
export type ClientLogin = PasswordLogin | CertificateLogin;

/**
 * `unavailable`: it is not on this machine, or not decrypted, which is normal for a colleague. `invalid`: it is here, but is no password.
 */
export interface UnusablePassword {
  readonly kind: 'unavailable' | 'invalid';
  readonly reason: string;
}

/** The passwords that existed, and that running brokers no longer have. */
export interface LostPasswords {
  /** By user name: the hosts of those brokers. */
  readonly hostsByUser: ReadonlyMap<string, readonly string[]>;
  /** What could not be read, with the reason. */
  readonly unread: readonly string[];
}

interface ComparedPassword {
  /** Set if a broker has lost the user's password. */
  readonly isLost?: true;
}

/** A supplied password that the brokers have not accepted. */
interface UnacceptedPassword extends ComparedPassword {
  readonly endsWithWhiteSpace?: true;
  /** The password's status in the password history. Absent for a new password, and if the history was not read. */
  readonly recorded?: 'current' | 'retired';
}

/** Whether the brokers accept the password that the inventory supplies. Never contains the password. */
export type SuppliedPasswordState =
  /** `whenTrimmed`: only without the white space at its end. */
  | ({ readonly kind: 'matches'; readonly whenTrimmed?: true } & ComparedPassword)
  | ({ readonly kind: 'differs' } & UnacceptedPassword)
  | ({ readonly kind: 'unknown'; readonly reason: string } & UnacceptedPassword)
  | UnusablePassword;
