// Renders the pre-start script that waits for a broker's previous ZooKeeper session to expire.
import { quoteShellArg } from '../../errors/shell-quote.js';
import type { Instance, PlannedFile, ResolvedInstances } from '../../model/component.js';
import { fillTemplate, readTemplate } from '../../service-files/formats/templates.js';
import { instanceDirsOf, portOf } from '../../model/queries/instances.js';
import { JIT_C1_ONLY_FLAG, consoleToolJvmFlags } from '../../service-files/jvm.js';
import type { HostDirs } from '../../service-files/paths.js';
import { fileUrl } from '../../service-files/jvm-service.js';
import { zookeeperConnect } from './zookeeper/connect-string.js';

/** How many session timeouts to wait. A restarted ZooKeeper resets all session timers, and checks for expiry only once per tick. */
const TIMEOUT_FACTOR = 2;
const SLACK_S = 30;

/** The zookeeper.session.timeout.ms in the server.properties template. */
const DEFAULT_SESSION_MS = '10000';

export function zkSessionExpiryWaitScript(
  instance: Instance,
  resolved: ResolvedInstances,
  places: HostDirs,
  software: string,
): PlannedFile {
  const { host, id, java } = instance;
  const sessionMs = Number(instance.settings.config['zookeeper.session.timeout.ms'] ?? DEFAULT_SESSION_MS);
  const connect = zookeeperConnect(resolved);
  const flags = [...consoleToolJvmFlags(java), '-Xmx64m', JIT_C1_ONLY_FLAG, `-Dlog4j.configuration=${fileUrl(toolsLog4j(places))}`];
  const text = fillTemplate(readTemplate('kafka/kafka.before'), {
    reason: quoteShellArg(`${places.run}/kafka.waits`),
    address: host.address,
    port: String(portOf(instance, 'broker')),
    id: String(id),
    flags: flags.map(quoteShellArg).join(' '),
    classPath: quoteShellArg(`${software}/libs/*`),
    connect: quoteShellArg(connect),
    members: connect,
    longestSession: String(Math.ceil((TIMEOUT_FACTOR * sessionMs) / 1000) + SLACK_S),
    watermarks: readTemplate('scripts/watermarks.sh'),
    logDirs: instanceDirsOf(instance, 'log.dirs').map(quoteShellArg).join(' '),
  });
  return { path: `${places.bin}/kafka.before`, text, mode: 0o755 };
}

const toolsLog4j = (places: HostDirs): string => `${places.conf}/tools-log4j.properties`;
