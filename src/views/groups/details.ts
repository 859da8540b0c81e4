import { KAFKA_COMPONENT } from '../../model/queries/instances.js';
import { formatOpenTransactions } from '../../model/queries/transactions.js';
import { componentSpecOf } from '../../registry/specs.js';
import { partitionOwnerLookup } from '../../model/queries/partition-owners.js';
import type { GroupDetails } from '../../flows/groups/show.js';
import { pluralize, escapeInvisibleChars } from '../../util/text.js';
import type { GroupMember } from '../../model/observed.js';
import { formatTable } from '../terminal/table.js';
import { consumerLagNotes, lagText, groupStateText, stallNotes } from '../groups.js';
import { localTimeText } from './times.js';

const HEAD = ['TOPIC', 'PARTITION', 'COMMITTED', 'START', 'END', 'LAG', 'LAST COMMIT', 'CONSUMER'];

export function formatGroupDetails(group: GroupDetails): string {
  const { name, type, lag, consumers, members, places, standsAt, committedAt, storage } = group;
  // On Kafka 4, say "no members" rather than "no active consumers": a client can commit offsets without joining the group.
  const empty = type === null ? 'no active consumers' : 'no members';
  const membership = members === null ? 'consumers are not registered' : members === 0 ? empty : pluralize(members, 'active consumer');
  const storageNote =
    storage === null ? [] : [`offsets stored in ${storage === KAFKA_COMPONENT ? 'Kafka' : componentSpecOf(storage).title}`];
  const lastCommit = committedAt === null ? [] : [`last commit ${localTimeText(committedAt)}`];
  const ownersOf = partitionOwnerLookup(consumers);
  const rows = places.map((place) => [
    place.topic,
    String(place.partition),
    place.committed === null ? 'none' : String(place.committed),
    place.first === null ? '-' : String(place.first),
    place.end === null ? '-' : String(place.end),
    place.lag === null ? '-' : String(place.lag),
    place.committedAt === null ? '-' : localTimeText(place.committedAt),
    ownersOf(place).map(memberText).join(', ') || (place.owner ?? '-'),
  ]);
  const reasons = [...new Set(places.flatMap(({ reason }) => (reason === '' ? [] : [reason])))];
  const busy = new Set(places.flatMap(ownersOf));
  const idle = consumers.filter((member) => !busy.has(member));
  return [
    `${escapeInvisibleChars(name)}: ${groupStateText(group)}${lag === null ? '' : `, lag ${lagText(group)} record${lag === 1 ? '' : 's'}`}`,
    [...(type === null ? [] : [`${type} group`]), membership, ...storageNote, ...lastCommit].join(', '),
    ...(rows.length === 0 ? [] : ['', formatTable([HEAD, ...rows])]),
    ...reasons.map((reason) => `Could not read some partitions: ${reason}`),
    ...(idle.length === 0 ? [] : [`Consumers with no assigned partition: ${idle.map(memberText).join(', ')}`]),
    ...stallNotes(group),
    ...consumerLagNotes(group),
    ...formatOpenTransactions(group.transactions),
    ...(standsAt === null ? [] : ['', `The group is stalled at this record of ${standsAt.topic}:`, standsAt.record]),
  ].join('\n');
}

/** Shows the member id, because group members may share a host and a client id. On Kafka 0.8 the host alone is shown, if known. */
function memberText({ id, host, clientId, instanceId }: GroupMember): string {
  if (clientId === undefined) return host ?? id;
  return `${escapeInvisibleChars(instanceId ?? id)}${host === null ? '' : ` on ${host}`}`;
}
