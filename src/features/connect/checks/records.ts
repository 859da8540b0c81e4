// connect.records: no connector has lost a record.
import { pluralize } from '../../../util/text.js';
import { check, CLUSTER_FINDING_TARGET, ok, ops, remedy, unknown, warn } from '../../../model/checks/check.js';
import { activitiesOf, countRejections, judgeRejections, REJECTION_LIMITS } from './health/rejections.js';
import { connectorsSource } from '../live/sources.js';
import { CONNECT } from '../model/names.js';

export const connectRecords = check({
  id: 'connect.records',
  title: 'Connectors deliver every record',
  needs: { state: connectorsSource },
  of: CONNECT,
  limits: REJECTION_LIMITS,
  disturbedBy: ['failover'],
  impact: { warn: 'connector-skips' },
  explain:
    'With errors.tolerance: all, a task skips bad records and commits their offsets. A record that reached neither its destination nor ' +
    'the dead letter topic is a warning for droppedSeconds. Dead-lettered records are only counted, unless a task has sent ' +
    'deadLettersInARow of them without delivering one. The workers keep the counts until the connector is removed.',
  judge: ({ state }, _resolved, _placed, limits) => {
    const isUnread = state.activity.size > 0 && [...state.activity.values()].every((read) => !read.ok);
    const findings = state.connectors.map((connector) => {
      const target = `connector ${connector.name}`;
      const activities = activitiesOf(connector.name, state);
      const { dropped, deadLettered } = countRejections(activities);
      const problem = judgeRejections(connector, activities, limits);
      if (problem !== null) return warn(target, dropped, problem.message, problem.fix);
      if (isUnread) return unknown(target, 'no worker reports its skipped records', remedy`See ${ops.logs(CONNECT)}.`);
      const earlier = dropped === 0 ? 'has lost no record' : `lost ${pluralize(dropped, 'record')} earlier`;
      return ok(target, dropped, deadLettered === 0 ? earlier : `${earlier}, and has dead-lettered ${deadLettered}`);
    });
    return findings.length > 0 ? findings : [ok(CLUSTER_FINDING_TARGET, 0, 'there are no connectors')];
  },
});
