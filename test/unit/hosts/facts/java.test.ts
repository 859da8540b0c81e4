// Choosing among the Java installations of a host.
import { specs } from '../../../support/fixtures/specs.js';
import { expect, it } from 'vitest';
import { clusterSpecsOf } from '../../../../src/registry/specs.js';
import { clusterWith } from '../../../support/applications/fixtures.js';
import { chooseJava, withStableLink, type JavaInUse } from '../../../../src/hosts/facts/java.js';
import type { JavaFacts } from '../../../../src/model/facts.js';
import { javaMajor } from '../../../../src/model/queries/java.js';
import { supportedJavaRange } from '../../../../src/plan/resolve/java-fit.js';

const java = (version: string, home = `/j/${version}`): JavaFacts => ({ home, version, major: javaMajor(version) ?? 0 });
const ALL = ['25.0.1', '1.7.0_80', '17.0.9', '17.0.15', '22', '1.8.0_412', '11.0.2'].map((version) => java(version));
const UNUSED: JavaInUse = { running: [], scripted: [] };
const choose = (min: number, inUse: Partial<JavaInUse> = {}, all = ALL): JavaFacts | null =>
  chooseJava(all, { min, tested: [8, 11, 17] }, { ...UNUSED, ...inUse });

it('picks the newest compatible tested Java, or else the newest compatible one', () => {
  expect(choose(8)?.version).toBe('17.0.15');
  expect(choose(18)?.version).toBe('25.0.1');
  expect(chooseJava(ALL, undefined, UNUSED)?.version).toBe('25.0.1');
  expect(choose(8, {}, [])).toBeNull();
});

it('does not depend on the order of the candidates', () => {
  const twins = [...ALL, java('17.0.15', '/j/twin'), java('17.0.15', '/j/a twin')];
  const homes = [twins, twins.toReversed(), twins.toSorted((a, b) => (a.home < b.home ? -1 : 1))].map((some) => choose(8, {}, some)?.home);
  expect(homes).toEqual(['/j/17.0.15', '/j/17.0.15', '/j/17.0.15']);
});

it('keeps the Java in use while it is installed and compatible', () => {
  expect(choose(8, { running: ['/j/11.0.2'] })?.version).toBe('11.0.2');
  expect(choose(8, { running: ['/j/1.8.0_412', '/j/11.0.2'] })?.version).toBe('11.0.2');
  expect(choose(17, { running: ['/j/11.0.2'] })?.version).toBe('17.0.15');
  expect(choose(8, { running: ['/j/gone'] })?.version).toBe('17.0.15');
});

it('keeps the major version of the start scripts after an update has removed their Java', () => {
  expect(choose(8, { scripted: [{ home: '/j/17.0.9', major: 17 }] })?.version).toBe('17.0.9');
  expect(choose(8, { scripted: [{ home: '/j/11.0.1', major: 11 }] })?.version).toBe('11.0.2');
});

it('falls back to the Java in use, or else the newest, if none is compatible', () => {
  expect(choose(30)?.version).toBe('25.0.1');
  expect(choose(30, { running: ['/j/22'] })?.version).toBe('22');
});

it('requires a version that all roles of the host support', () => {
  expect(supportedJavaRange(['zookeeper', 'kafka', 'spark-worker'], specs).min).toBe(8);
  expect(supportedJavaRange([], specs).min).toBe(0);
});

it.each([
  ['21.0.8', 'java-21-openjdk-21.0.8.0.9-1.el9.x86_64', ['jre', 'jre-21-openjdk', 'jre-21', 'jre-21-openjdk-21.0.8.0.9'], 'jre-21'],
  ['1.8.0_412', 'java-1.8.0-openjdk-1.8.0.412.b08-2.el9.x86_64/jre', ['jre', 'jre-1.8.0'], 'jre-1.8.0'],
  ['21.0.8', 'jdk-21.0.8+9', ['jre', 'default', 'jdk-210'], null],
  ['17.0.15', 'java-17-openjdk-amd64', ['java-1.17.0-openjdk-amd64'], null],
])('finds the link that survives an update of Java %s in %s', (version, dir, links, expected) => {
  const path = (name: string): string => `/usr/lib/jvm/${name}`;
  expect(withStableLink(java(version, path(dir)), links.map(path)).link).toBe(expected === null ? undefined : path(expected));
});

it('passes over a Java that is too new for the release of Spark, even if it is in use', () => {
  const cluster = clusterWith(null, { spark: '4.1.4' });
  const range = supportedJavaRange(['spark-worker'], clusterSpecsOf(cluster), cluster.software);
  expect(chooseJava(ALL, range, { ...UNUSED, running: ['/j/25.0.1'] })?.version).toBe('17.0.15');
});
