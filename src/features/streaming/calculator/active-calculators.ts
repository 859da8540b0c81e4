import type { FactsByHost, HostFacts } from '../../../model/facts.js';
import type { PlacedInstance } from '../../../model/resolved.js';
import type { StreamingJobState } from '../../../model/streaming.js';
import { ageByHostClockMs, jobStateOf } from '../job-state.js';
import { HOT_LIST_JOB } from '../../../model/queries/jobs.js';
import { sum } from '../../../util/collections.js';

export interface ActiveCalculator {
  readonly host: HostFacts;
  /** `host/calculator` */
  readonly target: string;
  readonly state: StreamingJobState;
}

/** Running calculators in the `counting` state. Two can overlap briefly, until the older one is fenced at its next commit. */
export const activeCalculators = (placed: readonly PlacedInstance[], facts: FactsByHost): readonly ActiveCalculator[] =>
  placed.flatMap((placement) => {
    const { component } = placement.instance;
    const host = component === HOT_LIST_JOB ? facts.get(placement.instance.host.name) : undefined;
    const service = host?.services[component];
    if (host === undefined || service?.state !== 'running' || service.pid === null) return [];
    const state = jobStateOf(placement, host);
    return state?.state === 'counting' ? [{ host, target: `${host.host}/${component}`, state }] : [];
  });

/** Message for checks that need an active calculator and find none. Only the calculator.counts check reports that as a problem. */
export const NO_ACTIVE_CALCULATOR = 'nothing to check because no calculator is active (see the calculator.counts check)';

/** Time since the last batch finished, by the host's clock; null if not reported. */
export const msSinceLastBatch = ({ batchTime, delayMs }: StreamingJobState, host: HostFacts): number | null =>
  batchTime === undefined || delayMs === undefined ? null : Math.max(0, ageByHostClockMs(batchTime, host) - delayMs);

/** Unprocessed records across all partitions; null if not reported yet. */
export const totalCalculatorLag = ({ lag }: StreamingJobState): number | null => (lag === undefined ? null : sum(Object.values(lag)));
