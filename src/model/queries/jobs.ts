import type { Cluster } from '../cluster.js';

/** Generates simulated page-view events. */
export const PRODUCER_JOB = 'producer' as const;

/** Aggregates the page-view events into the hot list. */
export const HOT_LIST_JOB = 'calculator' as const;

/** The consumer group id of the hot list job (`calculator`), which is also its transactional id. */
export const hotListJobGroupId = ({ name }: Pick<Cluster, 'name'>): string => `fams-ops-${name}-calculator`;

export const isExampleJob = (component: string): boolean => component === HOT_LIST_JOB || component === PRODUCER_JOB;
