// Rules for roles, sections, ports and authentication settings that only some Kafka releases support.
import { isManagedByUser } from '../../model/queries/acls.js';
import { kafkaGenerationOf, kafkaReleaseOf } from '../../kafka/index.js';
import { sparkGenerationOf } from '../../registry/streaming.js';
import { componentSpecs as allSpecs } from '../../registry/specs.js';
import { formatList } from '../../util/text.js';
import { locateInventorySections } from '../text/accessors.js';
import { inventorySectionSpecs } from '../sections.js';
import type { KeyPath } from '../text/path.js';
import type { InventoryRuleContext } from './context.js';
import { isCreatedByFeature } from '../../registry/plan.js';
import { checkCredentials, checkIdentityProvider } from './users.js';

export function checkKafkaVersionSupport(context: InventoryRuleContext): void {
  const { cluster, inventory, specs, problems, source } = context;
  const { version } = cluster.software.kafka;
  const { supports } = kafkaGenerationOf(version);
  const { scalaVersions, sparkVersion, isTested } = kafkaReleaseOf(version);
  if (!isTested)
    problems.warning(
      ['kafka', 'version'],
      `Kafka ${version} is newer than this fams-ops and has not been tested with it`,
      'Try it on a test cluster first, or update fams-ops.',
    );
  const reportUnsupported = (path: KeyPath, hint: string): void => problems.error(path, `does not apply to Kafka ${version}`, hint);
  const supported = inventorySectionSpecs(specs);
  for (const { path, section, spec } of locateInventorySections(inventory, allSpecs)) {
    const match = supported.find(({ key }) => key === spec.key);
    const valid = `Remove this section. Valid sections for this release: ${formatList(supported.map(({ key }) => key))}.`;
    if (match === undefined) reportUnsupported(path, spec.specs[0]?.unsupportedHint ?? valid);
    for (const port of Object.keys(section.ports ?? {}))
      if (match !== undefined && match.settings.ports[port] === undefined)
        reportUnsupported([...path, 'ports', port], `Valid ports: ${Object.keys(match.settings.ports).join(', ')}.`);
  }
  if (!scalaVersions.includes(cluster.software.kafka.scala)) {
    const hint = `Use "${scalaVersions[0] ?? ''}", or remove this line.`;
    problems.error(['kafka', 'scala'], `Kafka ${version} is not built for this Scala version`, hint);
  }
  if (!supports.chroot && source.has(['kafka', 'chroot']))
    reportUnsupported(['kafka', 'chroot'], 'Remove this line: KRaft does not use a chroot path.');
  const { releases } = sparkGenerationOf({ software: { spark: { version: sparkVersion } } });
  if (!releases.includes(cluster.software.spark.version))
    problems.error(['spark', 'version'], `is not supported with Kafka ${version}`, `Use ${releases.join(' or ')}, or remove this line.`);
  else checkMasters(context);
  if (supports.acls) checkUsers(context);
  else
    for (const key of ['access', 'users', 'oauth'])
      if (source.has([key])) reportUnsupported([key], 'Remove this key. Authentication, ACLs and TLS require Kafka 4.');
}

function checkMasters({ cluster, problems }: InventoryRuleContext): void {
  const [, second] = cluster.hosts.flatMap(({ roles }, i) => (roles.includes('spark-master') ? [i] : []));
  if (second === undefined || sparkGenerationOf(cluster).supportsStandbyMasters) return;
  problems.error(
    ['hosts', second, 'roles'],
    `adds a second spark-master, but fams-ops supports only one with Spark ${cluster.software.spark.version}`,
    'Keep the role on one host only. Spark applications keep running while the master is down, and it restarts within seconds.',
  );
}

function checkUsers(context: InventoryRuleContext): void {
  const { cluster, problems } = context;
  checkCredentials(context);
  checkIdentityProvider(context);
  const { users, topics, access } = cluster;
  const isKnown = (topic: string): boolean =>
    topics.some(({ name }) => name === topic) || isManagedByUser(topic, users) || isCreatedByFeature(topic, cluster);
  if (users.length > 0 && access === 'open') {
    const hint = 'Set access: closed or access: both, or remove the users.';
    problems.error(['users'], 'cannot be used with access: open, which disables client authentication', hint);
  }
  for (const [i, { name, read, write, describedTopics = [] }] of users.entries()) {
    // Clients of the plaintext listener have the principal ANONYMOUS and may do everything.
    if (name === 'ANONYMOUS')
      problems.error(['users', i, 'name'], "is Kafka's reserved name for unauthenticated clients", 'Choose another name.');
    const first = users.findIndex((other) => other.name === name);
    if (first < i)
      problems.error(['users', i, 'name'], `duplicates the name of ${problems.label('users', first)}`, 'Merge the two entries into one.');
    for (const [key, names] of Object.entries({ read, write, 'describe.topics': describedTopics }))
      for (const [j, topic] of names.entries())
        if (!topic.endsWith('*') && !isKnown(topic))
          problems.warning(
            ['users', i, ...key.split('.'), j],
            'refers to a topic that is not declared',
            'Add the topic to topics, or correct the name.',
          );
  }
}
