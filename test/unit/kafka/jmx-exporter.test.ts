import { describe, expect, it } from 'vitest';
import { firewallRulesOf } from '../../../src/flows/firewall.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import type { ListeningSocket } from '../../../src/model/facts.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { BASE_DIR_ENTRY_PATTERN } from '../../../src/service-files/paths.js';
import { peerServicesOf } from '../../../src/verify/neighbours.js';
import { hostPortsFree } from '../../../src/verify/preflight/ports.js';
import { freshHost, runningService } from '../../support/fixtures/facts.js';
import { findingsOf } from '../../support/fixtures/preflight.js';
import { parse } from '../inventory/read.js';

const HOST = '10.0.0.1';
const BASE = '/srv/kafka/.fams-ops/fams';
const BROKER_PID = 700;

describe.each([
  { version: '0.8.2.1', quorum: 'zookeeper' },
  { version: '4.4.0', quorum: 'controller' },
])('the JMX exporter on Kafka $version', ({ version, quorum }) => {
  const resolve = (metrics: boolean): ResolvedCluster =>
    resolveClusterFromInventory(
      parse(
        `cluster: fams\nkafka: { version: ${version} }\npaths: { home: /srv/kafka }\nmetrics: ${metrics}\nhosts: [${HOST}, 10.0.0.2, 10.0.0.3]\n`,
      ).cluster,
    );
  const [enabled, disabled] = [resolve(true), resolve(false)];
  const layoutsOf = ({ placed }: ResolvedCluster) => placed.map(({ layout }) => layout);

  it("runs in brokers and quorum members only, on the host's address", () => {
    const agents = enabled.placed
      .filter(({ instance }) => instance.host.name === HOST)
      .flatMap(({ layout }) => layout.files.flatMap(({ text }) => /-javaagent:\S*jmx\S+/.exec(text)?.[0] ?? []));
    const jar = `${BASE}/jmx-exporter/lib/jmx_prometheus_javaagent-1.0.1.jar`;
    expect(agents).toEqual([
      `-javaagent:${jar}=${HOST}:9405:${BASE}/conf/${quorum}-metrics.yaml`,
      `-javaagent:${jar}=${HOST}:9404:${BASE}/conf/kafka-metrics.yaml`,
    ]);
    expect(JSON.stringify(layoutsOf(enabled))).not.toContain('jmxremote');
  });

  it('leaves no trace without the key', () => {
    expect(JSON.stringify(layoutsOf(disabled)).match(/jmx[-_]|-metrics\.yaml|\b940[45]\b/g)).toBeNull();
  });

  it('is installed after Kafka, in a directory that destroy removes', () => {
    const [{ bundles } = { bundles: [] }] = layoutsOf(enabled);
    expect(bundles.map(({ bundle }) => bundle.name)).toEqual(['kafka', 'jmx-exporter']);
    expect(bundles[1]?.dir.slice(BASE.length + 1)).toMatch(new RegExp(BASE_DIR_ENTRY_PATTERN));
  });

  it('has ports that the firewall opens to clients only, and that no other host needs', () => {
    const { open, closed } = firewallRulesOf(HOST, ['10.9.0.0/16'], enabled);
    for (const ports of [open, closed]) expect(ports.flat()).toEqual(expect.arrayContaining([9404, 9405]));
    const peerPorts = (resolved: ResolvedCluster) => peerServicesOf(HOST, resolved).map(({ ports }) => ports);
    expect(peerPorts(enabled)).toEqual(peerPorts(disabled));
  });

  it.each([
    { holder: 'the broker itself', pid: BROKER_PID, status: 'ok' },
    { holder: 'another process', pid: 701, status: 'crit' },
    { holder: 'a process of another user', pid: null, status: 'crit' },
  ])('is $status in the preflight check of a running broker if $holder uses the port', ({ pid, status }) => {
    const listener: ListeningSocket = { address: HOST, port: 9404, uid: 4711, user: 'other', pid, command: pid === null ? null : 'java' };
    const host = freshHost(HOST, { listeners: [listener], services: { kafka: runningService('', { pid: BROKER_PID }) } });
    expect(findingsOf(hostPortsFree, { facts: new Map([[HOST, host]]) }, enabled)).toMatchObject([{ status }]);
  });
});
