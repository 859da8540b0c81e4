// Entry point for the pure Spark and streaming code. See live.ts for the code that connects to hosts.
export { activeCalculators, totalCalculatorLag } from './calculator/active-calculators.js';
export { ageByHostClockMs, jobStateOf } from './job-state.js';
export { countedRangesOf, withCountedRanges, type CountedRange } from './hot-list/snapshot-text.js';
export { driverUiPortRange, sparkAppPortProperties, sparkAppPortRange, sparkDriverUiPort } from './spark/application-ports.js';
export { sparkAuthJavaAgentFlag, sparkSecretFileOf, uiAllowListFile } from './spark/authentication.js';
export { UTF8_JVM_OPTIONS } from './spark/encoding.js';
export { masterUrl, sparkBaseEnvironment, sparkEnvironment, sparkScratchDir } from './spark/paths.js';
export { JOBS_JAR, sparkBundle, sparkCdsArchive, sparkInstallDirs, sparkJarsClasspath, streamingJobsBundle } from './spark/software.js';
export { sparkGenerationOf, supportedSparkVersions } from './spark/generations.js';
export { maxJavaOf, minPythonOf, namedSparkReleaseOf, perSparkRelease, sparkMinorOf } from './spark/releases.js';
export { streamingSpecsFor } from './specs.js';
export { HOT_LIST_CHANGES, HOT_LIST_EFFECTS } from './hot-list/actions.js';
export { formatFilterReasons } from './hot-list/record-counts.js';
export { isSendingSamples } from './producer/samples.js';
