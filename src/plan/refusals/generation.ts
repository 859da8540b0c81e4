// Refuses to start one Kafka generation on the data of another (exit 5).
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { kafkaGenerationOf, kafkaGenerations } from '../../kafka/index.js';
import { refusal, type AppError } from '../../errors/app-error.js';
import type { FactsByHost } from '../../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { configCopyPaths } from '../../service-files/deployed-config.js';

export function checkDataMatchesKafkaVersion(resolved: ResolvedCluster, facts: FactsByHost): readonly AppError[] {
  const { version } = resolved.cluster.software.kafka;
  const wanted = kafkaGenerationOf(version);
  for (const broker of placedInstancesOf(resolved, KAFKA_COMPONENT)) {
    const deployed = kafkaGenerations.find((generation) => generation !== wanted && filesOf(broker, facts).some(generation.ownsProperties));
    if (deployed !== undefined) {
      const host = broker.instance.host.name;
      return refusal('DATA_REFUSED', `The broker on ${host} is Kafka ${deployed.name}, but the inventory specifies Kafka ${version}.`, {
        where: { host },
        todo: [
          `Set kafka.version back to ${deployed.versions.at(-1) ?? ''}, or to the release used before. Neither generation can read the other's data.`,
          `For Kafka ${version}, create a separate cluster with its own name, ports and data directories. Both can run on the same hosts.`,
        ],
      });
    }
  }
  return [];
}

/** Contents of the config files that the broker was last started with and will next be started with. */
const filesOf = ({ instance, layout }: PlacedInstance, facts: FactsByHost): readonly string[] =>
  [...(layout.config === null ? [] : [layout.config.path, layout.config.started]), ...configCopyPaths(layout)].flatMap((path) => {
    const file = facts.get(instance.host.name)?.files[path];
    return file?.kind === 'file' && file.text !== null ? [file.text] : [];
  });
