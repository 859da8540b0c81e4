// Compares what the clients observed with the log, and the log with its restored or mirrored copy.

export interface NumberedRecord {
  readonly partition: number;
  readonly offset: number;
  /** The producer numbers its records in the order in which it sends them. */
  readonly number: number;
}

/** For `committed`, `offset` is the next offset that the group will read. `blocked`: a failover refused the send, or only its retry. */
export interface ClientEvent extends NumberedRecord {
  readonly kind: 'acknowledged' | 'failed' | 'blocked' | 'consumed' | 'committed';
}

export const ANOMALIES = {
  lost: 'acknowledged, but not at that place in the log',
  duplicated: 'in the log more than once',
  reordered: 'in the log after a record that was sent later',
  unexpected: 'in the log, but never sent',
  failed: 'rejected, or not acknowledged in time',
  vanished: 'consumed, but not at that place in the log',
  skipped: 'in the log, but never consumed',
  replayed: 'consumed again after the group had committed a later offset',
  repeated: 'consumed again, although the group had committed it before the clients moved',
  unmirrored: 'in this log, but not in that of the other cluster',
  unrestored: 'in the log, but not at that position of the restored topic',
  invented: 'in the restored topic, but not at that position of the log',
} as const;

export interface Anomaly {
  readonly kind: keyof typeof ANOMALIES;
  readonly records: readonly NumberedRecord[];
}

/** What makes two records the same. Offsets differ between the clusters of a pair. */
type KeyOf = (record: NumberedRecord) => string;
const withOffset: KeyOf = ({ partition, offset, number }) => `${partition} ${offset} ${number}`;
const withoutOffset: KeyOf = ({ partition, number }) => `${partition} ${number}`;

/** @param events in the order in which they happened. @param log each partition in offset order */
export const checkHistory = (events: readonly ClientEvent[], log: readonly NumberedRecord[]): readonly Anomaly[] =>
  nonEmpty([...compareWithLog(events, log, withOffset), { kind: 'replayed', records: consumedBelowCommit(events) }]);

/** Checks one log of a pair. @param sessions the events of each start of the clients, on either cluster */
export const checkMirroredLog = (
  sessions: readonly (readonly ClientEvent[])[],
  log: readonly NumberedRecord[],
  otherLog: readonly NumberedRecord[],
): readonly Anomaly[] =>
  nonEmpty([
    ...compareWithLog(sessions.flat(), log, withoutOffset),
    { kind: 'unmirrored', records: without(log, otherLog, withoutOffset) },
  ]);

/** Checks that the group of a pair has read no record again after its commit, in the same session or in a later one. */
export function checkMovedGroup(sessions: readonly (readonly ClientEvent[])[]): readonly Anomaly[] {
  const committed = new Set<number>();
  const repeated = sessions.flatMap((events) => {
    const again = events.filter(({ kind, number }) => kind === 'consumed' && committed.has(number));
    const ends = new Map(events.filter(({ kind }) => kind === 'committed').map(({ partition, offset }) => [partition, offset]));
    for (const { kind, partition, offset, number } of events) {
      if (kind === 'consumed' && offset < (ends.get(partition) ?? 0)) committed.add(number);
    }
    return again;
  });
  return nonEmpty([
    { kind: 'replayed', records: sessions.flatMap(consumedBelowCommit) },
    { kind: 'repeated', records: repeated },
  ]);
}

function compareWithLog(events: readonly ClientEvent[], log: readonly NumberedRecord[], keyOf: KeyOf): readonly Anomaly[] {
  const ofKind = (kind: ClientEvent['kind']): readonly ClientEvent[] => events.filter((event) => event.kind === kind);
  const sent = new Set([...ofKind('acknowledged'), ...ofKind('failed'), ...ofKind('blocked')].map(({ number }) => number));
  const firstWithNumber = new Map(log.toReversed().map((record) => [record.number, record]));
  const firstCopies = log.filter((record) => firstWithNumber.get(record.number) === record);
  return [
    { kind: 'lost', records: without(ofKind('acknowledged'), log, keyOf) },
    { kind: 'duplicated', records: without(log, firstCopies) },
    { kind: 'reordered', records: outOfOrder(firstCopies) },
    { kind: 'unexpected', records: log.filter(({ number }) => !sent.has(number)) },
    { kind: 'failed', records: ofKind('failed') },
    { kind: 'vanished', records: without(ofKind('consumed'), log, keyOf) },
    { kind: 'skipped', records: without(log, ofKind('consumed'), keyOf) },
  ];
}

/** A restore keeps the order of each partition, but not its offsets. */
export function checkRestore(log: readonly NumberedRecord[], restored: readonly NumberedRecord[]): readonly Anomaly[] {
  const [expected, actual] = [withDenseOffsets(log), withDenseOffsets(restored)];
  return nonEmpty([
    { kind: 'unrestored', records: without(expected, actual) },
    { kind: 'invented', records: without(actual, expected) },
  ]);
}

export function describeAnomaly({ kind, records }: Anomaly): string {
  const examples = records.slice(0, 3).map(({ partition, offset, number }) => `#${number} (partition ${partition}, offset ${offset})`);
  return `${records.length} ${kind} (${ANOMALIES[kind]}), such as ${examples.join(', ')}`;
}

const nonEmpty = (anomalies: readonly Anomaly[]): readonly Anomaly[] => anomalies.filter(({ records }) => records.length > 0);

function without(records: readonly NumberedRecord[], others: readonly NumberedRecord[], keyOf = withOffset): readonly NumberedRecord[] {
  const keys = new Set(others.map(keyOf));
  return records.filter((record) => !keys.has(keyOf(record)));
}

function outOfOrder(log: readonly NumberedRecord[]): readonly NumberedRecord[] {
  const highest = new Map<number, number>();
  return log.filter(({ partition, number }) => {
    const before = highest.get(partition) ?? -1;
    highest.set(partition, Math.max(before, number));
    return number < before;
  });
}

/** Delivery is at-least-once, so a record may be consumed again until its offset is committed. */
function consumedBelowCommit(events: readonly ClientEvent[]): readonly NumberedRecord[] {
  const committed = new Map<number, number>();
  return events.filter(({ kind, partition, offset }) => {
    if (kind === 'committed') committed.set(partition, offset);
    return kind === 'consumed' && offset < (committed.get(partition) ?? 0);
  });
}

function withDenseOffsets(records: readonly NumberedRecord[]): readonly NumberedRecord[] {
  const counts = new Map<number, number>();
  return records.map((record) => {
    const offset = counts.get(record.partition) ?? 0;
    counts.set(record.partition, offset + 1);
    return { ...record, offset };
  });
}
