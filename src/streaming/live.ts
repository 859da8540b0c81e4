// Entry point for the Spark and streaming code that connects to hosts. See index.ts for the pure code.
export { calculatorRuntime } from './calculator/live.js';
export { hasOwnSnapshot, installSnapshot, readCommittedSnapshot } from './live/snapshot-transfer.js';
export { formatSparkApp, readSparkApps, type RunningSparkApp } from './live/spark-applications.js';
export { querySparkMasters, summarizeSparkMasters } from './live/spark-masters.js';
export { readSparkStatus, type SparkStatus } from './live/spark-status.js';
export { producerRuntime } from './producer/live.js';
export { sparkMasterRuntime } from './spark/master/live.js';
export { sparkWorkerRuntime } from './spark/worker/live.js';
