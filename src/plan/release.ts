// Tracks which fams-ops release wrote a host's files, so that an older release does not silently revert them.
import gt from 'semver/functions/gt.js';
import valid from 'semver/functions/valid.js';
import { formatList } from '../util/text.js';
import { baseDirOf } from '../service-files/paths.js';
import { AppError } from '../errors/app-error.js';
import type { Cluster, Host, HostName } from '../model/cluster.js';
import type { FactsByHost } from '../model/facts.js';
import type { RiskName, Stage } from '../model/plan/action.js';

/** Path of the file with the fams-ops version. It is in conf/ so that the `destroy` of any release, even an older one, deletes it. */
export const famsOpsVersionPath = (cluster: Cluster, host: Host): string => `${baseDirOf(cluster, host)}/conf/release`;

/** The fams-ops version that wrote the host's files; null if the version file is missing or unreadable. */
export function famsOpsVersionOnHost(host: Host, cluster: Cluster, facts: FactsByHost): string | null {
  const file = facts.get(host.name)?.files[famsOpsVersionPath(cluster, host)];
  return file?.kind === 'file' ? valid(file.text?.trim()) : null;
}

/** The newest release that wrote a host's files, if it is later than `version`. */
export function newerFamsOpsRelease(
  version: string,
  cluster: Cluster,
  facts: FactsByHost,
): { readonly host: HostName; readonly release: string } | undefined {
  if (valid(version) === null) return undefined;
  const newer = cluster.hosts.flatMap((host) => {
    const release = famsOpsVersionOnHost(host, cluster, facts);
    return release !== null && gt(release, version) ? [{ host: host.name, release }] : [];
  });
  return newer.toSorted((a, b) => (gt(a.release, b.release) ? -1 : 1))[0];
}

/** @returns a refusal if a newer release wrote the files of any host, unless `--allow older-release` was given */
export function famsOpsDowngradeRefusal(
  version: string,
  cluster: Cluster,
  facts: FactsByHost,
  allow: readonly RiskName[],
): AppError | null {
  const newest = newerFamsOpsRelease(version, cluster, facts);
  if (newest === undefined || allow.includes('older-release')) return null;
  const { host, release } = newest;
  const problem = `The files on ${host} were written by fams-ops ${release}, which is newer than this version (${version}). Nothing was changed.`;
  return new AppError('RISK_REFUSED', problem, {
    where: { host },
    todo: [`Use fams-ops ${release} or later.`, 'To continue with this version anyway, add --allow older-release.'],
  });
}

/** @returns a note if the plan updates files written by an earlier release, because the diffs would otherwise look like manual edits */
export function famsOpsUpgradeNotes(version: string, cluster: Cluster, facts: FactsByHost, stages: readonly Stage[]): readonly string[] {
  const changed = new Set(stages.flatMap(({ actions }) => actions.flatMap(({ diff, host }) => (diff === undefined ? [] : [host]))));
  const hosts = cluster.hosts.filter((host) => {
    const release = famsOpsVersionOnHost(host, cluster, facts);
    return changed.has(host.name) && (release === null || gt(version, release));
  });
  if (hosts.length === 0 || valid(version) === null) return [];
  return [
    `The files on ${formatList(hosts.map(({ name }) => name))} were written by an earlier fams-ops release. Version ${version} updates some of them.`,
  ];
}
