import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { kafkaToolCommand } from '../../../src/kafka/tool-command.js';
import { resolvedCluster } from '../../support/fixtures/evidence.js';

const brokers = resolvedCluster().placed.filter(({ instance }) => instance.component === 'kafka');

it('prints the host and the complete command line of a tool', () => {
  expect(kafkaToolCommand(brokers, 'destroys', 'zookeeper-shell.sh', ['n1:2181', 'rmr', '/consumers/readers']).fix).toMatch(
    /^on n1: "\. \/\S+\/conf\/tools\.env; cd \/\S+; bin\/zookeeper-shell\.sh n1:2181 rmr \/consumers\/readers"$/,
  );
});

it('quotes a group name so that the shell cannot execute it', () => {
  const name = "a'; echo b; $(echo c)";
  const line = kafkaToolCommand(brokers, 'reads', 'tool', [name]).fix.replace(/^.*; bin\/tool (.*)"$/, '$1');
  expect(execFileSync('sh', ['-c', `printf %s ${line}`], { encoding: 'utf8' })).toBe(name);
});
