// The cluster's role in a pair and the standby's lag, for `status` and the dashboard.
import { sanitizeDisplayText, sanitizeDisplayName, toSection } from '../../../views/web/sections.js';
import type { MirrorSummary } from '../flows/summary.js';
import type { DashboardSectionState } from '../../../flows/web/overview.js';
import { pluralize } from '../../../util/text.js';
import type { DashboardSectionData, MirrorView } from '../../../views/web/events.js';
import { toSingleLine } from '../../../views/terminal/sanitize.js';
import { durationText } from '../../../views/duration.js';

export function formatMirrorSummary({ role, peer, epoch, lag, reason }: MirrorSummary): string {
  const roles = role === 'primary' ? `Primary (epoch ${epoch}). Its standby ${peer}` : `Standby of ${peer} (epoch ${epoch}). It`;
  if (lag === null) return toSingleLine(`${roles} has an unknown lag: ${reason ?? ''}.`);
  const behind = `is ${pluralize(lag.records, 'record')} and ${lag.seconds < 10 ? `${lag.seconds} s` : durationText(lag.seconds * 1000)} behind`;
  return toSingleLine(`${roles} ${lag.records === 0 ? 'has no lag' : behind}.`);
}

export const toMirrorSection = (part: DashboardSectionState<{ readonly mirror: MirrorSummary | null }>): DashboardSectionData<MirrorView> =>
  toSection({ ...part, seen: part.seen?.mirror ?? null }, toMirrorView);

const toMirrorView = ({ role, peer, lag, reason }: MirrorSummary): MirrorView => ({
  role,
  peer: sanitizeDisplayName(peer),
  ...(lag !== null && { lag }),
  ...(reason !== null && { reason: sanitizeDisplayText(reason) }),
});
