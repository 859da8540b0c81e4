// The entry point of the thread that conversion-thread.ts starts.
import { parentPort } from 'node:worker_threads';
import { errorMessageOf } from '../../errors/app-error.js';
import type { ConversionJob, ConversionReply } from './conversion-thread.js';
import { messageSetToBatches, asBuffer } from './message-batches.js';

function convert({ set, ...options }: ConversionJob): ConversionReply {
  try {
    return messageSetToBatches(asBuffer(set), options);
  } catch (error) {
    return { problem: errorMessageOf(error) };
  }
}

parentPort?.on('message', (job: ConversionJob) => {
  const reply = convert(job);
  // Each batch has an allocation of its own, which is too large for Node's shared Buffer pool.
  const owned = 'batches' in reply ? reply.batches.flatMap(({ buffer }) => (buffer instanceof ArrayBuffer ? [buffer] : [])) : [];
  parentPort?.postMessage(reply, owned);
});
