// start --elect-leaders: gives each partition without a leader its best running replica.
// Invariant: nothing is elected without --allow data-loss, or while a broker that Kafka waits for has only been stopped.
import { AppError } from '../errors/app-error.js';
import { chooseUncleanLeaders } from '../kafka/live.js';
import { actionHead, type Action } from '../model/plan/action.js';
import { partitionName, type UncleanElection } from '../model/plan/replicas.js';
import { brokerHosts, formatBrokerIds, KAFKA_COMPONENT } from '../model/queries/instances.js';
import { electablePartitions } from '../model/queries/unclean-election.js';
import type { ClusterObservation } from '../run/observe.js';
import type { ReconcileDecision } from '../run/reconcile/reconcile.js';
import type { Run } from '../run/run.js';
import { formatList, pluralize } from '../util/text.js';

/** The user reviews them before accepting the loss. `--json` has all in its warnings. */
const MAX_LISTED = 50;

export async function decideElections({ resolved, facts, metadata }: ClusterObservation, run: Run): Promise<ReconcileDecision> {
  if (!metadata.ok)
    throw new AppError('NOT_READY', `An election needs the metadata quorum and a running broker: ${metadata.reason}.`, {
      todo: ['Run "fams-ops start" first.'],
    });
  const { electable, unelectable } = electablePartitions(metadata.value);
  const awaited = [...new Set([...electable, ...unelectable].flatMap(({ down }) => down))];
  const startable = brokerHosts(awaited, resolved.placed).filter((host) => facts.get(host)?.services[KAFKA_COMPONENT]?.state === 'stopped');
  if (startable.length > 0)
    throw new AppError(
      'DATA_REFUSED',
      `The broker on ${formatList(startable)} is only stopped, and may have more records. Nothing was changed.`,
      {
        todo: [`Run "fams-ops start kafka --limit ${startable.join()}". If partitions still have no leader, run this command again.`],
      },
    );
  if (electable.length === 0 && unelectable.length > 0)
    throw new AppError('NOT_READY', `No running broker has a replica of ${formatList(unelectable.map(partitionName), 5)}.`, {
      todo: [`Bring back ${formatBrokerIds(awaited)}, or give up those records with "fams-ops replace HOST".`],
    });
  const elections = await chooseUncleanLeaders(awaited, electable, resolved, { ...run.connections.live, signal: run.options.signal });
  const [host] = brokerHosts(
    elections.slice(0, 1).map(({ leader }) => leader),
    resolved.placed,
  );
  if (host === undefined) return { stages: [], notes: [], refusals: [] };
  // The user's topics come first.
  const lines = elections.toSorted((a, b) => Number(a.topic.startsWith('__')) - Number(b.topic.startsWith('__'))).map(describeElection);
  const owner = awaited.length === 0 ? 'that no replica has any more' : `that only ${formatBrokerIds(awaited)} has`;
  const detail = `records ${owner} are lost, even if it returns. ${[...lines.slice(0, MAX_LISTED), ...(lines.length > MAX_LISTED ? [`and ${lines.length - MAX_LISTED} more`] : [])].join('; ')}`;
  const action: Action = {
    ...actionHead(host, KAFKA_COMPONENT, 'succeed'),
    summary: `run an unclean leader election for ${pluralize(elections.length, 'partition')}`,
    risks: [
      { name: 'data-loss', detail, lasting: true, remedy: 'If the missing brokers can come back soon, wait for them: that loses nothing.' },
    ],
    elections,
  };
  return {
    stages: [{ id: 'succession', title: 'Unclean leader election', actions: [action], width: 'one', after: [] }],
    notes: [],
    warnings: [...lines, ...unelectable.map((one) => `${partitionName(one)} stays offline: no running broker has a replica`)],
    refusals: [],
  };
}

function describeElection(election: UncleanElection): string {
  const earliest = Math.min(...election.candidates.map(({ start = 0 }) => start));
  const replicas = election.candidates.map(
    ({ broker, start = 0, end, epoch }) =>
      `broker ${broker} ${start > earliest ? `begins only at offset ${start} and ` : ''}ends at offset ${end}${epoch < 0 ? '' : ` in leader epoch ${epoch}`}`,
  );
  return `${partitionName(election)}: ${replicas.join(', ')}, so broker ${election.leader} leads`;
}
