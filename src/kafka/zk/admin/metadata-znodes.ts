// Parsers for the JSON in Kafka 0.8's znodes. They throw an Error that describes any malformed content.
import type { PartitionState, RegisteredBroker } from '../../../model/observed.js';
import { isObject, type JsonObject } from '../../../util/json.js';

/** /brokers/ids/N: {"host":"10.0.0.1","port":9092,"version":1,...} */
export function parseBrokerZnode(name: string, json: string): RegisteredBroker {
  const fields = parseObject(json);
  const { host } = fields as { host?: unknown };
  if (typeof host !== 'string') throw new Error('the field host is missing');
  return { id: parseId(name, 'broker'), host, port: integerField(fields, 'port') };
}

/** /brokers/topics/T: {"version":1,"partitions":{"0":[1,2,0],...}}. The result is sorted by partition. */
export function parseReplicaAssignment(json: string): readonly { readonly partition: number; readonly replicas: readonly number[] }[] {
  const { partitions } = parseObject(json) as { partitions?: unknown };
  if (!isObject(partitions)) throw new Error('the field partitions is missing');
  return Object.entries(partitions)
    .map(([partition, ids]) => ({ partition: parseId(partition, 'partition'), replicas: integerList(ids, `replicas of ${partition}`) }))
    .sort((a, b) => a.partition - b.partition);
}

/** .../partitions/P/state: {"leader":0,"isr":[0,1,2],"leader_epoch":0,...} */
export function parsePartitionStateZnode(json: string): Pick<PartitionState, 'leader' | 'isr'> {
  const fields = parseObject(json);
  return { leader: integerField(fields, 'leader'), isr: integerList(fields['isr'], 'isr') };
}

export const parseLeaderEpoch = (stateJson: string): number => integerField(parseObject(stateJson), 'leader_epoch');

/** Makes `leader` the only ISR member and bumps the leader epoch so brokers accept the change. Null if any ISR member is not `lost`. */
export function withSoleIsrMember(json: string, lost: readonly number[], leader: number): string | null {
  const fields = parseObject(json);
  if (!integerList(fields['isr'], 'isr').every((id) => lost.includes(id))) return null;
  return JSON.stringify({ ...fields, leader: -1, leader_epoch: integerField(fields, 'leader_epoch') + 1, isr: [leader] });
}

/** /config/topics/T: {"version":1,"config":{"retention.ms":"3600000"}} */
export function parseTopicConfig(json: string): Readonly<Record<string, string>> {
  const { config } = parseObject(json) as { config?: unknown };
  if (!isObject(config)) throw new Error('the field config is missing');
  return Object.fromEntries(Object.entries(config).map(([key, value]) => [key, String(value)]));
}

/** /controller: {"version":1,"brokerid":0,"timestamp":"..."} */
export function parseControllerZnode(json: string): number {
  return integerField(parseObject(json), 'brokerid');
}

/**
 * /admin/reassign_partitions and similar: {"version":1,"partitions":[{"topic":"T","partition":0},...]}, as `topic/partition`. External
 * tools write these znodes, so malformed content is quoted in the result instead of failing the whole metadata read.
 */
export function parsePartitionList(json: string): readonly string[] {
  try {
    const { partitions } = parseObject(json) as { partitions?: unknown };
    if (!Array.isArray(partitions)) throw new Error('the field partitions is missing');
    return partitions.map((entry: unknown) => {
      const { topic, partition } = entry as { topic?: unknown; partition?: unknown };
      return `${String(topic)}/${String(partition)}`;
    });
  } catch {
    return [`malformed request: "${json.slice(0, 80)}"`];
  }
}

/** The target replicas in /admin/reassign_partitions, keyed by `topic/partition`. Skips malformed entries. */
export function parseReassignmentTargets(json: string): ReadonlyMap<string, readonly number[]> {
  try {
    const { partitions } = parseObject(json) as { partitions?: unknown };
    if (!Array.isArray(partitions)) return new Map();
    return new Map(
      partitions.filter(isObject).flatMap(({ topic, partition, replicas }) => {
        const valid = Array.isArray(replicas) && replicas.length > 0 && replicas.every((id) => Number.isSafeInteger(id));
        return valid ? [[`${String(topic)}/${String(partition)}`, replicas as number[]] as const] : [];
      }),
    );
  } catch {
    return new Map();
  }
}

function parseObject(json: string): JsonObject {
  const value: unknown = JSON.parse(json);
  if (!isObject(value)) throw new Error('the content is not a JSON object');
  return value;
}

/** Parses a znode name or JSON key strictly, because Number() would turn other text into 0 or NaN. */
function parseId(name: string, what: string): number {
  if (!/^\d{1,10}$/.test(name)) throw new Error(`"${name}" is not a valid ${what} id`);
  return Number(name);
}

function integerField(fields: JsonObject, name: string): number {
  const value = fields[name];
  if (!Number.isSafeInteger(value)) throw new Error(`the field ${name} is not an integer`);
  return value as number;
}

function integerList(value: unknown, name: string): readonly number[] {
  if (!Array.isArray(value) || !value.every((number) => Number.isSafeInteger(number)))
    throw new Error(`the field ${name} is not a list of integers`);
  return value as number[];
}
