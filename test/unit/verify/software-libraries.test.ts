// The preflight check for vulnerable libraries in a supplied archive.
import { expect, it } from 'vitest';
import type { Finding } from '../../../src/model/check.js';
import { resolveClusterOffline } from '../../../src/plan/resolve/resolve.js';
import { softwareLibraries } from '../../../src/verify/preflight/libraries.js';
import { findingsOf } from '../../support/fixtures/preflight.js';
import { KAFKA_BUNDLE, resolvedFor } from '../../support/fixtures/cluster.js';

function findings(oldLibraries?: readonly string[]): readonly Finding[] {
  const { cluster, bundles } = resolvedFor({ hosts: ['10.0.0.1', '10.0.0.2'] });
  const kafka = { ...KAFKA_BUNDLE, ...(oldLibraries !== undefined && { oldLibraries }) };
  return findingsOf(softwareLibraries, {}, resolveClusterOffline(cluster, { ...bundles, kafka }));
}

it('lists the vulnerable libraries of a supplied archive once, as advice only', () => {
  expect(findings(['commons-collections before 3.2.2', 'log4j 1.2'])).toEqual([
    {
      target: 'cluster',
      status: 'ok',
      value: 2,
      message: 'the kafka archive contains libraries with known vulnerabilities: commons-collections before 3.2.2 and log4j 1.2',
      fix: 'Set kafka.bundle: auto in the inventory to have fams-ops assemble the same release with patched libraries.',
      commands: [],
    },
  ]);
});

it('is ok if there are none, and reports nothing for an archive that was not inspected', () => {
  expect(findings([]).map(({ status, fix }) => [status, fix])).toEqual([['ok', '']]);
  expect(findings()).toEqual([]);
});
