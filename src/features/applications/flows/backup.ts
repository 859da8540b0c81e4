// The applications' part in `backup`: which checkpoints it saves, and what it says of the others.
import type { CheckpointBackup, CheckpointSource, GroupReader } from '../../backup/flows/participants.js';
import { AppError } from '../../../errors/app-error.js';
import { applicationNameOf, isApplication } from '../../../model/queries/applications.js';
import { isSelected, type TopicSelection } from '../../../model/queries/topic-patterns.js';
import { afterMoves } from '../model/changes.js';
import type { ApplicationCheckpoint, CheckpointCopy } from '../model/checkpoint.js';
import { EARLIER_LAUNCHER, ONLY_STRUCTURED_QUERIES } from '../model/consequences.js';
import { applicationPathsOf } from '../model/paths.js';
import { isOnDisk } from '../model/places.js';
import { offsetsIn, recordedQueriesOf } from '../model/queries.js';
import { applicationsOf, hasInstances, usesSpark } from '../model/settings.js';
import { parseApplicationState, textOnHost, writtenBesidesCheckpoints } from '../model/state.js';
import { describeUncovered, lostCheckpointError, skipped } from './backup/outcomes.js';
import { planProgramBackup } from './backup/program.js';
import { checkpointsOf, isStandby, type ObservedHosts } from './checkpoints.js';
import { clusterOfInstalled, installedApplicationsOf } from '../plan/installed.js';
import { applicationOfPrincipal, certificateNameOf } from '../model/principals.js';
import { hasLauncherOffsets } from './group-owner.js';
import type { KafkaAdmin } from '../../../model/kafka-admin.js';

/** The inventory may be an old one, so the hosts decide which applications there are, and where their checkpoints are. */
export function checkpointSourcesOf(observed: ObservedHosts, kafka: GroupReader): readonly CheckpointSource[] {
  const { resolved, facts } = observed;
  const { cluster } = resolved;
  const declared = checkpointsOf(observed);
  const sourceOf = (one: ApplicationCheckpoint): CheckpointSource => withWrittenFiles(checkpointSourceOf(one, kafka), one, observed);
  const sources = new Map(declared.map((one) => [one.id, sourceOf(one)]));
  const all = installedApplicationsOf(cluster, facts, resolved.deploymentRecord);
  for (const installed of all) {
    const { name, host } = installed.application;
    const site = declared.find((one) => one.name === name)?.current;
    // While its own host cannot be read, a copy on another one may be outdated.
    if (site !== undefined && ((!facts.has(site.host) && !hasInstances(installed.application)) || !installed.hasSettings)) continue;
    const others = applicationsOf(cluster).filter((other) => other.name !== name);
    const asInstalled = { ...clusterOfInstalled(installed, cluster), applications: [installed.application, ...others] };
    const own = checkpointsOf({ ...observed, resolved: { ...resolved, cluster: asInstalled } }).filter((one) => one.name === name);
    for (const one of declared.filter((other) => other.name === name)) sources.delete(one.id);
    if (own.length > 0 && installed.hasSettings) for (const one of own) sources.set(one.id, sourceOf(one));
    else sources.set(name, unreadable(name, `This inventory lacks it, and its settings on ${host} cannot be read`));
  }
  // Without a source, the checkpoint of an application whose host has lost its files would expire like that of a removed one.
  for (const { component, host, isCarried } of resolved.deploymentRecord.deployments) {
    const name = applicationNameOf(component);
    if (isApplication(component) && !sources.has(name) && isCarried !== true)
      sources.set(name, unreadable(name, `It was launched on ${host}, and neither this inventory nor a host has it`));
  }
  return isStandby(observed) ? [...sources.keys()].map(onStandby) : [...sources.values()];
}

/** A restored checkpoint continues in an empty table if the table was lost with the host. */
function withWrittenFiles(
  source: CheckpointSource,
  { name: application, program, isCache }: ApplicationCheckpoint,
  { resolved: { cluster }, facts }: ObservedHosts,
): CheckpointSource {
  // The first instance reports for all.
  if (isCache || source.application !== application) return source;
  const unsaved = cluster.hosts.flatMap((host) => {
    const { state, work } = applicationPathsOf(application, cluster, host);
    const written = writtenBesidesCheckpoints(parseApplicationState(textOnHost(facts.get(host.name), state) ?? ''), work);
    if (program !== null)
      return Object.entries({ 'beside its code': written?.code, 'outside its directories': written?.elsewhere }).flatMap(
        ([where, names]) =>
          names === undefined
            ? []
            : `The files that application ${application} has written ${where} on ${host.name} are not saved: ${names}. Move them to FAMS_OPS_CHECKPOINT and have it write there, or set "state: cache".`,
      );
    const names = [written?.work, written?.code].flatMap((one) => one ?? []).join(', ');
    return names === ''
      ? []
      : `Apart from Spark's checkpoints, the files that application ${application} has written on ${host.name} are not saved: ${names}.`;
  });
  return {
    application,
    plan: async (selection) => {
      const planned = await source.plan(selection);
      const { notes, missing = [] } = planned;
      return { ...planned, ...(program === null ? { notes: [...notes, ...unsaved] } : { missing: [...missing, ...unsaved] }) };
    },
  };
}

/** The ACLs tell of an application on a host that the inventory lacks, and its consumer group whether it has a structured query. */
export async function findUnsavedCheckpoints({ cluster }: ObservedHosts['resolved'], admin: KafkaAdmin): Promise<readonly string[]> {
  const { managedUsers = [] } = (await admin.users?.read()) ?? {};
  const problems: string[] = [];
  for (const principal of managedUsers) {
    const name = applicationOfPrincipal(principal);
    if (name === undefined || cluster.hosts.some((host) => principal.endsWith(certificateNameOf(name, host)))) continue;
    const declared = applicationsOf(cluster).find((one) => one.name === name);
    const mayHaveFiles = declared === undefined || (!usesSpark(declared) && declared.state !== 'cache');
    if (mayHaveFiles || (await hasLauncherOffsets(name, { admin })))
      problems.push(
        `The checkpoint of application ${name} is not saved, because it was last launched on a host that this inventory lacks.`,
      );
  }
  return problems;
}

const onStandby = (application: string): CheckpointSource => ({
  application,
  plan: () => Promise.resolve(skipped(`The checkpoint of application ${application} is not saved, because this cluster is the standby.`)),
});

const unreadable = (application: string, reason: string): CheckpointSource => ({
  application,
  plan: () => Promise.reject(new AppError('NOT_READY', `${reason}. Update the inventory.`, { todo: [] })),
});

export const checkpointSourceOf = (application: ApplicationCheckpoint, kafka: GroupReader): CheckpointSource => ({
  application: application.id,
  plan: async (selection) => {
    const { program, isCache, mayHaveQueries } = application;
    if (isCache && !mayHaveQueries) return skipped();
    return program === null ? planBackup(application, selection) : planProgramBackup(application, program, selection, kafka);
  },
});

async function planBackup(
  { name, mayHaveQueries, isCache, current }: ApplicationCheckpoint,
  selection: TopicSelection,
): Promise<CheckpointBackup> {
  const unsupported = {
    ...skipped(),
    missing: [
      `The state of application ${name} in ${current.location} is not saved: ${ONLY_STRUCTURED_QUERIES}. If it can do without that state, set "state: cache".`,
    ],
  };
  const stored = await current.read();
  const { queries, lost, hasRun, isOutdated, record } = stored;
  if (!mayHaveQueries) return hasRun ? unsupported : skipped();
  if (stored.isOfEarlierLauncher && queries.length === 0 && lost.length === 0)
    return skipped(`The checkpoint of application ${name} is not saved: ${EARLIER_LAUNCHER}.`);
  if (!hasRun && (isOutdated || queries.length === 0)) return skipped();
  if (isOutdated || lost.length > 0 || Object.keys(record).length === 0)
    throw lostCheckpointError(lost[0] ?? current.location, current.host);
  if (queries.length === 0) return isCache || recordedQueriesOf(record).length > 0 ? skipped() : unsupported;
  if (selection.topics.length > 0 && !queries.some(({ topicIds }) => Object.keys(topicIds).some((topic) => isSelected(topic, selection))))
    return skipped(`The checkpoint of application ${name} is not saved, because it reads none of the selected topics.`);
  let copy: CheckpointCopy | undefined;
  return {
    read: (isKnown) => (copy = current.copy(stored, isKnown)),
    notes: [
      ...(!stored.isOfEarlierLauncher || stored.install !== null
        ? []
        : [`Only the checkpoints of application ${name} in ${current.location} are saved: ${EARLIER_LAUNCHER}.`]),
      ...queries
        .filter(({ location }) => !isOnDisk(location))
        .map(({ location }) => `The backup has only the position of application ${name}; its state stays in ${location}.`),
    ],
    uncoveredBy: (copies) => {
      const offsets = afterMoves(copy?.description() ?? stored).flatMap(({ positions, topicIds }) =>
        offsetsIn(positions).map((one) => ({ ...one, topicId: topicIds[one.topic] })),
      );
      return describeUncovered(name, offsets, copies);
    },
  };
}
