// Dashboard translations. Findings, commands and names are not translated.
import { chinese } from './words-zh.js';

/** @import { Language } from './address.js' */
/** @import { DisplayStatus } from '../src/views/web/events.js' */

/**
 * @param {number} number
 * @param {string} one
 * @param {string} many
 */
const pluralize = (number, one, many) => `${number} ${number === 1 ? one : many}`;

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
  records: (records) => `${records} records today`,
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

/** @type {Words} */
const german = {
  title: 'Cluster',
  connecting: 'Verbindung wird aufgebaut',
  live: 'live',
  ago: (age) => `vor ${age}`,
  cut: 'Keine Verbindung zu fams-ops. Die Daten unten sind veraltet.',
  state: (status, headline) =>
    status === 'ok'
      ? 'Der Cluster läuft fehlerfrei.'
      : `${{ warn: 'Der Cluster ist beeinträchtigt', crit: 'Der Cluster ist gestört', unknown: 'Der Zustand des Clusters ist unbekannt' }[status]}: ${headline}`,
  first: 'Cluster wird geprüft …',
  old: (age) => `Der Zustand des Clusters ist unbekannt: Die letzte Prüfung liegt ${age} zurück.`,
  word: { ok: 'OK', warn: 'Warnung', crit: 'kritisch', unknown: 'unbekannt' },
  since: (time) => `seit ${time}`,
  copy: 'Kopieren',
  copied: 'Kopiert',
  selected: 'Strg+C drücken',
  follows: (number) => pluralize(number, 'weiterer Befund mit derselben Lösung', 'weitere Befunde mit derselben Lösung'),
  otherFaults: (number) => `und ${pluralize(number, 'weiteres Problem', 'weitere Probleme')}; siehe „fams-ops verify“`,
  notes: (number) => pluralize(number, 'Hinweis', 'Hinweise'),
  role: { primary: (peer) => `Primärcluster, mit dem Standby ${peer}.`, standby: (peer) => `Standby von ${peer}.` },
  standbyLag: (records, isOne, span) => `Lag des Standby: ${records} ${isOne ? 'Datensatz' : 'Datensätze'}, ${span}`,
  standbyLagUnknown: 'Lag des Standby: unbekannt',
  internal: {
    topics: (number) => `${pluralize(number, 'internes Topic', 'interne Topics')} ausgeblendet`,
    groups: (number) => `${pluralize(number, 'interne Gruppe', 'interne Gruppen')} ausgeblendet`,
  },
  hosts: 'Hosts',
  host: 'Host',
  disk: 'Speicher belegt',
  full: (day) => `voll am ${day}`,
  services: {
    running: 'läuft',
    starting: 'startet',
    stopped: 'gestoppt',
    failed: 'ausgefallen',
    absent: 'nicht installiert',
    unknown: 'unbekannt',
  },
  fine: (number) => `und ${number} weitere ohne Probleme`,
  flagged: (number, flagged) => `und ${number} weitere, davon ${flagged} mit Problemen`,
  sameFailure: 'Wegen des oben genannten Fehlers nicht aktualisiert.',
  topics: 'Topics',
  topic: 'Topic',
  perSecond: 'Datensätze/s',
  written: 'Geschriebene Datensätze pro Sekunde',
  recordsHeld: 'Datensätze',
  size: 'Größe',
  growth: 'Wachstum/h',
  partitions: 'Partitionen',
  copies: 'Replikate',
  applications: 'Anwendungen',
  application: 'Anwendung',
  recordsPerSecond: 'Datensätze/s',
  batchSeconds: 'Batch (s)',
  connectors: 'Konnektoren',
  connector: 'Konnektor',
  tasks: 'Tasks',
  workers: 'Worker',
  skipped: 'Übersprungen',
  deadLettered: 'Dead Letters',
  groups: 'Consumer-Gruppen',
  group: 'Gruppe',
  noGroups: 'Keine Consumer-Gruppe hat Offsets committet.',
  behind: 'Lag (Zeit)',
  waiting: 'Lag (Datensätze)',
  members: 'Consumer',
  finding: 'Status',
  order: 'Sortieren nach',
  history: 'Verlauf',
  outside: 'extern',
  hot: 'Hitliste',
  page: 'Seite',
  gain: (span) => `Letzte ${span}`,
  score: 'Punkte',
  views: (count) => `${count} ${count === '1' ? 'Aufruf' : 'Aufrufe'}`,
  visitors: (count) => `${count} Besucher`,
  fresh: 'neu',
  places: 'Rangänderung in der letzten Minute',
  noPages: 'Heute noch keine Seitenaufrufe.',
  noList: 'Es wurde noch keine Liste veröffentlicht. „fams-ops launch“ startet die Jobs.',
  staleList: (age) =>
    `Diese Liste ist ${age} alt: Der Calculator ist gestoppt oder im Rückstand. „fams-ops launch“ startet gestoppte Jobs.`,
  records: (records) => `${records} Datensätze heute`,
  malformed: (number) => `${number} fehlerhaft`,
  foreign: (number) => `${number} unbekannte Datensätze ignoriert`,
  popularity: 'Beliebtheit, Zuwachs pro Minute',
  all: 'Übersicht',
  more: (number) => `und ${number} weitere`,
  table: 'Als Tabelle anzeigen',
  now: 'Aktuell',
  lowest: 'Tiefstwert',
  highest: 'Höchstwert',
  noPoints: 'Noch keine Daten.',
  zone: (zone) => `Zeitzone: ${zone}`,
};

/** @type {Record<Language, Words>} */
const TRANSLATIONS = { en: english, de: german, zh: chinese };

/** @param {Language} language */
export const wordsOf = (language) => TRANSLATIONS[language];
