// Sends requests to a Kafka 0.8 broker, using a new connection per call.
import type { Duplex } from 'node:stream';
import { ByteReader } from '../bytes.js';
import { connectWithDeadline, describeConnectionError, CHECK_BROKER_REMEDY, type ConnectionFactory, type RequestOptions } from '../dial.js';
import { FrameDecoder } from '../frames.js';
import { encodeKafkaRequest, maxResponseBytesOf, type KafkaRequest } from './api.js';

/** @throws AppError WIRE_FAILED if the response is missing, incomplete or does not match the request */
export async function sendRequest<T>(dial: ConnectionFactory, request: KafkaRequest<T>, options: RequestOptions): Promise<T> {
  const [response] = await sendRequests(dial, [request], options);
  if (response === undefined) throw new Error('request has no response');
  return response;
}

/** Pipelines requests of one type on a single connection. Returns the responses in request order. */
export function sendRequests<T>(
  dial: ConnectionFactory,
  requests: readonly KafkaRequest<T>[],
  options: RequestOptions,
): Promise<readonly T[]> {
  const decoder = new FrameDecoder(Math.max(...requests.map((request) => request.maxResponseBytes ?? maxResponseBytesOf(request.api))));
  const detail = (): string => `connected, ${decoder.pendingBytes} response bytes received`;
  const what = `the broker's ${requests[0]?.name ?? 'empty'} response`;
  return connectWithDeadline(dial, options, { what, detail, todo: CHECK_BROKER_REMEDY }, async (stream) => {
    try {
      const encoded = requests.map((request, i) => encodeKafkaRequest(i + 1, request));
      const frames = await exchange(stream, decoder, encoded);
      return requests.map((request, i) => {
        const reader = new ByteReader(frames[i] ?? Buffer.alloc(0));
        if (reader.i32() !== i + 1) throw new Error('the response has the wrong correlation id');
        return request.read(reader);
      });
    } finally {
      stream.destroy();
    }
  });
}

function exchange(stream: Duplex, decoder: FrameDecoder, requests: readonly (readonly Buffer[])[]): Promise<readonly Buffer[]> {
  const frames: Buffer[] = [];
  return new Promise((resolve, reject) => {
    stream.on('data', (chunk: Buffer) => {
      try {
        frames.push(...decoder.push(chunk));
        if (frames.length >= requests.length) resolve(frames);
      } catch (error) {
        reject(new Error(describeConnectionError(error), { cause: error }));
      }
    });
    stream.on('error', reject);
    // A broker closes the connection on a request that it cannot parse, and when it stops or crashes.
    stream.once('end', () => reject(new Error('the broker closed the connection')));
    stream.once('close', () => reject(new Error('the connection was lost')));
    for (const piece of requests.length === 1 ? requests.flat() : [Buffer.concat(requests.flat())]) stream.write(piece);
  });
}
