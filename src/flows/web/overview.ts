// Data model of the dashboard: the latest value of each section, when it was read, and the last error.
import type { AppError } from '../../errors/app-error.js';
import type { HostName, ComponentName } from '../../model/cluster.js';
import type { DiskFacts, ServiceFacts } from '../../model/facts.js';
import type { ClusterHistory } from '../../model/history.js';
import type { Impact } from '../../model/impact.js';
import type { HealthVerdict } from '../../model/check.js';
import type { TopicsOverview } from './topics.js';
import type { GroupsOverview } from './groups.js';
import type { HotListTrend } from '../../registry/hot-list.js';
import type { FeatureStatus, FeatureHealth } from '../../registry/flows.js';

/** Frozen. A section that does not apply to this cluster keeps its initial value. */
export type DashboardOverview = { readonly [K in keyof DashboardSections]: DashboardSectionState<DashboardSections[K]> };

export interface DashboardSections {
  readonly inventory: InventoryOverview;
  readonly look: HealthOverview;
  readonly features: FeatureStatus;
  readonly topics: TopicsOverview;
  readonly groups: GroupsOverview;
  readonly history: ClusterHistory;
  readonly hot: HotListTrend;
}

export interface DashboardSectionState<T> {
  /** The latest value; null until the first successful read. */
  readonly seen: T | null;
  /** Time of the last successful read, in epoch ms. */
  readonly at: number;
  /** Error from the last attempt; null if it succeeded. */
  readonly failure: string | null;
}

export const EMPTY_DASHBOARD_SECTION: DashboardSectionState<never> = { seen: null, at: 0, failure: null };

export const EMPTY_DASHBOARD_OVERVIEW: DashboardOverview = {
  inventory: EMPTY_DASHBOARD_SECTION,
  look: EMPTY_DASHBOARD_SECTION,
  features: EMPTY_DASHBOARD_SECTION,
  topics: EMPTY_DASHBOARD_SECTION,
  groups: EMPTY_DASHBOARD_SECTION,
  history: EMPTY_DASHBOARD_SECTION,
  hot: EMPTY_DASHBOARD_SECTION,
};

export interface InventoryOverview {
  /** This and `loadedAt` describe the version in use, which is the last valid one. */
  readonly cluster: string;
  /** In epoch ms. */
  readonly loadedAt: number;
  /** Why the files cannot be used as they are now; null if they can. */
  readonly error: Pick<AppError, 'message' | 'where' | 'problems'> | null;
}

/** The cluster health verdict, with the hosts and services that it covers. */
export interface HealthOverview extends FeatureHealth {
  readonly verdict: HealthVerdict;
  readonly impact: Impact;
  /** Time when each problem first appeared, in epoch ms, by `findingKey`. Omits problems already present on the first poll. */
  readonly since: ReadonlyMap<string, number>;
  /** In start order. */
  readonly components: readonly ComponentName[];
  readonly hosts: readonly HostOverview[];
}

export interface HostOverview {
  readonly name: HostName;
  readonly services: readonly ServiceOverview[];
  /** Distinct file systems that hold data directories. */
  readonly disks: readonly DiskFacts[];
}

export interface ServiceOverview {
  readonly component: ComponentName;
  /** `unknown` if the host could not be read. */
  readonly state: ServiceFacts['state'] | 'unknown';
  readonly version?: string;
}
