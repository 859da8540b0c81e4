// Output of `topics`: a table of topics, then disk usage per host. Columns without useful values are omitted.
import type { DiskFullForecast, TopicsResult } from '../flows/topics.js';
import type { TopicSummary } from '../flows/topics/summary.js';
import { formatDecimalBytes } from '../util/units.js';
import { formatTable, formatTableWithLongNames } from './terminal/table.js';
import { colorize } from './terminal/terminal.js';
import { ageText } from './groups/times.js';
import { formatByteTotal, formatTopicRecordCount, retentionText } from './topics/format.js';
import { stdoutWidth } from './verdict.js';

const SOON_MS = 7 * 86_400_000;

export function formatTopicList({ topics, hosts, disks, fromDisks }: TopicsResult, now = Date.now(), columns = stdoutWidth()): string {
  if (topics.length === 0) return 'The cluster has no topics. Run "fams-ops provision" to create the topics in the inventory.';
  const hasProblems = fromDisks === undefined && topics.some((topic) => problemOf(topic) !== '');
  const hasGrowth = topics.some(({ growth }) => growth !== null);
  const hasForecast = disks.some(({ since }) => since !== null);
  const head = [
    'TOPIC',
    'PARTITIONS',
    'REPLICAS',
    'RECORDS',
    'SIZE',
    ...(hasGrowth ? ['GROWTH/H'] : []),
    'RETENTION',
    ...(hasProblems ? ['UNDER-REPLICATED'] : []),
  ];
  const rows = topics.map((topic) => [
    topic.name,
    String(topic.partitions),
    String(topic.copies),
    formatTopicRecordCount(topic),
    formatByteTotal(topic.bytes, topic.copiesUnread),
    ...(hasGrowth ? [growthText(topic.growth)] : []),
    retentionText(topic.retention),
    ...(hasProblems ? [problemText(topic)] : []),
  ]);
  const disksOn = (host: string): readonly DiskFullForecast[] => disks.filter((disk) => disk.host === host);
  const diskRows = hosts.map(({ host, bytes, freeBytes }) => [
    host,
    formatByteTotal(bytes, 0),
    freeBytes === null ? '-' : formatDecimalBytes(freeBytes),
    ...(hasForecast ? [diskFullText(disksOn(host), now)] : []),
  ]);
  const unreadNotes = hosts.flatMap(({ host, reason }) => (reason === null ? [] : [`Sizes exclude the replicas on ${host}: ${reason}`]));
  const help = hasProblems ? ['Run "fams-ops verify" to diagnose the under-replicated partitions.'] : [];
  const forecastNote = hasForecast ? [] : ['Growth rates and disk forecasts are available ten minutes after "fams-ops provision".'];
  return [
    formatTableWithLongNames([head, ...rows], columns),
    ...help,
    '',
    formatTable([['HOST', 'TOPIC DATA', 'FREE', ...(hasForecast ? ['DISK FULL'] : [])], ...diskRows]),
    ...unreadNotes,
    ...(fromDisks === undefined ? forecastNote : [`${fromDisks} The sizes come from the disks, and the retention is the last known one.`]),
  ].join('\n');
}

const growthText = (growth: number | null): string =>
  growth === null ? '-' : growth === 0 ? '0' : `${growth < 0 ? '-' : '+'}${formatDecimalBytes(Math.abs(growth))}`;

function diskFullText(disks: readonly DiskFullForecast[], now: number): string {
  const full = Math.min(...disks.flatMap(({ fullAt }) => (fullAt === null ? [] : [Date.parse(fullAt)])));
  if (full === Infinity) return disks.some(({ since }) => since !== null) ? 'not at this rate' : '-';
  const left = Math.max(0, full - now);
  return left < SOON_MS ? colorize('stdout', 'yellow', `in ${ageText(left)}`) : `in ${ageText(left)}`;
}

/** Returns an empty string for a healthy topic. */
function problemOf({ leaderless, notInSync, singleCopy, partitions, deleting }: TopicSummary): string {
  if (deleting) return 'being deleted';
  if (leaderless > 0) return `${leaderless} of ${partitions} without a leader`;
  const left = singleCopy === 0 ? '' : `, ${singleCopy} with one replica left`;
  return notInSync > 0 ? `${notInSync} of ${partitions}${left}` : '';
}

const problemText = (topic: TopicSummary): string => {
  const problem = problemOf(topic);
  return problem === '' ? '-' : colorize('stdout', topic.leaderless > 0 ? 'red' : 'yellow', problem);
};
