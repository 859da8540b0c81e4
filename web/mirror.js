// The line below the health summary: the cluster's role in a pair, and the standby's lag.
import { byId, setText } from './elements.js';
import { isCurrent } from './state.js';

/** @import { Format } from './format.js' */
/** @import { Now } from './state.js' */
/** @import { Words } from './words.js' */
/** @import { DashboardSectionData, MirrorView } from '../src/views/web/events.js' */

/**
 * A stale lag is shown as unknown.
 * @param {DashboardSectionData<MirrorView>} part
 * @param {Now} now
 * @param {Words} words
 * @param {Format} format
 */
export function showMirror({ seen, at }, now, words, format) {
  byId('mirror').hidden = seen === undefined;
  if (seen === undefined) return;
  const lag = isCurrent(at, now) ? seen.lag : undefined;
  setText(byId('mirror-role'), words.role[seen.role](seen.peer));
  setText(
    byId('mirror-lag'),
    lag === undefined
      ? words.standbyLagUnknown
      : words.standbyLag(format.number(lag.records), lag.records === 1, format.span(lag.seconds * 1000)),
  );
  setText(byId('mirror-reason'), seen.reason ?? '');
}
