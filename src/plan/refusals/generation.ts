// Refuses to start one Kafka generation on the data of another (exit 5).
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { DEFAULT_KAFKA_RELEASE, kafkaGenerationOf, kafkaGenerations, type KafkaGeneration } from '../../kafka/index.js';
import { refusal, type AppError } from '../../errors/app-error.js';
import type { HostName } from '../../model/cluster.js';
import type { FactsByHost } from '../../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { configCopyPaths } from '../../service-files/deployed-config.js';

interface DeployedBroker {
  readonly host: HostName;
  readonly generation: KafkaGeneration;
  /** Null if only the data is left. */
  readonly version: string | null;
}

export const deployedBrokersOf = (resolved: ResolvedCluster, facts: FactsByHost): readonly DeployedBroker[] =>
  placedInstancesOf(resolved, KAFKA_COMPONENT).flatMap((broker) => {
    const host = broker.instance.host.name;
    const [script = ''] = textsOf(broker, facts, [broker.layout.service.run]);
    const versions = [facts.get(host)?.services[KAFKA_COMPONENT]?.version, /\/kafka_[\d.]+-([\d.]+)\/libs\//.exec(script)?.[1]];
    return kafkaGenerations
      .filter((generation) => textsOf(broker, facts, configPathsOf(broker)).some(generation.ownsProperties))
      .map((generation) => {
        const version = versions.find((one) => one !== undefined && generation.releaseOf(one) !== undefined) ?? null;
        return { host, generation, version };
      });
  });

export function checkDataMatchesKafkaVersion(resolved: ResolvedCluster, facts: FactsByHost): readonly AppError[] {
  const { version } = resolved.cluster.software.kafka;
  const others = deployedBrokersOf(resolved, facts).filter(({ generation }) => generation !== kafkaGenerationOf(version));
  const deployed = others.find((broker) => broker.version !== null) ?? others[0];
  if (deployed === undefined) return [];
  const { host, generation } = deployed;
  const isDefault = version === DEFAULT_KAFKA_RELEASE.version ? ', the default without kafka.version' : '';
  const release = deployed.version ?? `${generation.versions.at(-1) ?? ''}, or to the release used before`;
  const problem = `The broker on ${host} is Kafka ${deployed.version ?? generation.name}, but the inventory specifies Kafka ${version}${isDefault}.`;
  return refusal('DATA_REFUSED', problem, {
    where: { host },
    todo: [
      `Set kafka.version back to ${release}. Neither generation can read the other's data.`,
      `For Kafka ${version}, create a separate cluster with its own name, ports and data directories. Both can run on the same hosts.`,
    ],
  });
}

/** The config files that the broker was last started with and will next be started with. */
const configPathsOf = ({ layout }: PlacedInstance): readonly string[] => [
  ...(layout.config === null ? [] : [layout.config.path, layout.config.started]),
  ...configCopyPaths(layout),
];

const textsOf = ({ instance }: PlacedInstance, facts: FactsByHost, paths: readonly string[]): readonly string[] =>
  paths.flatMap((path) => {
    const file = facts.get(instance.host.name)?.files[path];
    return file?.kind === 'file' && file.text !== null ? [file.text] : [];
  });
