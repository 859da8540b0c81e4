// Restores the offsets of source connectors. Invariant: a connector never gets offsets beyond the records that the restore writes.
import type { Manifest, SavedConnector } from '../../backup/model/manifest.js';
import { AppError } from '../../../errors/app-error.js';
import { formatList, escapeInvisibleChars } from '../../../util/text.js';
import { reportedTargetState, type ConnectAdmin } from '../model/admin.js';
import type { RestoreScope, RestoreParticipant, RestoredCopy } from '../../backup/flows/participants.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { createConnectAdmin } from '../live/admin.js';

export type ConnectorWriter = Pick<ConnectAdmin, 'connectors' | 'exportOffsets' | 'importOffsets'>;

interface ConnectorRestore {
  /** The connectors that get their offsets. */
  readonly connectors: readonly SavedConnector[];
  readonly notes: readonly string[];
}

interface ConnectorTarget {
  readonly connect: ConnectorWriter | undefined;
  /** The names in the inventory. */
  readonly declared: readonly string[];
}

export const connectRestoreOf =
  (resolved: ResolvedCluster, live: LiveCluster): RestoreParticipant =>
  async (manifest, topics, scope) => {
    const declared = resolved.cluster.connect?.connectors.map(({ name }) => name);
    const connect = declared && createConnectAdmin(resolved, live);
    const { connectors, notes } = await planConnectorRestore(manifest, topics, scope, { connect, declared: declared ?? [] });
    const apply = async (): Promise<void> => {
      for (const { name, offsets } of connectors) await connect?.importOffsets(name, offsets);
    };
    return { names: connectors.map(({ name }) => name), notes, apply };
  };

/** @throws AppError NOT_READY if a connector that is to get offsets is not stopped */
export async function planConnectorRestore(
  { connectors: saved = [], copies }: Manifest,
  topics: readonly RestoredCopy[],
  { until, staging }: RestoreScope,
  { connect, declared }: ConnectorTarget,
): Promise<ConnectorRestore> {
  const restored = new Map(topics.filter(({ name, copy }) => name === copy.topic).map((topic) => [topic.name, topic]));
  const [connectors, notes]: [SavedConnector[], string[]] = [[], []];
  for (const connector of saved.filter((one) => one.topics.some((topic) => restored.has(topic)))) {
    const { name, at } = connector;
    const shown = escapeInvisibleChars(name);
    const skip = (reason: string): number => notes.push(`The offsets of connector ${shown} are not restored, because ${reason}.`);
    // A copy that was closed before the offsets were read lacks what the connector wrote since.
    const lacking = connector.topics.filter(
      (topic) => copies.some((copy) => copy.topic === topic) && (restored.get(topic)?.copy.lastBackup ?? -Infinity) < at,
    );
    const isFinished = connector.topics.every((topic) => restored.get(topic)?.isFinished !== false);
    const skipsRecords = `it would then skip records. To copy them again, run "fams-ops connectors reset ${shown}"`;
    if (connect === undefined || !declared.includes(name))
      skip('it is not in the inventory. Add it with "state: stopped", and restore again');
    else if (until !== null) skip(`--until leaves out part of its topics, and ${skipsRecords}`);
    else if (lacking.length > 0)
      skip(
        `the latest records of ${formatList(lacking)} are not part of this restore. Select them too if the backup has them; otherwise ${skipsRecords}`,
      );
    else if (isFinished && (await hasOffsets(name, connect))) notes.push(`Connector ${shown} already has its offsets.`);
    else {
      await requireStopped(name, connect);
      if (staging) continue;
      connectors.push(connector);
      notes.push(
        `Connector ${shown} continues from its offsets of ${new Date(at).toISOString()}, so it may copy records again. ` +
          'Its source may no longer be able to replay from there, as with a replication slot that has moved on. ' +
          `In that case, take a new snapshot with "fams-ops connectors reset ${shown}".`,
      );
    }
  }
  return { connectors, notes };
}

const hasOffsets = async (name: string, connect: ConnectorWriter): Promise<boolean> =>
  (await connect.connectors()).some((one) => one.name === name) && (await connect.exportOffsets(name)) !== null;

async function requireStopped(name: string, connect: ConnectorWriter): Promise<void> {
  const deployed = (await connect.connectors()).find((one) => one.name === name);
  const state = deployed && reportedTargetState(deployed);
  if (state === 'stopped') return;
  throw new AppError(
    'NOT_READY',
    `Connector ${name} writes to topics of this restore, and ${state ? `is ${state}` : 'does not exist yet'}.`,
    {
      todo: ['Set "state: stopped" for it in the inventory and run "fams-ops provision". Then run the same command again.'],
    },
  );
}
