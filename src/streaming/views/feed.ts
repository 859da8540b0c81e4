import type { FeedResult } from '../flows/feed.js';

export function formatFeedResult(result: FeedResult): string {
  const seconds = result.ms / 1000;
  const rate = Math.round(result.acknowledged / Math.max(seconds, 0.001));
  const rows = [
    `Delivered ${result.acknowledged} of ${result.sent} records to ${result.topic} from ${result.host} in ${seconds.toFixed(1)} s (${rate}/s).`,
    ...(result.failed > 0 ? [`${result.failed} failed: not accepted by the brokers.`] : []),
    ...(result.unanswered > 0 ? [`${result.unanswered} got no response and may or may not have been written.`] : []),
    ...(result.malformed > 0 ? [`Skipped ${result.malformed} of ${result.lines} lines: not valid page-view events.`] : []),
    ...(result.interrupted ? [`Interrupted after line ${result.lines}. The remaining lines were not sent.`] : []),
  ];
  return rows.join('\n');
}
