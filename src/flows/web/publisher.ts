// Keeps the latest result of each section of the dashboard, and publishes them together.
import { toAppError } from '../../errors/app-error.js';
import { EMPTY_DASHBOARD_OVERVIEW, type DashboardOverview, type DashboardSections, type DashboardSectionState } from './overview.js';

export interface Viewers {
  /** Resolves once at least one viewer is connected, or when the signal fires. */
  readonly waitForViewer: (signal: AbortSignal) => Promise<void>;
  /** Sends the overview to the connected browsers without waiting for delivery. */
  readonly publish: (overview: DashboardOverview) => void;
}

export class OverviewPublisher {
  private readonly viewers: Viewers;
  private current = EMPTY_DASHBOARD_OVERVIEW;

  constructor(viewers: Viewers) {
    this.viewers = viewers;
  }

  get overview(): DashboardOverview {
    return this.current;
  }

  waitForViewer(signal: AbortSignal): Promise<void> {
    return this.viewers.waitForViewer(signal);
  }

  update<K extends keyof DashboardSections>(name: K, part: DashboardSectionState<DashboardSections[K]>): void {
    this.current = { ...this.current, [name]: part };
    this.viewers.publish(this.current);
  }

  /** Forgets all that was read from the hosts. */
  clear(): void {
    this.current = { ...EMPTY_DASHBOARD_OVERVIEW, inventory: this.current.inventory };
    this.viewers.publish(this.current);
  }

  /**
   * Never rejects: a failure is displayed beside the last result, because nothing would restart the dashboard.
   * @param signal once it has fired, the result belongs to an earlier inventory, and is dropped
   */
  async refresh<K extends keyof DashboardSections>(
    name: K,
    read: () => Promise<DashboardSections[K] | null>,
    signal: AbortSignal,
  ): Promise<void> {
    const at = Date.now();
    try {
      const seen = await read();
      if (!signal.aborted) this.update(name, { seen, at, failure: null });
    } catch (error) {
      if (!signal.aborted) this.update(name, { ...this.current[name], failure: toAppError(error).message });
    }
  }
}
