// The findings of kafka.users on passwords that brokers have lost.
import type { LostPasswords } from '../../../model/acls.js';
import type { Finding, Remedy } from '../../../model/check.js';
import { CLUSTER_FINDING_TARGET, crit, unknown } from '../../../model/checks/check.js';
import { changes, conditional, ops, remedy, restarts } from '../../../model/checks/remedy.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../../model/queries/instances.js';
import { suppliedPasswordsOf } from '../../../model/queries/users.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { formatList } from '../../../util/text.js';

export function judgeLostPasswords({ hostsByUser, unread }: LostPasswords, resolved: ResolvedCluster): readonly Finding[] {
  const supplied = new Set(suppliedPasswordsOf(resolved.cluster).map(({ name }) => name));
  const declared = new Set(resolved.cluster.users.map(({ name }) => name));
  // A restart first adds the placeholders, with which a node applies its metadata log correctly. Controllers have the same fault.
  const allow = placedInstancesOf(resolved, KAFKA_COMPONENT).length === 1 ? ['--allow', 'downtime', '--allow', 'quorum'] : [];
  const restart = restarts('fams-ops restart controller kafka', ...allow);
  const remedyFor = (user: string): Remedy => {
    if (supplied.has(user)) return remedy`Run ${ops.provision} on a machine that has the password, to set it again.`;
    const replace = declared.has(user)
      ? remedy`run ${conditional(changes('fams-ops client-config --new-password --user', user))} and deploy the new config`
      : remedy`set it again in the way that it was first set`;
    return remedy`Run ${restart} now: the password returns unless the node has taken a snapshot, by default an hour after its start. If it stays lost, ${replace}.`;
  };
  return [
    ...[...hostsByUser].map(([user, hosts]) => {
      const brokers = hosts.length === 1 ? `the broker on ${hosts.join()} has` : `the brokers on ${formatList(hosts)} have`;
      return crit(`user ${user}`, hosts.length, `${brokers} lost its password, so its clients cannot log in there`, remedyFor(user));
    }),
    ...unread.map((what) =>
      unknown(
        CLUSTER_FINDING_TARGET,
        `lost passwords cannot be ruled out, because of ${what}`,
        remedy`Run ${ops.status} to see what is down.`,
      ),
    ),
  ];
}
