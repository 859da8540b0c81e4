import { CLUSTER_FINDING_TARGET, ok, warn, remedy, check, facts } from '../../model/checks/check.js';
import { pluralize, formatList } from '../../util/text.js';
import type { HostFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { kafkaGenerationOf } from '../generations.js';
import { activePartitions } from '../../model/queries/topics.js';
import { metadata } from '../live/sources.js';
import { partitionName } from '../../model/plan/replicas.js';

export const kafkaPreferred = check({
  id: 'kafka.preferred',
  title: 'Partition leadership is balanced',
  needs: { facts, metadata },
  of: 'kafka',
  limits: { warnPercent: 30, settleMinutes: 15 },
  disturbedBy: ['reassignment'],
  explain:
    'The first replica of a partition is its preferred leader, and the load is balanced when the preferred replicas lead. A restart ' +
    'moves leadership to other replicas, and the controller moves it back every 300 s. This check therefore warns only when more than ' +
    'warnPercent of the partitions are led by another replica although the preferred one is in sync, and no broker was started in the ' +
    'last settleMinutes.',
  judge: ({ facts, metadata }, resolved, placed, limits) => {
    const partitions = activePartitions(metadata);
    const imbalanced = partitions.filter(
      ({ leader, replicas: [first], isr }) => first !== undefined && leader !== first && isr.includes(first),
    );
    const percent = partitions.length === 0 ? 0 : Math.round((imbalanced.length / partitions.length) * 100);
    const message = `${imbalanced.length} of ${pluralize(partitions.length, 'partition')} not led by the preferred replica`;
    if (percent <= limits.warnPercent) return [ok(CLUSTER_FINDING_TARGET, percent, message)];
    if (startedWithin(limits.settleMinutes * 60_000, facts, placed))
      return [
        ok(CLUSTER_FINDING_TARGET, percent, `${message}; a broker started recently, and leadership rebalances automatically within 300 s`),
      ];
    const election = kafkaGenerationOf(resolved.cluster.software.kafka.version).toolCommands.electPreferred(resolved, placed);
    const fix = remedy`Leadership should rebalance automatically within 300 s (auto.leader.rebalance.enable). To rebalance now, run ${election}.`;
    return [warn(CLUSTER_FINDING_TARGET, percent, `${message}: ${formatList(imbalanced.map(partitionName))}`, fix)];
  },
});

/** Whether any of the services started in the last `ms`, by its own host's clock. An unknown start time counts as recent. */
const startedWithin = (ms: number, facts: ReadonlyMap<string, HostFacts>, placed: readonly PlacedInstance[]): boolean =>
  placed.some(({ instance }) => {
    const host = facts.get(instance.host.name);
    const service = host?.services[instance.component];
    if (host === undefined || service?.state !== 'running') return false;
    return service.startedAt === null || host.clockMs - Date.parse(service.startedAt) < ms;
  });
