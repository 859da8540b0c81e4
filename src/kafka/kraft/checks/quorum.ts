// controller.quorum: is there an active KRaft controller, and are all others voters that follow it?
import {
  attributeToHostOutage,
  CLUSTER_FINDING_TARGET,
  crit,
  isMissingNode,
  ok,
  restartRemedy,
  warn,
  check,
} from '../../../model/checks/check.js';
import { remedy, ops } from '../../../model/checks/remedy.js';
import { formatList } from '../../../util/text.js';
import type { Finding } from '../../../model/check.js';
import { countVoters } from '../../../model/queries/quorum.js';
import { majorityOf } from '../../../model/queries/instances.js';
import { CONTROLLER } from '../controller-spec.js';
import { controllerStatusSource } from '../quorum/live/sources.js';
import { toQuorumMembers } from '../quorum/live/voters.js';

const START_REMEDY = remedy`Start the stopped controllers with ${ops.start('controller')}, and check ${ops.logs('controller')}.`;

export const controllerQuorum = check({
  id: 'controller.quorum',
  title: 'The controllers have a quorum',
  needs: { controllers: controllerStatusSource },
  of: CONTROLLER,
  transient: true,
  disturbedBy: ['restart'],
  impact: ({ target, status }) => (target === CLUSTER_FINDING_TARGET && status === 'crit' ? 'no-quorum' : null),
  showsDown: isMissingNode,
  explain:
    'The KRaft controllers store the cluster metadata. One is active; all others should be voters that follow it. An unavailable ' +
    'controller is a warning as long as a majority remains. Losing the majority is critical: no partition leader can be elected and ' +
    'no topic can be created.',
  judge: ({ controllers }) => {
    const voters = toQuorumMembers(controllers);
    const available = voters.filter(({ role }) => role !== null);
    const unavailable = voters.filter(({ role }) => role === null);
    const value = `${available.length}/${voters.length}`;
    const names = unavailable.map(({ host }) => host);
    const majority = majorityOf(countVoters(voters));
    // Voters that are no longer in the inventory still count toward the majority. The controller.departed check reports them.
    const inventoryHosts = new Set(controllers.map(({ host }) => host));
    const leader = available.find(({ leads }) => leads)?.host;
    const judgeActive = (active: string): Finding => {
      const healthy =
        voters.length === 1 ? 'the only controller is active' : `${active} is the active controller, all others are following`;
      if (unavailable.length === 0) return ok(CLUSTER_FINDING_TARGET, value, healthy);
      const message = `${active} is the active controller; ${value} controllers are available, ${majority} required`;
      return warn(CLUSTER_FINDING_TARGET, value, message, START_REMEDY);
    };
    const overall =
      leader === undefined || available.length < majority
        ? crit(CLUSTER_FINDING_TARGET, value, `no active controller; unavailable: ${formatList(names)}`, START_REMEDY)
        : judgeActive(leader);
    return [
      unavailable.length === 0 ? overall : attributeToHostOutage(names, overall),
      ...voters
        .filter(({ host }) => inventoryHosts.has(host))
        .map(({ host, role, complaint }) => {
          const target = `${host}/${CONTROLLER}`;
          return role === null ? warn(target, null, complaint, restartRemedy(CONTROLLER, host)) : ok(target, role, role);
        }),
    ];
  },
});
