// Turns preflight findings into the errors (exit code 1) and notes of a run. All are reported together, before anything is changed.
import { AppError } from '../errors/app-error.js';
import { facts } from '../model/checks/check.js';
import type { Check, CheckReport } from '../model/check.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { preflightChecks } from './preflight/checks.js';
import { hostSsh } from './checks/ssh.js';
import type { GatheredCheckEvidence } from './gather.js';
import { evaluateChecks } from './judge.js';

export interface PreflightResult {
  readonly errors: readonly AppError[];
  readonly notes: readonly string[];
}

/** Preflight checks that need only the host facts, and so no additional round trips. */
export const checksNeedingOnlyHostFacts: readonly Check[] = preflightChecks.filter(({ needs }) => needs.every(({ id }) => id === facts.id));

export const evaluatePreflightChecks = (
  checks: readonly Check[],
  gathered: GatheredCheckEvidence,
  resolved: ResolvedCluster,
): readonly CheckReport[] => evaluateChecks([hostSsh, ...checks], gathered, resolved).filter(({ id }) => id !== hostSsh.id);

/** Turns critical findings into errors, worded as in `fams-ops check`, and other problems and advice into notes. */
export function runPreflight(checks: readonly Check[], gathered: GatheredCheckEvidence, resolved: ResolvedCluster): PreflightResult {
  const reports = evaluatePreflightChecks(checks, gathered, resolved).filter(
    ({ status, fix }) => status !== 'skip' && (status !== 'ok' || fix !== ''),
  );
  const errors = reports.filter(({ status }) => status === 'crit');
  return {
    errors: errors.map(hostUnfitError),
    notes: reports.filter((report) => !errors.includes(report)).map(formatNote),
  };
}

export const hostUnfitError = ({ target, message, fix }: CheckReport): AppError =>
  new AppError('HOST_UNFIT', `${target}: ${message}`, { where: { host: target }, todo: [fix] });

const formatNote = ({ id, target, status, message, fix }: CheckReport): string =>
  status === 'unknown' ? `${target}: ${id} was inconclusive: ${message}. ${fix}`.trim() : `${target}: ${message}. ${fix}`;
