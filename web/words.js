// Dashboard translations. Findings, commands and names are not translated.
import { pluralize } from './plural.js';
import { german } from './words-de.js';
import { chinese } from './words-zh.js';

/** @import { Language } from './address.js' */
/** @import { DisplayStatus } from '../src/views/web/events.js' */

const english = {
  title: 'Cluster',
  connecting: 'Connecting',
  live: 'live',
  /** @type {(age: string) => string} */
  ago: (age) => `${age} ago`,
  cut: 'Disconnected from fams-ops. The data below is stale.',
  /** @type {(status: DisplayStatus, headline: string) => string} */
  state: (_status, headline) => headline.charAt(0).toUpperCase() + headline.slice(1),
  first: 'Checking the cluster…',
  /** @type {(age: string) => string} */
  old: (age) => `The health of the cluster is unknown: the last check was ${age} ago.`,
  /** @type {Record<DisplayStatus, string>} */
  word: { ok: 'ok', warn: 'warning', crit: 'critical', unknown: 'unknown' },
  /** @type {(time: string) => string} */
  since: (time) => `since ${time}`,
  copy: 'Copy',
  copied: 'Copied',
  selected: 'Press Ctrl+C',
  /** @type {(number: number) => string} */
  follows: (number) => pluralize(number, 'more finding with the same fix', 'more findings with the same fix'),
  /** @type {(number: number) => string} */
  otherFaults: (number) => `and ${pluralize(number, 'more problem', 'more problems')}; run "fams-ops verify"`,
  /** @type {(number: number) => string} */
  notes: (number) => pluralize(number, 'note', 'notes'),
  /** @type {Record<'primary' | 'standby', (peer: string) => string>} */
  role: { primary: (peer) => `Primary, with the standby ${peer}.`, standby: (peer) => `Standby of ${peer}.` },
  /** @type {(records: string, isOne: boolean, span: string) => string} */
  standbyLag: (records, isOne, span) => `Standby lag: ${records} ${isOne ? 'record' : 'records'}, ${span}`,
  standbyLagUnknown: 'Standby lag: unknown',
  /** @type {Record<'topics' | 'groups', (number: number) => string>} */
  internal: {
    topics: (number) => `${pluralize(number, 'internal topic', 'internal topics')} not shown`,
    groups: (number) => `${pluralize(number, 'internal group', 'internal groups')} not shown`,
  },
  hosts: 'Hosts',
  host: 'Host',
  disk: 'Disk used',
  /** @type {(day: string) => string} */
  full: (day) => `full by ${day}`,
  /** @type {Record<string, string>} */
  services: {
    running: 'running',
    starting: 'starting',
    stopped: 'stopped',
    failed: 'failed',
    absent: 'not installed',
    crashing: 'crashing',
    unready: 'unready',
    held: 'held',
    waiting: 'waiting',
    finished: 'finished',
    unknown: 'unknown',
  },
  /** @type {(number: number) => string} */
  fine: (number) => `and ${number} more, all healthy`,
  /** @type {(number: number, flagged: number) => string} */
  flagged: (number, flagged) => `and ${number} more, ${flagged} with problems`,
  sameFailure: 'Not updated because of the error above.',
  topics: 'Topics',
  topic: 'Topic',
  perSecond: 'Records/s',
  written: 'Records written per second',
  recordsHeld: 'Records',
  size: 'Size',
  growth: 'Growth/h',
  partitions: 'Partitions',
  copies: 'Replicas',
  applications: 'Applications',
  application: 'Application',
  recordsPerSecond: 'Records/s',
  batchSeconds: 'Batch (s)',
  connectors: 'Connectors',
  connector: 'Connector',
  tasks: 'Tasks',
  workers: 'Workers',
  skipped: 'Skipped',
  deadLettered: 'Dead-lettered',
  groups: 'Consumer groups',
  group: 'Group',
  noGroups: 'No consumer group has committed offsets.',
  behind: 'Lag (time)',
  waiting: 'Lag (records)',
  members: 'Consumers',
  finding: 'Status',
  order: 'Sort by',
  edited: 'The inventory has changed. Checking the cluster…',
  invalidInventory: 'The inventory is invalid.',
  /** @type {(time: string) => string} */
  lastValid: (time) => `The dashboard keeps its last valid version, loaded at ${time}.`,
  /** @type {(number: number) => string} */
  moreFaults: (number) => pluralize(number, 'more problem', 'more problems'),
  /** @type {(number: number) => string} */
  faultsElsewhere: (number) => `${pluralize(number, 'problem', 'problems')} in the overview`,
  /** @type {(number: number, flagged: number) => string} */
  tally: (number, flagged) => (flagged === 0 ? String(number) : `${flagged} of ${number} with problems`),
  instanceState: 'State',
  resources: { cpu: 'CPU', memoryBytes: 'Memory', diskBytes: 'Disk' },
  gone: { topics: 'There is no such topic.', groups: 'There is no such consumer group.' },
  /** @type {(number: number) => string} */
  defaults: (number) => pluralize(number, 'config with its default value', 'configs with their default values'),
  /** @type {(age: string) => string} */
  unreadList: (age) => `The last list that could be read is ${age} old.`,
  /** @type {(number: number) => string} */
  leftOut: (number) => `${pluralize(number, 'page', 'pages')} left out`,
  retention: 'Retention',
  partition: 'Partition',
  leader: 'Leader',
  firstOffset: 'Start offset',
  endOffset: 'End offset',
  none: 'none',
  underReplicated: 'under-replicated',
  configs: 'Configs',
  config: 'Config',
  value: 'Value',
  source: 'Source',
  kafkaDefault: 'default',
  totalLag: 'Lag (all topics)',
  committed: 'Committed',
  lag: 'Lag',
  member: 'Consumer',
  clientId: 'Client ID',
  reason: 'Reason',
  emptyList: 'The public list is empty.',
  history: 'History',
  outside: 'external',
  hot: 'Hot list',
  page: 'Page',
  /** @type {(span: string) => string} */
  gain: (span) => `Last ${span}`,
  score: 'Score',
  /** @param {string} count */
  views: (count) => `${count} ${count === '1' ? 'view' : 'views'}`,
  /** @param {string} count */
  visitors: (count) => `${count} ${count === '1' ? 'visitor' : 'visitors'}`,
  fresh: 'new',
  places: 'Rank change in the last minute',
  noPages: 'No page views today.',
  noList: 'No hot list has been published yet. Run "fams-ops launch" to start the jobs.',
  /** @type {(age: string) => string} */
  staleList: (age) =>
    `This list is ${age} old: the calculator has stopped or is falling behind. Run "fams-ops launch" to start any stopped jobs.`,
  /** @type {(records: string) => string} */
  records: (records) => `${records} ${records === '1' ? 'record' : 'records'} today`,
  /** @type {(number: string) => string} */
  malformed: (number) => `${number} malformed`,
  /** @type {(number: string) => string} */
  foreign: (number) => `${number} unrecognized records ignored`,
  popularity: 'Popularity gained per minute',
  all: 'Overview',
  /** @type {(number: number) => string} */
  more: (number) => `and ${number} more`,
  table: 'Show as table',
  now: 'Current',
  lowest: 'Min',
  highest: 'Max',
  noPoints: 'No data yet.',
  /** @type {(zone: string) => string} */
  zone: (zone) => `${zone} time`,
};

/** @typedef {typeof english} Words */

/** @type {Record<Language, Words>} */
const TRANSLATIONS = { en: english, de: german, zh: chinese };

/** @param {Language} language */
export const wordsOf = (language) => TRANSLATIONS[language];
