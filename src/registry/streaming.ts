// What the core knows about Spark and the streaming job, without I/O.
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
