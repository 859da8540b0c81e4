// The two clusters of the soak with --standby: the state that operations change, and the inventory files that result from it.
import { stringify } from 'yaml';
import { APPLICATION_USER, applicationEntry, TOTALS_TOPIC, type DesiredApplication } from '../application/inventory.js';
import { serviceEntry } from '../application/service.js';
import { RELEASES, SSH_PASSWORD_ENV, TOPIC, USER, VERIFY_LIMITS } from '../inventory.js';

export const SIDES = ['east', 'west'] as const;
export type Side = (typeof SIDES)[number];

export const PARTITIONS = 3;

export const HOSTS = { east: [1, 2, 3], west: [4, 5] } as const;
/** West's worker has a host of its own, because `replace` refuses the only host that has data. */
export const WEST = { brokerHost: 4, workerHost: 5 } as const;
export const WORKER_HOSTS: readonly number[] = [1, 2, WEST.workerHost];

/** systemd starts it at boot in the east, and cron in the west. */
export const applicationOn = (side: Side): DesiredApplication => ({ host: HOSTS[side][0], version: 0, isBroken: false });

export const serviceHostsOn = (side: Side): readonly number[] => HOSTS[side].slice(0, 2);

export interface PairState {
  readonly primary: Side;
  readonly releases: Readonly<Record<Side, (typeof RELEASES)[number]>>;
}

export const INITIAL_STATE: PairState = { primary: 'east', releases: { east: RELEASES[0], west: RELEASES[0] } };

export const otherSide = (side: Side): Side => (side === 'east' ? 'west' : 'east');

const rolesOf = (host: number): readonly string[] => [
  ...(host === WEST.workerHost ? [] : ['controller', 'kafka']),
  ...(WORKER_HOSTS.includes(host) ? ['connect'] : []),
];

/** The listeners use the cluster CA, so that a CA rotation changes what the other cluster's workers must trust. */
export function pairInventoryText(side: Side, state: PairState, address: (host: number) => string): string {
  // It is not mirrored, so the totals on a cluster are those that the application has written there.
  const totals = { name: TOTALS_TOPIC, partitions: 1 };
  const inventory = {
    cluster: side,
    streaming: false,
    ssh: { passwordEnv: SSH_PASSWORD_ENV },
    hosts: HOSTS[side].map((host) => ({ address: address(host), roles: rolesOf(host) })),
    kafka: {
      version: state.releases[side],
      heap: '256m',
      config: { 'offsets.topic.num.partitions': 3, 'transaction.state.log.num.partitions': 3, 'num.io.threads': 2 },
    },
    controller: { heap: '128m' },
    connect: { heap: '300m' },
    users: [
      { name: USER, write: [TOPIC], read: [TOPIC] },
      { name: APPLICATION_USER, read: [TOPIC], write: [TOTALS_TOPIC] },
    ],
    applications: [applicationEntry(address(applicationOn(side).host), TOPIC), serviceEntry(address, serviceHostsOn(side))],
    verify: VERIFY_LIMITS,
    ...(side === 'east'
      ? { topics: [{ name: TOPIC, partitions: PARTITIONS, config: { 'segment.bytes': 1 << 20 } }, totals] }
      : { topics: [totals], mirror: { from: 'east.yaml', topics: [TOPIC] } }),
  };
  return stringify(inventory, { aliasDuplicateObjects: false });
}
