// Re-exports the pure Spark and streaming functions that the core uses.
export {
  activeCalculators,
  ageByHostClockMs,
  formatFilterReasons,
  jobStateOf,
  sparkAppPortRange,
  sparkGenerationOf,
  sparkMinorOf,
  supportedSparkVersions,
  totalCalculatorLag,
} from '../features/streaming/index.js';
