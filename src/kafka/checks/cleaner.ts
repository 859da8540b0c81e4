import { crit, ok, unknown, remedy, ops, conditional, forHost, reads, restarts, check } from '../../model/checks/check.js';
import type { Finding, Remedy } from '../../model/check.js';
import type { LogCleanerStatus } from '../../model/observed.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { replicaName } from '../../model/corruption.js';
import { partitionName } from '../../model/plan/replicas.js';
import { formatList } from '../../util/text.js';
import { kafkaGenerationOf } from '../generations.js';
import { CLEANER_LOG, logCleanerSource, type UncleanablePartitions } from '../live/log-cleaner.js';
import { copyAgainRemedy } from './corruption-remedies.js';

export const kafkaCleaner = check({
  id: 'kafka.cleaner',
  title: 'Log cleaners are running',
  needs: { logCleaner: logCleanerSource },
  of: 'kafka',
  needsExtraReads: true,
  explain:
    'The log cleaner compacts topics with cleanup.policy=compact, including __consumer_offsets. In Kafka 0.8.2.1, a single record ' +
    'without a key stops it permanently for all topics, and so does a segment with more distinct keys than fit in ' +
    'log.cleaner.dedupe.buffer.size. The broker keeps running, and compacted topics grow until the disk is full. A dead log cleaner ' +
    'is critical. Kafka 4 gives up only the partition that it cannot clean, usually for a corrupt segment. That is critical until the ' +
    'replica is cleaned or replaced.',
  judge: ({ logCleaner }, resolved, placed) => {
    const { toolCommands } = kafkaGenerationOf(resolved.cluster.software.kafka.version);
    // Restarting the only broker requires --allow downtime.
    const restart = conditional(restarts('fams-ops restart kafka', ...(placed.length === 1 ? ['--allow', 'downtime'] : [])));
    const disableCompactionFix = (topic: string): Remedy =>
      resolved.cluster.topics.some(({ name }) => name === topic)
        ? remedy`Set cleanup.policy: delete for ${topic} under topics: in the inventory, run ${conditional(ops.provision)}, then run ${restart}.`
        : remedy`To disable compaction for the topic, run ${toolCommands.setTopic(resolved, placed, topic, 'cleanup.policy=delete')}. Then run ${restart}.`;
    return placed.flatMap((placement): readonly Finding[] => {
      const cleaner = logCleaner.get(placement.instance.host.name);
      return cleaner === undefined ? [] : [judgeCleaner(placement, cleaner, disableCompactionFix)];
    });
  },
});

function judgeCleaner(
  { instance }: PlacedInstance,
  cleaner: LogCleanerStatus | UncleanablePartitions | null,
  disableCompactionFix: (topic: string) => Remedy,
): Finding {
  const host = instance.host.name;
  const target = `${host}/kafka`;
  if (instance.settings.config['log.cleaner.enable'] === 'false')
    return ok(target, null, 'the log cleaner is disabled by log.cleaner.enable');
  if (cleaner === null) return ok(target, null, 'no log cleaner to check: no broker managed by fams-ops is ready on this host');
  if ('uncleanable' in cleaner) return judgeUncleanable(host, cleaner);
  const { state, partition, reason } = cleaner;
  const inspect = remedy`Check the file with ${conditional(forHost(host, reads('ls -l')))} in the log directory on ${host}.`;
  if (state === 'unknown') return unknown(target, `could not read ${CLEANER_LOG}`, inspect);
  if (state === 'alive') return ok(target, null, 'the log cleaner is running');
  const [, topic = null] = /^(.+)-\d+$/.exec(partition ?? '') ?? [];
  const at = topic === null ? '' : ` on topic ${topic}`;
  if (reason.includes('full offset map')) {
    const message = `the log cleaner died${at}: a segment has more distinct keys than fit in the dedupe buffer; compaction has stopped`;
    const fix = remedy`In the inventory, double log.cleaner.dedupe.buffer.size under kafka: config: and increase heap: by the same amount, then run ${conditional(ops.provision)}. Repeat if the log cleaner dies again.`;
    return crit(target, partition, message, fix);
  }
  const why = /requirement failed$|null key/.test(reason) ? 'a record has no key' : reason || 'its log gives no reason';
  const genericFix = `Find the topic in ${CLEANER_LOG} on ${host}, set its cleanup.policy to delete, and restart the brokers.`;
  const fix = topic === null ? genericFix : disableCompactionFix(topic);
  return crit(target, partition, `the log cleaner died${at}: ${why}; compaction has stopped`, fix);
}

function judgeUncleanable(host: string, { uncleanable }: UncleanablePartitions): Finding {
  const target = `${host}/kafka`;
  const [first] = uncleanable;
  if (first === undefined) return ok(target, null, 'the log cleaner has given up no partition');
  const message = `the log cleaner has given up ${formatList(uncleanable.map(partitionName))}, which will grow without compaction`;
  const finding = crit(target, replicaName(first), message, copyAgainRemedy([host], first));
  return first.isKnownCorrupt ? { ...finding, causedBy: { id: 'kafka.corruption', target: partitionName(first) } } : finding;
}
