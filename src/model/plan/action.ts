// Actions are plain data: `plan` prints them, `apply` executes the same values, and the journal records them.
import type { ComponentName, HostName, Topic, UserQuota, PasswordSource } from '../cluster.js';
import type { DataDir, SoftwareInstallPaths, ServiceDefinition, PlannedFile } from '../component.js';
import type { FilesToSetAside } from '../damage.js';
import type { ReplicaLocation, ScannedReplica } from '../corruption.js';
import type { JavaTrial } from '../java.js';
import type { PlannedCertificate, StorageFormatSpec, VoterEndpointChange } from '../membership.js';
import type { DataDirIdentity } from '../facts.js';
import type { AclChange } from '../acls.js';
import type { FeatureLevels } from '../observed.js';
import type { ListenerCertificate, ListenerCertificateFiles, ListenerEndpoint } from '../pki.js';
import type { TopicChange } from '../kafka-admin.js';
import type { Reassignment, UncleanElection } from './replicas.js';
import type { Consequence } from './consequence.js';
import type { LogDirMove } from '../log-dirs.js';

interface ActionHead {
  /** Unique in a plan and stable from run to run: `host/component/kind/what`. */
  readonly id: string;
  /** The host that the action runs on; for topic actions, a host with a broker. */
  readonly host: HostName;
  readonly component: ComponentName;
  readonly summary: string;
  /** Unified diff, if the file already exists. */
  readonly diff?: string;
  readonly risks: readonly Risk[];
  /** Those that only its planner can see. src/plan/consequences/effects.ts derives the others. */
  readonly consequences?: readonly Consequence[];
  /** On the action of a `Revert`, when it runs: the failure that it follows. */
  readonly cause?: string;
}

/** The fields of each action kind. */
interface CoreActionFields {
  readonly dir: { readonly path: string; readonly mode: number };
  /** `javaTrials` is set for a Java, which must start before it is installed, and then pass these trials. */
  readonly bundle: { readonly use: SoftwareInstallPaths; readonly javaTrials?: readonly JavaTrial[] };
  readonly file: { readonly path: string; readonly text: string; readonly mode: number };
  /** The plan has only the secret's hash. When the action runs, the content comes from memory or from a host that has the file. */
  readonly secret: { readonly path: string; readonly sha256: string };
  /** Writes a data directory's identity file. `expected` lists the entries that the directory may already contain. */
  readonly identity: { readonly path: string; readonly record: DataDirIdentity; readonly expected: readonly string[] };
  readonly certificate: PlannedCertificate;
  /** Installs the certificate from `tls`. `reload`: the listener that loads it now; null if the broker loads it at its next start. */
  readonly 'listener-certificate': Required<ListenerCertificate> & {
    readonly files: ListenerCertificateFiles;
    readonly reload: ListenerEndpoint | null;
  };
  /** Formats data directories before their first start. */
  readonly format: { readonly dirs: readonly string[]; readonly format: StorageFormatSpec };
  /** Sets the size of the reserve file in a data directory. It grows only if `leaveKb` stay free. */
  readonly 'disk-reserve': { readonly dir: Pick<DataDir, 'path' | 'record'>; readonly kb: number; readonly leaveKb: number };
  readonly 'set-aside': FilesToSetAside;
  /** Writes the endpoints of the controllers to the metadata log, while all nodes are stopped. */
  readonly 'voter-endpoints': VoterEndpointChange;
  /** Deletes the segments before `keepFrom` from replicas of a stopped broker. Null deletes the replica. */
  readonly 'segments-delete': SegmentDeletion;
  /** The host stops a broker that still serves, deletes segments, and starts it again. */
  readonly 'segments-restart': {
    readonly stopMs: number;
    readonly deletions: readonly SegmentDeletion[];
    /** Partitions whose replica here is on a full disk. They do not count when the stop is checked for safety. */
    readonly unwritable: readonly string[];
  };
  /** Waits until the broker has deleted these segment files. */
  readonly 'segments-expire': { readonly paths: readonly string[] };
  /** Changes a topic in the metadata quorum, which needs no broker. A null `change` deletes it. */
  readonly 'topic-metadata': { readonly topic: string; readonly change: TopicChange | null };
  readonly 'service-start': { readonly service: ServiceDefinition };
  readonly 'service-stop': {
    readonly service: ServiceDefinition;
    /** Kill the process on timeout. */
    readonly kill: boolean;
  };
  /** `rollback`: the config file to go back to if the service then fails to start, or fails its clients. */
  readonly 'service-restart': { readonly service: ServiceDefinition; readonly rollback?: PlannedFile };
  readonly exec: HostMaintenance;
  /** Enables start at boot, without restarting the service. */
  readonly 'service-boot': { readonly service: ServiceDefinition };
  /** Replaces a supervisor from an earlier release, without restarting the service. */
  readonly 'service-supervisor': { readonly service: ServiceDefinition };
  readonly 'topic-create': { readonly topic: Topic };
  readonly 'topic-alter': { readonly topic: Topic; readonly change: TopicChange };
  readonly 'topic-delete': { readonly topic: string };
  readonly 'cluster-setting': { readonly key: string; readonly value: string };
  /** Raises feature levels, which cannot be undone. */
  readonly finalize: { readonly levels: FeatureLevels };
  readonly 'user-rights': { readonly change: AclChange };
  /** A null quota removes the one that fams-ops has set. */
  readonly 'user-quota': { readonly user: string; readonly quota: UserQuota | null };
  /** The password is read only when the action runs. */
  readonly 'user-password': { readonly user: string; readonly source: PasswordSource };
  /** Merges the password history of all controller hosts into this host's file. */
  readonly 'password-history': { readonly path: string };
  /** See src/model/queries/scram-placeholders.ts. */
  readonly 'scram-placeholders': { readonly users: readonly string[] };
  /** Deletes the user's credentials and ACLs. */
  readonly 'user-remove': { readonly user: string };
  readonly reassign: {
    readonly move: Reassignment;
    /** Wait while the produce latency exceeds this many ms; null: do not wait. */
    readonly pauseAboveMs: number | null;
    /** Replication throttle in bytes per second per broker, if the Kafka version has one; null: unthrottled. */
    readonly throttle: number | null;
  };
  readonly 'log-dir-move': Omit<CoreActionFields['reassign'], 'move'> & { readonly move: LogDirMove };
  /** Removes everything but replicas from a log directory that the broker no longer uses. `identity`: its fams-ops.json. */
  readonly 'log-dir-cleanup': Pick<DirectoryRemoval, 'path' | 'real'> & { readonly broker: number; readonly identity: string };
  /** Removes the replication throttle that an interrupted run left behind. */
  readonly unthrottle: unknown;
  /** Unclean leader election. */
  readonly succeed: { readonly elections: readonly UncleanElection[] };
  /** Preferred leader election. */
  readonly elect: unknown;
  /** Unregisters the permanently stopped node with this id. */
  readonly forget: { readonly node: number };
  /** Waits until all replicas on this broker are in sync, or `only` that of one `topic/partition`. */
  readonly 'catch-up': { readonly broker: number; readonly failsIfStalled?: true; readonly only?: string };
  /** Restarts the broker without this replica, provided that one of `sources` leads while it is stopped. */
  readonly 'replica-set-aside': {
    readonly service: ServiceDefinition;
    readonly replica: ReplicaLocation;
    readonly sources: readonly ScannedReplica[];
  };
  /** Deletes the replica that was set aside, provided that its copy is in sync and intact. */
  readonly 'replica-discard': { readonly replica: ReplicaLocation };
  readonly remove: DirectoryRemoval;
}

/** A feature adds its action kinds with `declare module`. */
export interface ActionFields extends CoreActionFields {}

export type CoreActionKind = keyof CoreActionFields;

export type Action = { [K in keyof ActionFields]: ActionHead & { readonly kind: K } & ActionFields[K] }[keyof ActionFields];

/** The fields that identify an action without risks. @param subject tells apart the actions of one kind on an instance */
export const actionHead = <K extends Action['kind']>(host: HostName, component: ComponentName, kind: K, subject?: string) =>
  ({ id: `${host}/${component}/${kind}${subject === undefined ? '' : `/${subject}`}`, host, component, kind, risks: [] }) as const;

/** Stops a host's services, runs a command and starts the services again. */
export interface HostMaintenance {
  /** The host's components that were not running when the plan was made. */
  readonly stopped: readonly ComponentName[];
  /** In start order. */
  readonly services: readonly ServiceDefinition[];
  readonly command: readonly string[];
  /** Time limit for the command, and again for the reboot. */
  readonly deadlineMs: number;
  /** Whether the command may reboot the host. */
  readonly reboot: boolean;
}

/** The components that an action stops and starts again. */
export function componentsRestartedBy(action: Action): readonly ComponentName[] {
  if (action.kind === 'exec') return action.services.map(({ component }) => component);
  return action.kind === 'service-restart' || action.kind === 'replica-set-aside' ? [action.component] : [];
}

export interface SegmentDeletion {
  readonly dir: Pick<DataDir, 'path' | 'record'>;
  readonly replicas: readonly {
    readonly name: string;
    readonly keepFrom: string | null;
    /** Set if `keepFrom` is the log end offset: the size of the active segment, which an empty one replaces unless it has grown. */
    readonly activeBytes?: number;
  }[];
}

/** A directory tree to remove, with proof that fams-ops created it. */
export interface DirectoryRemoval {
  readonly path: string;
  /** The real path, with symlinks resolved, at planning time. */
  readonly real: string;
  readonly proof:
    /** `record`: the content of fams-ops.json, which is kept unless all else is deleted. `names`: a pattern for the entries to delete. */
    | { readonly of: 'data'; readonly record: string; readonly names: string }
    /** The path of the bundle's install record. */
    | { readonly of: 'software'; readonly record: string }
    /** A pattern for the entries that fams-ops creates; other entries remain. So does what applications wrote, unless `withData`. */
    | { readonly of: 'base'; readonly names: string; readonly withData?: true };
}

export type ActionKind = Action['kind'];
export type ActionOfKind<K extends ActionKind> = Extract<Action, { kind: K }>;

/** `ok`: already in the desired state. `skipped`: excluded by --limit. `not-run`: an earlier action failed. */
export type ActionResult = 'changed' | 'ok' | 'failed' | 'skipped' | 'not-run';

export interface ActionReport {
  readonly id: string;
  readonly host: HostName;
  readonly component: ComponentName;
  readonly kind: ActionKind;
  readonly summary: string;
  readonly diff?: string;
  readonly risks: readonly Risk[];
  readonly outcome?: ActionResult;
  readonly ms?: number;
}

export type RiskName = 'downtime' | 'min-isr' | 'quorum' | 'data-loss' | 'programs' | 'older-release' | 'unblock-writes' | 'split-brain';

/** The operator must accept each risk by name: `--allow downtime`. */
export interface Risk {
  readonly name: RiskName;
  readonly detail: string;
  /** True if waiting does not help, as with the only replica or quorum member. False while another instance is recovering. */
  readonly lasting: boolean;
  /** Time after which the risk expires and the stop is safe. If absent, the risk remains until its cause is gone. */
  readonly passesMs?: number;
  /** A way to remove the risk, if waiting is not enough. */
  readonly remedy?: string;
}

/** Takes one instance back to its previous version. `then` runs only if `action` has changed something. */
export interface Revert {
  readonly action: Action;
  readonly then: Action;
}

export interface Stage {
  /** The stage id, such as `prepare`, `start:kafka`, `roll:kafka` or `topics`. */
  readonly id: string;
  readonly title: string;
  readonly actions: readonly Action[];
  /**
   * `all`: hosts in parallel, actions in order on each host. `one`: one action at a time, each only when its component is safe to stop;
   * a host's files are written just before its action.
   */
  readonly width: 'all' | 'one';
  /** Set if each component proceeds on its own, also on one host: its actions in order, with a gate after each start. A failure stops no other. */
  readonly isIndependent?: true;
  /** In such a stage, they run for a component whose new version fails. */
  readonly reverts?: readonly Revert[];
  /** Set if the actions deliberately target hosts outside --limit. */
  readonly ignoresLimit?: true;
  /** Readiness checks that must pass before the first action. */
  readonly before?: readonly ReadinessGateRef[];
  readonly after: readonly ReadinessGateRef[];
  /** Set if the stage can only be planned just before it runs. The value is the reason. */
  readonly late?: string;
}

/** Identifies a readiness check in a plan: wait until the component is ready on these hosts. See `ComponentRuntime.ready`. */
export interface ReadinessGateRef {
  readonly component: ComponentName;
  readonly hosts: readonly HostName[];
  /** Waits instead until the stopped broker on this host can truncate its logs safely, with those on `hosts` registered. */
  readonly truncating?: HostName;
  /** Replaces the deadline of the gate, and the advice when it has passed. */
  readonly timeout?: { readonly deadlineMs: number; readonly todo: readonly string[] };
}

export interface Plan {
  readonly stages: readonly Stage[];
  /** Messages to show with the plan, such as differences from the inventory that cannot be applied. */
  readonly notes: readonly string[];
}
