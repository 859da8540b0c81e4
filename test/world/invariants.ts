// Safety invariants for every step, stated independently of the product code.
import { activeTopics } from '../../src/model/queries/topics.js';
import type { ComponentName, HostName } from '../../src/model/cluster.js';
import type { ResolvedCluster } from '../../src/model/resolved.js';
import type { Observations } from './observations.js';
import type { World } from './world.js';

/** An observation can only be older than this if another action ran in between. */
const FRESH_MS = 5000;

/** Stopping an instance for a restart must not cause a second outage, as far as the operator could know. */
export function requireSafeStop(
  world: World,
  resolved: ResolvedCluster,
  looks: Observations,
  host: HostName,
  component: ComponentName,
): void {
  if (component === 'kafka') requireSafeBrokerStop(world, resolved, looks, host);
  if (component === world.voter) requireSafeMemberStop(world, resolved, looks, host);
}

function requireSafeBrokerStop(world: World, { instances }: ResolvedCluster, { metadata }: Observations, host: HostName): void {
  const brokers = instances.filter(({ component }) => component === 'kafka');
  const id = world.ids.get(`${host} kafka`);
  if (id === undefined || !world.brokers.hasLogs(id)) return;
  if (metadata === null || world.time.now() - metadata.at > FRESH_MS) {
    world.violate(`the broker on ${host} was stopped without checking the other brokers`);
    return;
  }
  const { value } = metadata;
  if (value.reassigning.length > 0) world.violate(`the broker on ${host} was stopped while a reassignment is in progress`);
  const partitions = activeTopics(value).flatMap((topic) => topic.partitions);
  const leads = partitions.some(({ leader }) => leader === id);
  // An unregistered broker that leads no partition serves no clients.
  if (!leads && !value.brokers.some((broker) => broker.id === id)) return;
  // Neither does a broker whose replicas are all out of sync.
  if (partitions.some(({ replicas }) => replicas.includes(id)) && !partitions.some(({ isr }) => isr.includes(id))) return;
  const offline = brokers.filter(
    (broker) => broker.host.name !== host && !value.brokers.some((other) => other.host === broker.host.address),
  );
  if (offline.length > 0)
    world.violate(`the broker on ${host} was stopped while the broker on ${offline[0]?.host.name ?? ''} is not registered`);
  for (const topic of activeTopics(value))
    for (const { partition, replicas, isr } of topic.partitions) {
      const left = isr.filter((other) => other !== id).length;
      const minIsr = Number(topic.config['min.insync.replicas'] ?? '1');
      if (isr.includes(id) && left < Math.max(1, minIsr))
        world.violate(`broker ${id} was stopped, leaving ${left} in-sync replicas of ${topic.name}/${partition}`);
      if (replicas.includes(id) && isr.length < replicas.length && isr.includes(id))
        world.violate(`broker ${id} was stopped while ${topic.name}/${partition} is under-replicated`);
    }
}

function requireSafeMemberStop(world: World, { instances }: ResolvedCluster, { voters }: Observations, host: HostName): void {
  const others = instances.filter(({ component, host: { name } }) => component === world.voter && name !== host);
  const own = voters.get(host);
  // A member that was still joining when it was polled may be available by now.
  const joining = own?.serves === false && world.time.now() - own.at <= FRESH_MS;
  if (joining || world.ensemble.isWaiting(host)) {
    // Members that were polled just before it may still have been available.
    const serving = others.filter(({ host: { name } }) => voters.get(name)?.serves === true).length;
    const known = own?.serves === false && serving <= others.length / 2;
    if (known && world.ensemble.decides(host)) world.violate(`the member on ${host} was stopped during an election that needs its vote`);
    return;
  }
  for (const { host: other } of others) {
    const observation = voters.get(other.name);
    if (observation === undefined || world.time.now() - observation.at > FRESH_MS)
      world.violate(`the member on ${host} was stopped without checking the member on ${other.name}`);
    else if (!observation.serves) world.violate(`the member on ${host} was stopped while the member on ${other.name} is unavailable`);
  }
}

/** Creates an unmanaged directory that fams-ops must never change. */
export function createUnmanagedDir(world: World, host: HostName, path: string): void {
  const machine = world.machine(host);
  machine.makeDir(path, 0o700);
  machine.files.set(`${path}/photo.jpg`, { text: 'not ours', mode: 0o600 });
}

export function requireUnmanagedDirIntact(world: World, host: HostName, path: string): void {
  if (world.machine(host).files.get(`${path}/photo.jpg`)?.text !== 'not ours')
    world.violate(`unmanaged directory ${path} on ${host} was changed`);
}
