// controller.replaced: a replaced host that is running again.
import { describe, expect, it } from 'vitest';
import { controllerReplaced } from '../../../../../src/kafka/kraft/checks/replaced.js';
import {
  parseControllerConnections,
  controllerConnections,
  controllerStatusSource,
  type ControllerConnections,
} from '../../../../../src/kafka/kraft/quorum/live/sources.js';
import { voterHealthProblem } from '../../../../../src/kafka/kraft/quorum/live/voters.js';
import type { Quorum, QuorumNode } from '../../../../../src/kafka/kraft/admin/quorum.js';
import { clusterEvidenceEntry, buildCheckEvidence, perHostEvidenceEntry } from '../../../../../src/model/checks/evidence.js';
import { facts as factsSource } from '../../../../../src/model/checks/check.js';
import type { FactsByHost } from '../../../../../src/model/facts.js';
import { LOGS, logDirs } from '../../../../support/faults/moved-data.js';
import { directoryIdOf, kraftCluster, kraftFacts } from '../../../../support/fixtures/kraft-facts.js';

const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.4'];
const OLD = '10.0.0.3';
const NOW = 1_800_000_000_000;
const node = (id: number): QuorumNode => ({ id, directoryId: directoryIdOf(id), logEndOffset: 9, fetchedAt: NOW, caughtUpAt: NOW });
const old = (id: number, fetchedAt = NOW): QuorumNode => ({ ...node(id), directoryId: 'o'.repeat(22), fetchedAt });
const endpointsOf = (hosts: readonly string[]): Quorum['endpoints'] =>
  new Map(hosts.map((host, i) => [3001 + i, [{ listener: 'CONTROLLER', host, port: 9095 }]]));
const HEALTHY: Quorum = {
  leader: 3001,
  epoch: 1,
  highWatermark: 9,
  voters: [3001, 3002, 3003].map(node),
  observers: [0, 1, 2].map(node),
  endpoints: endpointsOf(HOSTS),
};

function findings(quorum: Quorum | null, peers: Partial<ControllerConnections> = {}, deployed?: FactsByHost): readonly string[] {
  const { resolved } = kraftCluster({ hosts: HOSTS }, deployed);
  const cluster = { ...resolved, trust: resolved.trust && { ...resolved.trust, replaced: [OLD] } };
  const evidence = buildCheckEvidence([
    perHostEvidenceEntry(factsSource, new Map([...kraftFacts(resolved)].map(([name, value]) => [name, { ok: true, value }]))),
    clusterEvidenceEntry(controllerStatusSource, {
      ok: true,
      value: [{ host: '10.0.0.1', id: 3001, reached: true, responded: true, reason: '', quorum }],
    }),
    clusterEvidenceEntry(controllerConnections, { ok: true, value: { connected: HOSTS, rejected: [], ...peers } }),
  ]);
  return controllerReplaced
    .judge({ evidence, resolved: cluster, hosts: HOSTS, placed: cluster.placed })
    .map(({ status, message }) => `${status}: ${message}`);
}

describe('controller.replaced', () => {
  it('is ok while the replaced host is down, and unknown without a quorum', () => {
    expect(findings({ ...HEALTHY, observers: [...HEALTHY.observers, old(2, NOW - 60_000)] })).toEqual([expect.stringMatching(/^ok/)]);
    expect(findings(null)).toEqual([expect.stringMatching(/^unknown/)]);
  });

  it('names the old controller while it is a voter', () => {
    const quorum = { ...HEALTHY, voters: [node(3001), node(3002), old(3003)], observers: [node(3003)] };
    expect(findings({ ...quorum, endpoints: endpointsOf(['10.0.0.1', '10.0.0.2', OLD]) })).toEqual([
      expect.stringMatching(/^crit: the host at 10\.0\.0\.3 is also running as controller 3003, which belongs to 10\.0\.0\.4/),
    ]);
    expect(voterHealthProblem(3003, quorum)).toBe('shares its id with another running controller');
  });

  it('names the old controller and the old broker while they are observers', () => {
    expect(findings({ ...HEALTHY, observers: [...HEALTHY.observers, old(3003), old(2)] }, { connected: [...HOSTS, OLD] })).toEqual([
      expect.stringMatching(/^crit: the host at 10\.0\.0\.3 is also running as controller 3003/),
      expect.stringMatching(/^crit: the host at 10\.0\.0\.3 is also running as kafka 2/),
    ]);
  });

  it('accepts a broker whose first log directory has left the inventory', () => {
    const deployed = kraftFacts(kraftCluster({ hosts: HOSTS, ...logDirs(['/retiring', LOGS]) }).resolved);
    expect(findings({ ...HEALTHY, observers: [node(0), node(1), old(2)] }, {}, deployed)).toEqual([expect.stringMatching(/^ok/)]);
  });

  it('warns of a replaced host that is rejected', () => {
    expect(findings(HEALTHY, { rejected: [OLD, '10.0.0.9'] })).toEqual([expect.stringMatching(/^warn: the replaced host at 10\.0\.0\.3/)]);
  });
});

it('parses the connections to a controller and ignores earlier rejections', () => {
  const lines = [
    'system x86_64',
    'connected 0000000000000000FFFF00000300000A',
    'since 2026-12-26 01:00:00',
    'rejected 2026-12-26 00:59:59 10.0.0.8',
    'rejected 2026-12-26 01:00:01 fd00:0:0:0:0:0:0:3',
  ];
  expect(parseControllerConnections(lines.join('\n'))).toEqual({ connected: [OLD], rejected: ['fd00::3'] });
});
