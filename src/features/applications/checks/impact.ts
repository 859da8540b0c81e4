// What a finding of application.state means for the application's users.
import type { FindingOutcome } from '../../../model/check.js';
import type { ImpactKind } from '../../../model/impact.js';

export function impactOfState({ status, value }: FindingOutcome): ImpactKind | null {
  if (status === 'unknown' || value === 'old-brokers') return 'application-unknown';
  if (value === 'run-failed') return 'application-run-failed';
  if (status === 'crit') return value === 'silent' || value === 'overdue' ? 'application-stalled' : 'application-down';
  if (value === 'overdue') return 'application-late';
  if (value === 'ended') return 'application-ended';
  if (value === 'lost-worker' || value === 'lost-thread') return 'application-lacks-worker';
  if (value === 'deleted-file') return 'application-loses-state';
  if (value === 'without-file') return 'application-lacks-state';
  if (value === 'suspended' || value === 'idle') return 'application-stalled';
  if (value === 'elsewhere') return 'application-elsewhere';
  if (value === 'rolled-back' || value === 'updating') return 'application-outdated';
  if (value === 'absent') return 'application-absent';
  if (value === 'stopped' || value === 'finished') return 'application-stopped';
  return value === 'starting' || value === 'unready' ? 'application-unstable' : null;
}
