// Refuses an inventory that no longer lists a data directory of an instance (exit 5).
import { quoteShellArg } from '../../errors/shell-quote.js';
import type { AppError } from '../../errors/app-error.js';
import { hasIdentityFile, dirContainsData, instanceTitle, dirBelongsToInstance, type InstanceWithHostFacts } from './identity-files.js';
import { refusal } from '../../errors/refusal.js';
import { deployedDataDirs } from '../../service-files/deployed-config.js';

export function checkNoDataDirDropped(subject: InstanceWithHostFacts): readonly AppError[] {
  const { placed, facts } = subject;
  const { layout, running } = placed;
  const wanted = layout.dataDirs.map(({ path }) => path);
  const dropped = deployedDataDirs(placed).filter((path) => !wanted.includes(path));
  if (dropped.length === 0) return [];
  const inUse = dropped.filter((path) => running?.dataDirs.includes(path));
  if (inUse.length > 0) return droppedDirRefusal(subject, dropped, `is running with its data in ${inUse.join(', ')}`);
  const withData = dropped.filter(
    (path) =>
      facts.dirs[path]?.kind === 'other' || (hasIdentityFile(facts.dirs[path]) && dirContainsData(layout.dataDirs[0], facts.dirs[path])),
  );
  if (withData.length > 0) return droppedDirRefusal(subject, dropped, `has its data in ${withData.join(', ')}`);
  // A directory may leave the inventory if it has an identity file but no data, or if it was moved to one of the new paths.
  const gone = dropped.filter((path) => !dirBelongsToInstance(subject, facts.dirs[path]));
  const arrived = wanted.filter((path) => !deployedDataDirs(placed).includes(path) && dirBelongsToInstance(subject, facts.dirs[path]));
  if (gone.length <= arrived.length) return [];
  return droppedDirRefusal(subject, dropped, `had its data in ${gone.join(', ')}, where its identity file is now missing`);
}

function droppedDirRefusal(subject: InstanceWithHostFacts, dropped: readonly string[], where: string): readonly AppError[] {
  const { placed, reader } = subject;
  const { instance, layout } = placed;
  const { host, component } = instance;
  const wanted = layout.dataDirs.map(({ path }) => path);
  const added = wanted.filter((path) => !deployedDataDirs(placed).includes(path));
  const [from, to] = [dropped[0] ?? '', added[0] ?? 'NEW'];
  const problem = `${instanceTitle(subject)} on ${host.name} ${where}, but the inventory has ${reader.dirsKey}: ${wanted.join(', ')}.`;
  return refusal('DATA_REFUSED', problem, {
    where: { host: host.name, file: from },
    todo: [
      `To leave the data in place, set ${reader.dirsKey}: ${deployedDataDirs(placed).join(',')}.`,
      `To move it, run "fams-ops stop ${component} --limit ${host.name}", then "mv ${quoteShellArg(from)} ${quoteShellArg(to)}" on ${host.name} (including fams-ops.json; the old path must no longer exist), then provision.`,
    ],
  });
}
