// Rules for brokers, the metadata quorum and min ISR: settings that would prevent startup, block writes or not survive a failure.
import { kafkaGenerationOf } from '../../kafka/index.js';
import { quorumComponent } from '../../model/queries/instances.js';
import { MIN_ISR_KEY } from '../../model/queries/topics.js';
import type { Topic } from '../../model/cluster.js';
import { isSetInInventory, inventoryPathOf, type InventoryRuleContext } from './context.js';

export function checkKafkaInventoryRules(context: InventoryRuleContext): void {
  if (!context.hostsValid) return;
  const { cluster, problems, source } = context;
  checkQuorumSize(context);
  for (const { severity, paths, message, hint } of kafkaGenerationOf(cluster.software.kafka.version).config.validate(cluster))
    problems[severity](paths.find((path) => source.has(path)) ?? paths.at(-1) ?? [], message, hint);
  for (const [i, { settings }] of cluster.hosts.entries())
    if (settings.kafka !== undefined)
      for (const [ignored, overriding] of OVERRIDDEN_KEYS) warnIfOverridden(context, i, ignored, overriding);
  for (const [i, topic] of cluster.topics.entries()) checkMinIsr(context, topic, i);
}

/** A quorum of seven tolerates three failures. */
const MAX_QUORUM_SIZE = 7;
/** How many failures a quorum of 2, 4 or 6 members tolerates, as text for the warning. */
const EVEN_QUORUM_TOLERANCE = ['no failures, the same as 1 host', 'one failure, the same as 3 hosts', 'two failures, the same as 5 hosts'];

function checkQuorumSize({ cluster, problems, specs }: InventoryRuleContext): void {
  const quorumRole = quorumComponent(specs);
  const members = cluster.hosts.filter((host) => host.roles.includes(quorumRole)).length;
  if (members > MAX_QUORUM_SIZE) {
    const message = `${members} hosts have the ${quorumRole} role, and each metadata write waits for a majority of them`;
    problems.warning(['hosts'], message, `List the roles of each host, and give the ${quorumRole} role to three or five hosts.`);
  } else if (members > 0 && members % 2 === 0) {
    const message = `${members} hosts with the ${quorumRole} role tolerate ${EVEN_QUORUM_TOLERANCE[members / 2 - 1] ?? ''}`;
    problems.warning(['hosts'], message, 'Use an odd number. For a broker-only host, set roles: [kafka].');
  }
}

/** Pairs of broker configs: the broker ignores the first if the second is set. */
const OVERRIDDEN_KEYS: readonly (readonly [ignored: string, overriding: string])[] = [
  ['log.retention.hours', 'log.retention.minutes'],
  ['log.retention.hours', 'log.retention.ms'],
  ['log.retention.minutes', 'log.retention.ms'],
  ['log.roll.hours', 'log.roll.ms'],
  ['log.roll.jitter.hours', 'log.roll.jitter.ms'],
];

/** Warns that `ignored` has no effect, unless `overriding` is set on the host and `ignored` at the top level, which is intentional. */
function warnIfOverridden(context: InventoryRuleContext, i: number, ignored: string, overriding: string): void {
  const [first, second] = [ignored, overriding].map((key) => inventoryPathOf(context, i, ['kafka', 'config', key]));
  if (first === undefined || second === undefined || !isSetInInventory(first) || !isSetInInventory(second) || first.length < second.length)
    return;
  context.problems.warning(first, `is ignored because ${overriding} is also set`, 'Remove one of the two keys.');
}

function checkMinIsr(context: InventoryRuleContext, topic: Topic, i: number): void {
  const { replicationFactor: factor, config, name } = topic;
  const minIsr = kafkaGenerationOf(context.cluster.software.kafka.version).config.effectiveMinIsr(Number(config[MIN_ISR_KEY] ?? 1), factor);
  const topicPath = ['topics', i, 'config', MIN_ISR_KEY];
  const path = [topicPath, ['kafka', 'config', MIN_ISR_KEY]].find((candidate) => context.source.has(candidate)) ?? ['topics', i];
  // The replication factor is 0 only if the cluster has no brokers, which another rule reports.
  if (factor < 1) return;
  if (minIsr > factor)
    context.problems.error(
      path,
      `${MIN_ISR_KEY} (${minIsr}) exceeds the replication factor (${factor}) of topic ${name}`,
      `All writes with acks=-1 would fail. Set it to at most ${factor}, in the topic's config or in kafka.config.`,
    );
  else if (minIsr === factor && factor > 1 && !topic.internal)
    context.problems.warning(
      path,
      `topic ${name} requires all ${factor} replicas to be in sync`,
      `Restarting any of its brokers would block writes. Lower ${MIN_ISR_KEY}, or increase the replication factor.`,
    );
}
