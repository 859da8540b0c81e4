// The operations of the soak. Each is planned from the seed alone, as the commands that the manual gives for it.
import { z } from 'zod';
import { BASE } from '../support/faults/faults.js';
import type { Random } from '../world/random.js';
import { isAboutApplication } from './application/inventory.js';
import type { CommandResult } from './cli.js';
import type { SoakCluster } from './cluster.js';
import { changeCredential, expectCredentialWorks } from './credentials.js';
import { EXTRA_HOST, hostsOf, RELEASES, type DesiredState } from './inventory.js';
import { DEFECTS } from './listener-certificates.js';

export interface Command {
  readonly args: (cluster: SoakCluster) => readonly string[];
  /** The inventory from this command on. */
  readonly state: DesiredState;
  /** About how many progress lines the command prints; a fault strikes after a random number of them. */
  readonly lines: number;
  /** What happens before the first attempt, besides the edit of the inventory. */
  readonly prepare?: (cluster: SoakCluster) => Promise<void> | void;
  /** Whether a run has done what it should. Default: it exits with 0. */
  readonly isDone?: (run: CommandResult) => boolean;
  /** Observes the effect once the command has succeeded. @throws if it is missing */
  readonly confirm?: (cluster: SoakCluster) => Promise<void> | void;
}

export interface PlannedOperation {
  readonly title: string;
  readonly commands: readonly [Command, ...Command[]];
  /** An edit of the inventory after the last command. */
  readonly finalState?: DesiredState;
}

/** @param step makes names unique */
export type Operation = (state: DesiredState, random: Random, step: number) => PlannedOperation;

const ROLLING_RESTART_LINES = 30;
const REASSIGNMENT_LINES = 18;
const RENEWAL_LINES = 5;
export const LAUNCH_LINES = 8;
/** Several throttled batches, so that a fault can strike between and during them. */
const SMALL_BATCHES = ['--batch', '4MB', '--throttle', '2MB', '--pause-above', '5000'];

export const provision = (state: DesiredState, lines: number, ...flags: readonly string[]): Command => ({
  args: () => ['provision', ...flags],
  state,
  lines,
});
export const launch = (state: DesiredState): Command => ({ args: () => ['launch'], state, lines: LAUNCH_LINES });
const launchIfDeclared = (state: DesiredState): readonly Command[] => (state.application === null ? [] : [launch(state)]);
const rebalance = (state: DesiredState): Command => ({ args: () => ['rebalance', ...SMALL_BATCHES], state, lines: REASSIGNMENT_LINES });

const changeConfig: Operation = (state, random) =>
  random.chance(0.5)
    ? { title: 'change a broker config', commands: [provision({ ...state, brokerIoThreads: state.brokerIoThreads === 2 ? 3 : 2 }, 18)] }
    : {
        title: 'change the controller heap',
        commands: [provision({ ...state, controllerHeapMb: state.controllerHeapMb === 128 ? 144 : 128 }, 14)],
      };

const changeRelease: Operation = (state) => {
  const [older, newer] = RELEASES;
  const next = { ...state, release: state.release === older ? newer : older };
  const confirm = async ({ hosts }: SoakCluster): Promise<void> => {
    for (const host of hostsOf(next)) {
      const jvms = (await hosts.commands(host)).filter((line) => line.includes(' kafka.Kafka '));
      const current = jvms.filter((line) => line.includes(`kafka_2.13-${next.release}/`));
      const expected = host === EXTRA_HOST ? 1 : 2;
      if (jvms.length !== expected || current.length !== expected)
        throw new Error(`host ${host} runs ${jvms.length} JVMs, ${current.length} of them with Kafka ${next.release}`);
    }
  };
  const title = `${next.release === newer ? 'upgrade' : 'roll back'} to ${next.release}`;
  return { title, commands: [{ ...provision(next, ROLLING_RESTART_LINES), confirm }, ...launchIfDeclared(next)] };
};

const renewal = (state: DesiredState, lines: number): Command => ({
  ...provision(state, lines, '--only', 'certificates'),
  prepare: ({ certificates }) => certificates.renew(),
});

const renewCertificate: Operation = (state, random) => {
  if (random.chance(0.6)) return { title: 'renew the listener certificate', commands: [renewal(state, RENEWAL_LINES)] };
  const abandoned: Command = { ...renewal(state, RENEWAL_LINES), isDone: () => true };
  const undo: Command = { ...renewal(state, 0), prepare: ({ certificates }) => certificates.undoRenewal() };
  return { title: 'begin a renewal, then go back to the previous certificate', commands: [abandoned, undo] };
};

const renewBadly: Operation = (state, random) => {
  const defect = random.pick(DEFECTS);
  const refused: Command = {
    ...renewal(state, 0),
    prepare: ({ certificates }) => certificates.renewBadly(defect),
    isDone: ({ error }) => error?.code === 'CERTIFICATE_REFUSED',
    confirm: ({ certificates }) => certificates.expectServedBy(hostsOf(state)),
  };
  return { title: `renew with ${defect.name}, then correctly`, commands: [refused, renewal(state, RENEWAL_LINES)] };
};

/** host.config warns that the nodes trust the old CA, until the next `provision` drops it. */
export const hasLaunchedDuringRotation = ({ code, error, findings }: CommandResult): boolean =>
  code === 0 || (code === 3 && error === null && findings.every((finding) => finding.id === 'host.config' && !isAboutApplication(finding)));

const rotateCa: Operation = (state) => {
  let oldCa = '';
  const trusted = ({ hosts }: SoakCluster, host: number): Promise<string> => hosts.run(host, ['cat', `${BASE}/conf/ca.crt`]);
  const prepare = async (cluster: SoakCluster): Promise<void> => {
    oldCa = (await trusted(cluster, 1)).trim();
  };
  const confirm = async (cluster: SoakCluster): Promise<void> => {
    for (const host of hostsOf(state)) {
      if ((await trusted(cluster, host)).includes(oldCa)) throw new Error(`host ${host} still trusts the old CA`);
    }
    await expectCredentialWorks(cluster, state);
  };
  const title = 'rotate the CA';
  const rotate: Command = { ...provision(state, 2 * ROLLING_RESTART_LINES, '--new-certificates'), prepare };
  if (state.application === null) return { title, commands: [{ ...rotate, confirm }] };
  const reissue: Command = { ...launch(state), isDone: hasLaunchedDuringRotation };
  const dropOldCa: Command = { ...provision(state, ROLLING_RESTART_LINES), confirm };
  return { title, commands: [{ ...rotate, lines: ROLLING_RESTART_LINES }, reissue, dropOldCa] };
};

const addOrDrainBroker: Operation = (state) => {
  const next = { ...state, hasExtraBroker: !state.hasExtraBroker };
  if (next.hasExtraBroker) return { title: 'add a broker', commands: [provision(next, 12), ...launchIfDeclared(next), rebalance(next)] };
  const drain: Command = { args: ({ bed }) => ['drain', bed.address(EXTRA_HOST), ...SMALL_BATCHES], state, lines: REASSIGNMENT_LINES };
  const destroy: Command = {
    args: ({ bed }) => ['destroy', '--confirm', 'fams', '--data', '--limit', bed.address(EXTRA_HOST)],
    state,
    lines: 10,
    prepare: (cluster) => cluster.saveLogs(EXTRA_HOST),
  };
  // The configs of the workers and the application list the brokers.
  const workers = state.hasConnect ? [provision(next, 8)] : [];
  return { title: 'drain and remove a broker', commands: [drain, destroy, ...workers, ...launchIfDeclared(next)], finalState: next };
};

/** Draining a broker that stays in the inventory leaves `rebalance` work to do. */
const rebalanceBrokers: Operation = (state, random) => {
  if (!state.hasExtraBroker) return { title: 'rebalance', commands: [rebalance(state)] };
  const host = random.pick(hostsOf(state));
  const drain: Command = { args: ({ bed }) => ['drain', bed.address(host), ...SMALL_BATCHES], state, lines: REASSIGNMENT_LINES };
  return { title: `drain host ${host} and rebalance`, commands: [drain, rebalance(state)] };
};

/** `replace` leaves an instance of the service to `launch`. */
export const hasReplaced = ({ code, error, findings }: CommandResult): boolean =>
  code === 0 || (code === 3 && error === null && findings.some(isAboutApplication));

const replaceHost: Operation = (state, random) => {
  // The application's checkpoint would be lost with its host.
  const [first = EXTRA_HOST, ...rest] = hostsOf(state).filter((one) => one !== state.application?.host);
  const host = random.pick([first, ...rest]);
  const prepare = (cluster: SoakCluster): Promise<void> => cluster.loseHost(host);
  const confirm = (cluster: SoakCluster): Promise<void> => expectCredentialWorks(cluster, state);
  return {
    title: `replace host ${host}`,
    commands: [
      { args: ({ bed }) => ['replace', bed.address(host)], state, lines: 14, prepare, confirm, isDone: hasReplaced },
      ...launchIfDeclared(state),
    ],
  };
};

const execRolling: Operation = (state, _random, step) => {
  const marker = `/home/fams/patched-${step}`;
  const confirm = async ({ hosts }: SoakCluster): Promise<void> => {
    for (const host of hostsOf(state)) await hosts.run(host, ['test', '-e', marker]);
  };
  return { title: 'exec --rolling', commands: [{ args: () => ['exec', '--rolling', '--', 'touch', marker], state, lines: 16, confirm }] };
};

export const issuePassword = (state: DesiredState, user: string): Command => ({
  args: (cluster) => ['client-config', '--user', user, '--new-password', '--output', cluster.clientProperties(user)],
  state,
  lines: 1,
  confirm: (cluster) => cluster.learnPassword(user),
});

const replaceUser: Operation = (state, _random, step) => {
  const next = { ...state, spareUser: `user-${step}` };
  return {
    title: `replace ${state.spareUser} with ${next.spareUser}`,
    commands: [provision(next, 6, '--remove-user', state.spareUser), issuePassword(next, next.spareUser)],
  };
};

export const deleteTopic = (state: DesiredState, topic: string): Command => ({
  args: () => ['topics', 'delete', topic, '--confirm', topic],
  state,
  lines: 1,
  // The interrupted run may have deleted the topic, which is then unknown.
  isDone: ({ code, error }) => code === 0 || error?.code === 'USAGE',
  confirm: async ({ cli }) => {
    const { topics } = z.object({ topics: z.array(z.object({ name: z.string() })) }).parse(await cli.succeed('topics'));
    if (topics.some(({ name }) => name === topic)) throw new Error(`${topic} still exists`);
  },
});

const changeTopics: Operation = (state, random, step) => {
  const partitions = Math.min(state.partitions + 1, 12);
  const next = { ...state, partitions, segmentBytes: random.between(1 << 20, 2 << 20), spareTopic: `topic-${step}` };
  return { title: 'create, alter and delete topics', commands: [provision(next, 8), deleteTopic(next, state.spareTopic)] };
};

const backUp: Operation = (state) => {
  const confirm = async ({ cli, backupDir }: SoakCluster): Promise<void> => {
    z.object({ checkedFiles: z.number().positive() }).parse(await cli.succeed('backup', backupDir, '--check'));
  };
  return { title: 'back up', commands: [{ args: ({ backupDir }) => ['backup', backupDir], state, lines: 1, confirm }] };
};

export const OPERATIONS = {
  config: changeConfig,
  release: changeRelease,
  renewal: renewCertificate,
  'bad-renewal': renewBadly,
  'ca-rotation': rotateCa,
  broker: addOrDrainBroker,
  rebalance: rebalanceBrokers,
  replace: replaceHost,
  exec: execRolling,
  users: replaceUser,
  credentials: changeCredential,
  topics: changeTopics,
  backup: backUp,
} as const satisfies Record<string, Operation>;
