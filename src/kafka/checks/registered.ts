import {
  asDrift,
  asRootCause,
  attributeToHostOutage,
  CLUSTER_FINDING_TARGET,
  crit,
  isMissingNode,
  ok,
  restartRemedy,
  warn,
  check,
} from '../../model/checks/check.js';
import { conditional, ops, remedy } from '../../model/checks/remedy.js';
import { formatList } from '../../util/text.js';
import { brokerAddress, desiredBrokerRegistration, sameBrokerRegistration } from '../../model/queries/instances.js';
import { metadata } from '../live/sources.js';

export const kafkaRegistered = check({
  id: 'kafka.registered',
  title: 'Brokers are registered',
  needs: { metadata },
  of: 'kafka',
  transient: true,
  disturbedBy: ['restart'],
  impact: ({ target, status, value }) => {
    if (status !== 'crit') return null;
    if (target !== CLUSTER_FINDING_TARGET) return 'broker-unusable';
    return value === 0 ? 'kafka-down' : 'clients-unknown';
  },
  showsDown: isMissingNode,
  explain:
    'A running broker registers its id and advertised address in the cluster metadata. A broker that is not registered is a warning ' +
    '(kafka.leader and kafka.isr show the impact). A different address, or a broker that is not in the inventory, is critical, ' +
    'because clients are directed to the wrong process.',
  judge: ({ metadata }, _resolved, placed) => {
    const perBroker = placed.map(({ instance }) => {
      const host = instance.host.name;
      const target = `${host}/kafka`;
      const expected = desiredBrokerRegistration(instance);
      const id = String(expected.id);
      const registered = metadata.brokers.find((broker) => broker.id === expected.id);
      if (registered === undefined) return warn(target, null, `broker ${id} is not registered`, restartRemedy('kafka', host));
      const address = brokerAddress(registered);
      const message = `broker ${id} is registered at ${address}`;
      if (sameBrokerRegistration(registered, expected)) return ok(target, address, message);
      const fix = remedy`Stop the broker that runs with id ${id} at ${address}, then run ${conditional(ops.restart('kafka', host))}.`;
      return asRootCause(
        [target],
        asDrift(crit(target, address, `${message}, but the inventory specifies ${brokerAddress(expected)}`, fix)),
      );
    });
    if (metadata.brokers.length === 0) {
      const hosts = placed.map(({ instance }) => instance.host.name);
      const fix = remedy`Check ${ops.status} and ${ops.logs('kafka')}. To restart the brokers, run ${conditional(ops.restart('kafka'))}.`;
      return [attributeToHostOutage(hosts, crit(CLUSTER_FINDING_TARGET, 0, 'no broker is registered', fix)), ...perBroker];
    }
    const unexpected = metadata.brokers.filter((broker) => !placed.some(({ instance }) => instance.id === broker.id));
    if (unexpected.length === 0) return perBroker;
    const names = formatList(unexpected.map((broker) => `${broker.id} at ${brokerAddress(broker)}`));
    const fix = 'The broker has joined this cluster. Add it to the inventory, or stop it.';
    return [
      asDrift(crit(CLUSTER_FINDING_TARGET, unexpected.length, `registered but not in the inventory: broker ${names}`, fix)),
      ...perBroker,
    ];
  },
});
