// Dashboard translations. Findings, commands and names are not translated.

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
  /** @type {Record<DisplayStatus, string>} */
  state: {
    ok: 'The cluster is healthy.',
    warn: 'The cluster is degraded.',
    crit: 'The cluster is partly unavailable, or one failure away from an outage or data loss.',
    unknown: 'The health of the cluster is unknown.',
  },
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
  connectors: 'Connectors',
  connector: 'Connector',
  tasks: 'Tasks',
  workers: 'Workers',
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
  today: 'Today',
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
  state: {
    ok: 'Der Cluster läuft fehlerfrei.',
    warn: 'Der Cluster ist beeinträchtigt.',
    crit: 'Der Cluster ist für einige Clients nicht verfügbar, oder beim nächsten Fehler drohen Ausfall oder Datenverlust.',
    unknown: 'Der Zustand des Clusters ist unbekannt.',
  },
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
  connectors: 'Konnektoren',
  connector: 'Konnektor',
  tasks: 'Tasks',
  workers: 'Worker',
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
  today: 'Heute',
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

/** @type {Words} */
const chinese = {
  title: '集群',
  connecting: '正在连接',
  live: '实时',
  ago: (age) => `${age}前`,
  cut: '与 fams-ops 的连接已断开。以下数据已过期。',
  state: {
    ok: '集群运行正常。',
    warn: '集群处于降级状态。',
    crit: '集群对部分客户端不可用，或再发生一次故障就会导致服务中断或数据丢失。',
    unknown: '集群健康状态未知。',
  },
  first: '正在检查集群…',
  old: (age) => `集群健康状态未知：上次检查在 ${age}前。`,
  word: { ok: '正常', warn: '警告', crit: '严重', unknown: '未知' },
  since: (time) => `自 ${time} 起`,
  copy: '复制',
  copied: '已复制',
  selected: '请按 Ctrl+C',
  follows: (number) => `另有 ${number} 个问题可用相同方法修复`,
  otherFaults: (number) => `另有 ${number} 个问题，请运行“fams-ops verify”查看`,
  notes: (number) => `${number} 条提示`,
  hosts: '主机',
  host: '主机',
  disk: '磁盘使用率',
  full: (day) => `预计 ${day} 写满`,
  services: { running: '运行中', starting: '启动中', stopped: '已停止', failed: '故障', absent: '未安装', unknown: '未知' },
  fine: (number) => `另有 ${number} 个，均正常`,
  flagged: (number, flagged) => `另有 ${number} 个，其中 ${flagged} 个异常`,
  sameFailure: '因上述错误未能更新。',
  topics: '主题',
  topic: '主题',
  perSecond: '条/秒',
  written: '每秒写入消息数',
  recordsHeld: '消息数',
  size: '大小',
  growth: '每小时增量',
  partitions: '分区数',
  copies: '副本数',
  connectors: '连接器',
  connector: '连接器',
  tasks: '任务',
  workers: '工作节点',
  groups: '消费者组',
  group: '消费者组',
  noGroups: '暂无消费者组提交过偏移量。',
  behind: '消费延迟',
  waiting: '消息积压',
  members: '消费者数',
  finding: '状态',
  order: '排序',
  history: '历史记录',
  outside: '外部事件',
  hot: '热点榜',
  page: '页面',
  gain: (span) => `最近 ${span}`,
  today: '今日',
  fresh: '新上榜',
  places: '近一分钟排名变化',
  noPages: '今日暂无页面访问。',
  noList: '暂无榜单。请运行“fams-ops launch”启动作业。',
  staleList: (age) => `榜单已有 ${age}未更新：热度计算作业已停止或处理滞后。请运行“fams-ops launch”启动已停止的作业。`,
  records: (records) => `今日 ${records} 条消息`,
  malformed: (number) => `${number} 条格式错误`,
  foreign: (number) => `已忽略 ${number} 条无法识别的消息`,
  popularity: '每分钟热度增量',
  all: '总览',
  more: (number) => `另有 ${number} 个`,
  table: '以表格显示',
  now: '当前',
  lowest: '最低',
  highest: '最高',
  noPoints: '暂无数据。',
  zone: (zone) => `时区：${zone}`,
};

/** @type {Record<Language, Words>} */
const TRANSLATIONS = { en: english, de: german, zh: chinese };

/** @param {Language} language */
export const wordsOf = (language) => TRANSLATIONS[language];
