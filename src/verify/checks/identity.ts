import {
  asDrift,
  asRootCause,
  changes,
  CLUSTER_FINDING_TARGET,
  conditional,
  crit,
  ok,
  remedy,
  restarts,
  ops,
  check,
  facts,
} from '../../model/checks/check.js';
import { pluralize } from '../../util/text.js';
import type { Finding } from '../../model/check.js';
import type { DataDir } from '../../model/component.js';
import type { FactsByHost, HostFacts, DataDirIdentity } from '../../model/facts.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { findDamagedKraftFiles } from '../../kafka/index.js';
import { parseJsonObject } from '../../util/json.js';
import { flatMapWithFacts } from '../../model/queries/instances.js';
import { repairRemedy } from './files.js';
import { missingDiskRemedy, unreadableDirRemedy } from '../../model/checks/log-dirs.js';
import { canReplaceLogDir, retiringLogDirs } from '../../plan/log-dirs/retirement.js';
import { checkDataMatchesKafkaVersion } from '../../plan/refusals/generation.js';
import { hasIdentityFile } from '../../plan/refusals/identity-files.js';

export const hostIdentity = check({
  id: 'host.identity',
  title: 'Data directories belong to their instances',
  needs: { facts },
  disturbedBy: ['provision'],
  impact: { crit: 'data-at-risk' },
  explain:
    'A service starts with whatever data it finds, even that of another instance, so fams-ops keeps an identity file (fams-ops.json) ' +
    'in each data directory. The check is critical if that file is missing (the disk may not be mounted), is unreadable or belongs to ' +
    'another instance, because data may have been swapped or lost. It is also critical if data is in a directory that is not in the ' +
    'inventory or, on Kafka 4, if meta.properties or quorum-state is empty or truncated. If the data is that of another Kafka ' +
    'generation than kafka.version specifies, that is the only finding.',
  judge: ({ facts }, resolved, placed) => {
    const [otherGeneration] = checkDataMatchesKafkaVersion(resolved, facts);
    const services = placed.map(({ instance }) => `${instance.host.name}/${instance.component}`);
    if (otherGeneration !== undefined)
      return [asRootCause(services, crit(CLUSTER_FINDING_TARGET, null, otherGeneration.message, otherGeneration.todo.join(' ')))];
    if (isBlank(resolved, facts))
      return [asRootCause(services, crit(CLUSTER_FINDING_TARGET, null, 'no host has this cluster or its data', BLANK_FIX))];
    const findings = flatMapWithFacts(placed, facts, (node, host) => {
      const { instance, layout, running, onDisk } = node;
      const target = `${host.host}/${instance.component}`;
      const deployedDirs = (running ?? onDisk)?.dataDirs ?? [];
      // host.config reports these as a pending change.
      const retiring = retiringLogDirs(node, host, resolved);
      const withDiskRemedy = (path: string, finding: Finding): Finding =>
        deployedDirs.includes(path) &&
        host.dirs[path]?.kind !== 'other' &&
        !hasIdentityFile(host.dirs[path]) &&
        canReplaceLogDir(node, host, resolved)
          ? { ...finding, ...missingDiskRemedy(host.host, path) }
          : finding;
      const unlisted = deployedDirs.filter((path) => !retiring.includes(path) && !layout.dataDirs.some((dir) => dir.path === path));
      return [
        ...layout.dataDirs.map((dir) => {
          const isUsed = deployedDirs.includes(dir.path);
          const finding = withDiskRemedy(dir.path, judgeIdentity(target, dir, host, isUsed));
          return isUsed || deployedDirs.length === 0 ? finding : asDrift(finding);
        }),
        ...unlisted.map((path) => {
          const finding = withDiskRemedy(path, unlistedDirFinding(target, path, host, running !== null));
          return hasIdentityFile(host.dirs[path]) ? asDrift(finding) : finding;
        }),
        ...findDamagedKraftFiles(layout, host).map(({ path, problem }) =>
          crit(target, path, `${host.host}:${path} ${problem}: ${instance.component} cannot start with it`, repairRemedy(resolved, facts)),
        ),
      ].map((finding) => asRootCause(deployedDirs.length === 0 ? servicesLostWith(host, resolved) : [target], finding));
    });
    const bad = findings.filter((finding) => finding.status !== 'ok');
    if (bad.length > 0 || findings.length === 0) return bad;
    return [ok(CLUSTER_FINDING_TARGET, findings.length, `${pluralize(findings.length, 'identity file')} verified`)];
  },
});

/** A host on which something was launched has been provisioned, so it has lost its disk if nothing is left of that. */
function servicesLostWith({ host, services }: HostFacts, { instances, deploymentRecord }: ResolvedCluster): readonly string[] {
  const own = instances.filter((instance) => instance.host.name === host).map(({ component }) => component);
  const wasLaunched = deploymentRecord.deployments.some((one) => one.host === host && one.isCarried !== true);
  return wasLaunched && own.every((component) => services[component]?.state === 'absent') ? own.map((one) => `${host}/${one}`) : [];
}

const BLANK_FIX = remedy`Run ${ops.provision}, which creates an empty cluster. If this one had data, first check that its disks are mounted, and afterwards run ${conditional(changes('fams-ops restore DIR'))} before ${conditional(ops.launch)}.`;

/** A cluster that was never provisioned looks the same as one whose hosts have all lost their disks. */
const isBlank = ({ placed }: ResolvedCluster, facts: FactsByHost): boolean =>
  placed.some(({ layout }) => layout.dataDirs.length > 0) &&
  placed.every(({ instance, layout }) => {
    const host = facts.get(instance.host.name);
    return (
      host?.services[instance.component]?.state === 'absent' && layout.dataDirs.every(({ path }) => host.dirs[path]?.kind === 'absent')
    );
  });

/** Reports a data directory that a service uses, or will use on its next start, but that is not in the inventory. */
const unlistedDirFinding = (target: string, path: string, { host }: HostFacts, isRunning: boolean): Finding =>
  crit(
    target,
    path,
    `${isRunning ? 'is running with' : 'has'} its data in ${host}:${path}, which is not in the inventory`,
    remedy`Restore this directory in the inventory. ${ops.plan} explains how to move the data.`,
  );

function judgeIdentity(target: string, { path, record }: DataDir, host: HostFacts, used: boolean): Finding {
  const dir = host.dirs[path];
  const stored = dir?.kind === 'dir' ? dir.identity : null;
  const where = `${host.host}:${path}`;
  if (dir?.kind === 'other') return crit(target, null, `${where} is ${dir.what}`, unreadableDirRemedy(host, path));
  if (stored === null)
    return crit(
      target,
      null,
      used ? `the identity file is missing from ${where}, which should contain the data of this instance` : `no identity file in ${where}`,
      remedy`Check that ${path} is mounted and contains the right data. ${ops.plan} shows what provisioning would do. If the disk is lost, run ${conditional(restarts('fams-ops replace', host.host))}.`,
    );
  const other = identityMismatch(stored, record);
  if (other === null) return ok(target, record.id, `${path} belongs to this instance`);
  const fix = `Restore the right data in ${path}, or correct the ids in the inventory. Nothing was changed.`;
  return crit(target, record.id, `${where} ${other}`, fix);
}

/** Describes how the identity stored in a data directory differs from the expected one; null if it matches. */
function identityMismatch(text: string, expected: DataDirIdentity): string | null {
  const parsed = parseIdentity(text);
  if (parsed === null) return 'has an invalid identity file';
  const same = parsed.cluster === expected.cluster && parsed.component === expected.component && parsed.id === expected.id;
  const name = (record: Partial<DataDirIdentity>): string =>
    `${String(record.component)} ${String(record.id)} of cluster ${String(record.cluster)}`;
  return same ? null : `belongs to ${name(parsed)}, not to ${name(expected)}`;
}

const parseIdentity = (text: string): Partial<DataDirIdentity> | null => parseJsonObject(text);
