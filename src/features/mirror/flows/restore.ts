// The mirror's part in `restore`. Invariant: a restore on the primary never adds to the standby's copy of a deleted topic.
import { AppError, errorReasonOf } from '../../../errors/app-error.js';
import { quoteShellArg } from '../../../errors/shell-quote.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { FlowOptions } from '../../../run/options.js';
import { formatList } from '../../../util/text.js';
import { mirrorRecordOf } from '../model/claims.js';
import { offsetOf, partitionsOf, type PairMember } from '../model/member.js';
import { connectToPeer, readPeer } from './peer.js';

/** The primary's topic ids by name. Undefined for a topic that does not exist. */
type TopicIds = ReadonlyMap<string, string | undefined>;

/** An unreadable standby must not prevent a restore, so it only gets a note. @throws AppError DATA_REFUSED */
export async function checkStandbyBeforeRestore(
  resolved: ResolvedCluster,
  topics: TopicIds,
  options: FlowOptions,
): Promise<readonly string[]> {
  const record = mirrorRecordOf(resolved);
  const mirrored = new Map([...topics].filter(([name]) => record?.topics.some((topic) => topic.name === name)));
  if (record?.role !== 'primary' || mirrored.size === 0) return [];
  const peer = await connectToPeer(resolved, 'restore', options);
  try {
    const { member } = await readPeer(peer, resolved.cluster, options);
    const copies = typeof member === 'string' ? member : await copiesOfDeletedTopics(member, mirrored).catch(errorReasonOf);
    options.signal.throwIfAborted();
    if (typeof copies === 'string') return [unreadStandbyNote(record.peer.name, [...mirrored.keys()], copies)];
    if (copies.length > 0 && typeof member !== 'string') throw copyInTheWayError(member, copies, resolved.cluster.file);
    return [];
  } finally {
    peer.run?.connections.close();
  }
}

/** The standby's topics whose records were copied from an earlier topic of the same name. */
export async function copiesOfDeletedTopics(standby: PairMember, ids: TopicIds): Promise<readonly string[]> {
  const { topics } = await standby.observe((name) => ids.has(name));
  const copies = (standby.record()?.topics ?? []).flatMap(({ name, link }) => {
    const copy = ids.has(name) ? topics.get(name) : undefined;
    return copy !== undefined && link?.id === copy.id && link.peerId !== ids.get(name) ? [copy] : [];
  });
  const partitions = partitionsOf(copies);
  const [first, end] = await Promise.all([standby.offsets(partitions, 'first'), standby.offsets(partitions, 'end')]);
  return [...new Set(partitions.filter((one) => offsetOf(first, one) < offsetOf(end, one)).map(({ topic }) => topic))];
}

function copyInTheWayError({ name, cluster }: PairMember, topics: readonly string[], primaryFile: string): AppError {
  const [standby, primary, list] = [quoteShellArg(cluster.file), quoteShellArg(primaryFile), topics.join()];
  return new AppError(
    'DATA_REFUSED',
    `Cannot restore into ${formatList(topics)}: the standby ${name} still has the records from before the deletion, and the restored ones could not be mirrored.`,
    {
      where: { file: cluster.file },
      todo: [
        `Save the standby's copy, which is usually newer than a backup, in a new directory: "fams-ops backup DIR --topics ${list} -i ${standby}".`,
        `Delete it on the standby: ${topics.map((topic) => `"fams-ops topics delete ${topic} -i ${standby}"`).join(', ')}.`,
        `Run "fams-ops restore DIR --topics ${list} -i ${primary}", or this command again. Then "fams-ops provision -i ${standby}" copies it anew.`,
      ],
    },
  );
}

const unreadStandbyNote = (standby: string, topics: readonly string[], reason: string): string =>
  `The standby ${standby} could not be read (${reason}). It may have later records of ${formatList(topics)} than this backup, ` +
  'and the restored ones cannot be mirrored while it does. If you can, bring it back first.';
