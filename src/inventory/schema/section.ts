// Builds the schema of a component's section from its spec. The kafka and spark sections have additional keys.
import { z } from 'zod';
import type { ConfigKeyTable, InventorySectionDefaults } from '../../model/component.js';
import { newestKafkaReleases, validateChroot, ZK_CHROOT_SCHEMA } from '../../kafka/index.js';
import { supportedSparkVersions } from '../../registry/streaming.js';
import { componentSpecsFor } from '../../registry/specs.js';
import { parseBytes } from '../../util/units.js';
import { INVENTORY_DEFAULTS } from '../build/defaults.js';
import { configKeyJsonSchemas } from './config-keys.js';
import * as fields from './fields.js';
import {
  checksumFields,
  hostPathSchema,
  jvmOptionsSchema,
  schemaDefaultAnnotation,
  portSchema,
  validatedStringSchema,
  memorySchema,
} from './shared.js';
import { inventorySectionSpecs, type InventorySectionSpec } from '../sections.js';

const { FIELD_PATTERNS } = fields;

const scalar = z.union([z.string(), z.number(), z.boolean()]);
const configValue = z.union([z.string(), z.number(), z.boolean(), z.array(scalar)]);

/** Schema of `config:`. The JSON Schema lists the keys of all versions; validation uses those of the inventory's version. */
export const configSchema = (description: string, tables: readonly ConfigKeyTable[], section?: InventorySectionDefaults) =>
  z
    .record(z.string(), configValue)
    .meta({
      description,
      // Computed lazily, because there are hundreds of keys and only editors need them.
      get properties() {
        return configProperties(tables, section);
      },
    })
    .optional();

function configProperties(tables: readonly ConfigKeyTable[], section?: InventorySectionDefaults): Readonly<Record<string, object>> {
  const fallback = (key: string): string | undefined =>
    section?.config[key] ?? (section?.configDirs.includes(key) === true ? section.dirs[key] : undefined);
  return Object.fromEntries(
    [...configKeyJsonSchemas(tables)].map(([key, schema]) => [key, { ...schema, ...schemaDefaultAnnotation(fallback(key)) }]),
  );
}

/** The valid config keys of an inventory section: one table per Kafka generation that has the section, oldest first. */
const tablesOf = (section: string): readonly ConfigKeyTable[] =>
  newestKafkaReleases()
    .flatMap((kafka) => inventorySectionSpecs(componentSpecsFor({ kafka })))
    .flatMap(({ key, keys }) => (key === section ? [keys] : []));

const PORT_DESCRIPTIONS: Readonly<Record<string, string>> = {
  broker: 'Plaintext listener port of the broker: the only port on Kafka 0.8, and used on Kafka 4 only with access: open or both.',
  secure: 'TLS and SASL/SCRAM listener port of the broker (Kafka 4 with access: closed or both).',
  mtls: 'mTLS listener port of the broker for applications (Kafka 4, if a user has a certificate).',
  internal: 'mTLS listener port of the broker, for inter-broker traffic and fams-ops (Kafka 4 only).',
  controller: 'Listener port of the KRaft controller.',
  client: 'ZooKeeper port for brokers and other clients.',
  peer: 'ZooKeeper port on which followers connect to the leader.',
  election: 'ZooKeeper port for leader election.',
  rest: 'HTTPS port of the Connect REST API, for the other workers and fams-ops.',
  master: 'RPC port of the Spark master.',
  masterWeb: 'Web UI port of the Spark master.',
  worker: 'RPC port of the Spark worker.',
  workerWeb: 'Web UI port of the Spark worker.',
  driverWeb: "Web UI port of the calculator's Spark driver.",
};

export function section({ key, specs, settings, keys }: InventorySectionSpec, at: 'top' | 'host') {
  const { heap, ports, dirs, configDirs } = settings;
  const topLevelDefault = <T>(fallback: T): T | undefined => (at === 'top' ? fallback : undefined);
  const tables = [...new Set([keys, ...tablesOf(key)])];
  const directDirs = Object.entries(dirs).filter(([name]) => !configDirs.includes(name));
  const portFields = Object.entries(ports).map(([name, fallback]) => {
    const description = PORT_DESCRIPTIONS[name] ?? `The ${name} port of the ${key} service.`;
    return [name, portSchema.meta({ description, ...schemaDefaultAnnotation(topLevelDefault(fallback)) }).optional()] as const;
  });
  return z
    .strictObject({
      heap: validatedStringSchema(fields.validateHeap, 'JVM heap size of the service (both -Xms and -Xmx), such as 512m or 2g.', {
        pattern: FIELD_PATTERNS.heap,
        default: topLevelDefault(heap),
      }).optional(),
      jvmOptions: jvmOptionsSchema.optional(),
      ports: z
        .strictObject(Object.fromEntries(portFields))
        .meta({ description: `Ports that the ${key} services listen on.` })
        .optional(),
      config: configSchema(`Configuration properties for ${tables.map(({ of }) => of).join(' or ')}.`, tables, topLevelDefault(settings)),
      allowUnknown: z
        .array(z.string())
        .meta({ description: 'Keys under config: to accept even though fams-ops does not recognize them.' })
        .optional(),
      ...(Object.fromEntries(
        directDirs.map(([name, path]) => [name, hostPathSchema(`Data directory of the ${key} service.`, topLevelDefault(path)).optional()]),
      ) as object),
    })
    .meta({ description: `Settings for hosts with the ${specs.map((spec) => spec.name).join(' or ')} role.` });
}

const archiveFields = (fallback: string) => ({
  bundle: validatedStringSchema(
    fields.validateArchiveSource,
    'Software archive to install: a path (relative to the inventory), a URL, or auto to let fams-ops assemble the archive.',
    { default: fallback },
  ).optional(),
  ...checksumFields('A URL needs sha256 or sha512, except for the official archives of Kafka 0.8.2.1 and Spark 1.3.1.', 'Apache'),
});

const validateDiskReserve: fields.FieldValidator = (text) =>
  ['auto', 'off'].includes(text) || parseBytes(text) >= 1 << 20
    ? undefined
    : { message: 'is not a size of at least 1MiB', hint: 'Use a size such as 2GiB, or auto, or off.' };

const kafka = {
  version: validatedStringSchema(
    fields.validateKafkaVersion,
    'Kafka version. 0.8.2.1 runs with ZooKeeper. Any 4.x.y from 4.2.0 on runs in KRaft mode and supports TLS, SASL/SCRAM and ACLs. Changing it starts a rolling upgrade.',
    { pattern: FIELD_PATTERNS.version, default: INVENTORY_DEFAULTS.kafka.version },
  ).optional(),
  scala: z
    .enum(['2.10', '2.11', '2.13'])
    .meta({
      description:
        'Scala version of the Kafka build: "2.10" or "2.11" for Kafka 0.8; "2.13", the default there, for Kafka 4. Quote the value, because YAML reads 2.10 as 2.1.',
      default: INVENTORY_DEFAULTS.kafka.scala,
    })
    .optional(),
  ...archiveFields(INVENTORY_DEFAULTS.kafka.bundle),
  chroot: validatedStringSchema(validateChroot, `${ZK_CHROOT_SCHEMA.description} Kafka 0.8 only.`, {
    pattern: ZK_CHROOT_SCHEMA.pattern,
    default: INVENTORY_DEFAULTS.kafka.chroot,
  }).optional(),
  diskReserve: validatedStringSchema(
    validateDiskReserve,
    'Size of the reserve file on each data file system, which the repair of a full disk releases: a size such as 2GiB, off, or auto for 1% of the file system, between 64 MiB and 1 GiB. It never takes more than 5%.',
    { default: 'auto' },
  ).optional(),
  durability: z
    .enum(['flush', 'replicate'])
    .meta({
      description:
        'flush: an acknowledged record is on disk at every in-sync replica. replicate: it may still be in their page caches, as by default in Kafka; faster, for hosts that cannot lose power together.',
      default: 'flush',
    })
    .optional(),
};

const spark = {
  version: z
    .enum(supportedSparkVersions)
    .meta({
      description:
        'Spark version. Kafka 4 runs with any of the Spark 4 releases, and Kafka 0.8 with 1.3.1. Delta Lake and Iceberg are tested with 4.1.4. After a change, launch restarts Spark and its applications.',
      default: INVENTORY_DEFAULTS.spark.version,
    })
    .optional(),
  ...archiveFields(INVENTORY_DEFAULTS.spark.bundle),
  workerCores: z
    .int()
    .min(1)
    .max(1024)
    .nullable()
    .meta({ description: 'Number of cores that each Spark worker offers to executors. If null, all cores of the host.' })
    .optional(),
  workerMemory: memorySchema('Memory that each Spark worker offers to executors.', INVENTORY_DEFAULTS.spark.workerMemory),
  programPorts: z
    .int()
    .min(1024)
    .max(65_000)
    .meta({
      description:
        'First of the consecutive ports that Spark drivers and executors use on each host: 60 with Spark 4, 120 with Spark 1.3.1.',
      default: INVENTORY_DEFAULTS.spark.programPorts,
    })
    .optional(),
  ui: z
    .strictObject({
      allow: z
        .array(
          validatedStringSchema(fields.validateCidrOrHost, 'An IP address, a host name, or a network in CIDR notation such as 10.0.0.0/8.'),
        )
        .meta({
          description:
            "Networks and hosts that may open all pages of the Spark web UIs, including executors' logs, in addition to the cluster hosts. Without it, private networks may open only the master's overview.",
        })
        .optional(),
    })
    .meta({ description: 'Settings for the Spark web UIs.' })
    .optional(),
};

export const EXTRA_KAFKA_SPARK_FIELDS = { kafka, spark } as const;
export type KafkaSection = z.output<z.ZodObject<typeof kafka>>;
export type SparkSection = z.output<z.ZodObject<typeof spark>>;
