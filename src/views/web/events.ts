// Types of the server-sent events for the dashboard. The browser scripts are checked against them without Node's types, so this file must
// not import from flows. Unknown values are omitted, because null means "removed" in a merge patch.

export type DisplayStatus = 'ok' | 'warn' | 'crit' | 'unknown';

/** Rows keyed by name. Names are untrusted and may only be displayed. */
export type RowsByName<T> = Readonly<Record<string, T>>;

/** All times are epoch milliseconds on the server's clock. */
export interface DashboardMeta {
  readonly cluster: string;
  /** Section to open if the URL names none; omitted for the overview. */
  readonly home?: 'hot';
  /** Age after which the health status is stale. */
  readonly stateStaleMs: number;
}

export interface InventoryView {
  /** When the version in use was loaded. A health status from before that time belongs to an earlier version. */
  readonly loadedAt: number;
  /** Set while the files are invalid: what is wrong, and where. */
  readonly problems?: readonly string[];
}

export interface DashboardSectionData<T> {
  /** Result of the latest successful poll; `at` is the time of that poll. */
  readonly seen?: T;
  readonly at?: number;
  readonly failure?: string;
}

/** A piece of a remedy: plain text or a command. `copy` is true if the command gets a copy button. */
export type RemedyTextOrCommand = { readonly text: string } | { readonly command: string; readonly copy: boolean };

export interface FindingView {
  readonly status: DisplayStatus;
  /** Check id, such as `kafka.isr`. */
  readonly id: string;
  readonly target: string;
  readonly message: string;
  /** Summary of the findings merged into this one. */
  readonly also: string;
  /** Time of the first poll that reported the finding; omitted if it already existed at startup. */
  readonly since?: number;
  /** The dashboard section and table row that show the finding's target. */
  readonly place?: { readonly section: 'hosts' | 'topics' | 'groups' | 'connectors' | 'applications'; readonly name: string };
}

export interface FindingGroupView {
  /** Worst first. */
  readonly findings: readonly FindingView[];
  /** Number of findings omitted from the list. */
  readonly more: number;
  readonly remedy: readonly RemedyTextOrCommand[];
}

export interface HealthView {
  readonly status: DisplayStatus;
  /** See `Impact.headline`. */
  readonly headline: string;
  readonly counts: Readonly<Record<DisplayStatus, number>>;
  /** Problems, grouped by remedy, worst first. */
  readonly faults: readonly FindingGroupView[];
  /** Number of entries omitted from `faults`. */
  readonly more: number;
  /** Passing checks that come with advice. */
  readonly notes: readonly FindingGroupView[];
}

export interface MirrorView {
  readonly role: 'primary' | 'standby';
  readonly peer: string;
  /** The standby's lag; omitted if it is unknown, and `reason` says why. */
  readonly lag?: { readonly records: number; readonly seconds: number };
  readonly reason?: string;
}

export interface ServiceView {
  /** The Kafka or Spark version that the process runs. */
  readonly version?: string;
  readonly status: DisplayStatus;
  /** `running`, `stopped`, ...; `unknown` if the host could not be queried. */
  readonly state: string;
  /** Special role of this instance: `leader` or `controller`. */
  readonly part?: string;
}

export interface DiskView {
  readonly bytes: number;
  readonly freeBytes: number;
}

export interface HostView {
  /** Worst status among the host's findings and services. */
  readonly status: DisplayStatus;
  readonly services: RowsByName<ServiceView>;
  /** The number of application instances, which are not among `services`. */
  readonly applications: number;
  /** Data disks, keyed by mount point. */
  readonly disks: RowsByName<DiskView>;
  /** Forecast time at which the first disk fills up; omitted if unknown or far in the future. */
  readonly fullAt?: number;
}

export interface HostsView {
  /** Component names, in the order in which they are started. */
  readonly components: readonly string[];
  readonly rows: RowsByName<HostView>;
}

export type Bound = 'at least' | 'at most';

export interface TopicView {
  readonly status: DisplayStatus;
  readonly partitions: number;
  /** Replication factor. */
  readonly copies: number;
  /** Set for an internal topic, which Kafka or fams-ops writes rather than the user's applications. */
  readonly internal?: true;
  /** Records written per second. */
  readonly perSecond?: number;
  readonly records?: number;
  /** Total size of all replicas. */
  readonly bytes?: number;
  /** Growth in the last hour, in bytes. */
  readonly growth?: number;
  /** Set if `records` or `bytes` is only a bound: compaction leaves gaps in the offsets, and some partitions may not have been read. */
  readonly recordsBound?: Bound;
  readonly bytesBound?: Bound;
}

export interface TopicsView {
  readonly rows: RowsByName<TopicView>;
}

export interface GroupView {
  readonly status: DisplayStatus;
  readonly message: string;
  /** Set for a group of fams-ops itself. */
  readonly internal?: true;
  /** Number of active consumers; omitted if the consumers do not register. */
  readonly members?: number;
  /** Consumer lag in records. */
  readonly lag?: number;
  /** Set if `lag` excludes some partitions. */
  readonly atLeast?: true;
  /** Age of the oldest unconsumed record. */
  readonly behindMs?: number;
  readonly topics: readonly string[];
}

export interface GroupsView {
  readonly rows: RowsByName<GroupView>;
  /** Why the list may be incomplete. */
  readonly missing: readonly string[];
}

export interface ConnectorView {
  readonly status: DisplayStatus;
  readonly message: string;
  readonly tasks: number;
  /** The tasks that Connect reports as running. */
  readonly running: number;
  /** Records since the tasks started. */
  readonly records?: number;
  /** A sink's consumer lag in records. */
  readonly lag?: number;
  /** Records that reached neither their destination nor a dead letter topic. */
  readonly dropped?: number;
  readonly deadLettered?: number;
  readonly workers: readonly string[];
}

export interface ConnectorsView {
  readonly rows: RowsByName<ConnectorView>;
}

export interface InstanceView {
  readonly status: DisplayStatus;
  readonly host: string;
  /** The word that `applications` prints, such as `running` or `crashing`. */
  readonly state: string;
  /** In cores. */
  readonly cpu?: number;
  readonly memoryBytes?: number;
  readonly diskBytes?: number;
}

export interface ApplicationView {
  /** The worst of its findings. */
  readonly status: DisplayStatus;
  /** The worst finding or else a remark, such as the time of its next run; empty without either. */
  readonly message: string;
  readonly instances: readonly InstanceView[];
  /** This and the following are only for a Spark application. */
  readonly webUrl?: string;
  readonly recordsPerSecond?: number;
  readonly batchMs?: number;
  readonly lag?: number;
}

export interface ApplicationsView {
  readonly rows: RowsByName<ApplicationView>;
}

export interface HistoryEventView {
  readonly at: number;
  /** Who made the change; omitted for changes made outside fams-ops. */
  readonly who?: string;
  readonly what: string;
  readonly failed?: true;
}

export interface HistoryView {
  /** Newest first. */
  readonly events: readonly HistoryEventView[];
}

export interface HotListEntryView {
  /** The page's name, for display. The key of its row is not sanitized. */
  readonly page: string;
  readonly title?: string;
  readonly rank: number;
  /** Popularity score for the day. */
  readonly total: number;
  readonly clicks: number;
  readonly visitors?: number;
  /** Increase in the page's popularity score over the last `gainMs`. */
  readonly gain: number;
  /** Set if the page was not in the list `gainMs` ago, so `gain` is a lower bound. */
  readonly atLeast?: true;
  /** Ranks gained in the last minute; `new` if the page was not in the list. */
  readonly moved?: number | 'new';
}

export interface HotListView {
  /** Time of the batch that produced the list. */
  readonly batchTime: number;
  /** Set if the list was old when it was last read, so the calculator has stopped or is falling behind. */
  readonly stale?: true;
  readonly day: string;
  readonly records: number;
  readonly malformed: number;
  /** Number of ignored records that were not written by the hot list calculator. */
  readonly foreign: number;
  readonly gainMs: number;
  /** With `publish.site`, the public list. */
  readonly rows: RowsByName<HotListEntryView>;
  readonly more: number;
  /** The leading pages that are not in the public list. */
  readonly leftOut: readonly { readonly page: string; readonly reason: string }[];
}

/** Time series keyed by name, then by epoch second. Seconds without data are omitted. */
export type TimeSeriesByName = RowsByName<RowsByName<number>>;

/** Complete dashboard state. Sections that do not apply or have no data yet are omitted. */
export interface DashboardState {
  readonly about: DashboardMeta;
  readonly inventory?: InventoryView;
  readonly state?: DashboardSectionData<HealthView>;
  /** Has no value outside a pair. */
  readonly mirror?: DashboardSectionData<MirrorView>;
  readonly hosts?: DashboardSectionData<HostsView>;
  readonly topics?: DashboardSectionData<TopicsView>;
  readonly groups?: DashboardSectionData<GroupsView>;
  readonly connectors?: DashboardSectionData<ConnectorsView>;
  readonly applications?: DashboardSectionData<ApplicationsView>;
  readonly history?: DashboardSectionData<HistoryView>;
  readonly hot?: DashboardSectionData<HotListView>;
  readonly hotLines?: TimeSeriesByName;
  /** Records written per second, by topic. */
  readonly topicLines?: TimeSeriesByName;
}

/** Payloads by event name. Each event also carries `now`, the server time in epoch milliseconds. */
export interface DashboardEvents {
  readonly hello: DashboardState;
  /** Merge patch for the dashboard state. */
  readonly change: object;
  readonly beat: null;
}

export interface DashboardEventMessage<E extends keyof DashboardEvents> {
  readonly now: number;
  readonly of: DashboardEvents[E];
}
