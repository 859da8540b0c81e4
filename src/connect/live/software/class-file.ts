// Reads the header of a Java class file (JVMS 4.1).
import { CONSTANT_SIZES } from '../../../bundle/archive/class-file.js';

export interface ClassHeader {
  readonly name: string;
  /** The superclass and the interfaces. */
  readonly parents: readonly string[];
  /** Public, and neither abstract nor an interface. */
  readonly isInstantiable: boolean;
}

const MAGIC = 0xcafebabe;
const [UTF8, LONG, DOUBLE, CLASS] = [1, 5, 6, 7];
const [PUBLIC, ABSTRACT] = [0x1, 0x400];

function parse(bytes: Buffer): ClassHeader | null {
  if (bytes.readUInt32BE(0) !== MAGIC) return null;
  const offsets = [0];
  let at = 10;
  while (offsets.length < bytes.readUInt16BE(8)) {
    const tag = bytes.readUInt8(at);
    const size = tag === UTF8 ? 2 + bytes.readUInt16BE(at + 1) : CONSTANT_SIZES[tag];
    if (size === undefined) return null;
    offsets.push(at);
    if (tag === LONG || tag === DOUBLE) offsets.push(0);
    at += 1 + size;
  }
  const classAt = (position: number): readonly string[] => {
    const constant = offsets[bytes.readUInt16BE(position)] ?? 0;
    if (bytes[constant] !== CLASS) return [];
    const text = offsets[bytes.readUInt16BE(constant + 1)] ?? 0;
    return [bytes.toString('utf8', text + 3, text + 3 + bytes.readUInt16BE(text + 1)).replaceAll('/', '.')];
  };
  const [name] = classAt(at + 2);
  const interfaces = Array.from({ length: bytes.readUInt16BE(at + 6) }, (_, i) => classAt(at + 8 + 2 * i));
  const isInstantiable = (bytes.readUInt16BE(at) & (PUBLIC | ABSTRACT)) === PUBLIC;
  return name === undefined ? null : { name, parents: [...classAt(at + 4), ...interfaces.flat()], isInstantiable };
}

/** Null if the bytes are no class file. */
export function parseClassHeader(bytes: Buffer): ClassHeader | null {
  try {
    return parse(bytes);
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}
