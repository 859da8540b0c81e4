// Length-prefixed frames (INT32 size, then the body), used by both Kafka and ZooKeeper.
import { ByteWriter, MalformedDataError } from './bytes.js';

const PREFIX_BYTES = 4;

export const encodeFrame = (body: Buffer): Buffer => new ByteWriter().raw(body).toFrame();

export class FrameDecoder {
  private readonly limit: () => number;
  private readonly prefix = Buffer.alloc(PREFIX_BYTES);
  /** The prefix until it is complete, then the body. Chunks are copied on arrival, because retaining them triggers full garbage collections. */
  private target = this.prefix;
  private filled = 0;

  /** @param limit maximum body size; a larger frame is rejected as soon as its prefix arrives, before it is buffered */
  constructor(limit: number | (() => number)) {
    this.limit = typeof limit === 'number' ? () => limit : limit;
  }

  get pendingBytes(): number {
    return this.filled + (this.target === this.prefix ? 0 : PREFIX_BYTES);
  }

  /** Returns the frame bodies that this chunk completes. Throws MalformedDataError for an invalid size. */
  push(chunk: Buffer): Buffer[] {
    const bodies: Buffer[] = [];
    for (let at = 0; ; this.filled = 0) {
      const copied = chunk.copy(this.target, this.filled, at);
      at += copied;
      this.filled += copied;
      if (this.filled < this.target.length) return bodies;
      if (this.target !== this.prefix) bodies.push(this.target);
      this.target = this.target === this.prefix ? Buffer.allocUnsafe(this.bodyLength()) : this.prefix;
    }
  }

  private bodyLength(): number {
    const length = this.prefix.readInt32BE();
    const max = this.limit();
    if (length < 0 || length > max) throw new MalformedDataError(`invalid frame size ${length} (maximum ${max})`);
    return length;
  }
}
