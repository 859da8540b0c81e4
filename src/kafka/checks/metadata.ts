import { crit, ok, restartRemedy, warn, remedy, ops, conditional, check, sshLoginTimeSource } from '../../model/checks/check.js';
import { formatList } from '../../util/text.js';
import type { Finding } from '../../model/check.js';
import type { Instance } from '../../model/component.js';
import type { BrokerMetadata, ClusterMetadata } from '../../model/observed.js';
import { brokerAddress, desiredBrokerRegistration, sameBrokerRegistration } from '../../model/queries/instances.js';
import { partitionsWithStaleLeader } from '../../model/queries/metadata-drift.js';
import { brokersWithReplicas, registeredBrokerIds } from '../../model/queries/topics.js';
import { endOfRunMetadataSource, brokerMetadataResponses, metadata } from '../live/sources.js';

export const kafkaMetadata = check({
  id: 'kafka.metadata',
  title: 'Brokers return correct metadata',
  needs: { reach: sshLoginTimeSource, brokerAnswers: brokerMetadataResponses, metadata, later: endOfRunMetadataSource },
  of: 'kafka',
  transient: true,
  disturbedBy: ['restart'],
  impact: { crit: 'broker-unusable' },
  explain:
    'Sends a Metadata request to each broker, because clients rely on that response alone. The response must list every registered ' +
    'broker at its inventory address, and its partition leaders must match the cluster metadata. A wrong address is critical, and so ' +
    'is a broker that leads partitions but does not respond. Stale metadata is a warning, because a broker needs a few seconds to ' +
    'catch up after it starts. Brokers without replicas may be missing from the response, or may still be listed after they have ' +
    'left: the Kafka 0.8.2.1 controller does not propagate those changes.',
  judge: ({ reach, brokerAnswers, metadata, later }, { oldInventory }, placed) =>
    placed.flatMap(({ instance }) => {
      const response = brokerAnswers.get(instance.host.name);
      if (response !== undefined) {
        // Metadata can change during the run, so it is read at the start and at the end. The response may match either reading.
        const expected = [
          ...placed.map((one) => desiredBrokerRegistration(one.instance)),
          // kafka.registered reports a broker that the inventory lacks. The others are right to list it.
          ...metadata.brokers.filter(
            ({ id }) => oldInventory?.tiers.includes('storage') === true || placed.every((one) => one.instance.id !== id),
          ),
        ];
        const before = judgeResponse(instance, response, metadata, expected);
        const after = judgeResponse(instance, response, later, expected);
        return [before.status === 'ok' ? before : after];
      }
      return reach.has(instance.host.name) ? [judgeUnresponsive(instance, metadata)] : [];
    }),
});

function judgeUnresponsive({ id, host }: Instance, { brokers, topics }: ClusterMetadata): Finding {
  const target = `${host.name}/kafka`;
  const fix = restartRemedy('kafka', host.name);
  const led = topics.flatMap(({ name, partitions }) =>
    partitions.filter(({ leader }) => leader === id).map(({ partition }) => `${name}/${partition}`),
  );
  if (led.length === 0 || !brokers.some((broker) => broker.id === id)) return warn(target, null, 'is not responding', fix);
  return crit(target, led.length, `leads ${formatList(led)} but is not responding`, fix);
}

const formatIds = (brokers: readonly { readonly id: number }[]): string => formatList(brokers.map(({ id }) => String(id)));

function judgeResponse(
  { id, host }: Instance,
  response: BrokerMetadata,
  metadata: ClusterMetadata,
  expected: ClusterMetadata['brokers'],
): Finding {
  const target = `${host.name}/kafka`;
  const value = response.brokers.length;
  const replicaHolders = brokersWithReplicas(metadata);
  const registered = registeredBrokerIds(metadata);
  const unexpected = response.brokers.filter((broker) => !expected.some((other) => sameBrokerRegistration(broker, other)));
  // Brokers are not notified when a broker without replicas leaves, so they still list it. That is harmless: it leads no partitions.
  const departed = unexpected.filter((broker) => !registered.has(broker.id) && !replicaHolders.has(broker.id));
  const wrong = unexpected.filter((broker) => !departed.includes(broker));
  if (wrong.length > 0) {
    const names = formatList(wrong.map((broker) => `broker ${broker.id} at ${brokerAddress(broker)}`));
    const fix = 'See the kafka.registered check to find out which broker runs at that address.';
    return crit(target, value, `directs clients to ${names}, which does not match the inventory`, fix);
  }
  if (metadata.topics.length === 0 && value === 0)
    return ok(target, value, 'is responding; Kafka 0.8.2.1 brokers list each other only after the first topic is created');
  const fix = remedy`Try again in ten seconds. If the problem persists, run ${conditional(ops.restart('kafka', host.name))}.`;
  const unlisted = metadata.brokers.filter(
    (broker) => replicaHolders.has(broker.id) && !response.brokers.some((other) => sameBrokerRegistration(broker, other)),
  );
  if (unlisted.length > 0) return warn(target, value, `does not list broker ${formatIds(unlisted)} in its metadata`, fix);
  const unregistered = response.brokers.filter((broker) => replicaHolders.has(broker.id) && !registered.has(broker.id));
  if (unregistered.length > 0) return warn(target, value, `still lists broker ${formatIds(unregistered)}, which is not registered`, fix);
  const stale = partitionsWithStaleLeader(response, metadata);
  if (stale.length > 0) return warn(target, value, `reports stale leaders for ${formatList(stale)}`, fix);
  if (departed.length > 0)
    return ok(target, value, `still lists broker ${formatIds(departed)}, which has left the cluster and leads no partitions`);
  return ok(target, value, `broker ${id} lists all ${value} brokers and the current leaders of ${metadata.topics.length} topics`);
}
