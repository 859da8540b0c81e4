// One topic or consumer group in full, as `topics show` and `groups show` have it. Built from the last poll, so a request reads no host.
import type { TopicDescription, TopicPartitionDetails } from '../../flows/topics/show.js';
import type { GroupOverview } from '../../flows/web/groups.js';
import type { DashboardOverview } from '../../flows/web/overview.js';
import type { GroupMember } from '../../model/observed.js';
import { partitionOwnerLookup } from '../../model/queries/partition-owners.js';
import { sum } from '../../util/collections.js';
import { escapeInvisibleChars } from '../../util/text.js';
import { consumerLagNotes, stallNotes } from '../groups.js';
import { settingRows, valueText } from '../topics/details.js';
import { retentionText } from '../topics/format.js';
import type { DetailsView, GroupDetailsView, TopicConfigView, TopicDetailsView, TopicPartitionView } from './detail-types.js';
import { sanitizeDisplayName, sanitizeDisplayText } from './sections.js';
import { groupRowName } from './tables.js';

const MAX_ROWS = 1000;
const MAX_NOTES = 10;

/** Null if the last poll has no such topic or group. @param name the name of its row */
export function toDetailsView(overview: DashboardOverview, section: string, name: string): DetailsView | null {
  if (section === 'topics') return toTopicDetails(overview, name);
  const group = section === 'groups' ? overview.groups.seen?.groups.find((one) => rowNameOf(one) === name) : undefined;
  return group === undefined ? null : toGroupDetails(group);
}

const rowNameOf = ({ name }: GroupOverview): string => groupRowName(escapeInvisibleChars(name));

/** A list that must be cut keeps the partitions that need attention. */
function limited<T>(rows: readonly T[], weight: (row: T) => number): { readonly partitions: readonly T[]; readonly more: number } {
  const kept = new Set(rows.toSorted((a, b) => weight(b) - weight(a)).slice(0, MAX_ROWS));
  return { partitions: rows.filter((row) => kept.has(row)), more: rows.length - kept.size };
}

const toNotes = (notes: readonly string[]): readonly string[] => [...new Set(notes)].slice(0, MAX_NOTES).map(sanitizeDisplayText);

function toTopicDetails({ topics, groups }: DashboardOverview, name: string): TopicDetailsView | null {
  const [topic, description] = [topics.seen?.topics.find((one) => one.name === name), topics.seen?.descriptions.get(name)];
  if (topic === undefined || description === undefined) return null;
  const weight = ({ leader, replicas }: TopicPartitionView): number =>
    leader === null ? 2 : replicas.every(({ inSync }) => inSync) ? 0 : 1;
  return {
    kind: 'topic',
    retention: retentionText(topic.retention),
    ...limited(description.partitions.map(toTopicPartition), weight),
    configs: toConfigs(description),
    groups: (groups.seen?.groups ?? []).filter((group) => group.topics.includes(name)).map(rowNameOf),
    notes: toNotes([
      ...(topic.deleting ? ['The topic is being deleted.'] : []),
      ...description.partitions.flatMap(({ reason }) => (reason === null ? [] : [`Could not read some offsets: ${reason}.`])),
    ]),
  };
}

function toTopicPartition({ partition, leader, firstOffset, endOffset, copies }: TopicPartitionDetails): TopicPartitionView {
  const sizes = copies.flatMap(({ bytes }) => bytes ?? []);
  return {
    partition,
    leader: leader === null ? null : { broker: leader, host: copies.find(({ broker }) => broker === leader)?.host ?? null },
    replicas: copies.map(({ broker, host, inSync }) => ({ broker, host, inSync })),
    first: firstOffset,
    end: endOffset,
    bytes: sizes.length === copies.length ? sum(sizes) : null,
  };
}

/** The configs that `topics show` prints, then all others. */
function toConfigs(description: TopicDescription): readonly TopicConfigView[] {
  const printed = settingRows(description).map(([key = '', value = '', , source = '']) => ({ key, value, source }));
  const others = description.effectiveConfig
    .filter(({ key }) => !printed.some((one) => one.key === key))
    .map(({ key, value }) => ({ key, value: valueText(key, value ?? ''), source: '' }));
  return [...printed, ...others].map(({ key, value, source }) => ({
    key: sanitizeDisplayName(key),
    value: sanitizeDisplayText(value),
    source,
  }));
}

const toName = (name: string): string => sanitizeDisplayName(escapeInvisibleChars(name));
const memberIdOf = ({ id, instanceId }: GroupMember): string => toName(instanceId ?? id);

function toGroupDetails(group: GroupOverview): GroupDetailsView {
  const { consumers, places, unreadReasons } = group;
  const ownersOf = partitionOwnerLookup(consumers);
  const assigned = new Map<GroupMember, number>();
  const partitions = places.map((place) => {
    const { topic, partition, committed, end, lag, owner } = place;
    const owners = ownersOf(place);
    for (const member of owners) assigned.set(member, (assigned.get(member) ?? 0) + 1);
    const ids = owners.length === 0 && owner !== null ? [toName(owner)] : owners.map(memberIdOf);
    return { topic: sanitizeDisplayName(topic), partition, committed, end, lag, consumers: ids };
  });
  return {
    kind: 'group',
    members: consumers.slice(0, MAX_ROWS).map((member) => ({
      id: memberIdOf(member),
      clientId: member.clientId === undefined ? null : toName(member.clientId),
      host: member.host === null ? null : toName(member.host),
      partitions: assigned.get(member) ?? 0,
    })),
    ...limited(partitions, ({ lag }) => lag ?? Number.MAX_SAFE_INTEGER),
    notes: toNotes([
      ...unreadReasons.map((reason) => `Could not read some partitions: ${reason}`),
      ...stallNotes(group),
      ...consumerLagNotes(group),
    ]),
  };
}
