// The two clusters of the soak with --standby: the state that operations change, and the inventory files that result from it.
import { stringify } from 'yaml';
import { RELEASES, SSH_PASSWORD_ENV, TOPIC, USER, VERIFY_LIMITS } from '../inventory.js';

export const SIDES = ['east', 'west'] as const;
export type Side = (typeof SIDES)[number];

export const PARTITIONS = 3;

export const HOSTS = { east: [1, 2, 3], west: [4, 5] } as const;
/** West's worker has a host of its own, because `replace` refuses the only host that has data. */
export const WEST = { brokerHost: 4, workerHost: 5 } as const;
export const WORKER_HOSTS: readonly number[] = [1, 2, WEST.workerHost];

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
    users: [{ name: USER, write: [TOPIC], read: [TOPIC] }],
    verify: VERIFY_LIMITS,
    ...(side === 'east'
      ? { topics: [{ name: TOPIC, partitions: PARTITIONS, config: { 'segment.bytes': 1 << 20 } }] }
      : { mirror: { from: 'east.yaml', topics: [TOPIC] } }),
  };
  return stringify(inventory, { aliasDuplicateObjects: false });
}
