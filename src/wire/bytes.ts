// Big-endian primitive types shared by the Kafka protocol and ZooKeeper's Jute encoding.

export class MalformedDataError extends Error {
  override readonly name = 'MalformedDataError';
}

/** Up to this length, a loop is faster than creating the two Uint8Array views that `set()` needs. */
const MAX_LOOP_COPY_BYTES = 512;

/** @param length -1 copies nothing. @returns the position in `target` after the copy */
export function copyBytes(source: DataView, sourceStart: number, length: number, target: DataView, targetStart: number): number {
  if (length > MAX_LOOP_COPY_BYTES) {
    new Uint8Array(target.buffer, target.byteOffset, target.byteLength).set(
      new Uint8Array(source.buffer, source.byteOffset + sourceStart, length),
      targetStart,
    );
    return targetStart + length;
  }
  let done = 0;
  for (; done + 8 <= length; done += 8) {
    target.setInt32(targetStart + done, source.getInt32(sourceStart + done, true), true);
    target.setInt32(targetStart + done + 4, source.getInt32(sourceStart + done + 4, true), true);
  }
  for (; done < length; done += 1) target.setUint8(targetStart + done, source.getUint8(sourceStart + done));
  return targetStart + done;
}

export class ByteReader {
  private readonly bytes: Buffer;
  private at: number;

  constructor(bytes: Buffer, at = 0) {
    this.bytes = bytes;
    this.at = at;
  }

  get position(): number {
    return this.at;
  }

  get remaining(): number {
    return this.bytes.length - this.at;
  }

  bool(): boolean {
    return this.bytes.readInt8(this.skip(1)) !== 0;
  }

  i8(): number {
    return this.bytes.readInt8(this.skip(1));
  }

  u16(): number {
    return this.bytes.readUInt16BE(this.skip(2));
  }

  u32(): number {
    return this.bytes.readUInt32BE(this.skip(4));
  }

  f64(): number {
    return this.bytes.readDoubleBE(this.skip(8));
  }

  /** Kafka's UNSIGNED_VARINT: 7 bits per byte, least significant first; at most 32 bits. */
  uvarint(): number {
    let value = 0;
    for (let unit = 1; unit <= 2 ** 28; unit *= 2 ** 7) {
      const byte = this.bytes.readUInt8(this.skip(1));
      value += (byte & 0x7f) * unit;
      if (byte < 0x80) return value;
    }
    throw new MalformedDataError(`varint longer than 5 bytes before position ${this.at}`);
  }

  take(length: number): Buffer {
    return this.advance(length);
  }

  i16(): number {
    return this.bytes.readInt16BE(this.skip(2));
  }

  i32(): number {
    return this.bytes.readInt32BE(this.skip(4));
  }

  i64(): bigint {
    return this.bytes.readBigInt64BE(this.skip(8));
  }

  /** Reads an INT64 as a number, and throws rather than lose precision. */
  i64Number(): number {
    const at = this.skip(8);
    const value = this.bytes.readInt32BE(at) * 2 ** 32 + this.bytes.readUInt32BE(at + 4);
    if (!Number.isSafeInteger(value))
      throw new MalformedDataError(`INT64 value ${this.bytes.readBigInt64BE(at)} is outside the safe integer range`);
    return value;
  }

  /** Kafka's NULLABLE_STRING: INT16 length, -1 for null. */
  string16(): string | null {
    const length = this.i16();
    return length < 0 ? null : this.advance(length).toString('utf8');
  }

  /** Jute string: INT32 length; null is read as ''. */
  string32(): string {
    return this.bytes32()?.toString('utf8') ?? '';
  }

  /** INT32 length, -1 for null. */
  bytes32(): Buffer | null {
    const length = this.i32();
    return length < 0 ? null : this.advance(length);
  }

  /** INT32 count followed by the items; a count of -1 is read as []. */
  list<T>(item: (reader: this) => T): T[] {
    const count = this.i32();
    // Every item takes at least one byte. Reject a larger count before allocating memory for it.
    if (count > this.remaining) throw new MalformedDataError(`array of ${count} items does not fit in ${this.remaining} bytes`);
    const items: T[] = [];
    while (items.length < count) items.push(item(this));
    return items;
  }

  private advance(length: number): Buffer {
    return this.bytes.subarray(this.skip(length), this.at);
  }

  /** @returns the position before the skipped bytes */
  private skip(length: number): number {
    if (length > this.remaining)
      throw new MalformedDataError(`expected ${length} bytes at position ${this.at}, but only ${this.remaining} remain`);
    this.at += length;
    return this.at - length;
  }
}

const MIN_UNCOPIED_BYTES = 64 << 10;

export class ByteWriter {
  private readonly parts: Buffer[] = [];

  bool(value: boolean): this {
    return this.raw(Buffer.of(value ? 1 : 0));
  }

  i8(value: number): this {
    return this.fixed(1, (part) => part.writeInt8(value));
  }

  u16(value: number): this {
    return this.fixed(2, (part) => part.writeUInt16BE(value));
  }

  u32(value: number): this {
    return this.fixed(4, (part) => part.writeUInt32BE(value));
  }

  f64(value: number): this {
    return this.fixed(8, (part) => part.writeDoubleBE(value));
  }

  /** @param value unsigned 32-bit integer */
  uvarint(value: number): this {
    const bytes: number[] = [];
    for (let rest = value; ; rest = Math.floor(rest / 0x80)) {
      if (rest < 0x80) return this.raw(Buffer.from([...bytes, rest]));
      bytes.push((rest % 0x80) | 0x80);
    }
  }

  i16(value: number): this {
    return this.fixed(2, (part) => part.writeInt16BE(value));
  }

  i32(value: number): this {
    return this.fixed(4, (part) => part.writeInt32BE(value));
  }

  i64(value: bigint): this {
    return this.fixed(8, (part) => part.writeBigInt64BE(value));
  }

  string16(value: string | null): this {
    if (value === null) return this.i16(-1);
    const part = Buffer.from(value, 'utf8');
    return this.i16(part.length).raw(part);
  }

  string32(value: string): this {
    return this.bytes32(Buffer.from(value, 'utf8'));
  }

  bytes32(value: Buffer | null): this {
    return value === null ? this.i32(-1) : this.i32(value.length).raw(value);
  }

  list<T>(items: readonly T[], item: (writer: this, value: T) => unknown): this {
    this.i32(items.length);
    for (const value of items) item(this, value);
    return this;
  }

  raw(part: Buffer): this {
    this.parts.push(part);
    return this;
  }

  toBuffer(): Buffer {
    return Buffer.concat(this.parts);
  }

  /** Like `toBuffer`, with an INT32 size prefix. */
  toFrame(): Buffer {
    const frame = Buffer.concat([Buffer.alloc(4), ...this.parts]);
    frame.writeInt32BE(frame.length - 4);
    return frame;
  }

  /** Like `toFrame`, in pieces: a large last part, such as a message set, is not copied. */
  toFramePieces(): readonly Buffer[] {
    const last = this.parts.at(-1);
    if (last === undefined || last.length < MIN_UNCOPIED_BYTES) return [this.toFrame()];
    const head = Buffer.concat([Buffer.alloc(4), ...this.parts.slice(0, -1)]);
    head.writeInt32BE(head.length - 4 + last.length);
    return [head, last];
  }

  private fixed(size: number, write: (part: Buffer) => void): this {
    const part = Buffer.allocUnsafe(size);
    write(part);
    return this.raw(part);
  }
}
