// The effects of a change on existing data and on clients. A run shows its consequences before it changes anything, and asks once.
import { groupBy } from '../../util/collections.js';
import { summarizeSimilarNotes } from './similar-notes.js';

/**
 * `deletes-data`: Kafka drops existing records or group offsets. `restores-access`: a retired credential works again.
 * `removes-access`: a client loses a permission or its login. `affects-clients`: clients may fail or behave differently.
 * `opens-access`: clients need no credential.
 * `weakens-durability`: nothing is lost now, but records are less protected.
 * `reverts-application`: a stale checkout removes an application, or replaces its code or settings.
 * `replaces-secret`: a deployed secret gets a value from the environment, although the inventory names an envFile.
 * `splits-keys`: a compacted topic gets more partitions.
 * `skips-records`: an application resumes from an offset that is before the log start.
 */
export type ConsequenceKind =
  | 'deletes-data'
  | 'restores-access'
  | 'removes-access'
  | 'opens-access'
  | 'affects-clients'
  | 'weakens-durability'
  | 'reverts-application'
  | 'replaces-secret'
  | 'splits-keys'
  | 'skips-records';

export interface Consequence {
  readonly kind: ConsequenceKind;
  /** A sentence that names its subject. */
  readonly text: string;
  /** Identifies it across the plans of one run, in which the figures in `text` change. By default, its action does. */
  readonly key?: string;
  /** Completes "This change" in a question that only a person at a terminal gets. A script goes ahead. */
  readonly terminalQuestion?: string;
}

/** Shown before anything is changed. */
export interface PlanWarning {
  /** `superseded-inventory`: a later run has applied another inventory. */
  readonly kind: ConsequenceKind | 'superseded-inventory' | 'other';
  readonly text: string;
  /** Whether the run asks before it makes the change, unless --yes is given. */
  readonly needsConfirmation: boolean;
}

const MAX_LISTED = 20;

/** For text output: a broker default can affect thousands of topics. Each kind is cut separately, so that none hides another. */
export const abridgeWarnings = (warnings: readonly PlanWarning[]): readonly PlanWarning[] =>
  [...groupBy(warnings, ({ kind }) => kind).values()].flatMap((all) => {
    const [first] = all;
    // These are unrelated to each other, so many of one sort must not push the others past the limit.
    if (first.kind === 'other') {
      const texts = all.map(({ text }) => text);
      return summarizeSimilarNotes(texts, '--json lists them all.').map((text) => ({ ...first, text }));
    }
    const rest = all.length - MAX_LISTED;
    return rest <= 1 ? all : [...all.slice(0, MAX_LISTED), { ...first, text: `and ${rest} more like these; --json lists them all` }];
  });
