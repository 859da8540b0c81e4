// Undo records for the replication throttle: one quota entry per config that fams-ops changes, written before the change. If the run is
// killed, a later run reverts exactly those changes.
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { readQuotaEntries } from './quota-store.js';
import { tryParseJson } from '../../../util/json.js';

export interface ThrottleConfigChange {
  readonly type: 'broker' | 'topic';
  /** A broker id or a topic name. */
  readonly name: string;
  readonly key: string;
  /** The dynamic config value before the throttle was set; null if there was none. */
  readonly previous: string | null;
  readonly value: string;
}

export interface ThrottleUndoRecord extends ThrottleConfigChange {
  /** Bytes per second. */
  readonly rate: number;
}

/** Client id prefix of the throttle undo records. Existing clusters store it, so a new encoding needs a new prefix. */
const PREFIX = 'fams-ops-throttle:';

export const encodeThrottleClientId = ({ type, name, key, previous, value }: ThrottleConfigChange): string =>
  `${PREFIX}${JSON.stringify([type, name, key, previous, value])}`;

/** Null if the client id is not a throttle record. */
export function parseThrottleClientId(clientId: string): ThrottleConfigChange | null {
  const [type, name, key, previous, value] = fieldsOf(clientId.slice(PREFIX.length));
  if (type !== 'broker' && type !== 'topic') return null;
  if (typeof name !== 'string' || typeof key !== 'string' || typeof value !== 'string') return null;
  if (previous !== null && typeof previous !== 'string') return null;
  const change: ThrottleConfigChange = { type, name, key, previous, value };
  return encodeThrottleClientId(change) === clientId ? change : null;
}

function fieldsOf(json: string): readonly unknown[] {
  const fields = tryParseJson(json);
  return Array.isArray(fields) ? fields : [];
}

export async function readThrottleUndoRecords(broker: BrokerClient): Promise<readonly ThrottleUndoRecord[]> {
  return [...(await readQuotaEntries(broker, PREFIX))].flatMap(([clientId, rate]) => {
    const change = parseThrottleClientId(clientId);
    return change === null ? [] : [{ ...change, rate }];
  });
}

/** Whether the throttle config can be reverted now. A broker's config can be changed only while that broker is running. */
export const isThrottleRemovable = ({ type, name }: ThrottleConfigChange, running: readonly { readonly id: number }[]): boolean =>
  type === 'topic' || running.some(({ id }) => String(id) === name);
