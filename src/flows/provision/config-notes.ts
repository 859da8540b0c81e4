// Plan notes about dynamic configs. They override the config files, so applying the plan would not change those values.
import { allChecks, checksMatching } from '../../verify/select-checks.js';
import { gatherCheckEvidence } from '../../verify/gather.js';
import { evaluateChecks } from '../../verify/judge.js';
import type { ObservationWithReadCache } from '../../run/observe.js';

export async function describeDynamicOverrides({ metadata, reads }: ObservationWithReadCache): Promise<readonly string[]> {
  if (!metadata.ok || metadata.value.settings === undefined) return [];
  const checks = checksMatching(allChecks, 'kafka.dynamic-config');
  return evaluateChecks(checks, await gatherCheckEvidence(checks, reads), reads.resolved)
    .filter(({ status, fix }) => status !== 'unknown' && fix !== '')
    .map(({ target, message, fix }) => `${target}: ${message}. ${fix}`);
}
