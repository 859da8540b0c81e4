// After a destroy that kept the data, the CA is gone, so the plan must warn that clients need the new one.
import { expect, it } from 'vitest';
import type { ClientAccessMode } from '../../../src/model/cluster.js';
import { securityNotes } from '../../../src/kafka/kraft/plan/security-notes.js';
import { planPki } from '../../../src/kafka/kraft/security/pki.js';
import { clusterFor, dirOf, freshHost } from '../../support/fixtures/facts.js';

it.each<[string, ClientAccessMode, readonly string[], number]>([
  ['a TLS cluster with data', 'closed', ['meta.properties', 'orders-0'], 1],
  ['a new cluster', 'closed', [], 0],
  ['a plaintext cluster, whose clients use no certificate', 'open', ['meta.properties', 'orders-0'], 0],
])('a new CA for %s', (_, access, entries, notes) => {
  const assumed = clusterFor({ kafka: '4.4.0', hosts: ['10.0.0.1'], access });
  const facts = new Map([['10.0.0.1', freshHost('10.0.0.1', { dirs: { '/home/fams/kafka-logs': dirOf(entries) } })]]);
  const trust = planPki(assumed, facts, { clusterId: 'c', authority: { name: 'new', certificates: '', key: 'k' } }, 0);
  expect(securityNotes({ ...assumed, trust }, facts).filter((note) => note.includes('Clients cannot connect until'))).toHaveLength(notes);
});
