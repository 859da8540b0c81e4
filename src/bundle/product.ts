// A product (such as Kafka) whose bundles can be obtained. Each has an object in products/ and a folder in templates/bundle.
import type { ArchiveChecksums } from '../model/official-archives.js';
import type { UnpackedFile } from './identity.js';
import type { JavaPlatform } from '../model/java.js';

export interface RequiredRelease {
  readonly version: string;
  /** Scala version, for products that are built for several. */
  readonly scala?: string;
  /** Expected SHA-256 of the archive, if the inventory sets one or the URL refers to an official archive. */
  readonly sha256: string | null;
  readonly sha512?: string | undefined;
}

export interface DetectedRelease {
  /** Name of the top-level directory. */
  readonly directory: string;
  readonly version: string;
  /** Scala version: the binary version (`2.10`), or the exact one (`2.10.7`) if that determines which Java can run it. */
  readonly scala?: string;
  /** Spark only: whether the Kafka connector is included. */
  readonly connector?: boolean;
  /** Java only. */
  readonly platform?: JavaPlatform;
  readonly unpackedBytes?: number;
}

export interface ArchiveContents {
  /** The first bytes of each of the product's `inspectedFiles`. */
  readonly heads: ReadonlyMap<string, Buffer>;
  readonly unpackedBytes: number;
}

export interface BundleFolders {
  readonly jars: string;
  /** Folders copied from the templates, with the mode of their files. */
  readonly templates: Readonly<Record<string, number>>;
}

export interface SoftwareProduct {
  /** Such as `kafka`; also the name of its folder in templates/bundle and of its inventory section, if it has one. */
  readonly name: string;
  /** Layout of an assembled bundle of this release. */
  foldersOf(wanted: Pick<RequiredRelease, 'version'>): BundleFolders;
  directoryOf(wanted: Pick<RequiredRelease, 'version' | 'scala'>): string;
  readonly officialArchiveName: (wanted: Pick<RequiredRelease, 'version' | 'scala'>) => string;
  readonly officialChecksums: ArchiveChecksums;
  /** The remedy for a failed download, for a product without a `bundle` key in the inventory. */
  readonly downloadWorkaround?: string;
  /** The remedy for a missing or unsuitable archive, for a product that has no single official one. */
  readonly archiveRemedy?: string;
  /** The files, relative to the top-level directory, whose content `recognise` needs. */
  readonly inspectedFiles?: readonly string[];
  /** Whether the jars of a release without a shipped lock file can be resolved with Maven. */
  readonly isResolvable?: (wanted: RequiredRelease) => boolean;
  /** @throws UnrecognisedBundleError if the files are not this product */
  recognise(top: string, files: readonly UnpackedFile[], contents: ArchiveContents): DetectedRelease;
  /** Returns null on a match; otherwise the required release, and the inventory settings that would match the archive. */
  mismatch(actual: DetectedRelease, wanted: RequiredRelease): { readonly wanted: string; readonly keys: string } | null;
}

/** The files are not the expected product. Converted to BUNDLE_REFUSED by the caller that knows the archive's path. */
export class UnrecognisedBundleError extends Error {
  override readonly name = 'UnrecognisedBundleError';
}

export const jarsIn = (folder: string, files: readonly UnpackedFile[]): readonly string[] =>
  files.flatMap(({ path }) => {
    const name = path.slice(folder.length + 1);
    return path.startsWith(`${folder}/`) && /^[^/]+\.jar$/.test(name) ? [name] : [];
  });

export function requireExecutableScript(path: string, top: string, files: readonly UnpackedFile[]): void {
  const entry = files.find((file) => file.path === path);
  if (entry === undefined) throw new UnrecognisedBundleError(`${top}/${path} is missing`);
  if ((entry.mode & 0o100) === 0) throw new UnrecognisedBundleError(`${top}/${path} is not executable`);
}
