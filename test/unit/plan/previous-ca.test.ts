// During a CA rotation, nodes keep trusting the previous CA until launch issues new certificates to the streaming applications.
import { expect, it } from 'vitest';
import { issueCertificate, createCa, type IssuedCertificate } from '../../../src/certificates/issue.js';
import { parseCertificate } from '../../../src/certificates/parse.js';
import { securityNotes } from '../../../src/kafka/kraft/plan/security-notes.js';
import { planPki } from '../../../src/kafka/kraft/security/pki.js';
import type { ClusterOptions } from '../../support/fixtures/cluster.js';
import { clusterFor, fileOf, freshHost } from '../../support/fixtures/facts.js';

const NOW = Date.parse('2026-12-24T12:00:00Z');
const VALIDITY = { from: new Date(NOW), until: new Date(Date.parse('2036-12-24')) };
const OPTIONS: ClusterOptions = {
  kafka: '4.4.0',
  hosts: ['10.0.0.1', { address: '10.0.0.4', roles: ['spark-master', 'spark-worker', 'calculator'] }],
  access: 'closed',
};

const nameOf = ({ certificate }: IssuedCertificate): string => parseCertificate(certificate)?.name ?? '';

it.each([
  ['previous', 2, [expect.stringContaining('Run "fams-ops launch" to issue new ones')]],
  ['new', 1, []],
] as const)('with a calculator certificate from the %s CA, nodes trust %i CAs', async (which, trusted, notes) => {
  const [previous, current] = [await createCa(VALIDITY.from, VALIDITY.until), await createCa(VALIDITY.from, VALIDITY.until)];
  const { certificate } = await issueCertificate(which === 'previous' ? previous : current, {
    name: 'calculator',
    address: null,
    ...VALIDITY,
  });
  const assumed = clusterFor(OPTIONS);
  const filesOf = (host: string, files: Readonly<Record<string, string>>) =>
    freshHost(host, { files: Object.fromEntries(Object.entries(files).map(([path, text]) => [path, fileOf(text, 0o644)])) });
  const conf = '/home/fams/.fams-ops/fams/conf';
  const facts = new Map([
    [
      '10.0.0.1',
      filesOf('10.0.0.1', { [`${conf}/ca.crt`]: which === 'previous' ? current.certificate + previous.certificate : current.certificate }),
    ],
    ['10.0.0.4', filesOf('10.0.0.4', { [`${conf}/calculator.crt`]: certificate })],
  ]);
  const authority = { name: nameOf(current), certificates: current.certificate, key: 'k' };
  const trust = planPki(assumed, facts, { clusterId: 'c', authority }, NOW);
  expect(trust.authorities.match(/BEGIN CERTIFICATE/g)).toHaveLength(trusted);
  expect(securityNotes({ ...assumed, trust }, facts)).toEqual(notes);
});
