// application.stores: Kafka Streams starts a renamed store empty. It also renames the stores that have no name when the topology changes.
import { consumerGroupsSource, metadata } from '../../../kafka/live.js';
import type { EvidenceReadContext } from '../../../model/check.js';
import {
  check,
  CLUSTER_FINDING_TARGET,
  conditional,
  defineClusterDataSource,
  destroys,
  facts,
  ok,
  ops,
  remedy,
  warn,
} from '../../../model/checks/check.js';
import type { GroupWithOffsets } from '../../../model/observed.js';
import { ANY_APPLICATION } from '../../../model/queries/applications.js';
import { ownersOf } from '../../../model/queries/state-topics.js';
import { formatList } from '../../../util/text.js';
import { parseApplicationState, textOnHost, type ApplicationState } from '../model/state.js';

type StreamsClients = NonNullable<ApplicationState['streams']>;

export const unusedChangelogsOf = (
  clients: StreamsClients,
  topics: readonly string[],
  groups: readonly GroupWithOffsets[],
): readonly string[] =>
  topics.filter((topic) => {
    const owner = topic.endsWith('-changelog') ? ownersOf(topic, groups)[0]?.name : undefined;
    const own = clients.filter(({ id }) => id === owner);
    return own.length > 0 && !own.some(({ id, stores }) => stores.some((store) => topic === `${id}-${store}-changelog`));
  });

async function readStreamsClients(context: EvidenceReadContext): Promise<ReadonlyMap<string, StreamsClients>> {
  const reads = context.each(facts);
  const entries = context.resolved.placed.map(async ({ instance: { host, component }, layout: { stateFile } }) => {
    const read = stateFile === null ? undefined : await reads.get(host.name);
    const own = read?.ok === true && read.value.services[component]?.state === 'running' ? read.value : undefined;
    const clients = parseApplicationState(textOnHost(own, stateFile ?? '') ?? '')?.streams;
    return clients === undefined ? [] : [[`${host.name}/${component}`, clients] as const];
  });
  return new Map((await Promise.all(entries)).flat());
}

/** By `host/component`. It asks Kafka only if an application uses Kafka Streams. */
const unusedChangelogsSource = defineClusterDataSource<ReadonlyMap<string, readonly string[]>>({
  id: 'unusedChangelogs',
  what: 'the changelog topics of Kafka Streams',
  fix: 'See the kafka.metadata check.',
  deadlineMs: consumerGroupsSource.deadlineMs,
  read: async (context) => {
    const clients = await readStreamsClients(context);
    if (clients.size === 0) return new Map();
    const [{ topics }, { groups, missing }] = await Promise.all([context.once(metadata), context.once(consumerGroupsSource)]);
    // A changelog whose group is not listed would pass for one of another application.
    if (missing.length > 0) throw new Error(missing.join(' '));
    const names = topics.map(({ name }) => name);
    return new Map([...clients].map(([target, own]) => [target, unusedChangelogsOf(own, names, groups)]));
  },
});

export const applicationStores = check({
  id: 'application.stores',
  title: 'Kafka Streams applications use all their changelogs',
  of: ANY_APPLICATION,
  needs: { unused: unusedChangelogsSource },
  impact: { warn: 'application-lacks-state' },
  explain:
    'Warns if a running Java application has a changelog topic for which its topology has no store. An update has then renamed or ' +
    'removed that store, and a renamed one starts empty. Kafka Streams numbers the stores that have no name, so any change of the ' +
    'topology can rename them.',
  judge: ({ unused }) =>
    unused.size === 0
      ? [ok(CLUSTER_FINDING_TARGET, 0, 'no running application reports a Kafka Streams topology')]
      : [...unused].map(([target, topics]) => {
          const [first] = topics;
          if (first === undefined) return ok(target, 0, 'has a store for each of its changelogs');
          const remove = conditional(destroys('fams-ops topics delete', first, '--allow', 'data-loss'));
          const fix = remedy`If it needs that state, give the store its earlier name with Materialized.as, and run ${conditional(ops.launch)}; the store lacks what was processed meanwhile. Otherwise run ${remove}${topics.length > 1 ? ', and likewise for the others' : ''}.`;
          return warn(target, topics.length, `no store uses the state in ${formatList(topics)} any more`, fix);
        }),
});
