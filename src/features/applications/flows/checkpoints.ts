// Gives backup, restore, failover and groups reset access to the checkpoints of a cluster's applications.
import { formatPropertyLines } from '../../../service-files/formats/properties.js';
import { AppError, toAppError } from '../../../errors/app-error.js';
import type { Host } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { LiveCluster } from '../../../model/live.js';
import { applicationComponentOf } from '../../../model/queries/applications.js';
import { majorityOf, quorumMembersOf } from '../../../model/queries/instances.js';
import { isServiceActive } from '../../../service-files/actions.js';
import { baseDirOf } from '../../../service-files/paths.js';
import { sparkGenerationOf } from '../../streaming/index.js';
import { copyCheckpoint } from '../live/checkpoint/download.js';
import { copyProgramFiles, installProgramFiles, listProgramFiles, stageProgramFiles } from '../live/checkpoint/program-files.js';
import { readActivity, readCheckpoint, readLastStart, type HostAccess } from '../live/checkpoint/read.js';
import { stageCheckpoint } from '../live/checkpoint/upload.js';
import { formatChanges, parseChanges } from '../model/changes.js';
import { checkpointIdOf, type ApplicationCheckpoint, type CheckpointSite } from '../model/checkpoint.js';
import { failoversOf, formatFailovers } from '../model/failovers.js';
import { applicationPathsOf, placeRootsOf } from '../model/paths.js';
import { isOnDisk, locationOf } from '../model/places.js';
import { groupAccessOf } from '../model/program-groups.js';
import type { PlainProgram, ProgramSite } from '../model/program-state.js';
import { applicationsOf, hasInstances, hostsOf, sharedStorageOf, usesSpark, type Application } from '../model/settings.js';
import { AFTER_FAILOVER, formatStamp } from '../model/stamp.js';
import { parseApplicationState, textOnHost } from '../model/state.js';
import { stampOn } from '../plan/deployed.js';
import { FORGOTTEN, setRunFiles, type RunFiles } from './checkpoint-files.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { parseQueryReport } from '../model/queries.js';

export interface ObservedHosts {
  readonly resolved: Pick<ResolvedCluster, 'cluster' | 'mirror' | 'instances' | 'placed' | 'specs' | 'deploymentRecord'>;
  readonly facts: FactsByHost;
  readonly live: Pick<LiveCluster, 'session' | 'signal'>;
}

export const isStandby = ({ resolved }: ObservedHosts): boolean => resolved.mirror?.record?.role === 'standby';

export const checkpointsOf = (observed: ObservedHosts): readonly ApplicationCheckpoint[] =>
  applicationsOf(observed.resolved.cluster).flatMap((application) => {
    const failovers = { count: failoversOf(application.name, observed.resolved.cluster, observed.facts) };
    return hostsOf(application).flatMap((_, index) => checkpointOf({ application, observed, failovers }, index) ?? []);
  });

function checkpointOf({ application, observed, failovers }: Omit<Subject, 'hosts'>, index: number): ApplicationCheckpoint | undefined {
  const { cluster } = observed.resolved;
  const { facts } = observed;
  const { name } = application;
  const component = applicationComponentOf(name);
  // On a standby, no host has the role.
  const declared = cluster.hosts.find((host) => host.name === hostsOf(application)[index]);
  const next = hasInstances(application) ? declared : (cluster.hosts.find(({ roles }) => roles.includes(component)) ?? declared);
  if (next === undefined) return undefined;
  // The state of a single instance may be on any host.
  const hosts = hasInstances(application) ? [next] : cluster.hosts;
  const isWorkingOn = (host: Host): boolean => {
    const service = facts.get(host.name)?.services[component];
    const state = parseApplicationState(textOnHost(facts.get(host.name), applicationPathsOf(name, cluster, host).state) ?? '');
    return isServiceActive(service) && !(state?.pid === (service?.pid ?? service?.attemptPid) && state?.cause === 'checkpoint');
  };
  const current = facts.has(next.name) ? (lastHostOf(name, [next, ...hosts], observed) ?? next) : next;
  const subject = { application, hosts, observed, failovers };
  return {
    name,
    id: checkpointIdOf(name, index),
    program: usesSpark(application) ? null : programOf(subject, current, next),
    isCache: application.state === 'cache',
    mayHaveQueries: usesSpark(application) && sparkGenerationOf(cluster).hasStructuredStreaming,
    isWorking: hosts.some(isWorkingOn),
    isScheduled: application.everyMs !== null,
    isHostReachable: facts.has(next.name),
    current: siteOf(subject, current),
    next: siteOf(subject, next),
    markOutdated: async () => {
      for (const host of hosts.filter((one) => facts.has(one.name))) {
        const stamp = stampOn(host, name, cluster, facts);
        if (stamp !== null)
          await setFilesOn(host, name, { changes: null, checkpoint: formatStamp(stamp.location, AFTER_FAILOVER) }, observed);
      }
      return hosts.every((host) => facts.has(host.name));
    },
    countFailover: () => countFailover(subject),
  };
}

interface Subject {
  readonly application: Application;
  /** Those that may have a copy of this state. */
  readonly hosts: readonly Host[];
  readonly observed: ObservedHosts;
  /** Follows `countFailover`, so that the requests of the same failover are valid. */
  readonly failovers: { count: number };
}

async function countFailover({ application: { name }, observed, failovers }: Subject): Promise<void> {
  const { resolved, facts } = observed;
  failovers.count += 1;
  const hosts = resolved.cluster.hosts.filter((host) => facts.has(host.name));
  const files = { failovers: formatFailovers(failovers.count) };
  const errors = await Promise.all(hosts.map((host) => setFilesOn(host, name, files, observed).catch(toAppError)));
  const members = quorumMembersOf(resolved);
  const written = members.filter(({ instance }) => hosts.some((host, i) => host.name === instance.host.name && errors[i] === undefined));
  if (written.length < majorityOf(members.length))
    throw new AppError('NOT_READY', `Too few hosts of ${resolved.cluster.name} could record that the checkpoint of ${name} is outdated.`, {
      todo: [...errors.flatMap((error) => error?.message ?? []), "Run the same command again once most of the controllers' hosts respond."],
    });
}

/** The host with the latest start or request. A lost host returns with its files, and an old inventory still names it. */
function lastHostOf(name: string, hosts: readonly Host[], { resolved: { cluster }, facts }: ObservedHosts): Host | undefined {
  const claims = hosts.flatMap((host) => {
    const paths = applicationPathsOf(name, cluster, host);
    const changes = parseChanges(textOnHost(facts.get(host.name), paths.changes), failoversOf(name, cluster, facts)) ?? [];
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

async function forgetOnOtherHosts(host: Host, { application: { name }, hosts, observed }: Subject): Promise<void> {
  const { cluster } = observed.resolved;
  for (const other of hosts.filter((one) => one !== host && stampOn(one, name, cluster, observed.facts) !== null))
    await setFilesOn(other, name, FORGOTTEN, observed);
}

function programOf(subject: Subject, current: Host, next: Host): PlainProgram {
  const { application, observed } = subject;
  const { cluster } = observed.resolved;
  const paths = applicationPathsOf(application.name, cluster, current);
  const state = parseApplicationState(textOnHost(observed.facts.get(current.name), paths.state) ?? '');
  return {
    hasWritten: stampOn(current, application.name, cluster, observed.facts) !== null || state?.written?.work !== undefined,
    besideCode: state?.written?.code,
    elsewhere: state?.written?.elsewhere,
    access: groupAccessOf(application, cluster, current, observed.facts),
    current: programSiteOf(subject, current),
    next: programSiteOf(subject, next),
  };
}

function programSiteOf(subject: Subject, host: Host): ProgramSite {
  const {
    application: { name },
    observed,
    failovers,
  } = subject;
  const { resolved, live } = observed;
  const paths = applicationPathsOf(name, resolved.cluster, host);
  const access = (): HostAccess => ({ session: live.session(host.name), signal: live.signal });
  const stampOf = (start: string | undefined): string => formatStamp(paths.localCheckpoint, start);
  return {
    list: async () => listProgramFiles(access(), paths),
    copy: (...request) => copyProgramFiles(access(), paths, request),
    stage: async (parts) => stageProgramFiles(access(), paths, parts),
    hold: (start) => setFilesOn(host, name, { checkpoint: stampOf(start) }, observed),
    install: async ({ hasState, elsewhere }) => {
      await setFilesOn(host, name, { reset: null, finished: null }, observed);
      // Without a cluster id or a start, the launcher accepts the record on this host.
      const record = { format: '1', failovers: String(failovers.count), ...(elsewhere !== undefined && { fileElsewhere: elsewhere }) };
      await installProgramFiles(access(), paths, `${formatPropertyLines(Object.entries(record))}\n`);
      await setFilesOn(host, name, { checkpoint: hasState ? stampOf(undefined) : null }, observed);
      await forgetOnOtherHosts(host, subject);
    },
  };
}

function siteOf(subject: Subject, host: Host): CheckpointSite {
  const { application, observed, failovers } = subject;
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
    isShared: storage !== undefined,
    locationOf: (place) => locationOf(place, roots),
    activityAt: async (checkpoint) => readActivity(access(), { ...roots, checkpoint }),
    chosen: async () => readLastStart(access(), paths.stamp),
    read: async () =>
      readCheckpoint(access(), { paths, roots, address: host.address, isShared: storage !== undefined, failovers: failovers.count }),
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
        { ...(isInstall && { reset: null }), finished: null, ...stamp, changes: formatChanges(clusterId, changes, failovers.count) },
        observed,
      );
      if (isInstall) await forgetOnOtherHosts(host, subject);
    },
  };
}
