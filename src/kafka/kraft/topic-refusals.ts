// Refuses topics that the KRaft controller would reject (exit 2), before anything is changed. These are not inventory rules: some depend
// on the existing topics, and none may keep the other commands from running.
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { KAFKA_INTERNAL_TOPICS } from '../../model/queries/internal-topics.js';
import { collisionKey, indexByName, isCompacted } from '../../model/queries/topics.js';
import { refusal, type AppError } from '../../errors/app-error.js';
import type { Cluster, Topic } from '../../model/cluster.js';
import type { ClusterMetadata, TopicState, ReadResult } from '../../model/observed.js';
import type { ResolvedCluster } from '../../model/resolved.js';

const METADATA_TOPIC = '__cluster_metadata';
const MAX_NEW_PARTITIONS = 10_000;
const TIERED_STORAGE_KEY = 'remote.log.storage.system.enable';

interface Problem {
  readonly why: string;
  readonly todo: string;
}

/** If the metadata is unreadable, only the problems that do not depend on it are found. */
export function topicRefusals(resolved: ResolvedCluster, metadata: ReadResult<ClusterMetadata>): readonly AppError[] {
  if (placedInstancesOf(resolved, KAFKA_COMPONENT).length === 0) return [];
  const { cluster } = resolved;
  const existing = indexByName(metadata.ok ? metadata.value.topics : []);
  // Precedence among colliding names: existing topics, then Kafka's internal topics, then inventory order.
  const names = [...existing.keys(), ...KAFKA_INTERNAL_TOPICS.keys(), ...cluster.topics.map(({ name }) => name)];
  const owners = new Map(names.toReversed().map((name) => [collisionKey(name), name]));
  return cluster.topics.flatMap((topic) => {
    const current = existing.get(topic.name);
    const problems = [
      ...nameProblems(topic, owners.get(collisionKey(topic.name)) ?? topic.name, existing),
      ...(metadata.ok ? partitionProblems(topic, current) : []),
      ...configProblems(topic, cluster),
    ];
    return problems.flatMap(({ why, todo }) =>
      refusal('INVENTORY_INVALID', `Kafka would reject topic ${topic.name}: ${why}.`, { where: { file: cluster.file }, todo: [todo] }),
    );
  });
}

/** @param owner the topic that has this name, apart from "." and "_" */
function nameProblems({ name }: Topic, owner: string, existing: ReadonlyMap<string, TopicState>): readonly Problem[] {
  const todo = 'Choose another name in the inventory.';
  if (name === METADATA_TOPIC) return [{ why: 'the name is reserved for the metadata log', todo }];
  if (owner === name) return [];
  const why = `its name differs from ${existing.has(owner) ? 'the existing topic ' : ''}${owner} only in "." and "_"`;
  return [{ why, todo }];
}

function partitionProblems({ partitions }: Topic, current: TopicState | undefined): readonly Problem[] {
  const added = partitions - (current?.partitions.length ?? 0);
  if (added <= MAX_NEW_PARTITIONS) return [];
  const why = `it needs ${added} new partitions, and a request can create at most ${MAX_NEW_PARTITIONS}`;
  return [{ why, todo: 'Lower partitions. To get more, raise it in several steps, and provision after each.' }];
}

function configProblems({ config }: Topic, { hosts }: Cluster): readonly Problem[] {
  const { 'min.compaction.lag.ms': minLag = '0', 'max.compaction.lag.ms': maxLag } = config;
  const problems: Problem[] = [];
  if (maxLag !== undefined && BigInt(minLag) > BigInt(maxLag))
    problems.push({
      why: `min.compaction.lag.ms (${minLag}) exceeds max.compaction.lag.ms (${maxLag})`,
      todo: 'Lower min.compaction.lag.ms or raise max.compaction.lag.ms.',
    });
  if (config['remote.storage.enable'] !== 'true') return problems;
  if (!hosts.some(({ settings }) => settings.controller?.config[TIERED_STORAGE_KEY] === 'true'))
    problems.push({
      why: `remote.storage.enable is true, but the controllers do not have ${TIERED_STORAGE_KEY}`,
      todo: 'Remove remote.storage.enable from the topic, or configure tiered storage under both kafka.config and controller.config.',
    });
  else if (isCompacted(config))
    problems.push({ why: 'a compacted topic cannot use tiered storage', todo: 'Remove remote.storage.enable from the topic.' });
  return problems;
}
