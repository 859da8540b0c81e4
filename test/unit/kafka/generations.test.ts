// Each release belongs to one generation, and each generation is complete.
import { describe, expect, it } from 'vitest';
import { isCheckForKafkaVersion, kafkaGenerationOf, kafkaGenerations } from '../../../src/kafka/generations.js';
import { componentRuntimes } from '../../../src/registry/live.js';
import { componentSpecs, componentSpecsFor } from '../../../src/registry/specs.js';
import { allChecks } from '../../../src/verify/select-checks.js';
import { hostOwnName } from '../../../src/verify/preflight/own-name.js';

const kafkaVersions = [...kafkaGenerations.flatMap(({ versions }) => versions), '4.2.0', '4.9.1'];

it('no release belongs to two generations', () => {
  expect(new Set(kafkaVersions).size).toBe(kafkaVersions.length);
  expect(() => kafkaGenerationOf('0.7.2')).toThrow('unsupported Kafka version 0.7.2');
});

it('every component has a runtime', () => {
  expect([...componentSpecs.map(({ name }) => name), 'applications'].toSorted()).toEqual(Object.keys(componentRuntimes).toSorted());
});

it('a check applies unless only another generation lists it', () => {
  const applying = (version: string) =>
    ['kafka.controller', 'kafka.users', 'kafka.isr'].filter((id) => isCheckForKafkaVersion(id, version));
  expect(applying('0.8.2.1')).toEqual(['kafka.controller', 'kafka.isr']);
  expect(applying('4.4.0')).toEqual(['kafka.users', 'kafka.isr']);
});

it('generations list only checks that exist', () => {
  const ids = [...allChecks, hostOwnName].map(({ id }) => id);
  expect(kafkaGenerations.flatMap(({ checks }) => checks).filter((id) => !ids.includes(id))).toEqual([]);
});

it('the broker checks of Kafka 0.8 are reported among the shared ones', () => {
  const ids = componentRuntimes.kafka.checks.map(({ id }) => id).join(' ');
  expect(ids).toContain('kafka.registered kafka.controller kafka.metadata');
  expect(ids).toContain('kafka.clean-stop kafka.cleaner kafka.truncation kafka.lag');
});

describe.each(kafkaVersions)('Kafka %s', (version) => {
  const versionSpecs = componentSpecsFor({ kafka: { version } });

  it('has brokers and exactly one quorum component', () => {
    expect(versionSpecs.filter(({ formsQuorum }) => formsQuorum)).toHaveLength(1);
    expect(versionSpecs.map(({ name }) => name)).toContain('kafka');
  });

  it('includes the dependencies of its components, and returns the same list each time', () => {
    const names = versionSpecs.map(({ name }) => name);
    for (const { needs } of versionSpecs) expect(names).toEqual(expect.arrayContaining([...needs]));
    expect(componentSpecsFor({ kafka: { version } })).toBe(versionSpecs);
  });
});
