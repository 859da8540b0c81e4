// The faults of the soak. Each is planned from the seed alone.
import type { Random } from '../world/random.js';
import type { RunningCommand } from './cli.js';
import type { Site } from './site.js';

type Heal = () => Promise<unknown>;

export interface PlannedFault {
  readonly title: string;
  /** How long the fault lasts. Kafka fences a broker after 9 s, and the cluster lock expires after 30 s. */
  readonly seconds: number;
  /** @returns what ends the fault, or null if its target does not exist at this moment */
  readonly inject: (cluster: Site, command: RunningCommand) => Promise<Heal | null>;
}

export const SERVICE_PATTERNS = {
  broker: '/*java * kafka.Kafka */server.properties*',
  controller: '/*java * kafka.Kafka */controller.properties*',
  worker: '/*java * fams.connect.Worker *',
  application: '/*java * fams.application.Launcher *',
  'Python driver': '*python3 */driver.py *',
} as const;

type Service = keyof typeof SERVICE_PATTERNS;

export interface FaultTarget {
  readonly host: number;
  /** Those of the host. The earlier ones are hit more often. */
  readonly services: readonly [Service, ...Service[]];
  /** The hosts of its cluster, and those of the other cluster of a pair. */
  readonly clusterHosts: readonly number[];
  readonly peerHosts: readonly number[];
  /** A replica is corrupt or lost. After a power cut of all hosts, Kafka may elect it or wait for it, and the repair needs the operator's consent. */
  readonly lacksReplica?: boolean;
}

export type Fault = (target: FaultTarget, random: Random) => PlannedFault;

const NOTHING_TO_HEAL: Heal = () => Promise.resolve();

/** Signals the host's processes whose arguments match a shell pattern, and prints their pids. */
const SIGNAL_MATCHING =
  'for p in /proc/[0-9]*; do [ "$p" = /proc/$$ ] || case $(tr "\\0" " " <"$p/cmdline" 2>/dev/null) in $2) kill -"$1" "${p#/proc/}" && echo "${p#/proc/}" ;; esac; done; true';

export async function signal({ hosts }: Site, host: number, name: 'KILL' | 'STOP' | 'CONT', pattern: string): Promise<boolean> {
  return (await hosts.root(host, ['sh', '-c', SIGNAL_MATCHING, 'sh', name, pattern])) !== '';
}

function pickService([name, next, ...rest]: FaultTarget['services'], random: Random): { readonly name: Service; readonly pattern: string } {
  return next === undefined || random.chance(0.6) ? { name, pattern: SERVICE_PATTERNS[name] } : pickService([next, ...rest], random);
}

const killOperator: Fault = (_target, random) => ({
  title: 'kill -9 of fams-ops',
  seconds: random.pick([0, 0, 10]),
  inject: (_cluster, command) => {
    const isRunning = command.position() !== null;
    command.kill();
    return Promise.resolve(isRunning ? NOTHING_TO_HEAL : null);
  },
});

const cutSsh: Fault = ({ host }) => ({
  title: `cut the SSH connection to host ${host}`,
  seconds: 0,
  inject: async (cluster) => ((await signal(cluster, host, 'KILL', 'sshd*: fams*')) ? NOTHING_TO_HEAL : null),
});

const killService: Fault = ({ host, services }, random) => {
  const { name, pattern } = pickService(services, random);
  return {
    title: `kill the ${name} on host ${host}`,
    seconds: 0,
    inject: async (cluster) => ((await signal(cluster, host, 'KILL', pattern)) ? NOTHING_TO_HEAL : null),
  };
};

const freezeService: Fault = ({ host, services }, random) => {
  const { name, pattern } = pickService(services, random);
  return {
    title: `freeze the ${name} on host ${host}`,
    seconds: random.between(5, 40),
    inject: async (cluster) => ((await signal(cluster, host, 'STOP', pattern)) ? () => signal(cluster, host, 'CONT', pattern) : null),
  };
};

const powerOff: Fault = ({ host }, random) => ({
  title: `power off host ${host}`,
  seconds: random.between(1, 40),
  inject: async ({ bed }) => {
    await bed.powerCut(host);
    return () => bed.boot(host);
  },
});

/** Half of the time, all hosts of the cluster lose power together. */
const lateAddress: Fault = ({ host, clusterHosts, lacksReplica = false }, random) => {
  const affected = random.chance(0.5) && !lacksReplica ? clusterHosts : [host];
  return {
    title: `power cut of host ${affected.join(', ')} with a late address`,
    seconds: random.between(40, 70),
    inject: async ({ bed }) => {
      const changeAddress = async (verb: 'add' | 'del', one: number): Promise<void> => {
        const { code, stderr } = await bed.network(one, ['ip', 'addr', verb, `${bed.address(one)}/24`, 'dev', 'eth0']);
        if (code !== 0) throw new Error(`ip addr ${verb} on host ${one}: ${stderr}`);
      };
      await bed.powerCut(...affected);
      // The address is gone long before a JVM has started far enough to bind it.
      await Promise.all(affected.map((one) => bed.boot(one).then(() => changeAddress('del', one))));
      return () => Promise.all(affected.map((one) => changeAddress('add', one)));
    },
  };
};

const partition: Fault = ({ host, clusterHosts, peerHosts }, random) => {
  const seconds = random.between(5, 40);
  const others = clusterHosts.filter((other) => other !== host);
  const peers = random.pick([null, others, others.slice(0, 1), ...(peerHosts.length === 0 ? [] : [peerHosts, peerHosts])]);
  if (peers === null) {
    const inject: PlannedFault['inject'] = async ({ bed }) => {
      await bed.cut(host);
      return () => bed.heal(host);
    };
    return { title: `disconnect host ${host}`, seconds, inject };
  }
  const inject: PlannedFault['inject'] = async ({ bed }) => {
    for (const peer of peers) await bed.part(host, peer);
    return async () => {
      for (const peer of peers) await bed.join(host, peer);
    };
  };
  return { title: `partition host ${host} from ${peers.join(', ')}`, seconds, inject };
};

const fillDisk: Fault = ({ host }, random) => ({
  title: `fill the disk of host ${host}`,
  seconds: random.between(5, 30),
  inject: async ({ bed }) => {
    await bed.fill(host);
    return () => bed.drain(host);
  },
});

export const FAULTS = {
  'kill-operator': killOperator,
  'cut-ssh': cutSsh,
  'kill-service': killService,
  'freeze-service': freezeService,
  'power-off': powerOff,
  'late-address': lateAddress,
  partition,
  'full-disk': fillDisk,
} as const satisfies Record<string, Fault>;
