import {
  asRootCause,
  conditional,
  crit,
  ok,
  unknown,
  warn,
  remedy,
  ops,
  on,
  reads,
  restarts,
  check,
  facts,
} from '../../model/checks/check.js';
import { formatList } from '../../util/text.js';
import type { Finding, Remedy } from '../../model/check.js';
import type { HostFacts, ListeningSocket } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { flatMapWithFacts } from '../../model/queries/instances.js';
import { belongsTo, hasExited, listenersOn } from '../../model/queries/sockets.js';

export const hostPorts = check({
  id: 'host.ports',
  title: 'Service ports have no conflicts',
  needs: { facts },
  transient: true,
  disturbedBy: ['restart'],
  explain:
    "Checks that each port that the inventory assigns to a component is free or used by that component's process. Critical if another " +
    'process uses the port: the service cannot start or has moved to another port, and clients reach the wrong process. Warns if a ' +
    'running service listens on none of its ports, which means that it is starting or stuck.',
  judge: ({ facts }, _resolved, placed) => flatMapWithFacts(placed, facts, judgePorts),
});

type Port = PlacedInstance['layout']['ports'][number];

function judgePorts({ instance, layout }: PlacedInstance, host: HostFacts): readonly Finding[] {
  const { component } = instance;
  const target = `${host.host}/${component}`;
  const service = host.services[component];
  const servicePid = service?.pid ?? null;
  const holders = layout.ports.flatMap((port) => {
    const on = listenersOn(port, host);
    return on.some((listener) => belongsTo(listener, service))
      ? []
      : on.filter((listener) => !hasExited(listener)).map((listener) => ({ port, listener }));
  });
  const unmanaged = holders.filter(({ listener }) => listener.pid !== null || listener.uid !== host.uid);
  if (unmanaged.length > 0)
    return unmanaged.map(({ port, listener }) =>
      asRootCause(
        [target],
        crit(
          target,
          port.port,
          `port ${port.port} (${port.name}) is in use by ${describeProcess(listener, host.clockMs)}, which fams-ops did not start`,
          remedy`${askOwner(listener, instance)} about the process, or give ${component} a different port under ${port.inventoryKey ?? (port.metrics ? 'metrics' : 'ports')}: in the inventory.`,
        ),
      ),
    );
  const unidentified = holders.map(({ port }) => String(port.port));
  if (unidentified.length > 0) {
    const fix = remedy`Check ${on(host.host, reads('ss -lntp'))} as user ${host.user}.`;
    return [unknown(target, `cannot identify the process that listens on port ${formatList(unidentified)}`, fix)];
  }
  // A job on standby opens no web UI port, so a closed port is not a problem. Such a job reports its health in its state file.
  const isJob = layout.ports.every(({ webUi = false }) => webUi) && layout.stateFile !== null;
  if (isJob || service?.attemptPid !== undefined) return [ok(target, portsInUse(layout, host).length, 'no other process uses its ports')];
  if (servicePid === null) return [ok(target, 0, 'is not running, and its ports are free')];
  const open = portsInUse(layout, host);
  if (open.every(({ metrics = false }) => metrics)) {
    const fix = remedy`Try again in a minute, or check ${ops.logs(component, host.host)}.`;
    return [warn(target, 0, 'is running, but is not listening on any of its ports yet', fix)];
  }
  return [ok(target, open.length, `listens on ${open.map(({ port, name }) => `${port} (${name})`).join(', ')}`)];
}

const portsInUse = ({ ports }: PlacedInstance['layout'], host: HostFacts): readonly Port[] =>
  ports.filter((port) => listenersOn(port, host).length > 0);

function describeProcess({ pid, command, user, startedSecondsAgo: ago }: ListeningSocket, nowMs: number): string {
  if (pid === null) return `a process of user ${user}`;
  const program = command === null ? '' : ` (${command.replace(/\s+/g, ' ').slice(0, 80)})`;
  const since = ago === undefined ? '' : `, running since ${new Date(nowMs - ago * 1000).toISOString().replace(/\.\d+Z$/, 'Z')}`;
  return `process ${pid} of user ${user}${program}${since}`;
}

/** Only a JVM can be the same service, started by hand. */
function askOwner({ pid, command, user }: ListeningSocket, { component, host }: PlacedInstance['instance']): Remedy {
  if (pid === null || command?.includes('java') !== true) return remedy`Ask ${user}`;
  const start = conditional(ops.start(component, host.name));
  return remedy`If this is a manually started ${component} of this cluster, end it with ${conditional(on(host.name, restarts('kill', String(pid))))}, wait until it has exited, and run ${start}. Otherwise ask ${user}`;
}
