// What a finding means for the users of a cluster. src/verify/impact words it.

/** Kafka's clients fail, or may. */
export type ClientImpactKind =
  | 'kafka-down'
  | 'writes-fail'
  | 'test-writes-fail'
  | 'writes-rejected'
  | 'topic-missing'
  | 'records-unreadable'
  | 'broker-unusable'
  | 'logins-fail'
  | 'no-quorum'
  | 'clients-unknown'
  | 'primary-unknown'
  | 'clients-unchecked'
  | 'unreachable-from-here'
  | 'all-unreachable-from-here'
  | 'writes-may-fail'
  | 'client-refused'
  | 'access-differs';

/** Something that runs on Kafka does not do its work, or may not. */
export type WorkloadImpactKind =
  | 'application-down'
  | 'application-probably-down'
  | 'application-cut-off'
  | 'application-ended'
  | 'application-stalled'
  | 'application-run-failed'
  | 'application-denied'
  | 'application-cannot-write'
  | 'application-loses-state'
  | 'connect-down'
  | 'connector-failed'
  | 'hot-list-stale'
  | 'records-missed'
  | 'records-expire'
  | 'standby-incomplete'
  | 'records-lost'
  | 'topic-recreated'
  | 'application-lacks-state'
  | 'application-lacks-worker'
  | 'application-unreachable'
  | 'application-reduced'
  | 'application-stopped'
  | 'application-elsewhere'
  | 'application-absent'
  | 'application-unstable'
  | 'application-late'
  | 'application-lacks-topic'
  | 'application-outdated'
  | 'service-stopped'
  | 'service-suspended'
  | 'service-absent'
  | 'hot-list-waits'
  | 'hot-list-late'
  | 'hot-list-input'
  | 'hot-list-malformed'
  | 'hot-list-site'
  | 'connector-stopped'
  | 'connector-behind'
  | 'connector-skips'
  | 'standby-behind'
  | 'group-shared'
  | 'group-behind'
  | 'application-unknown'
  | 'connector-unknown'
  | 'hot-list-unknown'
  | 'standby-unknown';

/** Nothing fails yet. */
export type RiskKind = 'no-spare' | 'disk-at-risk' | 'data-at-risk';

export type ImpactKind = ClientImpactKind | WorkloadImpactKind | RiskKind;

export interface Impact {
  /** The first line of `verify`, of an alert and of the dashboard. It begins in lower case, to follow the cluster's name. */
  readonly headline: string;
  /** Whether something fails or data is at risk, or a fault hides whether clients are served. */
  readonly isUrgent: boolean;
}

/** `peer-restart`: a rolling restart of either cluster of a pair. `provision`: a run that has not yet created all that it declares. */
export type PlannedWork = 'provision' | 'restart' | 'peer-restart' | 'reassignment' | 'failover';
