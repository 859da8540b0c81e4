// Kafka 0.8 finds a group's coordinator by offsets.topic.num.partitions, and not by the partitions that the offsets topic has.
import { refusal, type AppError } from '../../../errors/app-error.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { ClusterMetadata, ReadResult } from '../../../model/observed.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../../model/queries/instances.js';
import { OFFSETS_TOPIC } from '../../../model/queries/internal-topics.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { readProperties } from '../../../service-files/formats/properties-parser.js';
import { pluralize } from '../../../util/text.js';
import { deployedProperties } from '../../static-config.js';

const KEY = 'offsets.topic.num.partitions';
const KAFKA_DEFAULT = 50;

const countIn = (properties: string): number => Number(readProperties(properties).get(KEY) ?? KAFKA_DEFAULT);

/** 0 if the topic does not exist. On a stopped cluster, its directories tell. */
function existingCount(brokers: readonly PlacedInstance[], facts: FactsByHost, metadata: ReadResult<ClusterMetadata>): number {
  if (metadata.ok) return metadata.value.topics.find(({ name }) => name === OFFSETS_TOPIC)?.partitions.length ?? 0;
  const entries = brokers.flatMap(({ instance, layout }) =>
    layout.dataDirs.flatMap(({ path }) => {
      const dir = facts.get(instance.host.name)?.dirs[path];
      return dir?.kind === 'dir' ? dir.entries : [];
    }),
  );
  const prefix = `${OFFSETS_TOPIC}-`;
  return Math.max(0, ...entries.filter((name) => name.startsWith(prefix)).map((name) => Number(name.slice(prefix.length)) + 1));
}

/** A value that a broker already has is not refused, so that a cluster in that state can still be changed. */
export function offsetsPartitionsRefusals(
  resolved: ResolvedCluster,
  facts: FactsByHost,
  metadata: ReadResult<ClusterMetadata>,
): readonly AppError[] {
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT);
  const existing = existingCount(brokers, facts, metadata);
  if (existing === 0) return [];
  const deployed = brokers.flatMap((broker) => deployedProperties(broker, facts.get(broker.instance.host.name)) ?? []).map(countIn);
  const wanted = brokers
    .flatMap(({ layout }) => layout.files.filter(({ path }) => path === layout.config?.path).map(({ text }) => countIn(text)))
    .find((count) => count !== existing && !deployed.includes(count));
  if (wanted === undefined) return [];
  const problem = `${KEY} would become ${wanted}, but ${OFFSETS_TOPIC} has ${pluralize(existing, 'partition')}.`;
  return refusal('DATA_REFUSED', `${problem} Groups would no longer find their committed offsets.`, {
    where: { file: resolved.cluster.file },
    todo: [`Set ${KEY}: ${existing} under kafka.config.`],
  });
}
