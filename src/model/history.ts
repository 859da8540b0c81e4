// The change history of a cluster, including changes made outside fams-ops. Times are ISO 8601 UTC, by the hosts' clocks.
import type { HostName } from './cluster.js';

export interface ClusterHistory {
  /** Newest first. */
  readonly events: readonly HistoryEvent[];
  /** Time of the oldest retained run; nothing earlier is known. Null if no run has been recorded, in which case there are no events. */
  readonly since: string | null;
  /** Sources that could not be read, so some events may be missing. */
  readonly unread: readonly HistoryReadFailure[];
}

export interface HistoryReadFailure {
  /** The host whose history could not be read; null if the failed source is not specific to a host. */
  readonly host: HostName | null;
  readonly reason: string;
}

export type HistoryEvent = CommandRunEvent | ExternalChangeEvent;

interface EventHead {
  /** The same event gets the same id each time the history is read. */
  readonly id: string;
  readonly at: string;
  /** In chronological order. */
  readonly changes: readonly ClusterChange[];
  /** Number of changes omitted from a long list. */
  readonly moreChanges: number;
}

/** A run of a command that changes the cluster. */
export interface CommandRunEvent extends EventHead {
  readonly kind: 'run';
  /** The operator, as recorded in the cluster lock. */
  readonly user: string;
  readonly machine: string;
  /** With `ssh.runAs`: the operator's SSH user, if that differs from `user`. */
  readonly login?: string;
  /** The fams-ops command line, such as `provision` or `restart --limit 192.168.1.2`. */
  readonly command: string;
  /** Null if the run is in progress or was cut off. */
  readonly endedAt: string | null;
  /**
   * `interrupted`: stopped after the current step by Ctrl-C or a lost lock. `cut-off`: no end was recorded, as after a crash or power
   * failure; `changes` then lists the planned changes.
   */
  readonly outcome: 'done' | 'failed' | 'interrupted' | 'cut-off' | 'running';
  readonly error: string | null;
}

/** A change that no fams-ops run accounts for. */
export interface ExternalChangeEvent extends EventHead {
  readonly kind: 'outside';
  /** When the old state was last seen, if `at` is only the time at which the change was detected. Otherwise null. */
  readonly after: string | null;
  /** The source of the event: `log/kafka.out on 192.168.1.2`, `boot time of 192.168.1.2`. */
  readonly evidence: string;
}

/**
 * A changed value, shown as `<of>: <what> <from> -> <to>`, or an operation, shown as `<of> <what>`. `from` and `to` are null if the value
 * is unset, and absent if it is unknown.
 */
export interface ClusterChange {
  /** The object that changed: `kafka`, `topic page-views`, `group billing`, `host`. */
  readonly of: string;
  /** The changed property (`retention.ms`, `partitions`, `version`) or the operation (`restarted`, `created`, `deleted`). */
  readonly what: string;
  /** Set for the operations that are matched with the runs that may have caused them. */
  readonly operation?: 'created' | 'deleted' | 'recreated' | 'moved' | 'restored' | 'reregistered';
  readonly from?: string | null;
  readonly to?: string | null;
  /** The affected hosts; empty for a cluster-wide change, such as to a topic. */
  readonly hosts: readonly HostName[];
}

export const simpleChange = (of: string, what: string, host?: string): readonly ClusterChange[] => [
  { of, what, hosts: host === undefined ? [] : [host] },
];
