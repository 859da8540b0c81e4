import { toAppError } from '../../../errors/app-error.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { kafkaErrorName } from '../../../wire/kafka-0.8/error-names.js';
import { fetchReplicaEndOffsets } from '../../../wire/kafka-0.8/queries.js';
import { instancesOf, KAFKA_COMPONENT, desiredBrokerRegistration } from '../../../model/queries/instances.js';
import { createUncleanLeaderChooser, logEndUnavailableError, type ReplicaLogEndReader } from '../../live/unclean-election.js';

const REQUEST_TIMEOUT_MS = 6000;
/** Kafka 0.8 does not store leader epochs with its records. */
const NO_EPOCH = -1;

const readEnds: ReplicaLogEndReader = async (id, requested, resolved, live) => {
  const instance = instancesOf(resolved, KAFKA_COMPONENT).find((candidate) => candidate.id === id);
  if (instance === undefined) throw logEndUnavailableError(`broker ${id}`, 'it is not in the inventory');
  const host = instance.host.name;
  const dial = () => live.dial(host, desiredBrokerRegistration(instance).port, REQUEST_TIMEOUT_MS);
  const options = { host, deadlineMs: REQUEST_TIMEOUT_MS, signal: live.signal };
  const topics = [...new Set(requested.map(({ topic }) => topic))];
  const answers = await Promise.all(
    topics.map(async (topic) => {
      const partitions = requested.filter((entry) => entry.topic === topic).map(({ partition }) => partition);
      const ends = await fetchReplicaEndOffsets(dial, topic, partitions, options).catch((error: unknown) => {
        throw logEndUnavailableError(`the broker on ${host}`, toAppError(error).message);
      });
      return ends.map(({ partition, offset, error }) => {
        const name = partitionName({ topic, partition });
        // An error is not an empty replica, which reports offset 0: a broker that has just started returns errors even if it has data.
        if (error !== 0 || offset === null)
          throw logEndUnavailableError(`the broker on ${host}`, `it returned ${kafkaErrorName(error)} for ${name}`);
        return [name, { end: offset, epoch: NO_EPOCH }] as const;
      });
    }),
  );
  return new Map(answers.flat());
};

export const chooseZkUncleanLeaders = createUncleanLeaderChooser(readEnds);
