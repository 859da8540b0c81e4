// connect.tasks: records flow through each connector.
import { check, CLUSTER_FINDING_TARGET, ok } from '../../../model/checks/check.js';
import { HEALTH_LIMITS } from './health/problem.js';
import { summarizeProgress } from './health/summary.js';
import { connectorsSource } from '../live/sources.js';
import { CONNECT } from '../model/names.js';

export const connectTasks = check({
  id: 'connect.tasks',
  title: 'Connector tasks make progress',
  needs: { state: connectorsSource },
  of: CONNECT,
  transient: true,
  limits: HEALTH_LIMITS,
  disturbedBy: ['failover'],
  impact: { crit: 'connector-failed', warn: 'connector-behind', unknown: 'connector-unknown' },
  explain:
    'Judges each connector by what its tasks commit, because Connect also reports RUNNING when nothing flows. A failed task, and a task on ' +
    'a worker that does not respond, are critical. These are warnings: a task that was restarted repeatedly, until it has committed more ' +
    'than the failed run or run for steadySeconds; a task that keeps logging exceptions; a task that has been starting, or waiting for a topic, for ' +
    'waitSeconds; a source whose heartbeats have stopped for stalledSeconds and three intervals, or whose PostgreSQL publication lacks a table that it names; a sink with consumer lag whose offsets ' +
    'have not advanced for stalledSeconds; a sink that does not read a topic that its config selects; and a sink whose lag has grown in ' +
    'each of the last minutes, by growingLagRecords in all, or has stayed above that number and risen by as much again. ' +
    'A source without heartbeats that writes nothing is taken to have no input.',
  judge: ({ state }, resolved, _placed, limits) => {
    const findings = state.connectors.map((connector) => {
      const { name, status, lag, message, fix, commands } = summarizeProgress(connector, state, state.groups, resolved, limits);
      return { target: `connector ${name}`, status, value: lag, message, fix, commands };
    });
    return findings.length > 0 ? findings : [ok(CLUSTER_FINDING_TARGET, 0, 'there are no connectors')];
  },
});
