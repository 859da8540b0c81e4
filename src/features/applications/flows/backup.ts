// The applications' part in `backup`: which checkpoints it saves, and what it says of the others.
import type { CheckpointBackup, CheckpointSource } from '../../backup/flows/participants.js';
import type { TopicCopy } from '../../backup/model/manifest.js';
import { AppError } from '../../../errors/app-error.js';
import { isSelected, type TopicSelection } from '../../../model/queries/topic-patterns.js';
import { formatList } from '../../../util/text.js';
import { afterMoves } from '../model/changes.js';
import type { ApplicationCheckpoint, CheckpointCopy, CheckpointDescription } from '../model/checkpoint.js';
import { EARLIER_LAUNCHER, ONLY_STRUCTURED_QUERIES } from '../model/consequences.js';
import { applicationPathsOf } from '../model/paths.js';
import { isOnDisk } from '../model/places.js';
import { offsetsIn } from '../model/queries.js';
import { parseApplicationState, textOnHost, writtenBesidesCheckpoints } from '../model/state.js';
import { checkpointsOf, isStandby, type ObservedHosts } from './checkpoints.js';
import { clusterOfInstalled, installedApplicationsOf } from '../plan/installed.js';
import { applicationOfPrincipal, certificateNameOf } from '../model/principals.js';
import { hasLauncherOffsets } from './group-owner.js';
import type { KafkaAdmin } from '../../../model/kafka-admin.js';

const skipped = (...notes: readonly string[]): CheckpointBackup => ({ read: null, notes, uncoveredBy: () => null });

/** The inventory may be an old one, so the hosts decide which applications there are, and where their checkpoints are. */
export function checkpointSourcesOf(observed: ObservedHosts): readonly CheckpointSource[] {
  const { resolved, facts } = observed;
  const { cluster } = resolved;
  const declared = checkpointsOf(observed);
  const sources = new Map(declared.map((one) => [one.name, checkpointSourceOf(one)]));
  const all = installedApplicationsOf(cluster, facts);
  for (const installed of all) {
    const { name, host } = installed.application;
    const site = declared.find((one) => one.name === name)?.current;
    // While its own host cannot be read, a copy on another one may be outdated.
    if (site !== undefined && (!facts.has(site.host) || !installed.hasSettings)) continue;
    const [checkpoint] = checkpointsOf({ ...observed, resolved: { ...resolved, cluster: clusterOfInstalled(installed, cluster) } });
    sources.set(
      name,
      checkpoint !== undefined && installed.hasSettings
        ? checkpointSourceOf(checkpoint)
        : unreadable(name, `This inventory lacks it, and its settings on ${host} cannot be read`),
    );
  }
  return isStandby(observed)
    ? [...sources.keys()].map(onStandby)
    : [...sources.values()].map((source) => withWrittenFiles(source, observed));
}

/** A restored checkpoint continues in an empty table if the table was lost with the host. */
function withWrittenFiles(source: CheckpointSource, { resolved: { cluster }, facts }: ObservedHosts): CheckpointSource {
  const { application } = source;
  const notes = cluster.hosts.flatMap((host) => {
    const { state, work } = applicationPathsOf(application, cluster, host);
    const written = writtenBesidesCheckpoints(parseApplicationState(textOnHost(facts.get(host.name), state) ?? ''), work);
    const names = [written?.work, written?.code].flatMap((one) => one ?? []).join(', ');
    return names === ''
      ? []
      : `Apart from Spark's checkpoints, the files that application ${application} has written on ${host.name} are not saved: ${names}.`;
  });
  return {
    application,
    plan: async (selection) => {
      const planned = await source.plan(selection);
      return { ...planned, notes: [...planned.notes, ...notes] };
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
    if (await hasLauncherOffsets(name, { admin }))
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

export const checkpointSourceOf = (application: ApplicationCheckpoint): CheckpointSource => ({
  application: application.name,
  plan: (selection) => planBackup(application, selection),
});

async function planBackup({ name, mayHaveQueries, current }: ApplicationCheckpoint, selection: TopicSelection): Promise<CheckpointBackup> {
  const unsupported = `Any state of application ${name} in ${current.location} is not saved, and would be lost with that directory: ${ONLY_STRUCTURED_QUERIES}.`;
  if (!mayHaveQueries) return skipped(unsupported);
  const stored = await current.read();
  const { queries, lost, hasRun, isOutdated, record } = stored;
  if (stored.isOfEarlierLauncher && queries.length === 0 && lost.length === 0)
    return skipped(`The checkpoint of application ${name} is not saved: ${EARLIER_LAUNCHER}.`);
  if (!hasRun && (isOutdated || queries.length === 0)) return skipped();
  // The newest saved checkpoint is then the best one, and must stay the newest.
  if (isOutdated || lost.length > 0 || Object.keys(record).length === 0)
    throw new AppError('NOT_READY', `${lost[0] ?? current.location} on ${current.host} is missing or outdated; see "fams-ops verify".`, {
      todo: [],
    });
  if (queries.length === 0) return skipped(unsupported);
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
    uncoveredBy: (copies) => describeUncovered(name, copy?.description() ?? stored, copies),
  };
}

/** A query that reads uncommitted records can be ahead of the backup, which stops at an open transaction. */
function describeUncovered(name: string, description: CheckpointDescription, copies: readonly TopicCopy[]): string | null {
  const topics = afterMoves(description).flatMap(({ positions, topicIds }) =>
    offsetsIn(positions).flatMap(({ topic, partition, offset }) => {
      const copy = copies.findLast((one) => one.topic === topic && one.topicId === topicIds[topic]);
      return copy !== undefined && offset > (copy.partitions[partition]?.position ?? 0) ? [topic] : [];
    }),
  );
  if (topics.length === 0) return null;
  return `Application ${name} has read records of ${formatList([...new Set(topics)])} that this run has not saved. A restore of them prefers an earlier checkpoint, so none is pruned.`;
}
