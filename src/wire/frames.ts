// Length-prefixed frames (INT32 size, then the body), used by both Kafka and ZooKeeper.
import { ByteWriter, MalformedDataError } from './bytes.js';

const PREFIX_BYTES = 4;

export const encodeFrame = (body: Buffer): Buffer => new ByteWriter().raw(body).toFrame();

export class FrameDecoder {
  private readonly limit: () => number;
  private chunks: Buffer[] = [];
  private bufferedBytes = 0;
  /** Size of the current frame including its prefix; undefined until the prefix is complete. */
  private frameBytes: number | undefined;

  /** @param limit maximum body size; a larger frame is rejected as soon as its prefix arrives, before it is buffered */
  constructor(limit: number | (() => number)) {
    this.limit = typeof limit === 'number' ? () => limit : limit;
  }

  get pendingBytes(): number {
    return this.bufferedBytes;
  }

  /** Returns the frame bodies that this chunk completes. Throws MalformedDataError for an invalid size. */
  push(chunk: Buffer): Buffer[] {
    this.chunks.push(chunk);
    this.bufferedBytes += chunk.length;
    const bodies: Buffer[] = [];
    for (let size = this.frameLength(); size <= this.bufferedBytes; size = this.frameLength()) {
      const all = this.mergeChunks();
      bodies.push(all.subarray(PREFIX_BYTES, size));
      this.chunks = [all.subarray(size)];
      this.bufferedBytes -= size;
      this.frameBytes = undefined;
    }
    return bodies;
  }

  private frameLength(): number {
    if (this.frameBytes !== undefined) return this.frameBytes;
    if (this.bufferedBytes < PREFIX_BYTES) return Infinity;
    const length = this.mergeChunks().readInt32BE();
    const max = this.limit();
    if (length < 0 || length > max) throw new MalformedDataError(`invalid frame size ${length} (maximum ${max})`);
    return (this.frameBytes = PREFIX_BYTES + length);
  }

  private mergeChunks(): Buffer {
    const [first = Buffer.alloc(0), ...more] = this.chunks;
    if (more.length === 0) return first;
    const all = Buffer.concat(this.chunks);
    this.chunks = [all];
    return all;
  }
}
