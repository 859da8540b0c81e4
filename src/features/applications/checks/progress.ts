// application.progress: the structured queries of each application commit their batches.
import type { Finding } from '../../../model/check.js';
import { check, conditional, crit, facts, NO_REMEDY, ok, ops, remedy, restartRemedy, unknown, warn } from '../../../model/checks/check.js';
import { ANY_APPLICATION } from '../../../model/queries/applications.js';
import { formatSecondsOrMinutes } from '../../../model/queries/transactions.js';
import { pluralize } from '../../../util/text.js';
import { ageByHostClockMs } from '../../streaming/index.js';
import { isTemporary } from '../model/places.js';
import type { QueryState } from '../model/state.js';
import { deployedApplicationsOf } from '../plan/deployed.js';
import { observed, type Observed } from './observed.js';

const PROGRESS_LIMITS = { critSeconds: 120 };

const UNUSED_CHECKPOINT_REMEDY = remedy`If a query should, correct its checkpointLocation and run ${conditional(ops.launch)}. Otherwise delete the files of that query, unless another application has taken them over.`;

export const applicationProgress = check({
  id: 'application.progress',
  title: 'Streaming queries make progress',
  of: ANY_APPLICATION,
  needs: { facts },
  limits: PROGRESS_LIMITS,
  impact: { crit: 'application-stalled' },
  explain:
    'Checks the structured streaming queries of each application. It is critical if records have been waiting for critSeconds, on top ' +
    'of the trigger interval, any maxTriggerDelay and twice the last batch time, without a batch being committed. It warns of a query that starts ' +
    'over at every restart, as a console or memory sink without checkpointLocation does, of a checkpoint in a temporary directory, and of state that no query uses any more. ' +
    'A DStream or a plain program has no such query; kafka.lag covers its ' +
    'consumer group.',
  judge: ({ facts }, resolved, placed, limits) =>
    observed(deployedApplicationsOf({ ...resolved, placed }, facts)).map((one) => {
      if (one.state === null && one.service.state === 'running' && one.schedule === null)
        return unknown(one.target, 'has not reported its queries', NO_REMEDY);
      const findings = (one.state?.queries ?? []).map((query) => judgeQuery(query, one, limits));
      const problem = findings.find(({ status }) => status === 'crit') ?? findings.find(({ status }) => status === 'warn');
      const unused = one.state?.state === 'running' ? one.state.unusedCheckpoint : undefined;
      if (unused !== undefined && problem?.status !== 'crit')
        return warn(one.target, null, `no query uses the state in ${unused} any more`, UNUSED_CHECKPOINT_REMEDY);
      if (findings.length === 0) return ok(one.target, null, 'no structured query is running');
      return problem ?? ok(one.target, findings[0]?.value ?? null, findings.map(({ message }) => message).join('; '));
    }),
});

function judgeQuery(query: QueryState, { placed, paths, host, target }: Observed, limits: typeof PROGRESS_LIMITS): Finding {
  const { name, batchId, intervalMs, maxDelayMs = 0, batchMs = 0, lag = null, waitingSince } = query;
  const waitingMs = waitingSince === undefined ? 0 : ageByHostClockMs(waitingSince, host);
  const records = lag === null ? 'records' : pluralize(lag, 'record');
  if (waitingMs > limits.critSeconds * 1000 + intervalMs + maxDelayMs + 2 * batchMs) {
    const message = `${name} has committed no batch for ${formatSecondsOrMinutes(waitingMs)}, with ${records} waiting`;
    return crit(target, lag, message, restartRemedy(placed.instance.component, host.host));
  }
  if (query.skipped !== undefined) {
    const fix = remedy`Raise the retention of its input, or remove the option failOnDataLoss=false. This warning ends with ${conditional(ops.restart(placed.instance.component))}.`;
    return warn(
      target,
      lag,
      `${name} has skipped up to ${pluralize(query.skipped, 'record')} that Kafka deleted while it was stopped`,
      fix,
    );
  }
  if (query.hasTemporaryCheckpoint === true) {
    const fix = remedy`Set its option checkpointLocation to FAMS_OPS_CHECKPOINT, or to a directory in it, then run ${conditional(ops.launch)}.`;
    return warn(target, lag, `${name} has a temporary checkpoint, so it loses its position at every restart`, fix);
  }
  if (query.checkpoint !== undefined && isTemporary(query.checkpoint, paths)) {
    const fix = remedy`Run ${ops.launch}, which moves it into FAMS_OPS_CHECKPOINT.`;
    return warn(
      target,
      lag,
      `${name} has its checkpoint in ${query.checkpoint}, a temporary directory that a reboot or a cleanup empties`,
      fix,
    );
  }
  return ok(
    target,
    lag,
    `${name} ${batchId < 0 ? 'has had no batch yet' : `has committed batch ${batchId}`}${lag === null ? '' : `, lag ${lag}`}`,
  );
}
