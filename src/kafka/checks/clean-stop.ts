import { ok, unknown, warn, remedy, ops, check, facts } from '../../model/checks/check.js';
import { formatList } from '../../util/text.js';
import type { Finding } from '../../model/check.js';
import type { HostFacts, ListeningSocket } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { flatMapWithFacts } from '../../model/queries/instances.js';

export const kafkaCleanStop = check({
  id: 'kafka.clean-stop',
  title: 'Stopped brokers shut down cleanly',
  needs: { facts },
  of: 'kafka',
  failsInOutage: true,
  explain:
    'After a clean shutdown, a broker leaves the file .kafka_cleanshutdown in each log directory. Without that file, the next start ' +
    'recovers every unflushed segment, which takes minutes with a lot of data, and records that were only in memory are fetched from ' +
    'the other replicas. A stopped broker without the file is a warning.',
  judge: ({ facts }, _resolved, placed) => flatMapWithFacts(placed, facts, judgeBroker),
});

const CLEAN_SHUTDOWN_FILE = '.kafka_cleanshutdown';
/** facts.sh lists at most this many entries per directory, dotfiles last, so a truncated list may lack .kafka_cleanshutdown. */
const MAX_DIR_ENTRIES = 2000;

/** The process that listens on one of the broker's ports, probably a broker that was started manually. */
const portOwnerOf = ({ ports }: PlacedInstance['layout'], { listeners }: HostFacts): ListeningSocket | undefined =>
  listeners.find(({ port }) => ports.some((own) => own.port === port));

function judgeBroker({ instance, layout }: PlacedInstance, host: HostFacts): Finding {
  const target = `${host.host}/kafka`;
  const state = host.services[instance.component]?.state;
  if (state === 'running') return ok(target, null, 'is running');
  if (state === 'starting') return ok(target, null, 'is about to be restarted: see the host.service check');
  // If fams-ops did not install this broker, it did not stop the broker and cannot start it.
  const unmanaged = (state ?? 'absent') === 'absent';
  const portOwner = unmanaged ? portOwnerOf(layout, host) : undefined;
  if (portOwner !== undefined) {
    const owner = portOwner.pid === null ? 'a process' : `process ${portOwner.pid}`;
    return ok(target, null, `is not managed by fams-ops: ${owner} of user ${portOwner.user} is using its port`);
  }
  const dirs = layout.dataDirs.flatMap((dataDir) => {
    const dir = host.dirs[dataDir.path];
    return dir?.kind === 'dir' && dataDir.holdsData(dir.entries) ? [{ path: dataDir.path, entries: dir.entries }] : [];
  });
  const unclean = dirs.filter(({ entries }) => !entries.includes(CLEAN_SHUTDOWN_FILE));
  if (unclean.length === 0) return ok(target, 'clean', dirs.length === 0 ? 'has no data yet' : 'shut down cleanly');
  const dirList = formatList(unclean.map(({ path }) => path));
  if (unclean.some(({ entries }) => entries.length >= MAX_DIR_ENTRIES))
    return unknown(
      target,
      `could not check for a clean shutdown: too many entries in ${dirList}`,
      `Check manually whether the directory contains ${CLEAN_SHUTDOWN_FILE}.`,
    );
  const fix = unmanaged
    ? `This broker is not managed by fams-ops. Check its log on ${host.host}, and start it the way it was started before.`
    : remedy`Find out why it exited with ${ops.logs('kafka', host.host)}. Start it with ${ops.start('kafka', host.host)} and allow time for log recovery.`;
  return warn(target, 'unclean', `did not shut down cleanly: no ${CLEAN_SHUTDOWN_FILE} in ${dirList}`, fix);
}
