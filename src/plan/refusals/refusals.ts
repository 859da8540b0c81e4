import { firstNonEmptyRefusals, type AppError } from '../../errors/app-error.js';
import type { HostName } from '../../model/cluster.js';
import type { ResolvedCluster, ObservedCluster } from '../../model/resolved.js';
import { kafkaGenerationOf } from '../../kafka/index.js';
import { exposedSecretRefusals, missingCaKeyRefusals } from '../secret.js';
import { lastMetadataCopyRefusals } from '../repair/methods.js';
import { emptyBrokerRefusals } from './empty-brokers.js';
import { emptyQuorumRefusals } from './data.js';
import { checkInstanceDirs } from './directories.js';
import { checkNoQuorumMemberDropped } from './displaced-members.js';
import { checkDataMatchesKafkaVersion } from './generation.js';
import { checkImplicitQuorumMembers } from './implicit-members.js';
import { checkBrokersHaveTopicData } from './missing-data.js';
import { checkNoUnmanagedSoftware } from './software.js';

/** @param replaced hosts that the user has declared as replaced */
export const deployRefusals = (
  part: ResolvedCluster,
  { resolved, facts, metadata }: ObservedCluster,
  replaced: readonly HostName[] = [],
): readonly AppError[] => [
  ...firstNonEmptyRefusals(
    // Runs first, because the other checks misjudge data that another Kafka generation (ZooKeeper or KRaft) wrote.
    checkDataMatchesKafkaVersion(part, facts),
    // Precedes checkInstanceDirs, which would report only the symptom of a dropped member: a changed quorum.
    checkNoQuorumMemberDropped(resolved, facts),
    // A broker that appears empty may have its data in another directory.
    checkInstanceDirs(part, facts),
    emptyQuorumRefusals(part, facts),
    lastMetadataCopyRefusals(part, facts),
    emptyBrokerRefusals(part, facts, metadata, replaced),
    checkBrokersHaveTopicData(part, facts, metadata.ok ? metadata.value.topics.length > 0 : null),
    // Checks the whole cluster, because a host without explicit `roles` also affects the default roles of the streaming tier.
    checkImplicitQuorumMembers(resolved, facts, replaced),
  ),
  ...kafkaGenerationOf(part.cluster.software.kafka.version).refusals(part, facts, metadata),
  ...checkNoUnmanagedSoftware(part, facts),
  ...exposedSecretRefusals(part, facts),
  ...missingCaKeyRefusals(part, facts),
];
