// The JSON result of each command, by its arguments. The types are the product's own, so the compiler finds tests that have gone stale.
import type { BackupResult } from '../../../src/features/backup/flows/backup/summary.js';
import type { CheckCommandResult } from '../../../src/flows/check.js';
import type { ClientConfigOutput } from '../../../src/flows/client-config.js';
import type { DestroyResult } from '../../../src/flows/destroy.js';
import type { DiagResult } from '../../../src/flows/diag.js';
import type { ExecResult } from '../../../src/flows/exec.js';
import type { FailoverResult } from '../../../src/features/mirror/flows/failover.js';
import type { FeedResult } from '../../../src/features/streaming/flows/feed.js';
import type { FirewallResult } from '../../../src/flows/firewall.js';
import type { ConnectorDetails, ConnectorsResult } from '../../../src/features/connect/flows/connectors.js';
import type { GroupsResult } from '../../../src/flows/groups.js';
import type { GroupDetails } from '../../../src/flows/groups/show.js';
import type { HistoryResult } from '../../../src/flows/history.js';
import type { LogsResult } from '../../../src/flows/logs.js';
import type { DeployResult } from '../../../src/flows/provision/result.js';
import type { ReassignResult } from '../../../src/flows/reassign/reassignment.js';
import type { RestoreResult } from '../../../src/features/backup/flows/restore.js';
import type { ServiceControlResult } from '../../../src/flows/services.js';
import type { StatusResult } from '../../../src/flows/status.js';
import type { SubmitResult } from '../../../src/features/applications/flows/submit.js';
import type { TopicsResult } from '../../../src/flows/topics.js';
import type { TopicPurgeResult } from '../../../src/flows/topics/purge.js';
import type { TopicTrimResult } from '../../../src/flows/topics/trim.js';
import type { TopicDeleteResult } from '../../../src/flows/topics/delete.js';
import type { TopicDetails } from '../../../src/flows/topics/show.js';
import type { VerifyResult } from '../../../src/flows/verify.js';
import type { WhatifResult } from '../../../src/flows/whatif.js';
import type { ConnectorSummary } from '../../../src/features/connect/checks/health/summary.js';
import type { ResetResult } from '../../../src/features/applications/flows/reset.js';
import type { ApplicationsResult } from '../../../src/features/applications/flows/list.js';
import type { HotResetResult } from '../../../src/features/streaming/flows/hot/reset.js';

interface Results {
  backup: BackupResult;
  check: CheckCommandResult;
  'client-config': ClientConfigOutput;
  destroy: DestroyResult;
  diag: DiagResult;
  drain: ReassignResult;
  exec: ExecResult;
  failover: FailoverResult;
  feed: FeedResult;
  'hot reset': HotResetResult;
  firewall: FirewallResult;
  applications: ApplicationsResult;
  'applications reset': ResetResult;
  connectors: ConnectorsResult;
  'connectors show': ConnectorDetails;
  'connectors restart': ConnectorSummary;
  'connectors reset': ConnectorSummary;
  groups: GroupsResult;
  'groups show': GroupDetails;
  history: HistoryResult;
  launch: DeployResult;
  'launch --stop': ServiceControlResult;
  logs: LogsResult;
  plan: DeployResult;
  provision: DeployResult;
  rebalance: ReassignResult;
  replace: DeployResult;
  restart: ServiceControlResult;
  restore: RestoreResult;
  start: ServiceControlResult;
  status: StatusResult;
  stop: ServiceControlResult;
  submit: SubmitResult;
  topics: TopicsResult;
  'topics purge': TopicPurgeResult;
  'topics trim': TopicTrimResult;
  'topics delete': TopicDeleteResult;
  'topics show': TopicDetails;
  verify: VerifyResult;
  whatif: WhatifResult;
}

export type Args = readonly string[];

/** `object` if the command is not listed, or not known at compile time. */
export type ResultOf<A extends Args> = `${A[0]} ${A[1]}` extends infer Subcommand extends keyof Results
  ? Results[Subcommand]
  : A[0] extends keyof Results
    ? Results[A[0]]
    : object;
