// The actions on applications, and their entries in the history.
import { simpleChange, type ClusterChange } from '../../../model/history.js';
import type { ActionOfKind } from '../../../model/plan/action.js';
import { DECLARED_BY_PLANNER, GUARDED, HARMLESS, type EffectsByKind } from '../../../model/plan/effect.js';
import { applicationNameOf } from '../../../model/queries/applications.js';

interface ApplicationActionFields {
  /** Writes the file with the secrets. The plan has only the names of the variables. */
  readonly 'application-secrets': { readonly path: string; readonly variables: Readonly<Record<string, string>> };
  /** Takes the application from all other hosts, and on Kafka 0.8 gives it to `address`. On Kafka 4, its ACLs do that. */
  readonly 'application-assign': {
    readonly address: string | null;
    /** Their ACLs are deleted. */
    readonly fenced: readonly string[];
    /** Whether a copy may still be running on a host that cannot be reached. */
    readonly awaitsLostCopy: boolean;
  };
  /** Changes the hosts of an application with several instances. On Kafka 4, the ACLs of a new instance are granted instead. */
  readonly 'application-instances': {
    /** An address. */
    readonly added: string | null;
    /** Principals on Kafka 4, and addresses on Kafka 0.8. */
    readonly removed: readonly string[];
  };
  /** Has every start run the current version. `isResumed`: the version to go back to stays that of an unfinished update. */
  readonly 'application-pin': { readonly isResumed: boolean };
  readonly 'application-unpin': unknown;
  /** Runs `before` for the version with this digest. */
  readonly 'application-before': { readonly digest: string };
  /** Pins the version from before the update. Its result is `changed` if another one is running. */
  readonly 'application-revert': unknown;
  /** Ends an update that all instances have passed. */
  readonly 'application-commit': unknown;
  /** Removes the files of a stopped application from the host, except for its checkpoint and its logs. */
  readonly 'application-uninstall': { readonly keepsStamp: boolean };
  /** Lets the next start try the installed version again, after the host has fallen back to an earlier one. */
  readonly 'application-retry': unknown;
  /** Fails with the application's exception if the host has fallen back to an earlier version. */
  readonly 'application-confirm': unknown;
  /** Replaces the requests that wait for the next start. Each is the text of its file, or null for none. */
  readonly 'application-requests': { readonly reset: string | null; readonly changes: string | null };
  /** Has the next start delete the checkpoint. */
  readonly 'application-reset': {
    readonly checkpoint: string;
    /** Only the group of a Spark application is the launcher's. Without its offsets, Kafka Streams would add its input to its restored state again. */
    readonly deletesOffsets: boolean;
  };
}

declare module '../../../model/plan/action.js' {
  interface ActionFields extends ApplicationActionFields {}
}

export type ApplicationActionKind = keyof ApplicationActionFields;

const changeOf =
  (what: string) =>
  ({ component, host }: ActionOfKind<ApplicationActionKind>): readonly ClusterChange[] =>
    simpleChange(`application ${applicationNameOf(component)}`, what, host);

export const APPLICATION_CHANGES: { readonly [K in ApplicationActionKind]: (action: ActionOfKind<K>) => readonly ClusterChange[] } = {
  'application-secrets': changeOf('secrets written'),
  'application-assign': (action) => (action.address === null ? [] : changeOf('assigned')(action)),
  'application-uninstall': changeOf('uninstalled'),
  'application-instances': () => [],
  'application-pin': () => [],
  'application-unpin': () => [],
  'application-before': changeOf('"before" run'),
  'application-revert': () => [],
  'application-commit': () => [],
  'application-retry': () => [],
  'application-confirm': () => [],
  'application-requests': () => [],
  'application-reset': changeOf('checkpoint reset'),
};

/** Only a reset deletes a checkpoint. */
export const APPLICATION_EFFECTS: Pick<EffectsByKind, ApplicationActionKind> = {
  'application-secrets': DECLARED_BY_PLANNER,
  'application-assign': HARMLESS,
  'application-uninstall': HARMLESS,
  'application-instances': HARMLESS,
  'application-pin': HARMLESS,
  'application-unpin': HARMLESS,
  'application-before': HARMLESS,
  'application-revert': HARMLESS,
  'application-commit': HARMLESS,
  'application-retry': HARMLESS,
  'application-confirm': HARMLESS,
  'application-requests': HARMLESS,
  'application-reset': GUARDED,
};
