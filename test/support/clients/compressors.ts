// Minimal compressors for the codecs that fams-ops only reads.
import { snappyCompress } from 'hysnappy';
import { ByteWriter } from '../../../src/wire/bytes.js';

export const snappy = (bytes: Buffer): Buffer => Buffer.from(snappyCompress(bytes));

/** The snappy-java stream format, in blocks of 100 bytes. */
export function xerial(bytes: Buffer): Buffer {
  const writer = new ByteWriter().raw(Buffer.from('82534e4150505900', 'hex')).i32(1).i32(1);
  for (let at = 0; at < bytes.length; at += 100) writer.bytes32(snappy(bytes.subarray(at, at + 100)));
  return writer.toBuffer();
}

/** Prefixes a block with its little-endian size. */
export const sized = (block: Buffer, stored: boolean): Buffer => {
  const size = Buffer.alloc(4);
  size.writeUInt32LE(block.length + (stored ? 0x80000000 : 0));
  return Buffer.concat([size, block]);
};

/** An LZ4 frame of 100-byte blocks that alternate between uncompressed and literals only. */
export function lz4(bytes: Buffer): Buffer {
  const blocks: Buffer[] = [];
  for (let at = 0; at < bytes.length; at += 100) {
    const block = bytes.subarray(at, at + 100);
    const length = block.length < 15 ? [block.length << 4] : [0xf0, block.length - 15];
    blocks.push(at % 200 === 0 ? sized(block, true) : sized(Buffer.concat([Buffer.from(length), block]), false));
  }
  return Buffer.concat([Buffer.from('04224d18604000', 'hex'), ...blocks, Buffer.alloc(4)]);
}

/** A zstd frame like a Java client's, with a 2 MiB window and no content size. Its only block is uncompressed. */
export function zstd(bytes: Buffer): Buffer {
  const blockHeader = Buffer.alloc(3);
  const isLast = 1;
  blockHeader.writeUIntLE((bytes.length << 3) | isLast, 0, 3);
  return Buffer.concat([Buffer.from('28b52ffd0058', 'hex'), blockHeader, bytes]);
}
