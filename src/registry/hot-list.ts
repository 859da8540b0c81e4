// The flows of the hot list that the dashboard and the demo use. flows.ts cannot list them, because they import it through `provision`.
export { applicationsParticipant } from '../features/applications/flows/launch.js';
export { connectToAnyHost, hotListPollIntervalMs, requireCalculatorHost } from '../features/streaming/flows/hot/reader.js';
export type { HotListTrend } from '../features/streaming/flows/hot/trend.js';
export { HotTrendPoller } from '../features/streaming/flows/hot/trend-poller.js';
export { launch } from '../features/streaming/flows/launch.js';
