import { CLUSTER_FINDING_TARGET, crit, ok, remedy, ops, conditional, restarts, check } from '../../../model/checks/check.js';
import { metadata } from '../../live/sources.js';

export const kafkaController = check({
  id: 'kafka.controller',
  title: 'The cluster has an active controller',
  needs: { metadata },
  of: 'kafka',
  transient: true,
  disturbedBy: ['restart'],
  explain:
    'One registered broker must be the controller. Without it, no leaders are elected when a broker fails and no topics can be ' +
    'created, which is critical. Another broker normally takes over within seconds, so run the check twice.',
  judge: ({ metadata }, _resolved, placed) => {
    const { controller, controllerEpoch, brokers } = metadata;
    // Restarting the only broker requires --allow downtime.
    const allow = placed.length === 1 ? ['--allow', 'downtime'] : [];
    const fix = remedy`Try again in ten seconds. If the problem persists, check ${ops.logs('kafka')} and restart the brokers with ${conditional(restarts('fams-ops restart kafka', ...allow))}.`;
    if (controller === null) return [crit(CLUSTER_FINDING_TARGET, null, 'there is no active controller', fix)];
    if (!brokers.some((broker) => broker.id === controller))
      return [crit(CLUSTER_FINDING_TARGET, controller, `the controller is broker ${controller}, which is not registered`, fix)];
    return [ok(CLUSTER_FINDING_TARGET, controller, `broker ${controller} is the controller, epoch ${controllerEpoch ?? 'unknown'}`)];
  },
});
