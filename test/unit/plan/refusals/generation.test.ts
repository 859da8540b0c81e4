// An existing cluster cannot switch between Kafka 0.8 and Kafka 4.
import { expect, it } from 'vitest';
import type { HostFacts } from '../../../../src/model/facts.js';
import { checkDataMatchesKafkaVersion } from '../../../../src/plan/refusals/generation.js';
import { layoutOf, resolvedFor } from '../../../support/fixtures/cluster.js';
import { clusterFor, fileOf, freshHost, provisioned } from '../../../support/fixtures/facts.js';

const HOST = '10.0.0.1';
const PATH = '/home/fams/.fams-ops/fams/conf/server.properties';
const KAFKA_08 = { hosts: [HOST] };
const KAFKA_4 = { hosts: [HOST], kafka: '4.4.0', access: 'closed' } as const;

const serverProperties = (options: typeof KAFKA_08 | typeof KAFKA_4): string =>
  layoutOf(resolvedFor(options), 'kafka', HOST).files.find(({ path }) => path === PATH)?.text ?? '';
const factsWith = (files: HostFacts['files']): ReadonlyMap<string, HostFacts> => new Map([[HOST, freshHost(HOST, { files })]]);
const refusalsFor = (options: typeof KAFKA_08 | typeof KAFKA_4, files: HostFacts['files']): readonly string[] =>
  checkDataMatchesKafkaVersion(clusterFor(options), factsWith(files)).map(({ code, message }) => `${code}: ${message}`);

it.each([
  ['0.8 to 4', KAFKA_08, KAFKA_4, 'DATA_REFUSED: The broker on 10.0.0.1 is Kafka 0.8, but the inventory specifies Kafka 4.4.0.'],
  [
    '4 to 0.8',
    KAFKA_4,
    KAFKA_08,
    'DATA_REFUSED: The broker on 10.0.0.1 is Kafka 4, but the inventory specifies Kafka 0.8.2.1, the default without kafka.version.',
  ],
])('refuses to go from %s', (_, before, after, refusal) => {
  const deployed = fileOf(serverProperties(before), 0o644);
  expect(refusalsFor(after, { [PATH]: deployed })).toEqual([refusal]);
  // If only the data remains, its copy of the config identifies the generation.
  expect(refusalsFor(after, { '/home/fams/kafka-logs/fams-ops.started': deployed })).toEqual([refusal]);
  expect(refusalsFor(before, { [PATH]: deployed })).toEqual([]);
  expect(refusalsFor(after, {})).toEqual([]);
});

it('names the deployed release, also of a stopped broker', () => {
  const facts = provisioned(clusterFor({ ...KAFKA_4, kafka: '4.2.0' }));
  const [refused] = checkDataMatchesKafkaVersion(clusterFor(KAFKA_08), facts);
  expect(refused?.message).toMatch(/^The broker on 10.0.0.1 is Kafka 4.2.0, /);
  expect(refused?.todo[0]).toMatch(/^Set kafka.version back to 4.2.0\. /);
});
