// The operations of the soak with --standby. Each is planned from the seed alone, as the commands that the manual gives for it.
import { SERVICE } from '../../support/applications/service.js';
import type { Random } from '../../world/random.js';
import { installPython } from '../application/application.js';
import { APPLICATION } from '../application/inventory.js';
import type { CommandResult } from '../cli.js';
import { RELEASES, USER } from '../inventory.js';
import { hasLaunchedDuringRotation, hasReplaced, LAUNCH_LINES } from '../operations.js';
import type { Site } from '../site.js';
import { applicationOn, HOSTS, otherSide, WEST, type PairState, type Side } from './inventory.js';

export interface PairCommand {
  /** Whose inventory the command gets. */
  readonly side: Side;
  readonly args: (site: Site) => readonly string[];
  /** About how many progress lines the command prints; a fault strikes after a random number of them. */
  readonly lines: number;
  /** The command is killed after this many progress lines, and not repeated. */
  readonly killAfter?: number;
  /** `failover`: the consumer stops first, and the producer goes on. `restart`: both stop, because their config changes. */
  readonly clients?: 'failover' | 'restart';
  /** By default, the exit code must be 0. */
  readonly isDone?: (result: CommandResult) => boolean;
  readonly prepare?: (site: Site) => Promise<void>;
  /** Observes the effect once the command has succeeded. @throws if it is missing */
  readonly confirm?: (site: Site) => Promise<void> | void;
}

export interface PairOperation {
  readonly title: string;
  /** The inventories during the commands, and the primary after them. */
  readonly state: PairState;
  readonly commands: readonly [PairCommand, ...PairCommand[]];
  /** It gets a new cluster id, so its backup cannot continue. */
  readonly rebuildsCluster?: true;
}

/** @param side the cluster to work on, if the operation has a choice */
type Operation = (state: PairState, side: Side, random: Random) => PairOperation;

const FAILOVER_LINES = 28;
/** A kill during the plan has no effect. */
const PLAN_LINES = 8;
const RESTART_LINES = { east: 36, west: 18 } as const;

const brokerHostsOf = (side: Side): readonly number[] => HOSTS[side].filter((host) => host !== WEST.workerHost);

const describeSide = ({ primary }: PairState, side: Side): string => `the ${side === primary ? 'primary' : 'standby'} ${side}`;

/** West has one broker, so it cannot restart without downtime. */
const restartingProvision = (side: Side, restarts: number, ...flags: readonly string[]): PairCommand => ({
  side,
  args: () => ['provision', ...flags, ...(side === 'west' ? ['--allow', 'downtime'] : [])],
  lines: restarts * RESTART_LINES[side],
});

export const issuePassword = (side: Side): PairCommand => ({
  side,
  args: (site) => ['client-config', '--user', USER, '--new-password', '--output', site.clientProperties(USER)],
  lines: 0,
  confirm: (site) => site.learnPassword(USER),
});

const launch = (side: Side): PairCommand => ({ side, args: () => ['launch'], lines: LAUNCH_LINES });

const launchIfPrimary = ({ primary }: PairState, side: Side): readonly PairCommand[] => (side === primary ? [launch(side)] : []);

function failoverFrom(state: PairState, killAfter: number | null): PairOperation {
  const side = otherSide(state.primary);
  const stop: PairCommand = { side: state.primary, args: () => ['stop', APPLICATION, SERVICE.name], lines: 0 };
  const command: PairCommand = { side, args: () => ['failover', '--yes'], lines: FAILOVER_LINES, clients: 'failover' };
  return {
    title: `fail over to ${side}${killAfter === null ? '' : `, killed after line ${killAfter} and repeated`}`,
    state: { ...state, primary: side },
    commands: [stop, ...(killAfter === null ? [] : [{ ...command, lines: 0, killAfter }]), command, launch(side)],
  };
}

const failOver: Operation = (state) => failoverFrom(state, null);

const killFailover: Operation = (state, _side, random) => failoverFrom(state, random.between(PLAN_LINES + 1, FAILOVER_LINES));

const changeRelease: Operation = (state, side) => {
  const [older, newer] = RELEASES;
  const release = state.releases[side] === older ? newer : older;
  const confirm = async ({ hosts }: Site): Promise<void> => {
    for (const host of brokerHostsOf(side)) {
      const jvms = (await hosts.commands(host)).filter((line) => line.includes(' kafka.Kafka '));
      const current = jvms.filter((line) => line.includes(`kafka_2.13-${release}/`));
      if (jvms.length !== 2 || current.length !== 2)
        throw new Error(`host ${host} runs ${jvms.length} JVMs, ${current.length} of them with Kafka ${release}`);
    }
  };
  return {
    title: `${release === newer ? 'upgrade' : 'roll back'} ${describeSide(state, side)} to ${release}`,
    state: { ...state, releases: { ...state.releases, [side]: release } },
    commands: [{ ...restartingProvision(side, 1), confirm }, ...launchIfPrimary(state, side)],
  };
};

const rotateCa: Operation = (state, side) => {
  let oldCa = '';
  const trusted = ({ hosts, base }: Site, host: number): Promise<string> => hosts.run(host, ['cat', `${base}/conf/ca.crt`]);
  const prepare = async (site: Site): Promise<void> => {
    oldCa = (await trusted(site, HOSTS[side][0])).trim();
  };
  const confirm = async (site: Site): Promise<void> => {
    for (const host of brokerHostsOf(side)) {
      if ((await trusted(site, host)).includes(oldCa)) throw new Error(`host ${host} still trusts the old CA`);
    }
  };
  const title = `rotate the CA of ${describeSide(state, side)}`;
  if (side !== state.primary)
    return { title, state, commands: [{ ...restartingProvision(side, 2, '--new-certificates'), prepare, confirm }, issuePassword(side)] };
  // The nodes trust the old CA until the application has its new certificate.
  const commands: PairOperation['commands'] = [
    { ...restartingProvision(side, 1, '--new-certificates'), prepare },
    {
      ...launch(side),
      isDone: ({ findings, ...result }) =>
        hasLaunchedDuringRotation({ ...result, findings: findings.filter(({ id }) => !id.startsWith('mirror.')) }),
    },
    { ...restartingProvision(side, 1), confirm },
    { side: otherSide(side), args: () => ['provision'], lines: 3 },
    { ...issuePassword(side), clients: 'restart' },
  ];
  return { title, state, commands };
};

async function loseHost(site: Site, side: Side, host: number): Promise<void> {
  await site.loseHost(host);
  if (host === applicationOn(side).host) await installPython(site, host);
}

/** The first host of the primary is never lost: it has the checkpoint, and in the west also the only broker. */
const replaceHost: Operation = (state, side, random) => {
  const [, ...others] = HOSTS[side];
  const host = random.pick<number>(side === state.primary ? others : HOSTS[side]);
  if (host !== WEST.brokerHost) {
    const command: PairCommand = {
      side,
      args: ({ bed }) => ['replace', bed.address(host)],
      lines: 14,
      prepare: (site) => loseHost(site, side, host),
      isDone: hasReplaced,
    };
    return { title: `replace host ${host} of ${describeSide(state, side)}`, state, commands: [command, ...launchIfPrimary(state, side)] };
  }
  const prepare = async (site: Site): Promise<void> => {
    for (const lost of HOSTS.west) await loseHost(site, side, lost);
  };
  return {
    title: 'lose the standby west, and build it again',
    rebuildsCluster: true,
    state,
    commands: [{ side, args: () => ['provision'], lines: 60, prepare }, issuePassword(side)],
  };
};

export const PAIR_OPERATIONS = {
  failover: failOver,
  'killed-failover': killFailover,
  release: changeRelease,
  'ca-rotation': rotateCa,
  replace: replaceHost,
} as const satisfies Record<string, Operation>;
