// Converts large message sets on a second thread. In a backup, the main thread is fully occupied with SSH.
import { Worker } from 'node:worker_threads';
import { packageFileUrl } from '../../util/package-files.js';
import { MalformedDataError } from '../../wire/bytes.js';
import type { MessageSetSummary } from '../../wire/kafka-0.8/messages/message-set.js';
import { asBuffer, messageSetToBatches, type ConversionOptions, type ConvertedMessageSet } from './message-batches.js';

export type ConversionJob = ConversionOptions & { readonly set: Uint8Array };
export type ConversionReply = (MessageSetSummary & { readonly batches: readonly Uint8Array[] }) | { readonly problem: string };

/** A smaller set is not worth starting a thread. */
const MIN_THREAD_BYTES = 512 << 10;

class ConversionThread {
  private readonly worker = new Worker(packageFileUrl('dist/kafka/live/conversion-worker.js'));
  /** The worker replies in order. */
  private readonly waiting: { resolve(reply: ConversionReply): void; reject(error: Error): void }[] = [];

  constructor() {
    this.worker.on('message', (reply: ConversionReply) => {
      this.waiting.shift()?.resolve(reply);
      if (this.waiting.length === 0) this.worker.unref();
    });
    this.worker.on('error', (error: Error) => {
      for (const job of this.waiting.splice(0)) job.reject(error);
    });
  }

  run(job: ConversionJob): Promise<ConversionReply> {
    return new Promise((resolve, reject) => {
      // Transferring the caller's memory would empty every other view of it.
      const set = new Uint8Array(job.set);
      this.worker.postMessage({ ...job, set }, [set.buffer]);
      this.worker.ref();
      this.waiting.push({ resolve, reject });
    });
  }
}

/** Null after a failure, such as reaching the limit on threads. The caller's retry then converts on the main thread. */
let thread: ConversionThread | null | undefined;

async function runOnThread(job: ConversionJob): Promise<ConversionReply> {
  try {
    return await (thread ??= new ConversionThread()).run(job);
  } catch (error) {
    thread = null;
    throw error;
  }
}

/** @throws MalformedDataError */
export async function convertMessageSet(set: Buffer, { from, substituteTimes = [] }: ConversionOptions): Promise<ConvertedMessageSet> {
  if (thread === null || set.length < MIN_THREAD_BYTES) return messageSetToBatches(set, { from, substituteTimes });
  const reply = await runOnThread({ set, from, substituteTimes });
  if ('problem' in reply) throw new MalformedDataError(reply.problem);
  return { ...reply, batches: reply.batches.map(asBuffer) };
}
