// Parses what the records of __consumer_offsets say about commits and membership. A key starts with the record type and the group id,
// and a value with its version. The schemas are in kafka-group-coordinator.jar.
import type { PartitionId } from '../../model/plan/replicas.js';
import { ByteReader, MalformedDataError } from '../bytes.js';

export interface RecordedMember {
  readonly id: string;
  readonly topics: readonly string[];
  /** Consumers send their max.poll.interval.ms as the rebalance timeout. Null if it is not recorded. */
  readonly rebalanceTimeoutMs: number | null;
}

export type GroupChange =
  | ({ readonly kind: 'commit'; readonly offset: number } & PartitionId)
  /** All members of a classic group after a rebalance. */
  | { readonly kind: 'generation'; readonly members: readonly RecordedMember[] }
  /** A member has joined, or has changed its subscription. */
  | { readonly kind: 'member'; readonly member: RecordedMember }
  | { readonly kind: 'departure'; readonly id: string };

const TYPE = { legacyCommit: 0, commit: 1, classicGroup: 2, consumerMember: 5, streamsMember: 19 } as const;
/** The version of GroupMetadataValue that coordinators write (KIP-915). */
const CLASSIC_GROUP_VERSION = 3;

/** Returns null for other record types and for malformed data. */
export function parseGroupRecord(key: Buffer, value: Buffer | null): { readonly group: string; readonly change: GroupChange } | null {
  try {
    const reader = new ByteReader(key);
    const type = reader.i16();
    const group = text(reader);
    const change = readChange(type, reader, value === null ? null : new ByteReader(value));
    return change === null ? null : { group, change };
  } catch (error) {
    if (error instanceof MalformedDataError) return null;
    throw error;
  }
}

function readChange(type: number, key: ByteReader, value: ByteReader | null): GroupChange | null {
  const version = value?.i16();
  switch (type) {
    case TYPE.legacyCommit:
    case TYPE.commit:
      return value === null ? null : { kind: 'commit', topic: text(key), partition: key.i32(), offset: value.i64Number() };
    case TYPE.classicGroup:
      return value === null || version !== CLASSIC_GROUP_VERSION ? null : { kind: 'generation', members: readClassicMembers(value) };
    case TYPE.consumerMember:
    case TYPE.streamsMember:
      return value === null ? { kind: 'departure', id: text(key) } : { kind: 'member', member: readMember(type, text(key), value) };
    default:
      return null;
  }
}

const text = (reader: ByteReader): string => reader.string16() ?? '';
const compactText = (reader: ByteReader): string => reader.take(Math.max(0, reader.uvarint() - 1)).toString();

function readClassicMembers(value: ByteReader): readonly RecordedMember[] {
  text(value); // protocol type
  value.i32(); // generation
  text(value); // assignor
  text(value); // leader
  value.i64(); // time of the last state change
  return value.list((member) => {
    const id = text(member);
    text(member); // instance id
    text(member); // client id
    text(member); // client host
    const rebalanceTimeoutMs = member.i32();
    member.i32(); // session timeout
    const subscription = new ByteReader(member.bytes32() ?? Buffer.alloc(0));
    member.bytes32(); // assignment
    subscription.i16(); // version
    return { id, topics: subscription.list(text), rebalanceTimeoutMs };
  });
}

function readMember(type: number, id: string, value: ByteReader): RecordedMember {
  if (type === TYPE.streamsMember) return { id, topics: [], rebalanceTimeoutMs: null };
  compactText(value); // instance id
  compactText(value); // rack
  compactText(value); // client id
  compactText(value); // client host
  const topics: string[] = [];
  for (let left = value.uvarint() - 1; left > 0; left -= 1) topics.push(compactText(value));
  compactText(value); // topic pattern
  return { id, topics, rebalanceTimeoutMs: value.i32() };
}
