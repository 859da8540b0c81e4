// Entry point for the pure Spark and streaming code. See live.ts for the code that connects to hosts.
export { activeCalculators, totalCalculatorLag } from './calculator/active-calculators.js';
export { ageByHostClockMs, jobStateOf } from './job-state.js';
export { countedRangesOf, withCountedRanges, type CountedRange } from './snapshot-text.js';
export { sparkAppPortRange } from './spark/application-ports.js';
export { sparkGenerationOf, supportedSparkVersions } from './spark/generations.js';
export { streamingSpecsFor } from './specs.js';
