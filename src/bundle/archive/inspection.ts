// Reads a whole archive, without extracting it, to validate it and identify the software in it.
import { TarEntryError } from './entry-rules.js';
import { hashFile } from '../file-hash.js';
import { bundleDigestOf, type UnpackedFile } from '../identity.js';
import { UnrecognisedBundleError, type DetectedRelease, type SoftwareProduct, type RequiredRelease } from '../product.js';
import { readFileHead, isHtml } from '../maven/local-repository.js';
import { missingArchiveRemedy, toInterruptedIfAborted, bundleRefusedError } from '../errors.js';
import { ArchiveError, readArchiveTree } from './tar-reader.js';
import type { ArchiveTree } from './tree.js';

export interface ArchiveInspection extends DetectedRelease {
  /** The product's name, such as `kafka`. */
  readonly name: string;
  /** Digest of the extracted files; see bundleDigestOf. */
  readonly digest: string;
  /** SHA-256 of the archive file. */
  readonly sha256: string;
  readonly sha512: string;
  readonly bytes: number;
  /** Names of the libraries with known vulnerabilities in the archive's jars. */
  readonly oldLibraries: readonly string[];
}

export interface ArchiveInspectionOptions {
  readonly signal?: AbortSignal | undefined;
  /** Name to show in messages instead of the archive's path, if that is a temporary file. */
  readonly name?: string;
}

/** @throws AppError BUNDLE_REFUSED, with the entry and the reason, if the archive is corrupt, unsafe or not the expected software */
export async function inspectArchive(
  product: SoftwareProduct,
  path: string,
  wanted: RequiredRelease,
  { signal, name = path }: ArchiveInspectionOptions = {},
): Promise<ArchiveInspection> {
  const { sha256, sha512, bytes } = await hashFile(path, { todo: [missingArchiveRemedy(product, wanted)], signal });
  if (isHtml(await readFileHead(path))) throw bundleRefusedError(name, HTML_REASON, HTML_REMEDY);
  checkChecksums(product, name, { sha256, sha512 }, wanted);
  let tree: ArchiveTree;
  let files: readonly UnpackedFile[];
  try {
    tree = await readArchiveTree(path, bytes, signal, product.inspectedFiles);
    files = tree.files();
  } catch (error) {
    throw toInterruptedIfAborted(toBundleError(product, name, error), signal, `Reading ${name}`);
  }
  const contents = recogniseContents(product, name, tree, files);
  const oldLibraries = [...tree.oldLibraries].toSorted();
  const inspection = { ...contents, name: product.name, digest: bundleDigestOf(files), sha256, sha512, bytes, oldLibraries };
  requireMatchingRelease(product, name, inspection, wanted);
  return inspection;
}

/** Rejects a valid archive that does not match the inventory. */
export function requireMatchingRelease(
  product: SoftwareProduct,
  archive: string,
  inspection: ArchiveInspection,
  wanted: RequiredRelease,
): void {
  checkChecksums(product, archive, inspection, wanted);
  const mismatch = product.mismatch(inspection, wanted);
  if (mismatch === null) return;
  throw bundleRefusedError(archive, `it contains ${inspection.directory}, but the inventory requires ${mismatch.wanted}`, [
    `Use the archive of ${mismatch.wanted}, or set ${mismatch.keys}.`,
  ]);
}

function checkChecksums(
  product: SoftwareProduct,
  archive: string,
  { sha256, sha512 }: Pick<ArchiveInspection, 'sha256' | 'sha512'>,
  wanted: RequiredRelease,
): void {
  if (wanted.sha512 !== undefined && wanted.sha512 !== sha512)
    throw bundleRefusedError(archive, `its SHA-512 is ${sha512}, but the inventory specifies ${wanted.sha512}`, [
      `If you trust this archive, set ${product.name}.sha512 to its SHA-512.`,
    ]);
  if (wanted.sha256 === null || wanted.sha256.toLowerCase() === sha256) return;
  const official = Object.entries(product.officialChecksums).find(([, digest]) => digest === wanted.sha256)?.[0];
  const expected = official === undefined ? 'the inventory specifies' : `the official archive ${official} has`;
  throw bundleRefusedError(archive, `its SHA-256 is ${sha256}, but ${expected} ${wanted.sha256}`, [
    `If you trust this archive, set ${product.name}.sha256 to its SHA-256.`,
  ]);
}

function recogniseContents(product: SoftwareProduct, archive: string, tree: ArchiveTree, files: readonly UnpackedFile[]): DetectedRelease {
  try {
    return product.recognise(tree.top ?? '', files, tree);
  } catch (error) {
    throw error instanceof UnrecognisedBundleError ? bundleRefusedError(archive, error.message, remedyFor(product)) : error;
  }
}

const HTML_REASON = 'it is an HTML page, not an archive; a captive portal or proxy responded instead of the server';
const HTML_REMEDY = ['Sign in to the network with a browser, then download the archive again.'];

const remedyFor = ({ archiveRemedy }: SoftwareProduct): readonly string[] | undefined =>
  archiveRemedy === undefined ? undefined : [archiveRemedy];

function toBundleError(product: SoftwareProduct, archive: string, error: unknown): unknown {
  if (error instanceof TarEntryError || error instanceof ArchiveError)
    return bundleRefusedError(archive, error.message, remedyFor(product));
  const { code = '', message } = error as NodeJS.ErrnoException;
  // zlib error codes: Z_BUF_ERROR for a truncated file, Z_DATA_ERROR for a corrupt one.
  return code.startsWith('Z_') ? bundleRefusedError(archive, `its gzip data is corrupt: ${message}`) : error;
}
