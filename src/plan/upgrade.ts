import { runningKafkaVersions } from '../model/queries/features.js';
import { formatList } from '../util/text.js';
import { plannerOf } from '../kafka/index.js';
import type { ObservedCluster } from '../model/resolved.js';

export function upgradeNotes({ resolved, facts, metadata }: ObservedCluster): readonly string[] {
  const { version } = resolved.cluster.software.kafka;
  const others = new Set(runningKafkaVersions(resolved, facts).flatMap((node) => (node.version === version ? [] : (node.version ?? []))));
  if (others.size > 0)
    return [
      `Kafka ${formatList([...others])} will be replaced by ${version} in a rolling restart. If a node fails to start, the run stops there. To roll back, set kafka.version back and run provision again.`,
    ];
  return plannerOf(resolved).unfinalizedNotes({ resolved, facts, metadata });
}
