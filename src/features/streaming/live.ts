// Entry point for the Spark and streaming code that connects to hosts. See index.ts for the pure code.
export { calculatorRuntime } from './calculator/live.js';
export { discardOwnSnapshot, hasOwnSnapshot, installSnapshot, readCommittedSnapshot } from './hot-list/live/snapshots.js';
export { formatSparkApp, readSparkApps, type RunningSparkApp } from './spark/live/applications.js';
export { querySparkMasters, summarizeSparkMasters } from './spark/live/masters.js';
export { readSparkStatus, type SparkStatus } from './spark/live/status.js';
export { producerRuntime } from './producer/live.js';
export { sparkMasterRuntime } from './spark/master/live.js';
export { sparkWorkerRuntime } from './spark/worker/live.js';
