// A ZooKeeper server with a little space left raises its accepted epoch in every election that fails on the full disks of the others. If
// those then form a quorum without it, it rejects their lower epoch for good. So the first quorum must include the highest epoch.
import type { Stage } from '../../model/plan/action.js';
import { majorityOf, quorumMembersOf } from '../../model/queries/instances.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { isServiceActive, startAction } from '../../service-files/actions.js';
import type { DiskIncident } from './incident.js';

interface FirstQuorum {
  /** To be stopped before any space is freed. */
  readonly late: readonly PlacedInstance[];
  /** Waits for the quorum of the others. */
  readonly stages: readonly Stage[];
}

export function planFirstQuorum({ observed: { resolved, facts, metadata }, acceptedEpochs }: DiskIncident): FirstQuorum {
  const members = quorumMembersOf(resolved);
  const epochOf = ({ instance }: PlacedInstance): number => acceptedEpochs?.get(instance.host.name) ?? NaN;
  const active = members
    .filter((member) => epochOf(member) >= 0 && isServiceActive(facts.get(member.instance.host.name)?.services[member.instance.component]))
    .toSorted((a, b) => epochOf(b) - epochOf(a));
  const first = active.slice(0, majorityOf(members.length));
  const late = active.slice(first.length);
  const component = late[0]?.instance.component;
  if (metadata.ok || component === undefined || new Set(active.map(epochOf)).size === 1) return { late: [], stages: [] };
  const actions = first.map(startAction).map((action) => ({ ...action, id: `${action.id}/first` }));
  const after = [{ component, hosts: actions.map(({ host }) => host) }];
  return { late, stages: [{ id: 'disks:quorum', title: 'Form a quorum with the highest epoch', actions, width: 'all', after }] };
}
