// Rewording the messages and remedies of findings changes no exit code and no suggested command.
import { describe, expect, it } from 'vitest';
import { commandLine } from '../../../src/model/checks/remedy.js';
import { suggestNextCommand } from '../../../src/run/reconcile/next-command.js';
import type { CheckReport } from '../../../src/model/check.js';
import type { HostFacts } from '../../../src/model/facts.js';
import { hostBundle } from '../../../src/verify/checks/bundle.js';
import { hostService } from '../../../src/verify/checks/service.js';
import { allChecks } from '../../../src/verify/select-checks.js';
import { problemsInVerdict, streamingCheckReports, summarizeStreamingProblems, verdictForTier, tierOf } from '../../../src/verify/tier.js';
import { healthVerdictOf } from '../../../src/verify/verdict.js';
import { formatPreflightResult } from '../../../src/views/check.js';
import { verdictText } from '../../../src/views/verdict.js';
import { splitRemedyAtCommands } from '../../../src/views/web/state.js';
import { hostOf, streamingCluster } from '../../support/fixtures/evidence-streaming.js';
import { healthy, judge, read, resolvedCluster, withoutHost } from '../../support/fixtures/evidence.js';

/** Keeps only the commands, between words that once had a meaning. */
const reword = (report: CheckReport): CheckReport => ({
  ...report,
  message: 'cannot be reached',
  fix: ['Run "fams-ops launch", or "fams-ops start kafka"', ...report.commands.map((command) => `"${commandLine(command)}"`)].join(' x '),
});

function decisions(reports: readonly CheckReport[]): unknown {
  const verdict = healthVerdictOf(reports);
  const streaming = summarizeStreamingProblems(streamingCheckReports(verdict), new Map());
  const nextOf = (text: string): string | undefined => /^Next: .*/m.exec(text)?.[0];
  return {
    statuses: [verdictForTier('storage', verdict).status, verdictForTier('streaming', verdict).status],
    afterProvision: suggestNextCommand('storage', streamingCluster.cluster, streamingCluster, streaming),
    offered: problemsInVerdict(verdict).map((report) => [
      nextOf(verdictText({ status: 'warn', checks: [report] }, '', false)),
      nextOf(formatPreflightResult({ status: 'warn', checks: [report], sentence: '' }, false)),
      splitRemedyAtCommands(report, null).filter((part) => 'copy' in part && part.copy),
    ]),
  };
}

function streamingReports(change: (host: HostFacts) => HostFacts): readonly CheckReport[] {
  const facts = new Map(streamingCluster.cluster.hosts.map(({ name }) => [name, read(change(hostOf(name, {})))]));
  return judge([hostBundle, hostService], { evidence: { ...healthy(resolvedCluster()), facts }, ms: {} }, streamingCluster);
}

const SPARK_DIRS = streamingCluster.placed.flatMap(({ layout }) => layout.bundles).filter(({ bundle }) => bundle.name === 'spark');
const withSpark = (state: HostFacts['bundles'][string]): readonly CheckReport[] =>
  streamingReports((host) => ({ ...host, bundles: Object.fromEntries(SPARK_DIRS.map(({ dir }) => [dir, state])) })).filter(
    ({ id, message }) => id === hostBundle.id && SPARK_DIRS.some(({ dir }) => message.includes(dir)),
  );

describe('rewording changes no decision', () => {
  const resolved = resolvedCluster();

  it.each([
    ['a host is unreachable', () => judge(allChecks, { evidence: withoutHost(healthy(resolved), 'n2'), ms: {} }, resolved)],
    ['no service is installed', () => streamingReports((host) => ({ ...host, services: {} }))],
    ['Spark is missing', () => withSpark({ kind: 'absent' })],
    ['Spark was installed by someone else', () => withSpark({ kind: 'foreign' })],
  ])('when %s', (_, reportsOf) => {
    const reports = reportsOf();
    expect(problemsInVerdict({ checks: reports })).not.toEqual([]);
    expect(decisions(reports.map(reword))).toEqual(decisions(reports));
  });
});

describe('the tier of a finding', () => {
  it.each(['absent', 'foreign'] as const)('is streaming for Spark software that is %s, so that provision does not fail on it', (kind) => {
    const checks = withSpark({ kind });
    expect(verdictForTier('streaming', { checks }).status).toBe('warn');
    expect(verdictForTier('storage', { checks }).checks).toEqual([]);
  });

  it("follows a host check's target, but not a name that a user chose", () => {
    expect(tierOf('host.service', 'n1/producer')).toBe('streaming');
    expect(tierOf('kafka.users', 'User:shop/producer')).toBe('storage');
  });
});
