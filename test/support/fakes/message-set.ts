// Encodes Kafka 0.8 message sets.
import { crc32 } from 'node:zlib';
import { ByteWriter } from '../../../src/wire/bytes.js';
import type { KafkaMessage } from '../../../src/wire/kafka-0.8/messages/message-set.js';

/** @param codec compression codec, if the value is a nested message set */
export function messageBytes({ offset, key, value }: KafkaMessage, codec = 0): Buffer {
  const body = new ByteWriter().i16(codec).bytes32(key).bytes32(value).toBuffer();
  const message = new ByteWriter()
    .i32(crc32(body) | 0)
    .raw(body)
    .toBuffer();
  return new ByteWriter().i64(BigInt(offset)).bytes32(message).toBuffer();
}

export const messageSet = (messages: readonly KafkaMessage[]): Buffer => Buffer.concat(messages.map((message) => messageBytes(message)));

/** A wrapper message that contains the others and has the offset of the last one. */
export const compressedSet = (messages: readonly KafkaMessage[], codec: number, pack: (set: Buffer) => Buffer): Buffer =>
  messageBytes({ offset: messages.at(-1)?.offset ?? 0, key: null, value: pack(messageSet(messages)) }, codec);
