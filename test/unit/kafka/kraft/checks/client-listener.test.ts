// kafka.client-listener and kafka.advertised check the ports that applications use.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  advertisedEndpoint,
  clientListenersSource,
  expectedEndpoint,
  type ClientListenerProbe,
  type ClientListenerEvidence,
} from '../../../../../src/kafka/kraft/security/live/client-listeners.js';
import { kraftConfigReader } from '../../../../../src/kafka/kraft/config/deployed-config.js';
import { kafkaClientListener } from '../../../../../src/kafka/kraft/checks/client-listener.js';
import { createCa, issueCertificate } from '../../../../../src/certificates/issue.js';
import { clientEndpoints } from '../../../../../src/kafka/live/advertised-listeners.js';
import { buildCheckEvidence, perHostEvidenceEntry } from '../../../../../src/model/checks/evidence.js';
import type { ReadResult } from '../../../../../src/model/observed.js';
import type { ResolvedCluster } from '../../../../../src/model/resolved.js';
import { evaluateChecks } from '../../../../../src/verify/judge.js';
import { selectChecks } from '../../../../../src/verify/select-checks.js';
import { clusterFor } from '../../../../support/fixtures/facts.js';

describe('kafka.client-listener', () => {
  const cluster = clusterFor({ kafka: '4.4.0', access: 'closed', hosts: ['a'] });
  const HEALTHY: ClientListenerProbe = { protocol: 'SASL_SSL', endpoint: 'a:9093', advertised: 'a:9093', failure: null, presented: null };
  const reportOf = (read: ReadResult<ClientListenerEvidence>) =>
    evaluateChecks(
      [kafkaClientListener],
      { evidence: buildCheckEvidence([perHostEvidenceEntry(clientListenersSource, new Map([['a', read]]))]), ms: {} },
      cluster,
    );
  const of = (change: Partial<ClientListenerProbe>, overrides: ClientListenerEvidence['overrides'] = []) =>
    reportOf({ ok: true, value: { listeners: [{ ...HEALTHY, ...change }], overrides } });

  it('names the endpoint that works', () => {
    expect(of({})).toMatchObject([{ status: 'ok', target: 'a/kafka', message: 'accepts clients on a:9093 (SASL_SSL)' }]);
  });

  it.each([
    [{ failure: 'the TLS handshake failed' }, 'applications cannot use the SASL_SSL listener at a:9093: the TLS handshake failed'],
    [{ advertised: 'localhost:9093' }, 'the SASL_SSL listener at a:9093 is advertised to clients as localhost:9093'],
    [{ advertised: null }, 'the SASL_SSL listener at a:9093 is not advertised to clients'],
  ])('is critical for %j', (change, message) => {
    expect(of(change)).toMatchObject([{ status: 'crit', message }]);
  });

  it('advises removing a dynamic config, which a restart would keep', () => {
    const [report] = of({ failure: 'connection refused' }, [{ broker: 0, keys: ['listeners'] }]);
    expect(report?.fix).toContain('--alter --entity-type brokers --entity-name 0 --delete-config listeners"');
  });

  it('traces a failed handshake to the certificate only if that has expired', () => {
    const causes = [{ isExpired: true } as const, {}].map((change) => {
      const read = { ok: true, value: { listeners: [{ ...HEALTHY, failure: 'no handshake', ...change }], overrides: [] } } as const;
      const evidence = buildCheckEvidence([perHostEvidenceEntry(clientListenersSource, new Map([['a', read]]))]);
      return kafkaClientListener.judge({ evidence, resolved: cluster, hosts: ['a'], placed: cluster.placed })[0]?.causedBy?.id;
    });
    expect(causes).toEqual(['kafka.listener-certificate', undefined]);
  });

  it('is unknown when the broker is down', () => {
    expect(reportOf({ ok: false, reason: 'connection refused' })).toMatchObject([{ status: 'unknown', target: 'a/kafka' }]);
  });

  it.each([
    ['localhost:9093', 'a:9093'],
    ['former.test:19093', 'former.test:19093'],
  ])('expects a broker that was started with %s to advertise %s', async (advertised, expected) => {
    const validity = { from: new Date(0), until: new Date() };
    const request = { name: 'node', address: 'a', formerName: 'former.test', ...validity };
    const { certificate } = await issueCertificate(await createCa(validity.from, validity.until), request);
    const running = kraftConfigReader.read(`listeners=CLOSED://a:9093\nadvertised.listeners=CLOSED://${advertised}\n`);
    const brokers = cluster.placed.filter(({ instance }) => instance.component === 'kafka');
    const use = { name: 'secure', port: 9093 };
    expect(brokers.map((broker) => expectedEndpoint({ ...broker, running }, use, 'closed', certificate))).toEqual([expected]);
  });

  it('also runs after a provision without changes', () => {
    expect(selectChecks([kafkaClientListener], { fast: true, singlePass: true }).skipped).toEqual([]);
  });

  it('finds a listener in advertised.listeners, in any order, case and spacing', async () => {
    const listeners = fc.shuffledSubarray(['closed://a:9093', 'NOTCLOSED://b:1', 'INTERNAL://a:9094']);
    await fc.assert(
      fc.property(listeners, fc.constantFrom(',', ' , '), (list, comma) => {
        expect(advertisedEndpoint(list.join(comma), 'CLOSED')).toBe(list.includes('closed://a:9093') ? 'a:9093' : null);
      }),
      { seed: 1 },
    );
  });
});

describe('kafka.advertised', () => {
  const portsOf = (resolved: ResolvedCluster, port: number): readonly number[] =>
    clientEndpoints({ brokers: [{ id: 0, host: 'a', port }] }, resolved).map((endpoint) => endpoint.port);

  it.each([
    ['closed', [9093]],
    ['both', [9092, 9093]],
    ['open', [9092]],
  ] as const)('dials the client ports with access: %s', (access, ports) => {
    expect(portsOf(clusterFor({ kafka: '4.4.0', access, hosts: ['a'] }), 9094)).toEqual(ports);
  });

  it('dials the deployed port until the broker is restarted', () => {
    const cluster = clusterFor({ kafka: '4.4.0', access: 'closed', hosts: ['a'] });
    const running = kraftConfigReader.read('node.id=0\nlisteners=OPEN://a:19092,INTERNAL://a:9094\n');
    expect(portsOf({ ...cluster, placed: cluster.placed.map((placed) => ({ ...placed, running })) }, 9094)).toEqual([19_092]);
  });

  it('dials the registered port of Kafka 0.8', () => {
    expect(portsOf(clusterFor({ hosts: ['a'] }), 19_092)).toEqual([19_092]);
  });
});
