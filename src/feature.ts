// Every place where the core calls a feature. See "Add a feature" in docs/development/extending.md. This file has only types.
import type { VerifyOutcome } from './flows/verify.js';
import type { FeatureBuildContext, FeatureRuleContext } from './inventory/feature-context.js';
import type { MergeKeys } from './inventory/include/keys.js';
import type { Check, CheckReport } from './model/check.js';
import type { Cluster, ComponentName, Host, HostName, Topic } from './model/cluster.js';
import type { DeploymentTier } from './model/component.js';
import type { Deployment } from './model/deployments.js';
import type { FactsByHost } from './model/facts.js';
import type { TopicDeletionBlocker } from './model/kafka-admin.js';
import type { Stage } from './model/plan/action.js';
import type { Consequence } from './model/plan/consequence.js';
import type { ResolvedCluster } from './model/resolved.js';
import type { FeatureStatus } from './registry/flows.js';
import type { ClusterObservation } from './run/observe.js';
import type { FlowOptions } from './run/options.js';
import type { ProvisionParticipant, ProvisionRequest } from './run/participants.js';
import type { Run } from './run/run.js';
import type { ClusterReadCache } from './verify/reads.js';
import type { CheckSelection } from './verify/select-checks.js';
import type { MetricFamily } from './views/exposition.js';
import type { FindingView } from './views/web/events.js';

/**
 * A feature implements the hooks that it needs, each part in LAYER/hooks.ts of its folder, and src/registry/LAYER.ts lists the parts.
 * They are separate values, so that a command loads no layer above those that it uses.
 */
export interface Feature {
  readonly inventory: Partial<InventoryHooks>;
  readonly plan: Partial<PlanHooks>;
  readonly flows: Partial<FlowHooks>;
  readonly views: Partial<ViewHooks>;
}

interface InventoryHooks {
  /** How its keys merge across the files of an inventory. */
  readonly mergeKeys: MergeKeys;
  /** Its fields of `Cluster`, with their defaults. */
  readonly settingsOf: (inventory: object, context: FeatureBuildContext) => Partial<Cluster>;
  /** Reports the problems that the schema cannot find. */
  readonly check: (context: FeatureRuleContext) => void;
  /** Whether the hosts get the roles of a Spark cluster by default even with `streaming: false`. */
  readonly needsSparkCluster: (inventory: object) => boolean;
  /** `provision` creates these topics unless the inventory declares them. */
  readonly neededTopicsOf: (cluster: Pick<Cluster, 'hosts' | 'topics' | 'connect'>) => readonly NeededTopic[];
  /** The topics that an inventory may not declare, each with the reason. */
  readonly reservedTopics: Readonly<Record<string, string>>;
  /** The environment variables that hold its secrets. */
  readonly secretVariablesOf: (cluster: Cluster) => readonly string[];
  /** The secrets that the inventory has in plain text. */
  readonly secretValuesOf: (cluster: Cluster) => readonly string[];
}

export interface NeededTopic extends Pick<Topic, 'name' | 'config'> {
  /** Null for the cluster's default. */
  readonly replicationFactor: number | null;
}

interface PlanHooks {
  /** The files on a host in which it records its state. They are read with the host's facts. */
  readonly statePathsOf: (cluster: Cluster, host: Host) => readonly string[];
  /** Like `statePathsOf`, but the facts have only their hashes. */
  readonly secretPathsOf: (cluster: Cluster, host: Host) => readonly string[];
  /** Like `statePathsOf`, for a role that is installed, but no longer in the inventory. */
  readonly removedRolePathsOf: (component: ComponentName, cluster: Cluster, host: Host) => readonly string[];
  /** The fields of `ResolvedCluster` that come from those files. */
  readonly readState: (cluster: Cluster, facts: FactsByHost) => Partial<ResolvedCluster>;
  /** Gives other hosts the roles that can leave an unreachable one. */
  readonly relocateRoles: (cluster: Cluster, isReachable: (host: HostName) => boolean) => Cluster;
  /** Takes away the roles that must not run in the state that the hosts report. */
  readonly withoutSuspendedRoles: (cluster: Cluster, facts: FactsByHost) => Cluster;
  /** Whether a role must not run in that state, although it was launched. */
  readonly isSuspendedRole: (component: string, cluster: Cluster, facts: FactsByHost) => boolean;
  /** The roles that were launched on the other cluster of a pair, and should now run on this one. */
  readonly inheritedRolesOf: (cluster: Cluster, facts: FactsByHost) => readonly string[];
  /** The roles that a release without a deployment record has launched at some time. */
  readonly formerlyLaunchedRolesOf: (cluster: Cluster, facts: FactsByHost) => readonly ComponentName[];
  /** Whether a launched instance has state on its host; undefined if the facts do not tell. */
  readonly hasRoleState: (deployment: Deployment, cluster: Cluster, facts: FactsByHost) => boolean | undefined;
  /** The topics that it creates for itself, outside `Cluster.topics`. */
  readonly internalTopics: readonly string[];
  /** Whether it creates a topic of this name, so that the inventory need not declare it. */
  readonly createsTopic: (topic: string, cluster: Cluster) => boolean;
  /** Why `topics delete` refuses a topic; null if the feature does not depend on it. */
  readonly deletionBlockerOf: (topic: string, cluster: Cluster) => TopicDeletionBlocker | null;
  /** Masks its secrets in the diff of a planned file. */
  readonly hideSecrets: (diff: string) => string;
}

interface FlowHooks {
  /** Its stages and executors in `provision`, `replace`, `start` and `restart`. */
  readonly participantOf: (request: ProvisionRequest, isCreatedByFeature: PlanHooks['createsTopic']) => ProvisionParticipant;
  /** Its flags of `provision`, for the history. */
  readonly flagsOf: (request: ProvisionRequest) => readonly string[];
  /** Runs before any host is contacted. @throws AppError USAGE if those flags do not apply to the cluster */
  readonly requireFlags: (cluster: Cluster, request: ProvisionRequest) => void;
  /** The stages that `start` adds for named services that are running but held. */
  readonly startStagesOf: (resolved: ResolvedCluster, facts: FactsByHost, named: readonly string[]) => readonly Stage[];
  /** The consequences of starting its services with `start` or `restart`. */
  readonly startConsequencesOf: (stages: readonly Stage[], observed: ClusterObservation, run: Run) => Promise<readonly Consequence[]>;
  /** Supplies the evidence of checks that needs more than the cluster's own connections. */
  readonly supplyEvidence: (reads: ClusterReadCache, checks: readonly Check[], options: CheckSelection & FlowOptions) => Promise<void>;
  /** Its installed code that differs from the local checkout's. */
  readonly otherCodeOf: (resolved: ResolvedCluster, facts: FactsByHost, checkoutId: string) => readonly OtherCode[];
  /** For the checks: replaces its settings in an old inventory by the deployed ones. @param tiers those that have a newer inventory */
  readonly asDeployed: (cluster: Cluster, tiers: readonly DeploymentTier[], reads: ClusterReadCache) => Promise<Cluster>;
  readonly withDestroyRisks: (stages: readonly Stage[], run: Run) => Promise<readonly Stage[]>;
  /** Notes of `destroy` on what stays outside the hosts. */
  readonly leftoversOf: (observed: ClusterObservation, run: Run) => Promise<readonly string[]>;
}

export interface OtherCode {
  /** The identities of what is installed. */
  readonly bundles: ResolvedCluster['bundles'];
  /** Null unless another checkout has replaced the local code. */
  readonly reason: string | null;
}

interface ViewHooks {
  /** The first lines of `status`. */
  readonly statusLinesOf: (status: FeatureStatus) => readonly string[];
  /** They follow the table of services in `status`. */
  readonly statusTablesOf: (status: FeatureStatus) => readonly string[];
  readonly metricFamiliesOf: (outcome: VerifyOutcome) => readonly MetricFamily[];
  /** The row in its dashboard table that a finding refers to. */
  readonly rowOfFinding: (report: CheckReport) => NonNullable<FindingView['place']> | null;
}
