// Choosing among the Java installations of a host.
import { specs } from '../../../support/fixtures/specs.js';
import { expect, it } from 'vitest';
import { chooseJava, javaMajor } from '../../../../src/hosts/facts/java.js';
import { supportedJavaRange, TESTED_JAVA_VERSIONS } from '../../../../src/plan/resolve/java-fit.js';

const java = (version: string, home = `/j/${version}`) => ({ home, version, major: javaMajor(version) ?? 0 });
const ALL = ['25.0.1', '1.7.0_80', '17.0.9', '17.0.15', '22', '1.8.0_412', '11.0.2'].map((version) => java(version));
const fit = (min: number, max: number | null) => ({ min, max, tested: TESTED_JAVA_VERSIONS });
const chosen = (min: number, max: number | null, inUse: readonly string[] = [], all = ALL) =>
  chooseJava(all, fit(min, max), inUse)?.version;

it('picks the newest compatible tested Java, or else the newest compatible one', () => {
  expect(chosen(8, 23)).toBe('17.0.15');
  expect(chosen(8, 11)).toBe('11.0.2');
  expect(chosen(18, 23)).toBe('22');
  expect(chosen(18, null)).toBe('25.0.1');
  expect(chooseJava(ALL, undefined, [])?.version).toBe('25.0.1');
  expect(chosen(8, null, [], [])).toBeUndefined();
});

it('does not depend on the order of the candidates', () => {
  const twins = [...ALL, java('17.0.15', '/j/twin'), java('17.0.15', '/j/a twin')];
  const homes = [twins, twins.toReversed(), twins.toSorted((a, b) => (a.home < b.home ? -1 : 1))].map(
    (some) => chooseJava(some, fit(8, 23), [])?.home,
  );
  expect(homes).toEqual(['/j/17.0.15', '/j/17.0.15', '/j/17.0.15']);
});

it('keeps the Java in use while it is installed and compatible', () => {
  expect(chosen(8, 23, ['/j/11.0.2'])).toBe('11.0.2');
  expect(chosen(8, 23, ['/j/1.8.0_412', '/j/11.0.2'])).toBe('11.0.2');
  expect(chosen(8, 23, ['/j/25.0.1'])).toBe('17.0.15');
  expect(chosen(8, 23, ['/j/gone'])).toBe('17.0.15');
});

it('falls back to the Java in use, or else the newest, if none is compatible', () => {
  expect(chosen(30, null)).toBe('25.0.1');
  expect(chosen(30, null, ['/j/22'])).toBe('22');
});

it('requires a version that all roles of the host support', () => {
  expect(supportedJavaRange(['zookeeper', 'kafka'], specs)).toMatchObject({ min: 8, max: null });
  expect(supportedJavaRange(['zookeeper', 'kafka', 'spark-worker'], specs)).toMatchObject({ min: 8, max: null });
  expect(supportedJavaRange([], specs)).toMatchObject({ min: 0, max: null });
});
