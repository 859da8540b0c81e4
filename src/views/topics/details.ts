import { formatOpenTransactions } from '../../model/queries/transactions.js';
import type {
  TopicConfigEntry,
  TopicDescription,
  TopicReplica,
  TopicDetails,
  TopicPartitionDetails,
  TopicConfigOverride,
} from '../../flows/topics/show.js';
import type { TopicConsumerGroup } from '../../flows/topics/consumers.js';
import type { ConfigSource } from '../../model/kafka-config.js';
import { formatDecimalBytes } from '../../util/units.js';
import { formatTable } from '../terminal/table.js';
import { colorize } from '../terminal/terminal.js';
import { formatByteTotal, formatAbbreviatedCount, formatTopicRecordCount, retentionText, exactDurationText } from './format.js';
import { pluralize } from '../../util/text.js';

export function formatTopicDetails(topic: TopicDetails): string {
  const { name, partitions, readers, retention, perSecond } = topic;
  const records = formatTopicRecordCount(topic);
  const stats = [
    pluralize(partitions.length, 'partition'),
    records === '-' ? 'record count unknown' : `${records} records`,
    topic.bytes === null ? 'size unknown' : `${formatByteTotal(topic.bytes, topic.copiesUnread)} across all replicas`,
    `retention: ${retentionText(retention)}`,
  ];
  const head = ['PARTITION', 'LEADER', 'START', 'END', 'RECORDS', 'REPLICAS (BROKER: SIZE)'];
  const reasons = [...new Set(partitions.flatMap(({ reason }) => reason ?? []))].map((reason) => `Could not read some offsets: ${reason}.`);
  const settings = settingRows(topic);
  return [
    `${name}${topic.deleting ? ' (being deleted)' : ''}: ${stats.join('; ')}`,
    ...writeRateLine(perSecond),
    '',
    formatTable([head, ...partitions.map((partition) => rowOf(partition))]),
    ...reasons,
    ...formatOpenTransactions(topic.transactions),
    ...(readers === null || readers.length === 0
      ? []
      : ['', `Consumer groups: ${readers.map(readerText).join(', ')}. Run "fams-ops groups" to see their lag.`]),
    ...(settings.length === 0 ? [] : ['', formatTable([['CONFIG', 'VALUE', 'CLUSTER DEFAULT', 'SOURCE'], ...settings])]),
  ].join('\n');
}

function writeRateLine({ now, yesterday }: TopicDetails['perSecond']): readonly string[] {
  if (now === null) return ['The write rate is not available yet: it needs ten minutes of offset samples.'];
  const comparison = yesterday === null ? '; no data for yesterday' : `; same hour yesterday: ${rateText(yesterday)}`;
  return [`Write rate in the last hour: ${rateText(now)} records/s${comparison}`];
}

const rateText = (perSecond: number): string =>
  perSecond < 10 && perSecond > 0 ? perSecond.toFixed(1) : formatAbbreviatedCount(Math.round(perSecond));

/** Formats a consumer group and its active consumer count: `billing (2 active)`. */
const readerText = ({ group, consumers }: TopicConsumerGroup): string => (consumers === 0 ? group : `${group} (${consumers} active)`);

function rowOf({ partition, leader, firstOffset, endOffset, copies }: TopicPartitionDetails): readonly string[] {
  const hasOffsets = firstOffset !== null && endOffset !== null;
  return [
    String(partition),
    leader === null ? colorize('stdout', 'red', 'none') : String(leader),
    firstOffset === null ? '-' : String(firstOffset),
    endOffset === null ? '-' : String(endOffset),
    hasOffsets ? formatAbbreviatedCount(Math.max(0, endOffset - firstOffset)) : '-',
    copies.map(replicaText).join(', '),
  ];
}

function replicaText({ broker, inSync, bytes }: TopicReplica): string {
  const text = `${broker}: ${bytes === null ? '-' : formatDecimalBytes(bytes)}`;
  return inSync ? text : colorize('stdout', 'yellow', `${text} (not in sync)`);
}

const INHERITED_FROM: Partial<Record<ConfigSource, string>> = {
  DYNAMIC_BROKER_CONFIG: 'dynamic broker config',
  DYNAMIC_DEFAULT_BROKER_CONFIG: 'dynamic cluster config',
  STATIC_BROKER_CONFIG: 'server.properties',
};

/** The topic's own overrides, then the inherited values that are not Kafka's defaults. */
export const settingRows = ({ settings, effectiveConfig }: TopicDescription): readonly (readonly string[])[] => [
  ...settings.map(settingRow),
  ...effectiveConfig.flatMap(inheritedRow),
];

function inheritedRow({ key, value, source }: TopicConfigEntry): readonly (readonly string[])[] {
  const from = INHERITED_FROM[source];
  return from === undefined ? [] : [[key, valueText(key, value ?? ''), 'same', from]];
}

const settingRow = ({ key, value, cluster, source }: TopicConfigOverride): readonly string[] => [
  key,
  valueText(key, value),
  cluster === null ? '-' : valueText(key, cluster),
  source === 'inventory' ? 'inventory' : 'topic override',
];

/** Appends a readable duration or size to large values. */
export function valueText(key: string, value: string): string {
  const number = Number(value);
  if (key.endsWith('.ms') && number >= 1000) return `${value} (${exactDurationText(number)})`;
  return key.endsWith('.bytes') && number >= 10_000 ? `${value} (${formatDecimalBytes(number)})` : value;
}
