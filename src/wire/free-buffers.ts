// Frees large Buffers at once. Left to the garbage collector, those of a backup add 60 MB to its memory.
import { MessageChannel, type MessagePort } from 'node:worker_threads';

/** A smaller Buffer may be part of Node's shared pool. */
const MIN_BYTES = 128 << 10;

let closedPort: MessagePort | undefined;

/** The memory behind these views. Other views of it become empty when it is transferred. */
export const transferListOf = (views: readonly Uint8Array[]): ArrayBuffer[] => [
  ...new Set(views.flatMap(({ buffer }) => (buffer instanceof ArrayBuffer && buffer.byteLength >= MIN_BYTES ? [buffer] : []))),
];

/** Frees the whole allocation of each large Buffer. All other views of it silently become empty. */
export function freeBuffers(buffers: readonly Uint8Array[]): void {
  if (closedPort === undefined) (closedPort = new MessageChannel().port1).close();
  // Transferring an ArrayBuffer detaches it. The port is closed, so the message is discarded and the memory is freed.
  closedPort.postMessage(null, transferListOf(buffers));
}
