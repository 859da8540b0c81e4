// Refuses directories that fams-ops does not manage or that are not where the inventory says (exit 5). The actual locations come from the
// config on disk and the config of the running process. The errors explain how to move the data.
import type { AppError } from '../../errors/app-error.js';
import type { ComponentSpec } from '../../model/component.js';
import type { FactsByHost } from '../../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import type { Stage } from '../../model/plan/stage.js';
import { findDamagedKraftFiles, plannerOf } from '../../kafka/index.js';
import { quorumGrowthOf } from '../quorum-growth.js';
import { unmanagedDataRefusals } from './data.js';
import { firstNonEmptyRefusals, refusal } from '../../errors/refusal.js';
import { checkNoStartOnEmptyDisk, checkIdentityFilesExist, swappedDiskRefusals, type InstanceWithHostFacts } from './identity-files.js';
import { checkNoDataDirDropped } from './dropped-dirs.js';
import { checkHomeDirUnchanged } from './home-change.js';
import { quorumChangeRefusals } from './quorum-changes.js';
import { checkBaseDirNotSymlinked, overlappingDirRefusals } from './symlinks.js';
import { deployedConfigsOf } from '../../service-files/deployed-config.js';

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
  const isGrowing = quorumGrowthOf(resolved, facts) !== null;
  const movedData = (subject: InstanceWithHostFacts): readonly AppError[] =>
    firstNonEmptyRefusals(swappedDiskRefusals(subject), checkIdentityFilesExist(subject), checkNoDataDirDropped(subject));
  return firstNonEmptyRefusals(
    // The home, user and cluster name are the same for all hosts, so one refusal is enough.
    checkHomeDirUnchanged(resolved, facts, checked).slice(0, 1),
    checked.flatMap((placed) => firstNonEmptyRefusals(subjects([placed]).flatMap(movedData), unmanagedDataRefusals(placed, facts))),
    plannerOf(resolved).checkVoterEndpointsUnchanged(resolved),
    subjects(checked)
      .flatMap((subject) => quorumChangeRefusals(subject, addresses, specs, isGrowing))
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
export function checkDirsBeforeStart(
  { placed, specs }: ResolvedCluster,
  facts: FactsByHost,
  stages: readonly Stage[],
): readonly AppError[] {
  const starts = stages.flatMap(({ actions }) => actions).filter(({ kind }) => kind === 'service-start' || kind === 'service-restart');
  const started = ({ instance }: PlacedInstance): boolean =>
    starts.some(({ host, component }) => host === instance.host.name && component === instance.component);
  return placed
    .filter(started)
    .flatMap((placement) => subjectOf(placement, specs, facts))
    .flatMap((subject) => firstNonEmptyRefusals(checkNoStartOnEmptyDisk(subject), damagedFileRefusals(subject)));
}

const damagedFileRefusals = ({ placed: { instance, layout }, facts }: InstanceWithHostFacts): readonly AppError[] =>
  findDamagedKraftFiles(layout, facts).flatMap(({ path, problem }) =>
    refusal('DATA_REFUSED', `${instance.component} on ${facts.host} cannot start: ${path} ${problem}.`, {
      where: { host: facts.host, file: path },
      todo: ['Run "fams-ops provision" to rewrite the file and start the service.'],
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
