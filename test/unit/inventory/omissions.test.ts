// An inventory is invalid because it has lost one line.
import { expect, it } from 'vitest';
import type { AppError } from '../../../src/errors/app-error.js';
import { singleFile } from '../../../src/inventory/include/files.js';
import { mergeFiles } from '../../../src/inventory/include/merge.js';
import { findOmission } from '../../../src/inventory/parse.js';
import type { FactsByHost } from '../../../src/model/facts.js';
import { componentSpecs } from '../../../src/registry/specs.js';
import { omittedLineError } from '../../../src/run/omitted-lines.js';
import { clusterFor, provisioned } from '../../support/fixtures/facts.js';
import { HOME, refused } from './read.js';

const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const KAFKA_08 = `cluster: fams\nhosts:\n${HOSTS.map((host) => `  - ${host}\n`).join('')}streaming: false\ntopics: [{ name: t, replicationFactor: 3 }]\n`;
const KAFKA_4 = `${KAFKA_08}kafka:\n  version: 4.2.0\nusers: [{ name: shop }]\n`;

const without = (text: string, line: string): string => text.replace(new RegExp(`.*${line}.*\n`), '');
const omissionOf = (text: string) => findOmission(mergeFiles(singleFile(text, 'i.yaml')), { home: HOME, specs: componentSpecs });
const running = (kafka: string): FactsByHost => provisioned(clusterFor({ hosts: HOSTS, kafka }));

function errorOf(text: string, facts: FactsByHost): AppError {
  const omission = omissionOf(text);
  if (omission === null) throw new Error('no omission was found');
  return omittedLineError(refused(text), omission, facts);
}

it.each([
  ['version:', '4.2.0', KAFKA_4, 'is Kafka 4.2.0', '"version: 4.2.0"'],
  ['cluster:', '4.2.0', KAFKA_4, 'cluster "fams"', '"cluster: fams"'],
  ['cluster:', '0.8.2.1', KAFKA_08, 'cluster "fams"', '"cluster: fams"'],
  ['10.0.0.1', '4.2.0', KAFKA_4, 'lacks a host of this cluster: 10.0.0.1', ': - 10.0.0.1'],
  ['10.0.0.2', '0.8.2.1', KAFKA_08, 'lacks a host of this cluster: 10.0.0.2', ': - 10.0.0.2'],
])('names the lost line %s of Kafka %s with its deployed value', (line, kafka, text, problem, edit) => {
  const { code, message, todo, problems } = errorOf(without(text, line), running(kafka));
  expect(code).toBe('INVENTORY_INVALID');
  expect(message).toContain(problem);
  expect(todo[0]).toContain(edit);
  expect(problems.flatMap(({ hint }) => hint ?? [])).toEqual([]);
});

it('names the deployed release if the version is of the other generation', () => {
  const { message, todo } = errorOf(KAFKA_4.replace(/version: [\d.]+/, 'version: 0.8.2.1'), running('4.2.0'));
  expect([message, todo[0]]).toEqual([expect.stringContaining('is Kafka 4.2.0'), expect.stringContaining('"version: 4.2.0"')]);
});

it('suggests the lost line, and keeps the hints, if the hosts do not confirm it', () => {
  const { message, problems } = errorOf(without(KAFKA_4, 'version:'), new Map());
  expect(message).toContain('It is valid with a kafka.version of Kafka 4');
  expect(problems.every(({ hint }) => hint !== undefined)).toBe(true);
  expect(errorOf(without(KAFKA_08, '10.0.0.3'), new Map()).message).toContain('valid with one more broker');
  expect(errorOf(`${KAFKA_08}users: [{ name: shop }]\n`, running('0.8.2.1')).todo.join()).not.toContain('version:');
});

it('gives no hosts to contact if anything else is wrong, and never the placeholder', () => {
  expect(omissionOf(`${without(KAFKA_4, 'version:')}ssh: { jump: 7 }\n`)).toBeNull();
  expect(omissionOf(without(KAFKA_08, '10.0.0.3'))?.draft.hosts.map(({ address }) => address)).toEqual(HOSTS.slice(0, 2));
});
