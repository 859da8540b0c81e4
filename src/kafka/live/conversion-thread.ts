// Converts large message sets on a second thread. In a backup, the main thread is fully occupied with SSH.
import { Worker } from 'node:worker_threads';
import { packageFileUrl } from '../../package/files.js';
import { MalformedDataError } from '../../wire/bytes.js';
import type { MessageSetSummary } from '../../wire/kafka-0.8/messages/message-set.js';
import {
  asBuffer,
  messageSetToBatches,
  transferableBuffersOf,
  type ConversionOptions,
  type ConvertedMessageSet,
} from './message-batches.js';

export type ConversionJob = ConversionOptions & { readonly set: Uint8Array };
export type ConversionReply = (MessageSetSummary & { readonly batches: readonly Uint8Array[] }) | { readonly problem: string };

/** A smaller set is not worth starting a thread, and may share its memory with other Buffers. */
const MIN_THREAD_BYTES = 512 << 10;

class ConversionThread {
  private readonly worker = new Worker(packageFileUrl('dist/kafka/live/conversion-worker.js'));
  /** The worker replies in order. */
  private readonly waiting: { resolve(reply: ConversionReply): void; reject(error: Error): void }[] = [];

  constructor(onFailure: () => void) {
    this.worker.on('message', (reply: ConversionReply) => {
      this.waiting.shift()?.resolve(reply);
      if (this.waiting.length === 0) this.worker.unref();
    });
    this.worker.on('error', (error: Error) => {
      onFailure();
      for (const job of this.waiting.splice(0)) job.reject(error);
    });
  }

  run(job: ConversionJob): Promise<ConversionReply> {
    return new Promise((resolve, reject) => {
      this.worker.postMessage(job, transferableBuffersOf([job.set]));
      this.worker.ref();
      this.waiting.push({ resolve, reject });
    });
  }
}

let thread: ConversionThread | undefined;

/** Takes over the memory of `set`, which the caller must not use again. @throws MalformedDataError */
export async function convertMessageSet(set: Buffer, { from, times = [] }: ConversionOptions): Promise<ConvertedMessageSet> {
  if (set.length < MIN_THREAD_BYTES) return messageSetToBatches(set, { from, times });
  thread ??= new ConversionThread(() => (thread = undefined));
  const reply = await thread.run({ set, from, times });
  if ('problem' in reply) throw new MalformedDataError(reply.problem);
  return { ...reply, batches: reply.batches.map(asBuffer) };
}
