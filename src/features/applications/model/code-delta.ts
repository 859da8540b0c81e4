// Compares the code on a host with the wanted files. See templates/scripts/code-inspect.sh.

interface WantedFile {
  readonly path: string;
  readonly mode: number;
  /** Its SHA-256, or the target of a link. */
  readonly content: string;
}

/** The SHA-256 of each file, by its path. */
export type FileHashes = ReadonlyMap<string, string>;

export interface InspectedCode {
  /** The digest of the installed code; null unless the host can tell which files have changed since. */
  readonly digest: string | null;
  /** Changed, missing or added since then. */
  readonly differing: ReadonlySet<string>;
  /** Only if they were asked for. */
  readonly hashes: FileHashes;
  /** `MODE MTIME` of the files that have another mode than 644, or another mtime than the bundle's. */
  readonly attributes: ReadonlyMap<string, string>;
  readonly links: readonly string[];
}

export function parseInspectedCode(output: string): InspectedCode {
  const entriesOf = (kind: string): readonly (readonly [path: string, fields: string])[] =>
    [...output.matchAll(new RegExp(`(?<=^|\\n)${kind} ([\\da-f -]*?) *\\./([^\\n]*)`, 'g'))].map(([, fields = '', path = '']) => [
      path,
      fields,
    ]);
  return {
    digest: /(?<=^|\n)digest ([\da-f]{64})\n/.exec(output)?.[1] ?? null,
    differing: new Set(entriesOf('differs').map(([path]) => path)),
    hashes: new Map(entriesOf('sha256')),
    attributes: new Map(entriesOf('unusual')),
    links: entriesOf('link').map(([path]) => path),
  };
}

export interface CodeDelta<F> {
  readonly missing: readonly F[];
  /** The paths to delete first. */
  readonly stale: readonly string[];
}

/**
 * Links are always sent again, because reading their targets would take a process for each.
 * @param installed what the host had before any of `differing` changed
 * @param mtime in seconds, of every installed file
 */
export function codeDeltaOf<F extends WantedFile>(
  wanted: readonly F[],
  installed: FileHashes,
  host: InspectedCode,
  mtime: number,
): CodeDelta<F> {
  const isIntact = ({ path, mode, content }: F): boolean =>
    installed.get(path) === content &&
    !host.differing.has(path) &&
    (host.attributes.get(path) ?? `644 ${mtime}`) === `${mode.toString(8)} ${mtime}`;
  const kept = new Set(wanted.filter(isIntact).map(({ path }) => path));
  const present = new Set([...installed.keys(), ...host.differing, ...host.attributes.keys(), ...host.links]);
  return { missing: wanted.filter(({ path }) => !kept.has(path)), stale: [...present].filter((path) => !kept.has(path)) };
}
