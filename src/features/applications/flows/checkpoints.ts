// Gives backup, restore, failover and groups reset access to the checkpoints of a cluster's applications.
import type { Host } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { LiveCluster } from '../../../model/live.js';
import { applicationComponentOf } from '../../../model/queries/applications.js';
import { isServiceActive } from '../../../service-files/actions.js';
import { baseDirOf } from '../../../service-files/paths.js';
import { sparkGenerationOf } from '../../streaming/index.js';
import { copyCheckpoint } from '../live/checkpoint/download.js';
import { readCheckpoint, readLastStart, type HostAccess } from '../live/checkpoint/read.js';
import { stageCheckpoint } from '../live/checkpoint/upload.js';
import { formatChanges, parseChanges } from '../model/changes.js';
import type { ApplicationCheckpoint, CheckpointSite } from '../model/checkpoint.js';
import { applicationPathsOf, placeRootsOf } from '../model/paths.js';
import { isOnDisk } from '../model/places.js';
import { applicationsOf, sharedStorageOf, usesSpark, type Application } from '../model/settings.js';
import { AFTER_FAILOVER, formatStamp } from '../model/stamp.js';
import { parseApplicationState, textOnHost } from '../model/state.js';
import { stampOn } from '../plan/deployed.js';
import { FORGOTTEN, setRunFiles, type RunFiles } from './checkpoint-files.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { parseQueryReport } from '../model/queries.js';

export interface ObservedHosts {
  readonly resolved: Pick<ResolvedCluster, 'cluster' | 'mirror'>;
  readonly facts: FactsByHost;
  readonly live: Pick<LiveCluster, 'session' | 'signal'>;
}

export const isStandby = ({ resolved }: ObservedHosts): boolean => resolved.mirror?.record?.role === 'standby';

export const checkpointsOf = (observed: ObservedHosts): readonly ApplicationCheckpoint[] =>
  applicationsOf(observed.resolved.cluster).flatMap((application) => checkpointOf(application, observed) ?? []);

function checkpointOf(application: Application, observed: ObservedHosts): ApplicationCheckpoint | undefined {
  const { cluster } = observed.resolved;
  const { facts } = observed;
  const { name } = application;
  const component = applicationComponentOf(name);
  // On a standby, no host has the role.
  const next = cluster.hosts.find(({ roles }) => roles.includes(component)) ?? cluster.hosts.find((host) => host.name === application.host);
  if (next === undefined) return undefined;
  const isWorkingOn = (host: Host): boolean => {
    const service = facts.get(host.name)?.services[component];
    const state = parseApplicationState(textOnHost(facts.get(host.name), applicationPathsOf(name, cluster, host).state) ?? '');
    return isServiceActive(service) && !(state?.pid === (service?.pid ?? service?.attemptPid) && state?.cause === 'checkpoint');
  };
  const current = facts.has(next.name) ? (lastHostOf(name, [next, ...cluster.hosts], observed) ?? next) : next;
  return {
    name,
    mayHaveQueries: usesSpark(application) && sparkGenerationOf(cluster).hasStructuredStreaming,
    isWorking: cluster.hosts.some(isWorkingOn),
    isScheduled: application.everyMs !== null,
    isHostReachable: facts.has(next.name),
    current: siteOf(application, current, observed),
    next: siteOf(application, next, observed),
    markOutdated: async () => {
      for (const host of cluster.hosts.filter((one) => facts.has(one.name))) {
        const stamp = stampOn(host, name, cluster, facts);
        if (stamp !== null)
          await setFilesOn(host, name, { changes: null, checkpoint: formatStamp(stamp.location, AFTER_FAILOVER) }, observed);
      }
    },
  };
}

/** The host with the latest start or request. A lost host returns with its files, and an old inventory still names it. */
function lastHostOf(name: string, hosts: readonly Host[], { resolved: { cluster }, facts }: ObservedHosts): Host | undefined {
  const claims = hosts.flatMap((host) => {
    const paths = applicationPathsOf(name, cluster, host);
    const changes = parseChanges(textOnHost(facts.get(host.name), paths.changes)) ?? [];
    const startedAt = Number(parseQueryReport(textOnHost(facts.get(host.name), paths.queries))?.record['startedAt'] ?? 0);
    const hasClaim = changes.length > 0 || stampOn(host, name, cluster, facts)?.isMoved === false;
    return hasClaim ? [{ host, at: Math.max(startedAt, ...changes.map(({ chosen }) => chosen?.at ?? 0)) }] : [];
  });
  return claims.toSorted((a, b) => b.at - a.at)[0]?.host;
}

async function setFilesOn(host: Host, name: string, files: RunFiles, { resolved, live }: ObservedHosts): Promise<void> {
  const context = { session: live.session(host.name), base: baseDirOf(resolved.cluster, host), bundles: {}, signal: live.signal };
  const done = await setRunFiles(context, applicationComponentOf(name), files);
  if (done.result === 'failed') throw done.error;
}

function siteOf(application: Application, host: Host, observed: ObservedHosts): CheckpointSite {
  const { resolved, facts, live } = observed;
  const { cluster } = resolved;
  const { name } = application;
  const paths = applicationPathsOf(name, cluster, host);
  const roots = placeRootsOf(application, cluster, host);
  const storage = sharedStorageOf(application, cluster);
  const area = {
    dir: isOnDisk(roots.checkpoint) ? roots.checkpoint : paths.localCheckpoint,
    mount: storage?.kind === 'directory' ? storage.directory : '/',
  };
  const access = (): HostAccess => ({ session: live.session(host.name), signal: live.signal });
  return {
    host: host.name,
    location: roots.checkpoint,
    ...(storage?.kind === 's3' && { endpoint: storage.endpoint ?? 'AWS' }),
    chosen: async () => readLastStart(access(), paths.stamp),
    read: async () => readCheckpoint(access(), { paths, roots, address: host.address, isShared: storage !== undefined }),
    copy: (checkpoint, isKnown) => copyCheckpoint(access(), checkpoint, isKnown),
    stage: async (checkpoint, files) => stageCheckpoint(access(), area, checkpoint, files),
    request: async (clusterId, changes) => {
      const isInstall = changes.some(({ kind }) => kind === 'install');
      // With a stamp, the application cannot start without its state if the request gets lost.
      const stamp = stampOn(host, name, cluster, facts) === null && {
        checkpoint: formatStamp(roots.checkpoint, isInstall ? 'none' : undefined),
      };
      await setFilesOn(
        host,
        name,
        { ...(isInstall && { reset: null }), finished: null, ...stamp, changes: formatChanges(clusterId, changes) },
        observed,
      );
      const others = cluster.hosts.filter((other) => other !== host && stampOn(other, name, cluster, facts) !== null);
      if (isInstall) for (const other of others) await setFilesOn(other, name, FORGOTTEN, observed);
    },
  };
}
