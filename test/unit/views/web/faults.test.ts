// The dashboard groups findings that share a remedy into one fault. The fixtures follow the findings of a real three-host cluster.
import { describe, expect, it } from 'vitest';
import type { Remedy } from '../../../../src/model/check.js';
import { restartRemedy } from '../../../../src/model/checks/check.js';
import { changes, conditional, destroys, NO_REMEDY, on, ops, reads, remedy, toRemedy } from '../../../../src/model/checks/remedy.js';
import { quoteShellArg } from '../../../../src/errors/shell-quote.js';
import { groupFindingsByRemedy } from '../../../../src/views/web/faults.js';
import { splitRemedyAtCommands } from '../../../../src/views/web/state.js';
import { causedBy, report } from '../verify-outcomes.js';

const START = remedy`Start it with ${ops.start('kafka', 'n3')}.`;
const RESTART = restartRemedy('kafka', 'n3');

const idsAndFixes = (reports: Parameters<typeof groupFindingsByRemedy>[0]) =>
  groupFindingsByRemedy(reports).map(({ findings, remedy: { fix } }) => [findings.map(({ report: { id } }) => id), fix]);

describe('faults', () => {
  it('group a stopped broker with its impact on clients', () => {
    const stopped = report('warn', 'host.service', 'n3/kafka', 'is stopped', START);
    const consequences = causedBy(stopped, [
      report('crit', 'kafka.leader', 't/0', 'has no leader', START),
      report('warn', 'kafka.isr', 't/1', '2 of 3 replicas in sync', START),
    ]);
    expect(idsAndFixes([stopped, report('warn', 'host.disk', 'n1', 'has 1 MB free', 'Free up space.'), ...consequences])).toEqual([
      [['host.service', 'kafka.leader'], START.fix],
      [['host.disk'], 'Free up space.'],
    ]);
  });

  it('group an unreachable host with its consequences', () => {
    const ssh = report('warn', 'host.ssh', 'n3', 'cannot be reached', '"fams-ops replace n3"');
    const gone = [
      ssh,
      ...causedBy(ssh, [report('crit', 'kafka.leader', 't/0', 'has no leader')]),
      report('warn', 'kafka.topics', 't', 'differs', 'Run "fams-ops provision".'),
    ];
    expect(idsAndFixes(gone).map(([ids]) => ids)).toEqual([['host.ssh', 'kafka.leader'], ['kafka.topics']]);
  });

  it('scale to tens of thousands of groups with distinct remedies', () => {
    const groups = Array.from({ length: 20_000 }, (_, i) => `g${i}`);
    const lag = (name: string) => report('warn', 'kafka.lag', `${name}/t`, `${name} has lag`, `See "fams-ops groups show ${name}".`);
    expect(groupFindingsByRemedy(groups.map(lag))).toHaveLength(groups.length);
  });

  it('stay separate if their remedies need different manual steps', () => {
    const two = ['Write A, then "fams-ops provision".', 'Write B, then "fams-ops provision".'];
    expect(idsAndFixes(two.map((fix, i) => report('warn', 'kafka.topics', `t${i}`, `differs ${i}`, fix)))).toHaveLength(2);
  });
});

describe('a remedy', () => {
  const offered = (fix: Remedy) =>
    splitRemedyAtCommands(fix, null).flatMap((part) => ('command' in part && part.copy ? [part.command] : []));

  it('has ready-to-run commands, with a copy button for the first safe step', () => {
    expect(splitRemedyAtCommands(RESTART, 'my cluster.yaml')).toEqual([
      { text: 'Check' },
      { command: "fams-ops logs kafka --limit n3 -i 'my cluster.yaml'", copy: true },
      { text: 'To restart it, run' },
      { command: "fams-ops restart kafka --limit n3 -i 'my cluster.yaml'", copy: false },
    ]);
  });

  it('has a copy button for a host command, without the inventory', () => {
    expect(splitRemedyAtCommands(remedy`Run ${on('n1', changes('chmod 600', '/a.pem'))}, then ${ops.provision}.`, 'a.yaml')).toEqual([
      { text: 'Run' },
      { command: 'chmod 600 /a.pem', copy: true },
      { text: 'on n1, then' },
      { command: 'fams-ops provision -i a.yaml', copy: false },
    ]);
  });

  it('keeps a quoted name intact, whatever characters it has', () => {
    const commandOf = (name: string) =>
      splitRemedyAtCommands(remedy`If it is no longer used, run ${destroys('fams-ops groups delete', name)}.`, null).at(-1);
    for (const name of ['a"b\\c', "it's", '"', "'", 'my "old" group', '%'])
      expect(commandOf(name)).toEqual({ command: `fams-ops groups delete ${quoteShellArg(name)}`, copy: false });
  });

  it.each([destroys('fams-ops replace n2'), conditional(ops.provision)])('has no copy button for $fix', (command) => {
    expect(offered(remedy`Try ${reads('ssh n2')}. Otherwise: ${command}.`)).toEqual(['ssh n2']);
    expect(offered(remedy`Run ${command}.`)).toEqual([]);
  });

  it('has no copy button for a name that looks like a command', () => {
    expect(offered(remedy`Start the consumers of ${'"fams-ops restart kafka"'}.`)).toEqual([]);
  });

  it('has no copy button for a command that is too long to show', () => {
    expect(offered(remedy`Run ${changes('chmod 600', 'a'.repeat(2000))}.`)).toEqual([]);
  });

  it('may be plain text, including quotes that are not commands', () => {
    expect(splitRemedyAtCommands(toRemedy('Set "address:" for these hosts.'), null)).toEqual([{ text: 'Set "address:" for these hosts.' }]);
    expect(splitRemedyAtCommands(NO_REMEDY, null)).toEqual([]);
  });
});
