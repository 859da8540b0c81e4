// What a broker has logged about corrupt replicas. Some lines appear only once, so open reports are kept in a file on the host.
import { loadRemoteScript, requireScriptSuccess } from '../../../hosts/session/scripts.js';
import { damageRecordPath, parseReplicaName, replicaName, type ReplicaCondition } from '../../../model/corruption.js';
import type { LiveCluster } from '../../../model/live.js';
import type { TopicPartitionOffset } from '../../../model/observed.js';
import type { PartitionId } from '../../../model/plan/replicas.js';
import { inventoryDirsOf } from '../../../model/queries/log-dirs.js';
import type { PlacedInstance } from '../../../model/resolved.js';
import { truncationEventsOfLeader, formatTruncationEvent, parseTruncationEvents, type Truncation } from './truncations.js';

export const BROKER_LOG_MS = 30_000;
const MAX_OUTPUT_BYTES = 16 << 20;

const KINDS = ['suspect', 'uncleanable', 'retrying', 'unloadable'] as const;

/**
 * `suspect`: a fetch at `offset` has failed, here or at the leader.
 * `uncleanable`: the log cleaner has given up; `offset` was the log start offset. `retrying`: the same, and it has restarted since.
 * `unloadable`: a coordinator could not load its partition of an internal topic.
 */
export interface DamageReport extends TopicPartitionOffset {
  readonly kind: (typeof KINDS)[number];
}

export interface BrokerDamageLog {
  readonly reports: readonly DamageReport[];
  readonly truncations: readonly Truncation[];
  /** The corrupt replicas that unfinished repairs have set aside. */
  readonly kept: readonly (PartitionId & { readonly path: string })[];
  /** How far the log was read; null if that is not certain. */
  readonly position: string | null;
  /** Whether the host's record lacks some of `reports`, or is far behind the log. */
  readonly isRecordStale: boolean;
}

/** The reports about a partition that each event closes. A suspect offset is closed only by reading it. */
const CLOSED_BY: ReadonlyMap<string, readonly DamageReport['kind'][]> = new Map([
  ['created', ['uncleanable', 'retrying', 'unloadable']],
  ['cleaned', ['uncleanable', 'retrying']],
  ['uncleanable', ['uncleanable', 'retrying']],
  ['loaded', ['unloadable']],
]);

function afterEvent(reports: readonly DamageReport[], event: string): readonly DamageReport[] {
  const [word = '', name = '', offset = ''] = event.split(' ');
  if (word === 'restarted') return reports.map((report) => (report.kind === 'uncleanable' ? { ...report, kind: 'retrying' } : report));
  // The offset of `rebuilt` is the start of the next segment. If the rebuilt one was cut, its last offset is missing.
  if (word === 'rebuilt') return afterEvent(reports, `suspect ${name} ${Number(offset) - 1}`);
  const open = reports.filter((report) => CLOSED_BY.get(word)?.includes(report.kind) !== true || replicaName(report) !== name);
  const kind = KINDS.find((known) => known === word);
  const partition = parseReplicaName(name);
  if (kind === undefined || partition === null || !/^\d{1,15}$/.test(offset)) return open;
  return [...open, { kind, ...partition, offset: Number(offset) }];
}

const formatReport = (report: DamageReport): string => `${report.kind} ${replicaName(report)} ${report.offset}`;

const linesOf = (reports: readonly DamageReport[], truncations: readonly Truncation[] = []): readonly string[] =>
  [...new Set([...reports.map(formatReport), ...truncations.map(formatTruncationEvent)])].toSorted();

/** Parses the output of corruption-log.sh. */
export function parseDamageLog(output: string): BrokerDamageLog {
  const lines = output.split('\n');
  const valuesOf = (key: string): readonly string[] =>
    lines.filter((line) => line.startsWith(`${key} `)).map((line) => line.slice(key.length + 1));
  const events = [...valuesOf('recorded'), ...valuesOf('logged')];
  const reports = events.reduce(afterEvent, []);
  const ofLeader = truncationEventsOfLeader(valuesOf('elected'), valuesOf('watermark'));
  const truncations = parseTruncationEvents([...events, ...ofLeader], Number(valuesOf('now')[0] ?? 0) * 1000);
  const kept = valuesOf('kept').flatMap((path) => {
    const partition = parseReplicaName(path.slice(path.lastIndexOf('/') + 1, -'.bad'.length));
    return partition === null ? [] : [{ ...partition, path }];
  });
  const isRecordStale = lines.includes('behind') || linesOf(reports, truncations).join() !== valuesOf('recorded').toSorted().join();
  return { reports, truncations, kept, position: valuesOf('position')[0] ?? null, isRecordStale };
}

const recordPathOf = ({ layout }: PlacedInstance): string => damageRecordPath(layout.service.base);

/** @throws AppError if the script fails */
export async function readDamageLog(broker: PlacedInstance, live: LiveCluster): Promise<BrokerDamageLog> {
  const { instance, layout, running } = broker;
  const session = live.session(instance.host.name);
  const args = ['read', recordPathOf(broker), layout.service.logs[0] ?? '', ...(running?.dataDirs ?? inventoryDirsOf(broker))];
  const options = { deadlineMs: BROKER_LOG_MS, signal: live.signal, maxOutput: MAX_OUTPUT_BYTES };
  const outcome = await session.run(loadRemoteScript('corruption-log'), args, options);
  return parseDamageLog(requireScriptSuccess(session, outcome, "search the broker's log").stdout);
}

/** Records the reports that are still open. A failure, as on a full disk, only makes the next run read the same lines again. */
export async function saveDamageLog(
  broker: PlacedInstance,
  live: LiveCluster,
  { reports, truncations, position, isRecordStale }: BrokerDamageLog,
  open: readonly DamageReport[],
): Promise<void> {
  if (position === null || (!isRecordStale && linesOf(open).join() === linesOf(reports).join())) return;
  const args = ['write', recordPathOf(broker), [`position ${position}`, ...linesOf(open, truncations)].join('\n')];
  await live
    .session(broker.instance.host.name)
    .run(loadRemoteScript('corruption-log'), args, { deadlineMs: BROKER_LOG_MS, signal: live.signal });
}

/** Every `verify` reads these offsets again, so their number is limited. */
const MAX_SUSPECTS = 8;

/** The reports by which later runs find this damage again, even if the broker has logged nothing. */
export const suspectsOf = ({ topic, partition }: PartitionId, { unreadable }: ReplicaCondition): readonly DamageReport[] =>
  unreadable.slice(0, MAX_SUSPECTS).map(({ from }) => ({ kind: 'suspect', topic, partition, offset: from }));
