// Refuses data directories whose identity file is missing or belongs to another instance (exit 5).
import { quoteShellArg } from '../../errors/shell-quote.js';
import { refusal, type AppError } from '../../errors/app-error.js';
import type { ComponentSpec, DataDir, DeployedConfigReader } from '../../model/component.js';
import type { DirFacts, HostFacts, DataDirIdentity } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { parseIdentityRecord } from '../resolve/ids.js';
import { deployedDataDirs } from '../../service-files/deployed-config.js';
import { failedDiskRemedy } from '../../model/checks/log-dirs.js';

export interface InstanceWithHostFacts {
  readonly placed: PlacedInstance;
  readonly spec: ComponentSpec;
  readonly reader: DeployedConfigReader;
  readonly facts: HostFacts;
}

/** Id of the running process, or else the id in the deployed config; null if neither has one. */
const deployedId = ({ placed: { running, onDisk } }: InstanceWithHostFacts): number | null => running?.id ?? onDisk?.id ?? null;

/** The node id that the instance's data belongs to. Usable before the identity files have been validated. */
function idOf(subject: InstanceWithHostFacts): number {
  const { placed, facts } = subject;
  const paths = [...placed.layout.dataDirs.map(({ path }) => path), ...deployedDataDirs(placed)];
  const records = paths.flatMap((path) => identityIn(subject, facts.dirs[path]) ?? []);
  return deployedId(subject) ?? records[0]?.id ?? placed.instance.id;
}

export const instanceTitle = (subject: InstanceWithHostFacts): string => `${subject.spec.title} ${idOf(subject)}`;

/** Identity record of a directory, if it is for this cluster and component. */
function identityIn({ placed: { layout } }: InstanceWithHostFacts, dir: DirFacts | undefined): DataDirIdentity | null {
  const expected = layout.dataDirs[0]?.record;
  const record = dir?.kind === 'dir' && dir.identity !== null ? parseIdentityRecord(dir.identity) : null;
  return record?.cluster === expected?.cluster && record?.component === expected?.component ? record : null;
}

export function dirBelongsToInstance(subject: InstanceWithHostFacts, dir: DirFacts | undefined): boolean {
  const record = identityIn(subject, dir);
  return record !== null && [null, record.id].includes(deployedId(subject));
}

/** Refuses a directory that contains the data of a different instance than the one that ran on this host. */
export function swappedDiskRefusals(subject: InstanceWithHostFacts): readonly AppError[] {
  const { placed, spec, facts } = subject;
  const id = deployedId(subject);
  const { host } = placed.instance;
  return placed.layout.dataDirs.flatMap(({ path }) => {
    const record = identityIn(subject, facts.dirs[path]);
    if (record === null || id === null || record.id === id) return [];
    const problem = `${path} on ${host.name} contains the data of ${spec.title} ${record.id}, but this host ran ${spec.title} ${id}.`;
    return refusal('IDENTITY_REFUSED', problem, {
      where: { host: host.name, file: `${path}/fams-ops.json` },
      todo: [`Reattach the disk of ${spec.title} ${id} to ${host.name}, and return the other disk to its own host.`],
    });
  });
}

export const hasIdentityFile = (dir: DirFacts | undefined): boolean => dir?.kind === 'dir' && dir.identity !== null;
export const dirContainsData = (data: DataDir | undefined, dir: DirFacts | undefined): boolean =>
  dir?.kind === 'dir' && data?.holdsData(dir.entries) === true;

/** Data directories that should have an identity file but do not: the deployed config lists them, or another data directory has data. */
function dirsMissingIdentity({ placed, facts }: Pick<InstanceWithHostFacts, 'placed' | 'facts'>): readonly string[] {
  const { layout } = placed;
  const wanted = layout.dataDirs.map(({ path }) => path);
  const former = deployedDataDirs(placed);
  if (former.length > 0) return withoutIdentity(wanted, facts).filter((path) => former.includes(path));
  // Without a deployed config, an empty directory may be new or an unmounted disk. Assume the latter if another directory has data.
  const data = layout.dataDirs.some((dir) => hasIdentityFile(facts.dirs[dir.path]) && dirContainsData(dir, facts.dirs[dir.path]));
  return data ? withoutIdentity(wanted, facts) : [];
}

/** Skips unreadable paths, which are refused elsewhere. */
const withoutIdentity = (paths: readonly string[], { dirs }: HostFacts): readonly string[] =>
  paths.filter((path) => dirs[path] !== undefined && dirs[path].kind !== 'other' && !hasIdentityFile(dirs[path]));

/** @param isReplaceable whether `replace` can give up a single data directory of this instance */
export const checkIdentityFilesExist = (subject: InstanceWithHostFacts, isReplaceable: boolean): readonly AppError[] =>
  dirsMissingIdentity(subject)
    .filter((path) => subject.placed.lostDirs?.includes(path) !== true)
    .flatMap((path) => missingIdentityRefusal(subject, path, isReplaceable));

/** Refuses to start a service if a data directory in its deployed config has no identity file, regardless of the inventory. */
export const checkNoStartOnEmptyDisk = (subject: InstanceWithHostFacts, isReplaceable: boolean): readonly AppError[] =>
  withoutIdentity(subject.placed.onDisk?.dataDirs ?? [], subject.facts).flatMap((path) =>
    missingIdentityRefusal(subject, path, isReplaceable),
  );

function missingIdentityRefusal(subject: InstanceWithHostFacts, path: string, isReplaceable: boolean): readonly AppError[] {
  const { placed, facts } = subject;
  const { host } = placed.instance;
  const dir = facts.dirs[path];
  const state =
    dir?.kind === 'dir' ? (dir.entries.length === 0 ? 'The directory is empty' : 'The directory exists') : 'The directory does not exist';
  const [first] = placed.layout.dataDirs;
  const commands = first === undefined || isReplaceable ? [] : [startEmptyCommand(path, { ...first.record, id: idOf(subject) })];
  const problem = `Data directory ${path} of ${instanceTitle(subject)} on ${host.name} has lost its identity file fams-ops.json. ${state}.`;
  return refusal('DATA_REFUSED', problem, {
    where: { host: host.name, file: path },
    todo: [
      `Check that its disk is mounted (on ${host.name}: findmnt -T ${quoteShellArg(path)}). Mount it, then run the same command again.`,
      'If "fams-ops destroy --data" was interrupted, run it again to resume.',
      ...(isReplaceable ? [failedDiskRemedy(host.name).fix] : []),
      ...commands.map(
        (command) =>
          `Only if the data is permanently lost, "fams-ops provision" can start with an empty directory. To allow that, run on ${host.name}: ${command}`,
      ),
    ],
  });
}

/** Shell command with which the user confirms that a directory may start empty. */
const startEmptyCommand = (path: string, record: DataDirIdentity): string =>
  `mkdir -p ${quoteShellArg(path)} && echo ${quoteShellArg(recordText(record))} >${quoteShellArg(`${path}/fams-ops.json`)}`;

const recordText = ({ schemaVersion, cluster, component, id }: DataDirIdentity): string =>
  JSON.stringify({ schemaVersion, cluster, component, id });
