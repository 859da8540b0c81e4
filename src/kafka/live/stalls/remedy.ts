import type { Remedy } from '../../../model/check.js';
import { reads, remedy } from '../../../model/checks/remedy.js';
import type { ConsumerGroup } from '../../../model/observed.js';
import type { StallCause } from '../../../model/stalls.js';
import { groupNameArgs } from '../consumer-groups.js';

/** The cause is in the application, so no command of fams-ops repairs it. */
export function stallRemedy({ name, type }: Pick<ConsumerGroup, 'name' | 'type'>, cause: StallCause): Remedy {
  switch (cause.kind) {
    case 'consumer':
      return remedy`Check the log of the consumer, then fix or restart it: it may hang, fail on one record again and again, never commit, or not know of a partition that was added. ${reads('fams-ops groups show', ...groupNameArgs(name))} names its host and prints the record. If it commits this rarely by design, raise stalledSeconds of kafka.lag under "verify:" in the inventory.`;
    case 'rebalancing': {
      if (type === undefined)
        return remedy`Check the logs of the consumers. Usually they crash on one record, or pause for longer than zookeeper.session.timeout.ms.`;
      const value = cause.pollIntervalMs === null ? '' : ` (now ${cause.pollIntervalMs})`;
      return remedy`Usually, processing the records of one poll takes longer than max.poll.interval.ms${value}. Raise it in the consumers, or lower max.poll.records. Otherwise, check their logs for a crash at each start.`;
    }
    case 'transaction':
      return remedy`Restarting the consumers does not help. ${reads('fams-ops verify --only kafka.transactions')} prints the command that aborts the transaction.`;
    case 'unknown':
      return remedy`Try again in a minute. If the problem persists, see the kafka.leader and kafka.metadata checks.`;
  }
}
