// Text output of a verdict, and merging of repeated findings.
import { describe, expect, it } from 'vitest';
import type { RemedyOrText } from '../../../src/model/check.js';
import { CHECK_NOT_SELECTED_MESSAGE, changes, conditional, destroys, on, ops, reads, remedy } from '../../../src/model/checks/check.js';
import { mergeFindings } from '../../../src/views/merge-findings.js';
import { displayWidth } from '../../../src/views/terminal/table.js';
import { verdictText } from '../../../src/views/verdict.js';
import { allChecks } from '../../../src/verify/select-checks.js';
import { healthVerdictOf } from '../../../src/verify/verdict.js';
import { healthy, judge, withoutHost } from '../../support/fixtures/evidence.js';
import { allUnreachable, brokerOutOfSync, causedBy, hostUnreachable, OUTCOMES, report, resolved } from './verify-outcomes.js';

const text = (name: keyof typeof OUTCOMES, columns: number, everything = false): string => {
  const { result } = OUTCOMES[name]();
  return `${verdictText(result, result.sentence, everything, { columns, inventory: 'my clusters/fams.yaml' })}\n`;
};

describe('a verdict as text', () => {
  it.each(Object.keys(OUTCOMES) as (keyof typeof OUTCOMES)[])('matches the expected file for %s', async (name) => {
    await expect(text(name, 80)).toMatchFileSnapshot(`expected/${name}.txt`);
  });

  it('has one line per finding with --all and unlimited width', async () => {
    await expect(text('host-unreachable', 0, true)).toMatchFileSnapshot('expected/host-unreachable.all.txt');
  });

  it('fits the terminal width', () => {
    for (const name of Object.keys(OUTCOMES) as (keyof typeof OUTCOMES)[])
      // The next command is never wrapped, so that it can be copied.
      for (const line of text(name, 80).split('\n'))
        if (!line.startsWith('Next: ')) expect(displayWidth(line), line).toBeLessThanOrEqual(80);
  });

  it('ends with a command that is ready to run', () => {
    expect(text('broker-out-of-sync', 80)).toMatch(/^Next: fams-ops provision -i 'my clusters\/fams\.yaml'$/m);
    expect(text('host-unreachable', 80)).toMatch(/^Next: ssh -p 22 fams@n2$/m);
    const { result } = brokerOutOfSync();
    const checks = result.checks.filter(({ id }) => id === 'kafka.isr');
    expect(verdictText({ ...result, checks }, '', false, { inventory: "it's.yaml" })).toMatch(
      /^Next: fams-ops start kafka -i 'it'\\''s.yaml'$/m,
    );
    expect(text('healthy', 80)).not.toContain('Next');
  });

  it('adds the inventory to each fams-ops command of a remedy that names none', () => {
    const fix = remedy`${destroys('fams-ops groups delete', '$&')}, ${ops.plan}, ${changes('fams-ops start -i east.yaml')}, ${ops.plan}, ${changes('sync')}`;
    expect(
      verdictText({ status: 'warn', checks: [report('warn', 'a.b', 'n1', 'x', fix)] }, '', false, { columns: 0, inventory: 'w.yaml' }),
    ).toContain(
      `"fams-ops groups delete '$&' -i w.yaml", "fams-ops plan -i w.yaml", "fams-ops start -i east.yaml", "fams-ops plan -i w.yaml", "sync"`,
    );
  });

  const nextFor = (fix: RemedyOrText): string | undefined =>
    verdictText({ status: 'warn', checks: [report('warn', 'a.b', 'n1', 'is wrong', fix)] }, '', false, { inventory: 'my.yaml' })
      .split('\n')
      .at(-1);

  it.each([
    ['destructive', remedy`Run ${destroys('fams-ops groups delete billing')}.`],
    ['conditional', remedy`Add a broker, then run ${conditional(ops.provision)}.`],
    ['only text', 'Run "fams-ops provision".'],
  ])('does not suggest a command next that is %s', (_, fix) => {
    expect(nextFor(fix)).toBe('Next: fams-ops verify --explain a.b -i my.yaml');
  });

  it('suggests a command for a host through exec, with the inventory before its arguments', () => {
    expect(nextFor(remedy`Run ${on('n2', changes('chmod 600', '/my keys/a.pem'))}.`)).toBe(
      "Next: fams-ops exec --limit n2 -i my.yaml -- chmod 600 '/my keys/a.pem'",
    );
    expect(nextFor(remedy`See ${on('n2', reads('dmesg | tail'))}.`)).toBe(
      "Next: fams-ops exec --limit n2 -i my.yaml -- sh -c 'dmesg | tail'",
    );
  });

  it('shows advice on an ok finding as a note, without a next command', () => {
    const checks = [report('ok', 'a.b', 'n1', 'will not start at boot', 'Install cron.'), report('ok', 'a.b', 'n2', 'starts at boot')];
    expect(verdictText({ status: 'ok', checks }, 'Healthy.', false, { columns: 80 })).toBe(
      ['note  a.b  n1  will not start at boot', '         do: Install cron.', 'Healthy. 2 of 2 findings are ok.'].join('\n'),
    );
  });
});

it('prints each remedy once, below all findings that it fixes', () => {
  const checks = [
    report('warn', 'a.b', 'n1', 'is stopped', 'Start it.'),
    report('warn', 'a.c', 'n1', 'is slow', 'Wait.'),
    report('warn', 'a.d', 'n1', 'is down', 'Start it.'),
  ];
  expect(verdictText({ status: 'warn', checks }, 'Degraded.', false, { columns: 80 }).split('\n').slice(0, 5)).toEqual([
    'warn  a.b  n1  is stopped',
    'warn  a.d  n1  is down',
    '         do (for all 2): Start it.',
    'warn  a.c  n1  is slow',
    '         do: Wait.',
  ]);
});

it('omits checks that --only excludes, even with --all', () => {
  const checks = [report('ok', 'a.b', 'n1', 'is running'), report('skip', 'a.c', 'cluster', CHECK_NOT_SELECTED_MESSAGE)];
  expect(verdictText({ status: 'ok', checks }, 'Healthy.', true)).toBe('ok  a.b  n1  is running\nHealthy. 1 of 1 findings are ok.');
});

describe('grouping', () => {
  it("names the user's topics before internal ones, and the unreachable host only once", () => {
    const message = 'a replica is missing (caused by host.ssh: n2 cannot be reached)';
    const partitions = ['__consumer_offsets/0', 'orders/0'].map((target) => report('crit', 'kafka.isr', target, message));
    const ssh = report('warn', 'host.ssh', 'n2', 'cannot be reached');
    expect(mergeFindings([ssh, ...causedBy(ssh, partitions)])[1]).toMatchObject({
      report: { target: 'orders/0', message: 'a replica is missing (caused by host.ssh)' },
      also: '+ also: __consumer_offsets/0',
    });
  });

  it('collapses the findings of an unreachable host into one row, except critical ones', () => {
    const rows = mergeFindings(hostUnreachable().result.checks.filter(({ status }) => status !== 'ok' && status !== 'skip'));
    expect(rows.map(({ report: { id, target }, also }) => [id, target, also])).toEqual([
      ['host.ssh', 'n2', '+ causes 1 warning and 3 unknown: host.service, zookeeper.ruok, host.disk'],
      ['kafka.metadata', 'n2/kafka', ''],
    ]);
  });

  it('also collapses the findings that the real checks report for an unreachable host', () => {
    const reports = healthVerdictOf(judge(allChecks, { evidence: withoutHost(healthy(resolved), 'n2'), ms: {} }, resolved)).checks;
    const of = (host: string) =>
      reports.filter(({ target, status }) => (target === host || target.startsWith(`${host}/`)) && status !== 'ok');
    const rows = mergeFindings(of('n2'));
    expect(of('n2').length).toBeGreaterThan(5);
    expect(rows.filter(({ report: { status } }) => status !== 'crit').map(({ report: { id } }) => id)).toEqual(['host.ssh']);
  });

  it('merges checks that are inconclusive for the same reason, and targets with the same finding', () => {
    const gone = mergeFindings(allUnreachable().result.checks.filter(({ id }) => id.startsWith('kafka.') && id !== 'kafka.console'));
    expect(gone.map(({ also }) => also)).toEqual(['+ also: kafka.controller, kafka.leader, kafka.isr and 1 more']);
    const behind = mergeFindings(brokerOutOfSync().result.checks.filter(({ id }) => id === 'kafka.isr'));
    expect(behind.map(({ report: { target }, also }) => [target, also])).toEqual([
      ['user-behavior-topic/0', '+ also: user-behavior-topic/1, fams-ops-probe/0, fams-ops-probe/1 and 1 more'],
    ]);
  });

  it('prints the remedy for a stopped broker also if an application is stopped', () => {
    const checks = [
      report('warn', 'host.service', 'n2/app-api', 'is stopped', remedy`Run ${ops.start('app-api')}.`),
      report('warn', 'host.service', 'n2/kafka', 'is stopped', remedy`Run ${ops.start('kafka')}.`),
    ];
    expect(verdictText(healthVerdictOf(checks), '', false, { columns: 0 })).toContain('do: Run "fams-ops start kafka".');
  });

  it('does not merge different findings', () => {
    expect(
      mergeFindings([report('warn', 'a.b', 'n1', 'x'), report('crit', 'a.b', 'n2', 'x'), report('warn', 'a.c', 'n1', 'x')]),
    ).toHaveLength(3);
  });
});
