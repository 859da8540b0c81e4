// The dashboard groups findings that share a remedy into one fault. The fixtures follow the findings of a real three-host cluster.
import { describe, expect, it } from 'vitest';
import { quoteShellArg } from '../../../../src/errors/shell-quote.js';
import { groupFindingsByRemedy } from '../../../../src/views/web/faults.js';
import { splitRemedyAtCommands } from '../../../../src/views/web/remedy.js';
import { report } from '../verify-outcomes.js';

const START = 'Start it with "fams-ops start kafka --limit n3".';
const RESTART = 'Check "fams-ops logs kafka --limit n3". To restart it, run "fams-ops restart kafka --limit n3".';
const START_BROKER = 'Start broker 2 with "fams-ops start kafka" and check "fams-ops logs kafka". Its replicas catch up automatically.';
const SEE_WHATIF = 'Run "fams-ops whatif" to see the impact of losing each host, and fix the other problems that verify reports.';

const idsAndFixes = (reports: Parameters<typeof groupFindingsByRemedy>[0]) =>
  groupFindingsByRemedy(reports).map(({ findings, fix }) => [findings.map(({ report: { id } }) => id), fix]);

describe('faults', () => {
  it('group the findings of a stopped broker, with the command that starts only that broker', () => {
    const stopped = [
      report('warn', 'host.service', 'n3/kafka', 'is stopped', START),
      report('warn', 'host.disk', 'n1', 'has 1 MB free', 'Free up space.'),
      report('warn', 'host.spare', 'cluster', 'cannot tolerate a host failure', SEE_WHATIF),
      report('warn', 'kafka.registered', 'n3/kafka', 'broker 2 is not registered', RESTART),
      report('warn', 'kafka.isr', 't/0', '2 of 3 replicas in sync', START_BROKER),
    ];
    expect(idsAndFixes(stopped)).toEqual([
      [['host.service', 'host.spare', 'kafka.registered', 'kafka.isr'], START],
      [['host.disk'], 'Free up space.'],
    ]);
  });

  it('list the impact on clients first, and use the remedy of the cause', () => {
    const leaderless = [
      report(
        'crit',
        'kafka.leader',
        't/0',
        'has no leader',
        'Start one of its brokers (2) with "fams-ops start kafka" and check "fams-ops logs kafka".',
      ),
      report('warn', 'host.service', 'n3/kafka', 'is stopped', START),
    ];
    expect(idsAndFixes(leaderless)).toEqual([[['kafka.leader', 'host.service'], START]]);
  });

  it('group an unreachable host with its consequences', () => {
    const gone = [
      report('warn', 'host.ssh', 'n3', 'cannot be reached', '"fams-ops replace n3"'),
      report('warn', 'kafka.isr', 't/0', '2 of 3 replicas in sync (caused by host.ssh: n3 cannot be reached)'),
      report('warn', 'kafka.topics', 't', 'differs', 'Run "fams-ops provision".'),
    ];
    expect(idsAndFixes(gone).map(([ids]) => ids)).toEqual([['host.ssh', 'kafka.isr'], ['kafka.topics']]);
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
  it('has ready-to-run commands, with a copy button for the repair', () => {
    expect(splitRemedyAtCommands(RESTART, 'my cluster.yaml')).toEqual([
      { text: 'Check' },
      { command: "fams-ops logs kafka --limit n3 -i 'my cluster.yaml'", copy: false },
      { text: 'To restart it, run' },
      { command: "fams-ops restart kafka --limit n3 -i 'my cluster.yaml'", copy: true },
    ]);
  });

  it('has a copy button for host commands too, unless they are read-only', () => {
    const alter = '. /home/fams/tools.env; cd /opt/kafka; bin/kafka-topics.sh --alter --topic t --config min.insync.replicas=2';
    expect(splitRemedyAtCommands(`Change it on n1: "${alter}". See "ls -l /opt".`, null)).toEqual([
      { text: 'Change it on n1:' },
      { command: alter, copy: true },
      { text: 'See' },
      { command: 'ls -l /opt', copy: false },
    ]);
  });

  it('keeps a quoted name intact, whatever characters it has', () => {
    const commandOf = (name: string) =>
      splitRemedyAtCommands(`If it is no longer used, run "fams-ops groups delete ${quoteShellArg(name)}".`, null).at(-1);
    for (const name of ['a"b\\c', "it's", '"', "'", 'my "old" group', '%'])
      expect(commandOf(name)).toEqual({ command: `fams-ops groups delete ${quoteShellArg(name)}`, copy: false });
  });

  it.each([
    'fams-ops replace n2',
    'fams-ops groups delete billing',
    'fams-ops groups reset billing --to latest',
    'fams-ops topics delete t',
    'fams-ops destroy --data',
    'fams-ops provision --remove-user shop',
    'rm -r /data/orders-0',
    'bin/kafka-acls.sh --remove --topic t',
  ])('has no copy button for %s, only for the harmless step before it', (command) => {
    const offered = (fix: string) =>
      splitRemedyAtCommands(fix, null).flatMap((part) => ('command' in part && part.copy ? [part.command] : []));
    expect(offered(`Try "ssh -p 22 fams@n2". Otherwise: "${command}".`)).toEqual(['ssh -p 22 fams@n2']);
    expect(offered(`Otherwise: "${command}".`)).toEqual([]);
  });

  it('may be plain text, including quotes that are not commands', () => {
    expect(splitRemedyAtCommands('Set "address:" for these hosts.', null)).toEqual([{ text: 'Set "address:" for these hosts.' }]);
    expect(splitRemedyAtCommands('', null)).toEqual([]);
  });
});
