// kafka.addresses: one finding, ahead of the failures and the drift that it causes.
import { expect, it } from 'vitest';
import { kafkaAddresses } from '../../../../../src/kafka/kraft/checks/addresses.js';
import { addressChangeSource } from '../../../../../src/kafka/kraft/quorum/live/previous-addresses.js';
import { leavesNoMajority, movedNodesOf, type ProbedNode } from '../../../../../src/kafka/kraft/quorum/moved-nodes.js';
import type { CheckReport } from '../../../../../src/model/check.js';
import { commandLine, facts as factsSource } from '../../../../../src/model/checks/check.js';
import { buildCheckEvidence, clusterEvidenceEntry, perHostEvidenceEntry } from '../../../../../src/model/checks/evidence.js';
import { hostConfig } from '../../../../../src/verify/checks/config.js';
import { hostService } from '../../../../../src/verify/checks/service.js';
import { evaluateChecks } from '../../../../../src/verify/judge.js';
import { healthVerdictOf } from '../../../../../src/verify/verdict.js';
import { read } from '../../../../support/fixtures/evidence.js';
import { freshHost } from '../../../../support/fixtures/facts.js';
import { kraftCluster, kraftFacts } from '../../../../support/fixtures/kraft-facts.js';
import { service } from '../../../../support/fixtures/service-facts.js';

const NEW = ['new1', 'new2', 'new3'];
const STOPPED = service({ state: 'stopped', pid: null });

function problemsAt(hosts: readonly string[], probed: Partial<ProbedNode> = {}): readonly CheckReport[] {
  const before = [...kraftFacts(kraftCluster({ hosts: hosts.map((_, i) => `old${i + 1}`) }).resolved).values()];
  const services = { kafka: STOPPED, controller: STOPPED };
  const { resolved, facts } = kraftCluster(
    { hosts },
    new Map(hosts.map((host, i) => [host, { ...(before[i] ?? freshHost(host)), host, services, names: {} }])),
  );
  const moved = movedNodesOf(resolved, facts).map((node): ProbedNode => ({ ...node, answeredBy: 'none', ...probed }));
  const evidence = buildCheckEvidence([
    perHostEvidenceEntry(factsSource, new Map([...facts].map(([name, host]) => [name, read(host)]))),
    clusterEvidenceEntry(addressChangeSource, read({ moved, isQuorumLost: leavesNoMajority(resolved, moved) })),
  ]);
  const reports = evaluateChecks([hostService, hostConfig, kafkaAddresses], { evidence, ms: {} }, resolved);
  return healthVerdictOf(reports).checks.filter(({ status }) => status !== 'ok');
}

it('is the first finding and the only cause if all hosts have moved', () => {
  const [first, ...others] = problemsAt(NEW);
  expect(first?.message).toContain('old1 -> new1, old2 -> new2, old3 -> new3');
  expect(first?.commands.map(commandLine)).toEqual(['fams-ops provision --allow quorum']);
  expect(new Set(others.map(({ causedBy }) => causedBy?.id))).toEqual(new Set([kafkaAddresses.id]));
});

it.each<[string, readonly string[], Partial<ProbedNode>, readonly string[]]>([
  ['all hosts', NEW, {}, []],
  ['the only host', ['new1'], {}, ['fams-ops provision']],
  ['one running host', ['old1', 'old2', 'new3'], { isListening: true }, []],
  ['hosts that have both addresses', NEW, { isListening: true, answeredBy: 'itself' }, ['fams-ops plan']],
  ['clones of running hosts', NEW, { answeredBy: 'original' }, []],
])('offers only safe commands for %s', (_, hosts, probed, expected) => {
  const finding = problemsAt(hosts, probed).find(({ id }) => id === kafkaAddresses.id);
  expect(finding?.commands.filter(({ conditional }) => !conditional).map(commandLine)).toEqual(expected);
});
