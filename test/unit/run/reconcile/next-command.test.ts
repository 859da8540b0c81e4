// The suggested next command fits the state of the cluster.
import { expect, it } from 'vitest';
import { ops } from '../../../../src/model/checks/remedy.js';
import { suggestNextCommand, commandToApplyPlan } from '../../../../src/run/reconcile/next-command.js';
import type { ComponentName } from '../../../../src/model/cluster.js';
import { resolvedFor } from '../../../support/fixtures/cluster.js';

const KAFKA_ROLES: readonly ComponentName[] = ['zookeeper', 'kafka'];
const clusterOf = (...more: readonly ComponentName[]) =>
  resolvedFor({ hosts: [{ address: '192.168.1.1', roles: [...KAFKA_ROLES, ...more] }] }).cluster;
const WITH_CALCULATOR = clusterOf('spark-master', 'spark-worker', 'calculator');

it.each([
  ['without a streaming tier', 'storage', clusterOf(), KAFKA_ROLES, null, 'client-config'],
  ['before the first launch', 'storage', WITH_CALCULATOR, KAFKA_ROLES, null, 'launch'],
  ['after a launch', 'streaming', WITH_CALCULATOR, WITH_CALCULATOR.hosts[0]?.roles ?? [], null, 'hot'],
  ['when everything is already launched', 'storage', WITH_CALCULATOR, WITH_CALCULATOR.hosts[0]?.roles ?? [], null, 'hot'],
  ['when a launch is due', 'storage', WITH_CALCULATOR, WITH_CALCULATOR.hosts[0]?.roles ?? [], ops.launch, 'launch'],
  ['without a hot list', 'streaming', clusterOf('producer'), [...KAFKA_ROLES, 'producer'], null, 'status'],
] as const)('%s', (_, tier, cluster, components, aside, command) => {
  expect(suggestNextCommand(tier, cluster, { components }, aside)).toBe(`fams-ops ${command}`);
});

it.each([
  [{ command: 'provision', subject: [], options: { limit: [] } }, 'fams-ops provision'],
  [{ command: 'replace', subject: ['n3'], options: { limit: [] } }, 'fams-ops replace n3'],
  [{ command: 'launch', subject: [], options: { limit: ['n1', 'n2'], newSecret: true } }, 'fams-ops launch --limit n1,n2 --new-secret'],
])('suggests the command that applies exactly the shown plan: %#', (run, command) => {
  expect(commandToApplyPlan(run)).toBe(command);
});
