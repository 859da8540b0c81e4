// Reads the topics, ACLs and quotas of an existing cluster, and names what the login may not read.
import { randomUUID } from 'node:crypto';
import { AppError, errorReasonOf } from '../../errors/app-error.js';
import { differenceIfAny, type ClusterSurvey, type Difference, type SurveyedTopic } from '../../inventory/adopt/survey.js';
import { validateTopicName } from '../../inventory/schema/fields.js';
import type { Acl } from '../../model/acls.js';
import type { ReadOnlyCluster, SecurityReader } from '../../model/kafka-admin.js';
import { KAFKA_INTERNAL_TOPICS } from '../../model/queries/internal-topics.js';
import { isSelected, unmatchedPatterns, type TopicSelection } from '../../model/queries/topic-patterns.js';
import { connectToExternalCluster, type ExternalClusterOptions } from '../../run/external/connect.js';
import { groupBy, mostFrequent } from '../../util/collections.js';
import { formatList } from '../../util/text.js';

export type SurveyOptions = ExternalClusterOptions & TopicSelection;

const grant = (permission: string): string => `Use a login with ${permission}, delete this file, and run the command again.`;

async function readTopics(
  cluster: ReadOnlyCluster,
  selection: TopicSelection,
): Promise<Pick<ClusterSurvey, 'topics' | 'defaults' | 'unread'>> {
  const all = (await cluster.metadata()).topics;
  const unmatched = unmatchedPatterns(
    selection.topics,
    all.map(({ name }) => name),
  );
  if (unmatched.length > 0)
    throw new AppError('USAGE', `No topic matches ${formatList(unmatched)}.`, {
      todo: ['Check --topics, and that the login may describe the topics.'],
    });
  const selected = all.filter(({ name }) => isSelected(name, selection) && !KAFKA_INTERNAL_TOPICS.has(name));
  const configs = await cluster.topicConfigs(all);
  const topics: SurveyedTopic[] = [];
  const failures: { name: string; reason: string }[] = [];
  for (const { name, partitions } of selected) {
    const read = configs.get(name) ?? { ok: false, reason: 'the broker returned no result' };
    // A partition that is being reassigned has both its old and its new replicas.
    const replicationFactor = mostFrequent(partitions.map(({ replicas }) => replicas.length));
    if (read.ok && replicationFactor !== null)
      topics.push({
        name,
        partitions: partitions.length,
        replicationFactor,
        config: read.value.config,
        inherited: read.value.inherited ?? {},
      });
    else failures.push({ name, reason: read.ok ? 'the broker reports no partitions' : read.reason });
  }
  // With the default retention, such a topic could lose records.
  const unread = [...groupBy(failures, ({ reason }) => reason)].map(([reason, own]) => ({
    what: `Topics whose configs could not be read are not declared (${reason})`,
    items: own.map(({ name }) => name),
    todo: 'Add them with their configs. Or remove the cause, delete this file, and run the command again.',
  }));
  return { topics, defaults: [...configs.values()].flatMap((read) => (read.ok ? [read.value.inherited ?? {}] : [])), unread };
}

/** Kafka leaves a topic out of its metadata without an error, but does refuse a request for it by name. */
async function hiddenTopics(
  { hiddenTopics: hiddenOf }: SecurityReader,
  acls: readonly Acl[],
  selection: TopicSelection,
): Promise<readonly Difference[]> {
  const any = randomUUID();
  const names = new Map<string, string>([[any, 'any topic that no ACL of the login names']]);
  for (const { resourceType, resourceName, patternType } of acls) {
    const [name, shown] = patternType === 'Prefixed' ? [`${resourceName}-${any}`, `${resourceName}*`] : [resourceName, resourceName];
    if (resourceType === 'Topic' && validateTopicName(name) === undefined && isSelected(name, selection)) names.set(name, shown);
  }
  const hidden = (await hiddenOf([...names.keys()])).map((name) => names.get(name) ?? name).toSorted();
  return differenceIfAny(
    'Topics may be missing, because the login may not describe these',
    hidden,
    grant('Describe and DescribeConfigs on all topics'),
  );
}

/** Only reads. @throws AppError USAGE or HOST_UNREACHABLE */
export async function surveyCluster(options: SurveyOptions, signal: AbortSignal): Promise<ClusterSurvey> {
  const { cluster, security } = await connectToExternalCluster(options, signal);
  const { topics, defaults, unread: unreadTopics } = await readTopics(cluster, options);
  const unread = [...unreadTopics];
  if (security === null) return { topics, defaults, groups: [], acls: [], quotas: [], unread };
  const orNull = <T>(read: Promise<T>, what: string, permission: string): Promise<T | null> =>
    read.catch((error: unknown) => {
      if (signal.aborted) throw error;
      unread.push({ what, items: [errorReasonOf(error)], todo: grant(permission) });
      return null;
    });
  const acls = await orNull(security.acls(), 'No user is declared, because the ACLs could not be read', 'Describe on the cluster');
  const quotas = await orNull(
    security.quotas().then((read) => {
      if (read === null)
        unread.push({
          what: 'The quotas could not be read',
          items: ['that needs Kafka 2.6'],
          todo: 'List them with kafka-configs.sh, and add them to users.',
        });
      return read;
    }),
    'The quotas could not be read',
    'DescribeConfigs on the cluster',
  );
  // The groups only help to recognise the topics of Kafka Streams.
  const groups = topics.some(({ name }) => /-(?:changelog|repartition|topic)$/.test(name))
    ? await cluster.groups().catch(() => null)
    : null;
  unread.push(...(await hiddenTopics(security, acls ?? [], options)));
  return { topics, defaults, groups: groups?.groups.map(({ name }) => name) ?? [], acls, quotas: quotas ?? [], unread };
}
