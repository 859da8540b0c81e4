// The operations that --applications adds.
import type { SoakCluster } from '../cluster.js';
import type { DesiredState } from '../inventory.js';
import { launch, type Command, type Operation } from '../operations.js';
import { expectNewTotals } from './application.js';
import { APPLICATION, COMPONENT, type DesiredApplication } from './inventory.js';

const RESTART_LINES = 4;

function applicationOf({ application }: DesiredState): DesiredApplication {
  if (application === null) throw new Error('the inventory has no application');
  return application;
}

const update: Operation = (state, _random, step) => ({
  title: `update the application to version ${step}`,
  commands: [launch({ ...state, application: { ...applicationOf(state), version: step } })],
});

const updateBadly: Operation = (state, _random, step) => {
  const previous = applicationOf(state);
  const rolledBack: Command = {
    ...launch({ ...state, application: { ...previous, version: step, isBroken: true } }),
    // The fault can also fail the new version, but only the script's own exception counts.
    isDone: ({ error }) => error?.code === 'SERVICE_FAILED' && /runs its previous version again.*this version is broken/s.test(error.what),
    confirm: (cluster) => expectNewTotals(cluster, previous, state.partitions),
  };
  return { title: 'launch a broken version of the application, then revert it', commands: [rolledBack, launch(state)] };
};

const restart: Operation = (state) => {
  let before = '';
  const processOf = ({ hosts, base }: SoakCluster): Promise<string> =>
    hosts.run(applicationOf(state).host, ['cat', `${base}/run/${COMPONENT}.child`]);
  const prepare = async (cluster: SoakCluster): Promise<void> => {
    before = await processOf(cluster);
  };
  const confirm = async (cluster: SoakCluster): Promise<void> => {
    // The file is missing while the application restarts after the fault.
    if ((await processOf(cluster).catch(() => '')) === before) throw new Error('the application has not restarted');
  };
  return {
    title: 'restart the application',
    commands: [{ args: () => ['restart', APPLICATION], state, lines: RESTART_LINES, prepare, confirm }],
  };
};

export const APPLICATION_OPERATIONS = { update, 'bad-update': updateBadly, restart } as const satisfies Record<string, Operation>;
