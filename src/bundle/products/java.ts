// A vendor's Java runtime for Linux, as `java.bundle` names it.
import type { JavaPlatform } from '../../model/java.js';
import { UnrecognisedBundleError, requireExecutableScript, type SoftwareProduct } from '../product.js';

const PROGRAM = 'bin/java';
const RELEASE_FILE = 'release';

export const javaProduct: SoftwareProduct = {
  name: 'java',
  foldersOf: () => ({ jars: 'lib', templates: {} }),
  directoryOf: () => 'Java',
  officialArchiveName: () => 'a JRE or JDK for Linux, as tar.gz',
  officialChecksums: {},
  downloadWorkaround: "Or set java.bundle to the path of a vendor's JRE or JDK for Linux (tar.gz).",
  archiveRemedy: "Set java.bundle to the path or URL of a vendor's JRE or JDK for Linux (tar.gz).",
  inspectedFiles: [PROGRAM, RELEASE_FILE],

  recognise(top, files, { heads, unpackedBytes }) {
    if (files.some(({ path }) => path === `Contents/Home/${PROGRAM}`))
      throw new UnrecognisedBundleError('it is a Java for macOS, not Linux');
    requireExecutableScript(PROGRAM, top, files);
    const version = /^JAVA_VERSION="?(\d[\w.+-]*)/m.exec(heads.get(RELEASE_FILE)?.toString('utf8') ?? '')?.[1];
    if (version === undefined) throw new UnrecognisedBundleError(`${top}/${RELEASE_FILE} is missing or has no JAVA_VERSION`);
    const platform = platformOfProgram(heads.get(PROGRAM) ?? Buffer.alloc(0));
    if (platform === null) throw new UnrecognisedBundleError(`${top}/${PROGRAM} is not a Linux executable`);
    return { directory: top, version, platform, unpackedBytes };
  },

  // The inventory names no Java version. host.java-fits compares the archive with each host.
  mismatch: () => null,
};

const ELF_MAGIC = '\x7fELF';
const ELF_HEADER_BYTES = 20;
const BYTE_ORDER_OFFSET = 5;
const BIG_ENDIAN = 2;
const MACHINE_OFFSET = 18;

/** The values of e_machine, by the name that `uname -m` prints. */
const CPUS: Readonly<Record<number, string>> = {
  3: 'i686',
  21: 'ppc64',
  22: 's390x',
  40: 'armv7l',
  62: 'x86_64',
  183: 'aarch64',
  243: 'riscv64',
};

/** Null unless `program` is the start of an ELF file. The name of the dynamic loader in it tells the C library. */
export function platformOfProgram(program: Buffer): JavaPlatform | null {
  if (program.length < ELF_HEADER_BYTES || program.toString('latin1', 0, ELF_MAGIC.length) !== ELF_MAGIC) return null;
  const isBigEndian = program[BYTE_ORDER_OFFSET] === BIG_ENDIAN;
  const machine = isBigEndian ? program.readUInt16BE(MACHINE_OFFSET) : program.readUInt16LE(MACHINE_OFFSET);
  const cpu = CPUS[machine] ?? `ELF machine ${machine}`;
  return { cpu: cpu === 'ppc64' && !isBigEndian ? 'ppc64le' : cpu, libc: program.includes('/ld-musl-') ? 'musl' : 'glibc' };
}
