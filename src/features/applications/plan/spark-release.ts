// What `launch` asks before it gives an application a release of Spark that does not fit its checkpoint or its packages.
import type { Cluster } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import { sparkGenerationOf } from '../../streaming/index.js';
import { programBundlesOf } from '../model/bundles.js';
import { declaredMismatchesOf } from '../model/package-fit.js';
import { applicationPathsOf } from '../model/paths.js';
import { usesSpark } from '../model/settings.js';
import { textOnHost } from '../model/state.js';
import { stampOn, type DeployedApplication } from './deployed.js';

const compare = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });

/** @param text a version's properties */
const releaseIn = (text: string | null, cluster: Cluster): string | undefined =>
  text === null ? undefined : (/^spark=(.+)$/m.exec(text)?.[1] ?? sparkGenerationOf(cluster).impliedRelease);

/**
 * What the host already has was accepted before, and is not asked again.
 * @param ranOnLostHost such a host has taken the record of the checkpoint with it
 */
export function sparkReleaseWarnings(
  deployed: DeployedApplication,
  cluster: Cluster,
  facts: FactsByHost,
  ranOnLostHost: boolean,
): readonly string[] {
  const { application, host, paths } = deployed;
  const { name, program } = application;
  if (!usesSpark(application)) return [];
  const { version } = cluster.software.spark;
  const hasRelease = releaseIn(textOnHost(host, paths.version), cluster) === version;
  const hasCheckpoint = ranOnLostHost || cluster.hosts.some((one) => stampOn(one, name, cluster, facts) !== null);
  const mismatches = hasRelease && hasPackages(deployed) ? [] : declaredMismatchesOf(program.packages, version);
  return [
    ...(hasCheckpoint && !hasRelease ? downgradeWarnings(name, cluster, facts) : []),
    ...mismatches.flatMap(({ problem, fix, mayWork }) => (mayWork ? [] : `application ${name} is likely to fail: ${problem}. ${fix}`)),
  ];
}

function hasPackages({ application, placed: { instance, layout }, host }: DeployedApplication): boolean {
  const { packages } = programBundlesOf(instance.component, application.program, undefined);
  return layout.bundles.some(({ bundle, dir }) => {
    const installed = host?.bundles[dir];
    return bundle.name === packages && installed?.kind === 'ours' && installed.digest === bundle.digest;
  });
}

function downgradeWarnings(name: string, cluster: Cluster, facts: FactsByHost): readonly string[] {
  const { version } = cluster.software.spark;
  const lastRuns = cluster.hosts.flatMap(
    (host) => releaseIn(textOnHost(facts.get(host.name), applicationPathsOf(name, cluster, host).lastRunVersion), cluster) ?? [],
  );
  // An application that was removed, or whose host is lost, may have run on any release that the cluster has had.
  const installed = [...facts.values()].flatMap(({ previousSoftware = [] }) =>
    previousSoftware.flatMap(({ dir }) => /\/spark-([\d.]+)$/.exec(dir)?.[1] ?? []),
  );
  const newest = (lastRuns.length > 0 ? lastRuns : installed).toSorted(compare).at(-1);
  if (newest === undefined || compare(newest, version) <= 0) return [];
  return [
    `application ${name} ${lastRuns.length > 0 ? 'has' : 'may have'} a checkpoint of Spark ${newest}, which the older Spark ${version} may be unable to read. ` +
      `Run "fams-ops backup DIR" first. If it then fails, return to spark.version: ${newest}, or delete its state with "fams-ops applications reset ${name}"`,
  ];
}
