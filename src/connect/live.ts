// Entry point for the Kafka Connect code that connects to the workers. See index.ts for the pure code.
export { createConnectAdmin } from './live/admin.js';
export { pauseWithoutWorker } from './live/config-topic.js';
export { connectRuntime } from './live/runtime.js';
export { connectSoftware } from './live/software.js';
export { connectorsSource } from './live/sources.js';
export { mirrorSource } from './mirror/checks/status.js';
