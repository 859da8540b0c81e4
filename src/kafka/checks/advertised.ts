import { attributeToHostOutage, CLUSTER_FINDING_TARGET, ok, warn, check } from '../../model/checks/check.js';
import { remedy, ops, conditional, reads } from '../../model/checks/remedy.js';
import { pluralize, formatList } from '../../util/text.js';
import { brokerAddress, brokerHosts } from '../../model/queries/instances.js';
import { listenerReachabilitySource } from '../live/sources.js';

const ALL = 'all';

export const kafkaAdvertised = check({
  id: 'kafka.advertised',
  title: 'Advertised listeners are reachable from this machine',
  needs: { operatorReach: listenerReachabilitySource },
  of: 'kafka',
  impact: ({ status, value }) => (status !== 'warn' ? null : value === ALL ? 'all-unreachable-from-here' : 'unreachable-from-here'),
  explain:
    'Clients connect to the address that each broker advertises. Unlike the other checks, which go through SSH, this check connects ' +
    'directly from this machine to each client listener (on Kafka 4: port 9093, 9092 or both, depending on "access:"). If a ' +
    'connection fails, clients on this machine, and probably on its network, cannot use that broker. This is only a warning, because ' +
    'clients may not be meant to run here. In that case, use --skip kafka.advertised.',
  judge: ({ operatorReach }, _resolved, placed) => {
    const unreachable = operatorReach.filter(({ failure }) => failure !== null);
    if (operatorReach.length === 0)
      return [
        attributeToHostOutage(
          placed.map(({ instance }) => instance.host.name),
          warn(
            CLUSTER_FINDING_TARGET,
            0,
            'no broker is registered, so there is no advertised listener to connect to',
            'See the kafka.registered check.',
          ),
        ),
      ];
    const reached = idsOf(operatorReach).length;
    if (unreachable.length === 0)
      return [ok(CLUSTER_FINDING_TARGET, reached, `${pluralize(reached, 'broker')} reachable at the advertised address`)];
    const names = formatList(unreachable.map((dial) => `broker ${dial.id} at ${brokerAddress(dial)} (${dial.failure ?? ''})`));
    const fix = remedy`Run ${conditional(reads('nc -vz HOST PORT'))} on this machine. Allow client traffic to the port (firewall, routing), or set "advertise:" (on Kafka 0.8, "address:") for these hosts in the inventory to an address that clients can reach, then run ${conditional(ops.provision)}. If no clients run here, use --skip kafka.advertised.`;
    const ids = idsOf(unreachable);
    return [
      attributeToHostOutage(
        brokerHosts(ids, placed),
        warn(
          CLUSTER_FINDING_TARGET,
          unreachable.length === operatorReach.length ? ALL : ids.length,
          `clients on this machine cannot reach ${names}`,
          fix,
        ),
      ),
    ];
  },
});

/** A broker with two client listeners has two entries. */
const idsOf = (dials: readonly { readonly id: number }[]): readonly number[] => [...new Set(dials.map(({ id }) => id))];
