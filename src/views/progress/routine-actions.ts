// Summarizes the actions of a stage that only add something, such as directories, files, topics and users, in one line for each kind.
import type { Action, ActionKind, ActionResult, Stage } from '../../model/plan/action.js';
import { groupBy } from '../../util/collections.js';
import { formatList } from '../../util/text.js';

/** Fewer actions of a kind are listed one by one. */
const MIN_SUMMARIZED = 3;

const LABELS: Readonly<Partial<Record<ActionKind, string>>> = {
  dir: 'directories',
  bundle: 'software bundles',
  file: 'files',
  identity: 'identity files',
  secret: 'secrets',
  certificate: 'certificates',
  format: 'formatted data directories',
  'disk-reserve': 'disk reserves',
  'service-start': 'started services',
  'service-boot': 'services enabled at boot',
  'service-supervisor': 'supervisors',
  'topic-create': 'new topics',
  'user-rights': 'ACL sets of new users',
  'user-quota': 'quotas of new users',
  'user-password': 'passwords of new users',
};

export class RoutineActions {
  /** The ids of the summarized actions that have not ended, by kind. */
  private readonly pending: ReadonlyMap<ActionKind, Set<string>>;
  private readonly changed = new Map<ActionKind, Action[]>();

  constructor({ actions, width }: Pick<Stage, 'actions' | 'width'>) {
    const newUsers = new Set(actions.flatMap((action) => (action.kind === 'user-rights' && addsUser(action) ? [action.change.user] : [])));
    const routine = width === 'all' ? actions.filter((action) => isRoutine(action, newUsers)) : [];
    const kinds = [...groupBy(routine, ({ kind }) => kind)].filter(([, same]) => same.length >= MIN_SUMMARIZED);
    this.pending = new Map(kinds.map(([kind, same]) => [kind, new Set(same.map(({ id }) => id))]));
  }

  /** @returns whether the action needs no line of its own */
  absorb(action: Action, result: ActionResult): boolean {
    if (this.pending.get(action.kind)?.delete(action.id) !== true || result === 'failed') return false;
    if (result !== 'changed') return true;
    const same = this.changed.get(action.kind) ?? [];
    same.push(action);
    this.changed.set(action.kind, same);
    return true;
  }

  /** Returns each line once: when all actions of its kind have ended, or when the stage `isOver`, which may be after a failure. */
  takeLines(isOver: boolean): readonly string[] {
    const due = [...this.changed].filter(([kind]) => isOver || this.pending.get(kind)?.size === 0);
    for (const [kind] of due) this.changed.delete(kind);
    return due.map(([kind, actions]) => `changed  ${LABELS[kind] ?? kind}: ${actions.length} (${subjectsOf(actions)})`);
  }
}

const addsUser = ({ change }: Extract<Action, { kind: 'user-rights' }>): boolean =>
  change.isManaged && change.previousOwner === undefined && change.toDelete.length === 0;

function isRoutine(action: Action, newUsers: ReadonlySet<string>): boolean {
  const { kind, risks, consequences = [], diff } = action;
  if (LABELS[kind] === undefined || risks.length + consequences.length > 0 || diff !== undefined) return false;
  const user = userOf(action);
  return user === null || newUsers.has(user);
}

function userOf(action: Action): string | null {
  if (action.kind === 'user-rights') return action.change.user;
  return action.kind === 'user-quota' || action.kind === 'user-password' ? action.user : null;
}

/** The topics or users by name, and otherwise the hosts. */
function subjectsOf(actions: readonly Action[]): string {
  const distinct = (names: readonly string[]): string => formatList([...new Set(names)].toSorted(), 3);
  const names = actions.flatMap((action) => (action.kind === 'topic-create' ? action.topic.name : (userOf(action) ?? [])));
  if (names.length > 0) return distinct(names);
  const started = actions.flatMap(({ kind, component }) => (kind === 'service-start' ? [component] : []));
  return `${distinct(started)} on ${distinct(actions.map(({ host }) => host))}`.trimStart();
}
