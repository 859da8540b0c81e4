// Describes actions as history entries with old and new values. Entries contain config keys and values, never whole files.
import { pluralize } from '../util/text.js';
import { describeQuota } from '../model/queries/quotas.js';
import { readProperties } from '../service-files/formats/properties-parser.js';
import { describeAcls } from '../model/queries/acls.js';
import { simpleChange, type ClusterChange } from '../model/history.js';
import type { FactsByHost } from '../model/facts.js';
import type { ClusterMetadata, ReadResult } from '../model/observed.js';
import type { Action, ActionKind, ActionOfKind, SegmentDeletion } from '../model/plan/action.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { programNameOf } from './maintenance.js';
import { FEATURE_ACTION_CHANGES } from '../registry/plan.js';

export interface StateBeforeRun {
  readonly facts: FactsByHost;
  readonly metadata: ReadResult<ClusterMetadata>;
  readonly resolved: Pick<ResolvedCluster, 'placed'>;
}

/** Converts an action of kind `K` to history entries. Returns none for auxiliary actions, such as creating a directory. */
type ChangeDescriber<K extends ActionKind> = (action: ActionOfKind<K>, before: StateBeforeRun) => readonly ClusterChange[];

const none = (): readonly ClusterChange[] => [];

const trimmedPartitions = ({ replicas }: SegmentDeletion, host: string): readonly ClusterChange[] =>
  replicas.flatMap(({ name, keepFrom }) =>
    keepFrom === null ? [] : simpleChange(`partition ${name}`, `trimmed to offset ${Number(keepFrom)}`, host),
  );

const CHANGES: { readonly [K in ActionKind]: ChangeDescriber<K> } = {
  dir: none,
  identity: none,
  'disk-reserve': none,
  'segments-expire': none,
  'segments-delete': (action) => trimmedPartitions(action, action.host),
  'segments-restart': ({ host, component, deletions }) => [
    ...simpleChange(component, 'restarted', host),
    ...deletions.flatMap((deletion) => trimmedPartitions(deletion, host)),
  ],
  'topic-metadata': ({ topic, change }) =>
    change === null
      ? [{ of: `topic ${topic}`, what: 'deleted', operation: 'deleted', hosts: [] }]
      : [...Object.keys(change.set), ...change.unset].map((key) => ({
          of: `topic ${topic}`,
          what: key,
          to: change.set[key] ?? null,
          hosts: [],
        })),
  'service-boot': none,
  'service-supervisor': none,
  'catch-up': none,
  elect: none,
  bundle: ({ use, host }) => [{ of: use.bundle.name, what: 'software', to: use.bundle.directory, hosts: [host] }],
  file: changedSettings,
  secret: ({ host }) => simpleChange('cluster', 'secret written', host),
  certificate: ({ host }) => simpleChange('cluster', 'certificate written', host),
  format: none,
  'set-aside': ({ component, host }) => simpleChange(component, 'damaged files set aside', host),
  'voter-endpoints': () => simpleChange('cluster', 'controller addresses written to the metadata log'),
  'service-start': ({ component, host }, { facts }) => {
    const state = facts.get(host)?.services[component]?.state ?? 'absent';
    return simpleChange(component, state === 'absent' ? 'installed and started' : 'started', host);
  },
  'service-stop': ({ component, host }) => simpleChange(component, 'stopped', host),
  'service-restart': ({ component, host }) => simpleChange(component, 'restarted', host),
  'topic-create': ({ topic }) => [{ of: `topic ${topic.name}`, what: 'created', operation: 'created', hosts: [] }],
  'topic-delete': ({ topic }) => [{ of: `topic ${topic}`, what: 'deleted', operation: 'deleted', hosts: [] }],
  'topic-alter': ({ topic, change }, { metadata }) => {
    const current = metadata.ok ? metadata.value.topics.find(({ name }) => name === topic.name) : undefined;
    const of = `topic ${topic.name}`;
    const was = (key: string): Partial<ClusterChange> => (current === undefined ? {} : { from: current.config[key] ?? null });
    const oldCount = current && { from: String(current.partitions.length) };
    return [
      ...(change.partitions === null ? [] : [{ of, what: 'partitions', ...oldCount, to: String(change.partitions), hosts: [] }]),
      ...Object.entries(change.set).map(([key, to]) => ({ of, what: key, ...was(key), to, hosts: [] })),
      ...change.unset.map((key) => ({ of, what: key, ...was(key), to: null, hosts: [] })),
    ];
  },
  'cluster-setting': ({ key, value }, { metadata }) => [
    { of: 'cluster', what: key, ...(metadata.ok && { from: metadata.value.settings?.[key] ?? null }), to: value, hosts: [] },
  ],
  finalize: ({ levels }, { metadata }) =>
    Object.entries(levels).map(([what, level]) => ({
      of: 'cluster',
      what,
      ...(metadata.ok && { from: String(metadata.value.features?.finalized[what] ?? 0) }),
      to: String(level),
      hosts: [],
    })),
  exec: ({ host, command, reboot, services }) => [
    ...simpleChange('host', `ran ${programNameOf(command)}${reboot ? ' and rebooted' : ''}`, host),
    ...services.flatMap(({ component }) => simpleChange(component, 'restarted', host)),
  ],
  ...FEATURE_ACTION_CHANGES,
  'user-rights': ({ change: { user: principal, owner: user = principal, toCreate, toDelete } }) => [
    ...describeAcls(toCreate).flatMap((acl) => simpleChange(`user ${user}`, `may ${acl}`)),
    ...describeAcls(toDelete).flatMap((acl) => simpleChange(`user ${user}`, `may no longer ${acl}`)),
  ],
  'user-quota': ({ user, quota }) => [{ of: `user ${user}`, what: 'quota', to: quota === null ? null : describeQuota(quota), hosts: [] }],
  'listener-certificate': ({ host }) => simpleChange('kafka', 'listener certificate installed', host),
  'user-password': ({ user }) => simpleChange(`user ${user}`, 'new password'),
  'password-history': none,
  'scram-placeholders': () => simpleChange('cluster', 'SCRAM placeholders added'),
  'user-remove': ({ user }) => simpleChange(`user ${user}`, 'removed'),
  // Reassignments can be numerous, so `actionsToHistoryChanges` reports only their count.
  reassign: none,
  'log-dir-move': ({ move }) => simpleChange(`broker ${move.broker}`, `replicas moved to ${move.to}`),
  'log-dir-cleanup': none,
  unthrottle: () => simpleChange('cluster', 'replication throttle removed'),
  succeed: ({ elections }) =>
    elections.map(({ topic, partition, leader }) => ({
      of: `topic ${topic}`,
      what: `partition ${partition}: unclean leader`,
      to: `broker ${leader}`,
      hosts: [],
    })),
  'replica-set-aside': ({ component, host }) => simpleChange(component, 'restarted', host),
  'replica-discard': ({ replica, host }) =>
    simpleChange(`topic ${replica.topic}`, `partition ${replica.partition}: replica replaced`, host),
  forget: ({ component, node }) => simpleChange(`${component} ${node}`, 'removed from the cluster metadata'),
  remove: ({ component, host, proof }) => simpleChange(proof.of === 'data' ? component : 'cluster', REMOVED[proof.of], host),
};

const REMOVED = { data: 'data removed', software: 'software removed', base: 'configuration and logs removed' } as const;

const byName = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });

/** Identical changes on several hosts are merged into one, in order of first occurrence. */
export function actionsToHistoryChanges(actions: readonly Action[], before: StateBeforeRun): readonly ClusterChange[] {
  const merged = new Map<string, ClusterChange>();
  for (const change of actions.flatMap((action) => describeAction(action.kind, CHANGES, action, before))) {
    const { hosts, ...rest } = change;
    const key = JSON.stringify(rest);
    merged.set(key, { ...rest, hosts: [...new Set([...(merged.get(key)?.hosts ?? []), ...hosts])].toSorted(byName) });
  }
  const moved = actions.filter(({ kind }) => kind === 'reassign').length;
  if (moved === 0) return [...merged.values()];
  return [...merged.values(), { of: pluralize(moved, 'partition'), what: 'moved', operation: 'moved', hosts: [] }];
}

/** Looks up the action's describer in `table` and calls it. `K` lets the compiler verify that their action types match. */
const describeAction = <K extends ActionKind>(
  kind: K,
  table: Pick<typeof CHANGES, K>,
  action: Action,
  before: StateBeforeRun,
): readonly ClusterChange[] => (isOf(kind, action) ? table[kind](action, before) : []);

const isOf = <K extends ActionKind>(kind: K, action: Action): action is ActionOfKind<K> => action.kind === kind;

/** Lists the settings that a file action changes. Empty for a new file, which is part of installing the component. */
function changedSettings(
  { host, component, path, text }: ActionOfKind<'file'>,
  { facts, resolved }: StateBeforeRun,
): readonly ClusterChange[] {
  const current = facts.get(host)?.files[path];
  const watched = resolved.placed.some(({ instance, layout }) => instance.host.name === host && layout.service.watched.includes(path));
  if (!watched || current?.kind !== 'file' || current.text === null) return [];
  const was = settingsIn(path, current.text);
  const is = settingsIn(path, text);
  return [...new Set([...was.keys(), ...is.keys()])]
    .filter((key) => was.get(key) !== is.get(key))
    .map((key) => ({ of: component, what: key, from: was.get(key) ?? null, to: is.get(key) ?? null, hosts: [host] }));
}

/** Extracts the values that the inventory controls: the service's properties, and the heap size in its start script. */
function settingsIn(path: string, text: string): ReadonlyMap<string, string> {
  if (path.endsWith('.properties')) return path.endsWith('log4j.properties') ? new Map() : readProperties(text);
  const [, heap] = path.endsWith('.run') ? (/^.*-Xmx(\w+)/m.exec(text) ?? []) : [];
  return new Map(heap === undefined ? [] : [['heap', heap]]);
}
