// Actions are plain data: `plan` prints them, `apply` executes the same values, and the journal records them.
import type { ComponentName, HostName, Topic, UserQuota } from '../cluster.js';
import type { SoftwareInstallPaths, ServiceDefinition } from '../component.js';
import type { ConnectorConfig, ConnectorTargetState } from '../connect.js';
import type { PlannedCertificate, StorageFormatSpec } from '../membership.js';
import type { DataDirIdentity } from '../facts.js';
import type { AclChange } from '../acls.js';
import type { FeatureLevels } from '../observed.js';
import type { ListenerCertificate, ListenerCertificateFiles, ListenerEndpoint } from '../pki.js';
import type { MirrorStep } from '../mirror.js';
import type { TopicChange } from '../topic-change.js';
import type { Reassignment, UncleanElection } from './replicas.js';
import type { Risk } from './risk.js';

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
}

export type Action = ActionHead &
  (
    | { readonly kind: 'dir'; readonly path: string; readonly mode: number }
    | { readonly kind: 'bundle'; readonly use: SoftwareInstallPaths }
    | { readonly kind: 'file'; readonly path: string; readonly text: string; readonly mode: number }
    /** The plan has only the secret's hash. When the action runs, the content comes from memory or from a host that has the file. */
    | { readonly kind: 'secret'; readonly path: string; readonly sha256: string }
    /** Writes a data directory's identity file. `expected` lists the entries that the directory may already contain. */
    | { readonly kind: 'identity'; readonly path: string; readonly record: DataDirIdentity; readonly expected: readonly string[] }
    | ({ readonly kind: 'certificate' } & PlannedCertificate)
    /** Installs the certificate from `tls`. `reload`: the listener that loads it now; null if the broker loads it at its next start. */
    | ({
        readonly kind: 'listener-certificate';
        readonly files: ListenerCertificateFiles;
        readonly reload: ListenerEndpoint | null;
      } & Required<ListenerCertificate>)
    /** Formats data directories before their first start. */
    | { readonly kind: 'format'; readonly dirs: readonly string[]; readonly format: StorageFormatSpec }
    | { readonly kind: 'service-start'; readonly service: ServiceDefinition }
    | { readonly kind: 'service-stop'; readonly service: ServiceDefinition; /** Kill the process on timeout. */ readonly kill: boolean }
    | { readonly kind: 'service-restart'; readonly service: ServiceDefinition }
    | ({ readonly kind: 'exec' } & HostMaintenance)
    /** Enables start at boot, without restarting the service. */
    | { readonly kind: 'service-boot'; readonly service: ServiceDefinition }
    /** Starts the offset sampler, without restarting the service. */
    | { readonly kind: 'service-marks'; readonly service: ServiceDefinition }
    /** Replaces a supervisor from an earlier release, without restarting the service. */
    | { readonly kind: 'service-supervisor'; readonly service: ServiceDefinition }
    | { readonly kind: 'topic-create'; readonly topic: Topic }
    | { readonly kind: 'topic-alter'; readonly topic: Topic; readonly change: TopicChange }
    | { readonly kind: 'topic-delete'; readonly topic: string }
    | { readonly kind: 'cluster-setting'; readonly key: string; readonly value: string }
    /** Raises feature levels, which cannot be undone. */
    | { readonly kind: 'finalize'; readonly levels: FeatureLevels }
    | { readonly kind: 'user-rights'; readonly change: AclChange }
    /** A null quota removes the one that fams-ops has set. */
    | { readonly kind: 'user-quota'; readonly user: string; readonly quota: UserQuota | null }
    /** Deletes the user's credentials and ACLs. */
    | { readonly kind: 'user-remove'; readonly user: string }
    /** Writes a file to the worker's secrets. The plan has only the source of its content: a variable, a local file or another worker. */
    | {
        readonly kind: 'connector-secret';
        readonly file: string;
        readonly source: { readonly variable: string } | { readonly path: string } | { readonly host: HostName };
      }
    /** Validates and applies the config if it differs, sets the state, and then removes `unusedSecrets` from all workers. */
    | {
        readonly kind: 'connector';
        readonly name: string;
        readonly config: ConnectorConfig;
        readonly state: ConnectorTargetState;
        readonly unusedSecrets: readonly string[];
      }
    /** Deletes the connector, its ACLs, its secrets and its certificate. Its offsets stay. */
    | { readonly kind: 'connector-remove'; readonly name: string }
    /** Deletes the secrets and the certificate of a connector from a host that is no longer a worker. */
    | { readonly kind: 'connector-files-remove'; readonly name: string; readonly secrets: readonly string[] }
    /** Pauses the connector through Connect's config topic, which needs no worker. */
    | { readonly kind: 'connector-halt'; readonly name: string }
    /** `onPeer`: the step changes the other cluster of the pair. */
    | { readonly kind: 'mirror'; readonly step: MirrorStep; readonly onPeer: boolean }
    | {
        readonly kind: 'reassign';
        readonly move: Reassignment;
        /** Wait while the produce latency exceeds this many ms; null: do not wait. */
        readonly pauseAboveMs: number | null;
        /** Replication throttle in bytes per second per broker, if the Kafka version has one; null: unthrottled. */
        readonly throttle: number | null;
      }
    /** Removes the replication throttle that an interrupted run left behind. */
    | { readonly kind: 'unthrottle' }
    /** Unclean leader election. */
    | { readonly kind: 'succeed'; readonly elections: readonly UncleanElection[] }
    /** Preferred leader election. */
    | { readonly kind: 'elect' }
    /** Unregisters the permanently stopped node with this id. */
    | { readonly kind: 'forget'; readonly node: number }
    /** Waits until all replicas on this broker are in sync. */
    | { readonly kind: 'catch-up'; readonly broker: number; readonly failsIfStalled?: true }
    | ({ readonly kind: 'remove' } & DirectoryRemoval)
  );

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
  return action.kind === 'service-restart' ? [action.component] : [];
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
    /** A pattern for the entries that fams-ops creates; other entries remain. */
    | { readonly of: 'base'; readonly names: string };
}

export type { TopicChange };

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
