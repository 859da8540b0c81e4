// connect.tasks: records flow through each connector.
import { check } from '../../evidence/check.js';
import { CLUSTER_FINDING_TARGET, ok } from '../../evidence/findings.js';
import { HEALTH_LIMITS, summarizeConnectors } from '../health.js';
import { connectorsSource } from '../live/sources.js';
import { CONNECT } from '../names.js';

export const connectTasks = check({
  id: 'connect.tasks',
  title: 'Connector tasks make progress',
  phase: 'running',
  needs: { state: connectorsSource },
  of: CONNECT,
  transient: true,
  limits: HEALTH_LIMITS,
  explain:
    'Judges each connector by what its tasks do, because Connect also reports RUNNING when nothing flows. A failed task, and a task on a ' +
    'worker that does not respond, are critical. These are warnings: a task that was restarted repeatedly, until it has copied a record ' +
    'or run for steadySeconds; a task that keeps logging exceptions; a source that has waited for a topic for waitSeconds; a sink with ' +
    'consumer lag that has copied nothing for stalledSeconds; and a sink whose lag has grown in each of the last minutes, by ' +
    'growingLagRecords in all. A source with nothing to read is healthy.',
  judge: ({ state }, resolved, _placed, limits) => {
    const findings = summarizeConnectors(state, state.groups, resolved, limits).map(({ name, status, lag, message, fix, commands }) => ({
      target: `connector ${name}`,
      status,
      value: lag,
      message,
      fix,
      commands,
    }));
    return findings.length > 0 ? findings : [ok(CLUSTER_FINDING_TARGET, 0, 'there are no connectors')];
  },
});
