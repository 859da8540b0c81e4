// Says which groups lose their committed offsets to a lower offsets.retention.minutes.
import type { CommittedPartitionOffset, GroupWithOffsets, ReadResult } from '../../model/observed.js';
import type { Consequence } from '../../model/plan/consequence.js';
import { CONSOLE_GROUP_PATTERN } from '../../model/queries/consumer-lag.js';
import { KAFKA_COMPONENT } from '../../model/queries/instances.js';
import { escapeInvisibleChars, formatList, pluralize } from '../../util/text.js';
import type { DefaultsChange } from './broker-defaults.js';
import { NEXT_CHECK_MS } from './count-dropped.js';
import { OFFSETS_RETENTION_KEY, readableSetting, type TopicSettings } from './drop-rules.js';

const retentionMsOf = (settings: TopicSettings): number => Number(settings[OFFSETS_RETENTION_KEY]) * 60_000;

/** Any broker can become a group's coordinator, so the lowest new value counts. */
export const lowerOffsetsRetention = (brokers: readonly DefaultsChange[]): DefaultsChange | undefined =>
  brokers
    .filter(({ before, after }) => retentionMsOf(after) < retentionMsOf(before))
    .toSorted((a, b) => retentionMsOf(a.after) - retentionMsOf(b.after))[0];

export function offsetLosses(
  { before, after }: DefaultsChange,
  groups: ReadResult<readonly GroupWithOffsets[]>,
  now: number,
): readonly Consequence[] {
  const head = `${OFFSETS_RETENTION_KEY} ${readableSetting(before, OFFSETS_RETENTION_KEY)} -> ${readableSetting(after, OFFSETS_RETENTION_KEY)}`;
  const loss = (text: string): readonly Consequence[] => [{ kind: 'deletes-data', key: 'group offsets', text: `${head} ${text}` }];
  if (!groups.ok) return loss(`may delete committed offsets. The groups cannot be read (${groups.reason}), so this counts as a loss`);
  const expiresBefore = now + NEXT_CHECK_MS - retentionMsOf(after);
  const expires = ({ members }: GroupWithOffsets, { storage, topic, committedAt }: CommittedPartitionOffset): boolean => {
    if (storage !== KAFKA_COMPONENT) return false;
    if (committedAt !== null) return committedAt < expiresBefore;
    return !(members ?? []).some(({ topics }) => topics === null || topics.includes(topic));
  };
  const losing = groups.value
    .filter(({ name, type }) => type !== 'share' && !CONSOLE_GROUP_PATTERN.test(name))
    .map((group) => ({ name: escapeInvisibleChars(group.name), offsets: group.partitions.filter((entry) => expires(group, entry)) }))
    .filter(({ offsets }) => offsets.length > 0);
  if (losing.length === 0) return [];
  const undated = losing.filter(({ offsets }) => offsets.every(({ committedAt }) => committedAt === null)).map(({ name }) => name);
  const doubt = undated.length === 0 ? '' : `. The last commit of ${formatList(undated)} cannot be dated, so it counts as a loss`;
  const names = formatList(losing.map(({ name }) => name));
  return loss(
    `deletes committed offsets of ${pluralize(losing.length, 'group')} (${names}), which then start from auto.offset.reset${doubt}`,
  );
}
