// The inventory schema, used for validation, spelling suggestions, editors and docs/. Defaults are listed here but applied in build.ts.
import { z } from 'zod';
import { newestKafkaReleases } from '../../kafka/index.js';
import type { ComponentSpec } from '../../model/component.js';
import { INVENTORY_DEFAULTS } from '../build/defaults.js';
import * as fields from './fields.js';
import { advertiseSchema, tlsSchema, clusterTlsSchema } from './client-listener.js';
import { connectionSchema, hostSshSchema, javaSchema, pathsSchema, sshSchema, validatedStringSchema, portSchema } from './shared.js';
import { configSchema, section, EXTRA_KAFKA_SPARK_FIELDS } from './section.js';
import { oauthSchema, schemaRegistrySchema } from './services.js';
import { streamingSchema } from './streaming.js';
import { clientAuthSchemaFields } from './users.js';
import { inventorySectionSpecs } from '../sections.js';
import { FEATURE_SECTION_KEYS, FEATURE_KEYS } from '../../registry/inventory.js';

const { FIELD_PATTERNS } = fields;

const RACK = '^[A-Za-z0-9][A-Za-z0-9._/-]{0,62}$';

const rackSchema = z
  .union([
    validatedStringSchema(
      fields.patternValidator(RACK, 'is not a valid rack name', 'Use up to 63 letters, digits and . _ - /.'),
      'A rack name.',
      {
        pattern: RACK,
      },
    ),
    z.int().min(0),
  ])
  .meta({ description: 'Rack or availability zone of the host. The replicas of each partition are spread over the racks.' });

const topicSchema = z
  .strictObject({
    name: validatedStringSchema(fields.validateTopicName, 'Topic name.', { pattern: FIELD_PATTERNS.topic }),
    partitions: z
      .int()
      .min(1)
      .max(100_000)
      .meta({ description: 'Number of partitions. It can be increased later, but never decreased.', default: 3 })
      .optional(),
    replicationFactor: z
      .int()
      .min(1)
      .max(32_767)
      .meta({ description: 'Number of replicas per partition. Default: 3, or the number of brokers if there are fewer.' })
      .optional(),
    config: configSchema(
      'Topic configs, as passed to kafka-topics.sh --config.',
      newestKafkaReleases().map(({ topicKeys }) => topicKeys),
    ),
  })
  .meta({ description: 'A topic that fams-ops creates and keeps in this state.' });

const hookSchema = (when: string) =>
  z
    .array(z.string().min(1))
    .min(1)
    .meta({
      description: `Command to run on the local machine ${when}, as a list of program and arguments. Its environment includes FAMS_OPS_HOST and FAMS_OPS_COMPONENT.`,
    });

function hostSchema(specs: readonly ComponentSpec[]) {
  const ids = specs.flatMap(({ id, title }) => {
    if (id === null) return [];
    const description = `Unique id of the ${title} instance on this host. It cannot be changed once it is recorded on the host.`;
    return [[id.key, z.int().min(id.first).max(id.last).meta({ description }).optional()]];
  });
  const sections = inventorySectionSpecs(specs).map((place) => [place.key, section(place, 'host').optional()]);
  const names = specs.map((spec) => spec.name);
  return z
    .strictObject({
      name: validatedStringSchema(
        fields.validateHostName,
        "Name of the host in fams-ops commands and output. Default: the host's address.",
        { pattern: FIELD_PATTERNS.hostName },
      ).optional(),
      address: validatedStringSchema(
        fields.validateAddress,
        'Host name or IPv4 address at which the other hosts and clients reach this host.',
        { pattern: FIELD_PATTERNS.address },
      ),
      advertise: advertiseSchema.optional(),
      rack: rackSchema.optional(),
      tls: tlsSchema.optional(),
      roles: z
        .array(z.string().meta({ enum: names }))
        .meta({
          description:
            'Components to run on this host; other hosts are not affected. Default: all components, spread over the hosts without roles: controller (Kafka 4) or zookeeper (Kafka 0.8) on an odd number of them, at most five; spark-master and calculator on the first; producer on the last. connect runs only on hosts that list it. A host that only runs applications has an empty list.',
        })
        .optional(),
      connection: connectionSchema().optional(),
      ssh: hostSshSchema.optional(),
      paths: pathsSchema.optional(),
      java: javaSchema.optional(),
      ...(Object.fromEntries([...ids, ...sections]) as object),
    })
    .meta({ description: 'A host, with settings that override the top-level ones.' });
}

const EXTRAS: Readonly<Record<string, z.ZodRawShape>> = {
  ...EXTRA_KAFKA_SPARK_FIELDS,
  ...FEATURE_SECTION_KEYS,
  spark: { ...EXTRA_KAFKA_SPARK_FIELDS.spark, ...FEATURE_SECTION_KEYS.spark },
};

const schemaCache = new WeakMap<readonly ComponentSpec[], ReturnType<typeof buildSchema>>();

/** Cached per list of specs, because Zod compiles a schema on first use. */
export function inventorySchema(specs: readonly ComponentSpec[]): ReturnType<typeof buildSchema> {
  const schema = schemaCache.get(specs) ?? buildSchema(specs);
  schemaCache.set(specs, schema);
  return schema;
}

const hooksSchema = z
  .strictObject({
    beforeHost: hookSchema('before each restart in a rolling restart').optional(),
    afterHost: hookSchema('after each restarted instance is back').optional(),
  })
  .meta({
    description:
      'Commands to run before and after each restart in a rolling restart, for example to update a load balancer or silence alerts.',
  });

const includeSchema = z.union([z.string(), z.array(z.string())]).meta({
  description:
    'Files to merge into this one: paths or glob patterns, relative to this file. Mappings merge by key, and named list entries by name. This file wins.',
});

const envFileSchema = validatedStringSchema(
  (text) => (text.trim() === '' ? { message: 'is empty', hint: 'Name a file, or remove this line.' } : fields.validatePlainText(text)),
  'A dotenv file with the secrets of this cluster, relative to the inventory. If it exists, the keys that name an environment variable read only this file.',
);

function buildSchema(specs: readonly ComponentSpec[]) {
  const sections = inventorySectionSpecs(specs).map((place) => {
    const extra = EXTRAS[place.key];
    return [place.key, (extra ? section(place, 'top').extend(extra) : section(place, 'top')).optional()];
  });
  const address = validatedStringSchema(fields.validateAddress, 'Host name or IPv4 address of a host that uses the default settings.', {
    pattern: FIELD_PATTERNS.address,
  });
  return z
    .strictObject({
      include: includeSchema.optional(),
      cluster: validatedStringSchema(
        fields.validateClusterName,
        'Cluster name. It is used in service and directory names on the hosts, so do not change it after provisioning.',
        { pattern: FIELD_PATTERNS.cluster },
      ),
      envFile: envFileSchema.optional(),
      connection: connectionSchema(INVENTORY_DEFAULTS.connection).optional(),
      ssh: sshSchema.optional(),
      paths: pathsSchema.optional(),
      java: javaSchema.optional(),
      hosts: z
        .array(z.union([address, hostSchema(specs)]))
        .min(1)
        .meta({ description: 'The hosts of the cluster. Each entry is an address or a mapping.' }),
      clients: z
        .array(validatedStringSchema(fields.validateClientNetwork, 'An IPv4 address, or a network in CIDR notation such as 10.0.0.0/8.'))
        .meta({
          description: 'Networks from which client applications connect to the brokers. Required by "fams-ops firewall"; use [] for none.',
        })
        .optional(),
      ...(Object.fromEntries(sections) as object),
      topics: z
        .array(topicSchema)
        .meta({ description: 'Topics that fams-ops creates and manages. Default: user-behavior-topic with 3 partitions.' })
        .optional(),
      ...clientAuthSchemaFields,
      tls: clusterTlsSchema.optional(),
      oauth: oauthSchema.optional(),
      schemaRegistry: schemaRegistrySchema.optional(),
      metrics: metricsSchema(specs).optional(),
      ...FEATURE_KEYS,
      streaming: z
        .union([z.boolean(), streamingSchema])
        .meta({
          description:
            'Settings for the streaming jobs that "fams-ops launch" starts. false: run Kafka alone, without Spark and the example topics.',
        })
        .optional(),
      verify: z
        .record(z.string(), z.record(z.string(), z.number().min(0)))
        .meta({ description: 'Threshold overrides for "fams-ops verify", by check id: { CHECK: { LIMIT: NUMBER } }.' })
        .optional(),
      hooks: hooksSchema.optional(),
    })
    .meta({ title: 'fams-ops inventory', patternProperties: { '^x-': { description: 'Holds YAML anchors, and is otherwise ignored.' } } });
}

export type Inventory = z.output<ReturnType<typeof inventorySchema>>;
export type HostEntry = Inventory['hosts'][number];
export type HostEntryObject = Exclude<HostEntry, string>;
export type InventorySection = z.output<ReturnType<typeof section>>;
export type InventoryTopicEntry = z.output<typeof topicSchema>;

function metricsSchema(specs: readonly ComponentSpec[]) {
  const ports = specs
    .flatMap(({ metrics }) => metrics ?? [])
    .toSorted((a, b) => a.port - b.port)
    .map(({ key, port, of }) => [key, portSchema.meta({ description: `Metrics port of ${of}.`, default: port }).optional()] as const);
  return z
    .union([z.boolean(), z.strictObject(Object.fromEntries(ports))])
    .meta({ description: 'Expose JVM and Kafka metrics to Prometheus: true, or a mapping with other ports.', default: false });
}
