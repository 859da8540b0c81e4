// Refuses to enable compaction on the producer's topic, since the producer and `feed` send no keys. Ignores an already compacted topic.
import { AppError } from '../../errors/app-error.js';
import { kafkaGenerationOf } from '../../kafka/index.js';
import type { Cluster } from '../../model/cluster.js';
import type { Action, Stage } from '../../model/plan/action.js';

const POLICY = 'cleanup.policy';

/** @param code the error code of the refusal; DATA_REFUSED implies that nothing has been changed yet */
export function checkNoKeylessCompaction(
  stages: readonly Stage[],
  { hosts, software, streaming }: Cluster,
  code: 'DATA_REFUSED' | 'TOPIC_FAILED',
): readonly AppError[] {
  const { topic } = streaming.producer;
  const compacts = stages.some(({ actions }) => actions.some((action) => isCompaction(action, topic)));
  if (!compacts || !hosts.some(({ roles }) => roles.includes('producer'))) return [];
  const what = `Topic ${topic} would be compacted, but the producer and "fams-ops feed" write records without keys to it.`;
  return [
    new AppError(code, `${what} ${kafkaGenerationOf(software.kafka.version).config.keylessRecordEffect}`, {
      todo: [
        'Set cleanup.policy: delete for the topic in the inventory.',
        'If all its records have keys, remove the producer role from all hosts to allow compaction.',
      ],
    }),
  ];
}

function isCompaction(action: Action, name: string): boolean {
  if (action.kind === 'topic-create') return action.topic.name === name && action.topic.config[POLICY] === 'compact';
  return action.kind === 'topic-alter' && action.topic.name === name && action.change.set[POLICY] === 'compact';
}
