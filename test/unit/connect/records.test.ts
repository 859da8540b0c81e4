// connect.records claims nothing that it could not read.
import { expect, it } from 'vitest';
import { connectRecords } from '../../../src/features/connect/checks/records.js';
import { connectorsSource } from '../../../src/features/connect/live/sources.js';
import { buildCheckEvidence, clusterEvidenceEntry } from '../../../src/model/checks/evidence.js';
import { resolvedWith } from '../../support/connect/connect-model.js';

it.each([
  [{ ok: true, value: [] }, 'ok'],
  [{ ok: false, reason: 'an unexpected response' }, 'unknown'],
] as const)('judges a connector whose only worker reports %j as %s', (report, expected) => {
  const connectors = [{ name: 'db', type: 'sink', config: {}, state: 'RUNNING', worker: 'a.test:8083', trace: null, tasks: [] }];
  const value = { connectors, activity: new Map([['a.test', report]]), groups: [] };
  const evidence = buildCheckEvidence([clusterEvidenceEntry(connectorsSource, { ok: true, value })]);
  const findings = connectRecords.judge({ evidence, resolved: resolvedWith([]), hosts: [], placed: [] });
  expect(findings.map(({ status }) => status)).toEqual([expected]);
});
