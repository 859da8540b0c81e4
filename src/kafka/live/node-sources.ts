// Data sources for checks of individual brokers and KRaft controllers: their effective configs and log directories.
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { facts, defineHostDataSource, restartRemedy } from '../../model/checks/check.js';
import type { ComponentName, HostName } from '../../model/cluster.js';
import type { NodeConfig } from '../../model/kafka-config.js';
import type { LogDirectory } from '../../model/observed.js';
import type { PlacedInstance } from '../../model/resolved.js';
import type { HostEvidenceSource, EvidenceReadContext } from '../../model/check.js';

const REQUEST_TIMEOUT_MS = 8000;
/** Leaves time for the request to fail first, with a more specific message. */
const DEADLINE_MS = REQUEST_TIMEOUT_MS + 2000;

function nodeOn(host: HostName, component: ComponentName, { resolved }: EvidenceReadContext): PlacedInstance {
  const node = placedInstancesOf(resolved, component).find(({ instance }) => instance.host.name === host);
  if (node === undefined) throw new Error(`${host} has no ${component}`);
  return node;
}

const configSource = (component: ComponentName, noun: string): HostEvidenceSource<NodeConfig> =>
  defineHostDataSource({
    id: `${noun}Config`,
    of: component,
    what: `the ${noun} config`,
    fix: (host) => restartRemedy(component, host),
    deadlineMs: DEADLINE_MS,
    maxAgeMs: 60_000,
    read: async (host, context) => {
      const observed = await context.each(facts).get(host);
      if (observed?.ok !== true) throw new Error(observed?.reason ?? 'no facts were gathered from the host');
      const admin = context.createAdmin(context.resolved, context.live, REQUEST_TIMEOUT_MS);
      return admin.nodeConfig(nodeOn(host, component, context), observed.value);
    },
  });

export const brokerConfigSource = configSource(KAFKA_COMPONENT, 'broker');
export const controllerConfigSource = configSource('controller', 'controller');

export const logDirs = defineHostDataSource<readonly LogDirectory[]>({
  id: 'logDirs',
  of: KAFKA_COMPONENT,
  what: "the broker's log directories",
  fix: (host) => restartRemedy(KAFKA_COMPONENT, host),
  deadlineMs: DEADLINE_MS,
  read: async (host, context) =>
    context.createAdmin(context.resolved, context.live, REQUEST_TIMEOUT_MS).logDirs(nodeOn(host, KAFKA_COMPONENT, context)),
});
