// A model of what the launcher decides at a start in cluster `c`. It passes the same table as Checkpoint.java; see applications.test.ts.

export interface CheckpointRecord {
  readonly cluster: string;
  readonly host: string;
  readonly start: string;
  readonly startedAt: number;
}

/** All that the launcher knows. */
interface Start {
  readonly host: string;
  readonly record: CheckpointRecord | undefined;
  readonly hasState: boolean;
  readonly hasOffsets: boolean;
  readonly stamp: string | null;
  readonly reset: string | null;
}

export function decideStart({
  host,
  record,
  hasState,
  hasOffsets,
  stamp,
  reset,
}: Start): 'starts-empty' | 'resumes' | 'missing' | 'other-cluster' | 'left-behind' | 'outdated' {
  const [, resetStart, resetAt] = reset?.split('\n') ?? [];
  const [, start, moved] = stamp?.trim().split('\n') ?? [];
  if (reset !== null && (record === undefined || record.start === resetStart || record.startedAt <= Number(resetAt))) return 'starts-empty';
  if (record === undefined) return hasOffsets || stamp !== null ? 'missing' : 'starts-empty';
  if (!hasState) return 'starts-empty';
  if (record.cluster !== 'c') return 'other-cluster';
  if (start === 'failover') return 'left-behind';
  return moved !== undefined && (start === 'lost' ? record.host === host : start !== record.start) ? 'outdated' : 'resumes';
}
