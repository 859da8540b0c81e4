// The settings of the example jobs, as part of the desired state.
import type { HotListPublishing, HotListRules } from './hot-list-settings.js';

export interface StreamingAppSettings {
  readonly producer: ProducerSettings;
  readonly calculator: PageRankingJobSettings;
}

/** The producer of page-view events. */
export interface ProducerSettings {
  readonly topic: string;
  readonly everyMs: number;
  /** Minimum and maximum number of records per interval, inclusive. Both are 0 without samples. */
  readonly messages: readonly [number, number];
  readonly pages: number;
  /** Minimum and maximum clicks per record, inclusive. */
  readonly clicks: readonly [number, number];
  /** Minimum and maximum time on the page, in minutes. */
  readonly stay: readonly [number, number];
  /** Relative frequencies of the values -1, 0 and 1 in a page view's `like` field. */
  readonly likes: readonly [number, number, number];
  /** Random seed; null produces different records on each start. */
  readonly seed: number | null;
}

export interface PageRankingJobSettings {
  readonly topic: string;
  /** The Spark Streaming batch interval. */
  readonly intervalMs: number;
  /** Number of top-ranked pages to publish. */
  readonly top: number;
  readonly weights: { readonly clicks: number; readonly stay: number; readonly like: number };
  /** Java time zone id that determines when the daily page ranking starts a new day. */
  readonly zone: string;
  /** The topic that the page ranking is published to. */
  readonly output: string;
  /** Total across all executors. */
  readonly cores: number;
  readonly driverMemory: string;
  readonly executorMemory: string;
  /** In records per second. */
  readonly maxRatePerPartition: number;
  /** Absent for the article's format and all pages. */
  readonly rules?: HotListRules;
  readonly publish?: HotListPublishing;
}
