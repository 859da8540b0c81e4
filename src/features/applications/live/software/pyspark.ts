// PySpark's two zip files. PyPI has them only inside a source archive with all of Spark's jars, of which nothing else is kept.
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import type { TarFile } from '../../../../bundle/archive/tarball.js';
import { bundleMissingError, bundleRefusedError } from '../../../../bundle/errors.js';
import { bundleDigestOf } from '../../../../bundle/identity.js';
import type { Bundle, ObtainBundleOptions, SoftwareSource } from '../../../../bundle/obtain.js';
import { obtainPacked } from '../../../../bundle/packed.js';
import { errorReasonOf } from '../../../../errors/app-error.js';
import type { SoftwareArchiveIdentity } from '../../../../model/component.js';
import { sumOf } from '../../../../util/collections.js';
import { packageFileUrl } from '../../../../util/package-files.js';
import { sha256 } from '../../../../util/sha256.js';
import { formatDecimalBytes } from '../../../../util/units.js';

const MODE = 0o644;

const pinned = z.object({ file: z.string(), sha256: z.string(), bytes: z.number() });
/** `from` is the path in the source archive. */
const lockSchema = z.object({ version: z.string(), archive: pinned, files: z.array(pinned.extend({ from: z.string() })) });

export type PysparkLock = z.output<typeof lockSchema>;
type Release = SoftwareSource['release'];

/** @throws AppError BUNDLE_MISSING if fams-ops ships none for this version of Spark */
export async function readPysparkLock(version: string): Promise<PysparkLock> {
  const file = packageFileUrl(`templates/bundle/pyspark/pyspark-${version}.lock.json`);
  if (existsSync(file)) return lockSchema.parse(JSON.parse(await readFile(file, 'utf8')));
  throw bundleMissingError(`fams-ops has no PySpark for Spark ${version}`, {}, ['Remove spark.version to use the default release.']);
}

export const pysparkIdentityOf = ({ files }: PysparkLock, release: Release): SoftwareArchiveIdentity => ({
  ...release,
  digest: bundleDigestOf(files.map((one) => ({ path: one.file, mode: MODE, content: one.sha256 }))),
  unpackedBytes: sumOf(files, ({ bytes }) => bytes),
});

/** @throws AppError BUNDLE_MISSING, or BUNDLE_REFUSED for a wrong checksum */
export function obtainPyspark(lock: PysparkLock, release: Release, options: ObtainBundleOptions): Promise<Bundle> {
  const { version, archive } = lock;
  const { digest } = pysparkIdentityOf(lock, release);
  return obtainPacked({ release, digest, source: 'pip' }, `PySpark ${version}`, options, async (dir) => {
    const { runPipDownload } = await import('../../../../bundle/pip/pip.js');
    options.progress(`Downloading PySpark ${version} with pip (${formatDecimalBytes(archive.bytes)}, only once)`);
    const requirements = join(dir, 'requirements.txt');
    await writeFile(requirements, `pyspark==${version} --hash=sha256:${archive.sha256}\n`);
    const saveAs = join(dir, archive.file);
    // The Python on this machine does not run PySpark, so its version does not matter.
    const args = ['--no-deps', '--no-cache-dir', '--no-binary=pyspark', '--ignore-requires-python', '-d', dir, '-r', requirements];
    const failure = await runPipDownload({ args, purpose: `download PySpark ${version}`, tempDir: dir, settings: { saveAs } }, options);
    if (failure !== null) throw failure.error;
    options.detail?.('unpacking');
    return extractFiles(saveAs, lock);
  });
}

async function extractFiles(file: string, { archive, files }: PysparkLock): Promise<readonly TarFile[]> {
  const { list } = await import('tar');
  const contents = new Map<string, Buffer>();
  await list({
    file,
    strict: true,
    onEntry: async (entry) => {
      if (files.some(({ from, bytes }) => from === entry.path && bytes === entry.size))
        contents.set(entry.path, Buffer.from(await entry.arrayBuffer()));
    },
  }).catch((error: unknown) => {
    throw bundleRefusedError(archive.file, errorReasonOf(error), ['Run the same command again.']);
  });
  return files.map((one): TarFile => {
    const content = contents.get(one.from);
    if (content !== undefined && sha256(content) === one.sha256) return { path: one.file, mode: MODE, content };
    throw bundleRefusedError(archive.file, `${one.from} is missing or does not match its checksum`, ['Reinstall fams-ops.']);
  });
}
