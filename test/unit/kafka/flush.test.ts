// The defaults with which acknowledged records and committed offsets last, on both generations.
import { describe, expect, it } from 'vitest';
import { readProperties } from '../../../src/service-files/formats/properties-parser.js';
import { layoutOf, resolvedFor } from '../../support/fixtures/cluster.js';
import { parse } from '../inventory/read.js';

describe.each(['0.8.2.1', '4.4.0'])('Kafka %s', (version) => {
  function rendered(kafka: string, topic = ''): { readonly broker: ReadonlyMap<string, string>; readonly topic: unknown } {
    const { cluster } = parse(
      `cluster: a\nhosts: [a]\nstreaming: false\nkafka: { version: ${version}, ${kafka} }\ntopics: [{ name: t, config: { ${topic} } }]`,
    );
    const { files } = layoutOf({ ...resolvedFor({ kafka: version, hosts: ['a'] }), cluster }, 'kafka', 'a');
    const text = files.find(({ path }) => path.endsWith('/server.properties'))?.text ?? '';
    return { broker: readProperties(text), topic: cluster.topics[0]?.config['flush.messages'] };
  }

  it('flushes each batch and keeps offsets for a year', () => {
    const { broker, topic } = rendered('');
    expect([broker.get('log.flush.interval.messages'), broker.get('offsets.retention.minutes'), topic]).toEqual(['1', '525600', undefined]);
  });

  it('leaves flushing to the operating system with durability: replicate', () => {
    expect([...rendered('durability: replicate').broker.keys()].filter((key) => key.includes('flush'))).toEqual([]);
  });

  it("follows a topic's own flush.ms, with a timer and without the flush of each batch", () => {
    const { broker, topic } = rendered('', 'flush.ms: 5s');
    expect([broker.get('log.flush.scheduler.interval.ms'), topic]).toEqual(['100', '9223372036854775807']);
    expect(rendered('', 'flush.ms: 5s, flush.messages: 50').topic).toBe('50');
  });
});
