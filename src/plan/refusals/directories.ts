// Refuses directories that fams-ops does not manage or that are not where the inventory says (exit 5). The actual locations come from the
// config on disk and the config of the running process. The errors explain how to move the data.
import { firstNonEmptyRefusals, refusal, type AppError } from '../../errors/app-error.js';
import type { ComponentSpec } from '../../model/component.js';
import type { FactsByHost, HostFacts, ClusterInstallDir } from '../../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import type { Action, Stage } from '../../model/plan/action.js';
import { plannerOf } from '../../kafka/index.js';
import { quorumGrowthOf } from '../quorum-growth.js';
import { unmanagedDataRefusals } from './data.js';
import {
  checkNoStartOnEmptyDisk,
  checkIdentityFilesExist,
  swappedDiskRefusals,
  hasIdentityFile,
  dirContainsData,
  instanceTitle,
  dirBelongsToInstance,
  type InstanceWithHostFacts,
} from './identity-files.js';
import { allDamagedFiles } from '../repair/damage.js';
import { quorumChangeRefusals } from './quorum-changes.js';
import { checkBaseDirNotSymlinked, overlappingDirRefusals } from './symlinks.js';
import { deployedConfigsOf, deployedDataDirs } from '../../service-files/deployed-config.js';
import { quoteShellArg } from '../../errors/shell-quote.js';
import { baseDirOf, hostDirsOf } from '../../service-files/paths.js';
import type { Host } from '../../model/cluster.js';
import { conflictsWithAddress } from './address-conflict.js';
import { canMoveReplicas, canReplaceLogDir, retiringLogDirs } from '../log-dirs/retirement.js';
import { checkBrokerCanLoadDirs, checkRetiringDirsEmpty, droppedLogDirAdvice } from './log-dirs.js';

/** @param checked the instances to check; defaults to all */
export function checkInstanceDirs(
  resolved: ResolvedCluster,
  facts: FactsByHost,
  checked: readonly PlacedInstance[] = resolved.placed,
): readonly AppError[] {
  const { specs } = resolved;
  const subjects = (placed: readonly PlacedInstance[]): readonly InstanceWithHostFacts[] =>
    placed.flatMap((placement) => subjectOf(placement, specs, facts));
  const addresses = addressChanges(subjects(resolved.placed));
  const isSafeChange = quorumGrowthOf(resolved, facts) !== null || plannerOf(resolved).keepsVoters(resolved, facts);
  const movedData = (subject: InstanceWithHostFacts): readonly AppError[] =>
    firstNonEmptyRefusals(
      swappedDiskRefusals(subject),
      checkIdentityFilesExist(subject, canReplaceLogDir(subject.placed, subject.facts, resolved)),
      checkNoDataDirDropped(subject, resolved),
      canMoveReplicas(subject.placed, resolved) ? checkBrokerCanLoadDirs(subject) : [],
    );
  return firstNonEmptyRefusals(
    // The home, user and cluster name are the same for all hosts, so one refusal is enough.
    checkHomeDirUnchanged(resolved, facts, checked).slice(0, 1),
    checked.flatMap((placed) => firstNonEmptyRefusals(subjects([placed]).flatMap(movedData), unmanagedDataRefusals(placed, facts))),
    plannerOf(resolved).checkVoterEndpointsUnchanged(resolved),
    subjects(checked)
      .flatMap((subject) => quorumChangeRefusals(subject, addresses, specs, isSafeChange))
      .slice(0, 1),
    checkBaseDirNotSymlinked(resolved.cluster, checked, facts),
    overlappingDirRefusals(resolved.cluster, checked, facts),
  );
}

/** Maps each host's address in its deployed config to its address in the inventory. */
const addressChanges = (subjects: readonly InstanceWithHostFacts[]): ReadonlyMap<string, string> =>
  new Map(
    subjects.flatMap(({ placed: { instance, running, onDisk } }) => {
      const address = (running ?? onDisk)?.address ?? null;
      return address === null ? [] : [[address, instance.host.address] as const];
    }),
  );

/** Checks the instances that `start` and `restart` would start from their deployed config. */
export function checkDirsBeforeStart(resolved: ResolvedCluster, facts: FactsByHost, stages: readonly Stage[]): readonly AppError[] {
  const { placed, specs } = resolved;
  const actions = stages.flatMap((stage) => stage.actions);
  const gets = ({ instance }: PlacedInstance, ...kinds: readonly Action['kind'][]): boolean =>
    actions.some(({ host, component, kind }) => host === instance.host.name && component === instance.component && kinds.includes(kind));
  return placed
    .filter((placement) => gets(placement, 'service-start', 'service-restart'))
    .flatMap((placement) => subjectOf(placement, specs, facts))
    .flatMap((subject) =>
      firstNonEmptyRefusals(
        checkNoStartOnEmptyDisk(subject, canReplaceLogDir(subject.placed, subject.facts, resolved)),
        gets(subject.placed, 'set-aside') ? [] : damagedFileRefusals(subject),
      ),
    );
}

const damagedFileRefusals = ({ placed, facts }: InstanceWithHostFacts): readonly AppError[] =>
  allDamagedFiles(placed, facts).flatMap(({ path, problem }) =>
    refusal('DATA_REFUSED', `${placed.instance.component} on ${facts.host} cannot start: ${path} ${problem}.`, {
      where: { host: facts.host, file: path },
      todo: ['Run "fams-ops provision" to repair the file and start the service.'],
    }),
  );

function subjectOf(placed: PlacedInstance, specs: readonly ComponentSpec[], facts: FactsByHost): readonly InstanceWithHostFacts[] {
  const spec = specs.find(({ name }) => name === placed.instance.component);
  const hostFacts = facts.get(placed.instance.host.name);
  const reader = spec?.deployedConfig ?? null;
  if (spec === undefined || hostFacts === undefined || reader === null) return [];
  // The `check` command resolves instances without host facts, so they lack their deployed config. Read it here.
  return [{ placed: { ...placed, ...deployedConfigsOf(hostFacts, spec, placed.layout) }, spec, reader, facts: hostFacts }];
}

/** Refuses an inventory that no longer lists a data directory of an instance (exit 5). */
function checkNoDataDirDropped(subject: InstanceWithHostFacts, resolved: ResolvedCluster): readonly AppError[] {
  const { placed, facts } = subject;
  const { layout, running, lostDirs = [] } = placed;
  const wanted = layout.dataDirs.map(({ path }) => path);
  const retiring = retiringLogDirs(placed, facts, resolved);
  const dropped = deployedDataDirs(placed).filter((path) => ![...wanted, ...retiring, ...lostDirs].includes(path));
  const notEmpty = checkRetiringDirsEmpty(subject, retiring);
  if (dropped.length === 0 || notEmpty.length > 0) return notEmpty;
  const refuse = (where: string): readonly AppError[] =>
    droppedDirRefusal(subject, dropped, where, droppedLogDirAdvice(subject, dropped, resolved));
  const inUse = dropped.filter((path) => running?.dataDirs.includes(path));
  if (inUse.length > 0) return refuse(`is running with its data in ${inUse.join(', ')}`);
  const withData = dropped.filter(
    (path) =>
      facts.dirs[path]?.kind === 'other' || (hasIdentityFile(facts.dirs[path]) && dirContainsData(layout.dataDirs[0], facts.dirs[path])),
  );
  if (withData.length > 0) return refuse(`has its data in ${withData.join(', ')}`);
  // A directory may leave the inventory if it has an identity file but no data, or if it was moved to one of the new paths.
  const gone = dropped.filter((path) => !dirBelongsToInstance(subject, facts.dirs[path]));
  const arrived = wanted.filter((path) => !deployedDataDirs(placed).includes(path) && dirBelongsToInstance(subject, facts.dirs[path]));
  if (gone.length <= arrived.length) return [];
  return refuse(`had its data in ${gone.join(', ')}, where its identity file is now missing`);
}

function droppedDirRefusal(
  subject: InstanceWithHostFacts,
  dropped: readonly string[],
  where: string,
  advice: readonly string[],
): readonly AppError[] {
  const { placed, reader } = subject;
  const { instance, layout } = placed;
  const { host, component } = instance;
  const wanted = layout.dataDirs.map(({ path }) => path);
  const added = wanted.filter((path) => !deployedDataDirs(placed).includes(path));
  const [from = ''] = dropped;
  const problem = `${instanceTitle(subject)} on ${host.name} ${where}, but the inventory has ${reader.dirsKey}: ${wanted.join(', ')}.`;
  return refusal('DATA_REFUSED', problem, {
    where: { host: host.name, file: from },
    todo: [
      `To leave the data in place, set ${reader.dirsKey}: ${deployedDataDirs(placed).join(',')}.`,
      ...advice,
      ...added
        .slice(0, 1)
        .map(
          (to) =>
            `To move it, run "fams-ops stop ${component} --limit ${host.name}", then "mv ${quoteShellArg(from)} ${quoteShellArg(to)}" on ${host.name} (including fams-ops.json; the old path must no longer exist), then provision.`,
        ),
    ],
  });
}

/** Refuses an inventory whose home, user or cluster name differs from the installation on the host (exit 5). */
function checkHomeDirUnchanged(resolved: ResolvedCluster, facts: FactsByHost, checked: readonly PlacedInstance[]): readonly AppError[] {
  const ownBases = resolved.cluster.hosts.map((host) => baseDirOf(resolved.cluster, host));
  return checked.flatMap((placed) => {
    const { host, component } = placed.instance;
    const hostFacts = facts.get(host.name);
    const others = (hostFacts?.installations ?? []).filter(({ base }) => !ownBases.includes(base));
    if (hostFacts === undefined || others.length === 0) return [];
    const conflicting = others.find((candidate) => candidate.service?.component === component && holdsPorts(candidate, placed, hostFacts));
    if (conflicting !== undefined)
      return homeChangeRefusal(resolved, host, conflicting, `where its ${component} is running on the required ports`);
    const same = others.find(({ base }) => host.connection !== 'local' && base.endsWith(`/.fams-ops/${resolved.cluster.name}`));
    return same !== undefined && hostFacts.dirs[hostDirsOf(resolved.cluster, host).conf]?.kind !== 'dir'
      ? homeChangeRefusal(resolved, host, same, 'and was not found in the configured home')
      : [];
  });
}

/** The pid of another user's socket is not visible, so the uid is compared instead. */
function holdsPorts({ service }: ClusterInstallDir, { layout }: PlacedInstance, facts: HostFacts): boolean {
  return layout.ports.some(({ address, port }) =>
    facts.listeners.some(
      (listener) =>
        listener.port === port &&
        conflictsWithAddress(listener, address, facts) &&
        (listener.pid === null ? listener.uid === service?.uid : listener.pid === service?.pid),
    ),
  );
}

function homeChangeRefusal({ cluster }: ResolvedCluster, host: Host, { base }: ClusterInstallDir, why: string): readonly AppError[] {
  const [, home = '', name = ''] = /^(.*)\/\.fams-ops\/([^/]*)$/.exec(base) ?? [];
  const fixes = [...(name === cluster.name ? [] : [`cluster: ${name}`]), ...(home === host.home ? [] : [`paths: { home: ${home} }`])];
  const problem = `Cluster "${name}" is installed in ${home} on ${host.name}, ${why}; the inventory has "${cluster.name}" in ${host.home}.`;
  return refusal('IDENTITY_REFUSED', problem, {
    where: { host: host.name, file: base },
    todo: [
      `If this is the same cluster, set ${fixes.join(' and ')}, and name its owner in ssh.user or ssh.runAs.`,
      name === cluster.name
        ? `To move its home, run "fams-ops stop" with the old inventory, move ${base}, the software and the data directories to the new home, then provision.`
        : 'A cluster cannot be renamed, because its name is stored in every data directory. If this is a different cluster, give one of them different ports.',
    ],
  });
}
