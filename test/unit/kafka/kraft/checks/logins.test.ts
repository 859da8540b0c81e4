// kafka.logins, from the lines of a broker's log.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { kafkaLogins } from '../../../../../src/kafka/kraft/checks/logins.js';
import { failedLoginsSource, parseFailedLogins } from '../../../../../src/kafka/kraft/security/live/failed-logins.js';
import { buildCheckEvidence, perHostEvidenceEntry } from '../../../../../src/model/checks/evidence.js';
import { resolveClusterFromInventory } from '../../../../../src/run/assumed.js';
import { evaluateChecks } from '../../../../../src/verify/judge.js';
import { clusterWith, HOSTS } from '../../../../support/applications/fixtures.js';
import { clusterFor } from '../../../../support/fixtures/facts.js';
import { FUZZ_SEED } from '../../../../support/fuzz/fuzz-limits.js';

const NOW = '2027-01-01 00:02:00';
const PASSWORD = 'Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-512';
const TLS = 'SSL handshake failed';

const lines = (count: number, client: string, reason: string, time = '2026-12-31 23:59:00'): readonly string[] =>
  Array.from(
    { length: count },
    (_, i) =>
      `${time},123 INFO  Selector [network-thread-0] [SocketServer nodeId=0] Failed authentication with /${client} ` +
      `(channelId=10.0.0.1:9093-${client}:5000${i}-1-${i}) (${reason})`,
  );

function reportsOf(log: readonly string[] | null, resolved = clusterFor({ kafka: '4.4.0', access: 'closed', hosts: ['a'] })) {
  const read =
    log === null ? { ok: false as const, reason: 'unreadable' } : { ok: true as const, value: parseFailedLogins([NOW, ...log].join('\n')) };
  const reads = new Map(resolved.cluster.hosts.map(({ name }) => [name, read]));
  const evidence = buildCheckEvidence([perHostEvidenceEntry(failedLoginsSource, reads)]);
  return evaluateChecks([kafkaLogins], { evidence, ms: {} }, resolved);
}

describe('kafka.logins', () => {
  it('names the clients that keep failing, the worst first', () => {
    const [report] = reportsOf([...lines(5, '10.0.0.8', TLS), ...lines(7, '10.0.0.9', PASSWORD), ...lines(4, '10.0.0.7', PASSWORD)]);
    expect(report).toMatchObject({ status: 'ok', value: 2 });
    expect(report?.message).toMatch(/from 10\.0\.0\.9 \(7 times: Authentication failed.*10\.0\.0\.8 \(5 times: SSL/);
    expect(report?.fix).toMatch(/password.*trusts the cluster's CA/);
  });

  it.each([
    ['old failures', lines(9, '10.0.0.9', PASSWORD, '2026-12-31 23:56:00'), 0],
    ["fams-ops' own handshakes", lines(9, '10.0.0.1', TLS), 0],
    ["a wrong password on the broker's host", lines(9, '10.0.0.1', PASSWORD), 1],
  ])('counts %s', (_, log, value) => {
    expect(reportsOf(log)).toMatchObject([{ status: 'ok', value }]);
  });

  it.each([
    ['a password that is still refused', '10.0.0.9', PASSWORD, '00:01:50', 'warn'],
    ['one that is no longer tried', '10.0.0.9', PASSWORD, '00:00:20', 'ok'],
    ['failed handshakes', '10.0.0.9', TLS, '00:01:50', 'ok'],
    ['a public address', '203.0.113.9', PASSWORD, '00:01:50', 'ok'],
  ])('judges %s', (_, client, reason, last, status) => {
    const log = [...lines(4, client, reason), ...lines(1, client, reason, `2027-01-01 ${last}`)];
    expect(reportsOf(log)).toMatchObject([{ status, target: status === 'warn' ? client : 'cluster' }]);
  });

  it('names the applications at the address of a refused client', () => {
    const log = [...lines(4, HOSTS[0], PASSWORD), ...lines(1, HOSTS[0], PASSWORD, '2027-01-01 00:01:50')];
    expect(reportsOf(log, resolveClusterFromInventory(clusterWith({})))[0]?.fix).toMatch(/That host runs totals\..*fams-ops launch/);
  });

  it('is unknown if the log cannot be read', () => {
    expect(reportsOf(null).map(({ status }) => status)).toContain('unknown');
  });

  it('takes the address from Kafka, whatever the reason contains', async () => {
    const forged = fc.string().map((text) => `${text} ${lines(1, '10.0.0.66', TLS).join()}`);
    await fc.assert(
      fc.property(fc.oneof(fc.string(), forged), (reason) => {
        expect(parseFailedLogins([NOW, ...lines(1, '10.0.0.9', reason)].join('\n'))).toMatchObject([
          { client: '10.0.0.9', ageMs: 180_000 },
        ]);
      }),
      { seed: FUZZ_SEED },
    );
  });
});
