// Entry point for the pure Spark and streaming code. See live.ts for the code that connects to hosts.
export { activeCalculators, totalCalculatorLag } from './calculator/active-calculators.js';
export { CLOCK_SKEW_TOLERANCE_MS, dropStaleHotLists, formatInvalidHotListCount, parseHotList } from './hot-list.js';
export { ageByHostClockMs, jobStateOf } from './job-state.js';
export { stdinProducerCommand } from './producer/feed-command.js';
export { countedRangesOf, withCountedRanges, type CountedRange } from './snapshot-text.js';
export { sparkAppPortRange } from './spark/application-ports.js';
export { RESERVED_SPARK_CONF, sparkDriverCommand, submittedAppsDir } from './spark/driver-command.js';
export { sparkGenerationOf, supportedSparkVersions } from './spark/generations.js';
export { streamingSpecsFor } from './specs.js';
