// Pure: takes each topic of a restore from the backup of a pair that has its latest state.
import { escapeInvisibleChars, formatList } from '../../../../util/text.js';
import type { Backup } from '../../live/directory.js';
import type { BackupWithPeers } from '../../live/pair.js';
import { copiesByTopic, hasEverHadRecords } from '../../model/copies.js';
import type { SavedConnector, TopicCopy } from '../../model/manifest.js';
import type { RestoreSelection } from './choose.js';

/** Has the chosen copies of each topic. Its other fields are those of the cluster that was the primary last. */
export interface CombinedBackup extends Backup {
  readonly all: readonly Backup[];
  /** The backup that has the files of the topic. */
  readonly backupOf: (topic: string) => Backup;
  readonly notesOn: (topics: readonly string[]) => readonly string[];
}

export interface PairChoice extends Pick<RestoreSelection, 'copy' | 'until'> {
  /** The name of the target cluster. */
  readonly cluster: string | null;
  /** The id of the backup from which an unfinished restore of the topic has begun. */
  readonly begunFrom: (topic: string) => string | undefined;
}

interface SavedTopic {
  readonly backup: Backup;
  readonly copies: readonly TopicCopy[];
  /** The newest copy that has had records. */
  readonly latest: TopicCopy | undefined;
}

const lastRecordTimesOf = ({ partitions }: TopicCopy): readonly number[] => partitions.map(({ tail }) => tail?.time ?? -Infinity);

/** A peer is backed up only while it is the primary. The directory's own cluster also is as a standby, whose topics may be stale. */
function isPeerNewer(own: TopicCopy, peer: TopicCopy): boolean {
  if (peer.lastBackup > own.lastBackup) return true;
  const [ownTimes, peerTimes] = [lastRecordTimesOf(own), lastRecordTimesOf(peer)];
  if (peerTimes.some((time, i) => time > (ownTimes[i] ?? -Infinity))) return true;
  // With the same records, the primary has the later group offsets.
  return own.mirror === 'standby' && ownTimes.every((time, i) => time <= (peerTimes[i] ?? -Infinity));
}

function prefersPeer(topic: string, own: SavedTopic, peer: SavedTopic, { copy, until, cluster, begunFrom }: PairChoice): boolean {
  const isNamed = ({ copies }: SavedTopic): boolean => copies.some(({ directory }) => directory === copy);
  if (isNamed(own) || isNamed(peer)) return isNamed(peer);
  const begun = [own, peer].find(({ backup }) => backup.identity.id === begunFrom(topic));
  if (begun !== undefined) return begun === peer;
  if (own.latest === undefined || peer.latest === undefined) return peer.latest !== undefined;
  // Such topics share only their name.
  if (peer.latest.mirror === 'none') return cluster === peer.backup.identity.source;
  // The peer's backup lacks what retention and compaction had removed before the failover.
  const isBeforeFailover =
    until !== null &&
    until < (peer.copies[0]?.firstBackup ?? 0) &&
    until <= own.latest.lastBackup &&
    lastRecordTimesOf(own.latest).some((time) => time > until);
  return !isBeforeFailover && isPeerNewer(own.latest, peer.latest);
}

export function combineBackups(own: BackupWithPeers, choice: PairChoice): CombinedBackup {
  const all = [own, ...own.peers];
  const chosen = new Map<string, SavedTopic>();
  const others = new Map<string, SavedTopic>();
  for (const backup of all)
    for (const [topic, copies] of copiesByTopic(backup.manifest.copies)) {
      const [earlier, saved] = [chosen.get(topic), { backup, copies, latest: copies.findLast(hasEverHadRecords) }];
      const isPreferred = earlier === undefined || prefersPeer(topic, earlier, saved, choice);
      if (isPreferred) chosen.set(topic, saved);
      if (earlier !== undefined) others.set(topic, isPreferred ? earlier : saved);
    }
  const backupOf = (topic: string): Backup => chosen.get(topic)?.backup ?? own;
  const wasPrimaryLater = (peer: Backup): boolean =>
    peer.manifest.at > own.manifest.at ||
    [...others].some(([topic, { latest }]) => backupOf(topic) === peer && latest !== undefined && latest.mirror !== 'none');
  const primary = own.peers.findLast(wasPrimaryLater) ?? own;
  // The offsets of a connector may be beyond the records that the other cluster has.
  const saved = all.flatMap((backup) => backup.manifest.connectors?.map((connector) => ({ backup, connector })) ?? []);
  const fitting = saved.filter(({ backup, connector }) =>
    connector.topics.every((topic) => !chosen.has(topic) || backupOf(topic) === backup),
  );
  const connectors = new Map(
    fitting.toSorted((a, b) => a.connector.at - b.connector.at).map(({ connector }) => [connector.name, connector]),
  );
  const skipped = saved.map(({ connector }) => connector).filter(({ name }) => !connectors.has(name));
  return {
    ...primary,
    manifest: { ...primary.manifest, copies: [...chosen.values()].flatMap(({ copies }) => copies), connectors: [...connectors.values()] },
    all,
    backupOf,
    notesOn: (topics) =>
      own.peers.length === 0
        ? []
        : [
            ...all.flatMap((backup) => sourceNotes(backup, topics, backupOf)),
            ...topics.flatMap((topic) => otherBackupNotes(others.get(topic))),
            ...connectorNotes(skipped, topics),
          ],
  };
}

function sourceNotes(backup: Backup, topics: readonly string[], backupOf: CombinedBackup['backupOf']): readonly string[] {
  const names = topics.filter((topic) => backupOf(topic) === backup);
  return names.length === 0 ? [] : [`From the backup of ${backup.identity.source} in ${backup.dir}: ${formatList(names, 10)}.`];
}

const otherBackupNotes = (other: SavedTopic | undefined): readonly string[] =>
  other?.latest === undefined
    ? []
    : [`--copy ${other.latest.directory} selects ${other.latest.topic} as ${other.backup.identity.source} had it.`];

function connectorNotes(skipped: readonly SavedConnector[], topics: readonly string[]): readonly string[] {
  const names = skipped.filter((connector) => connector.topics.some((topic) => topics.includes(topic))).map(({ name }) => name);
  return [...new Set(names)].map(
    (name) =>
      `The offsets of connector ${escapeInvisibleChars(name)} are not restored, because they are from the other cluster of the pair.`,
  );
}
