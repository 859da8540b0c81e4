// The merged files of an inventory. It traces each key to its file, position and original spelling.
import type { InventoryProblem } from '../../errors/app-error.js';
import type { TextPosition } from '../../model/cluster.js';
import { formatKeyPath, valueAtKeyPath, type KeyPath } from '../text/path.js';
import type { IncludeFault, InventoryFile, InventoryFiles } from './files.js';

export interface Origin {
  readonly file: InventoryFile;
  /** In that file, whose lists may have other indexes than the merged ones. */
  readonly path: KeyPath;
  readonly value: unknown;
  /** Set if the value was merged from several files. */
  readonly children?: ReadonlyMap<string, Origin>;
  /** Those files, for a mapping. */
  readonly mergedFrom?: readonly InventoryFile[];
}

export type KeyLocation = Pick<InventoryProblem, 'file' | 'line' | 'column' | 'path'>;

function locationOf({ file: { path: file, yaml }, path }: Pick<Origin, 'file' | 'path'>, of: 'key' | 'value' = 'value'): KeyLocation {
  return { file, ...yaml.position(of === 'key' ? yaml.keyOffsetOf(path) : yaml.offsetOf(path)), path: formatKeyPath(path) };
}

export const placeOf = (origin: Origin, of: 'key' | 'value' = 'value'): string => `${origin.file.path}:${locationOf(origin, of).line}`;

export class InventorySource {
  readonly files: InventoryFiles;
  /** Undefined if a file is missing or is not valid YAML. */
  readonly value: unknown;
  /** The problems of the YAML and of merging. */
  readonly faults: readonly Omit<InventoryProblem, 'severity'>[];
  private readonly root: Origin;

  constructor(files: InventoryFiles, root: Origin, mergeFaults: readonly IncludeFault[]) {
    this.files = files;
    this.root = root;
    this.value = root.value;
    const ofYaml = ({ path: file, yaml }: InventoryFile): InventorySource['faults'] =>
      yaml.faults.map(({ offset, position, path, ...rest }) => ({
        file,
        ...(position ?? yaml.position(offset)),
        path: formatKeyPath(path),
        ...rest,
      }));
    this.faults = [
      ...[files.top, ...files.included.filter(({ yaml }) => !yaml.isEmpty)].flatMap(ofYaml),
      ...[...files.faults, ...mergeFaults].map(({ message, hint, ...origin }) => ({ ...locationOf(origin), message, hint })),
    ];
  }

  /** For a key that no file has, the file is that of its closest ancestor. */
  originOf(path: KeyPath): Origin {
    let origin = this.root;
    for (const [depth, part] of path.entries()) {
      const child = origin.children?.get(String(part));
      const rest = path.slice(depth);
      if (child === undefined) return { file: origin.file, path: [...origin.path, ...rest], value: valueAtKeyPath(origin.value, rest) };
      origin = child;
    }
    return origin;
  }

  has(path: KeyPath): boolean {
    const origin = this.originOf(path);
    return origin.file.yaml.has(origin.path);
  }

  /** Returns the original text of a scalar that YAML parsed as a number or boolean. */
  rawText(path: KeyPath): string | undefined {
    const origin = this.originOf(path);
    return origin.file.yaml.rawText(origin.path);
  }

  locate(path: KeyPath, of: 'key' | 'value' = 'value'): KeyLocation {
    return locationOf(this.originOf(path), of);
  }

  position(path: KeyPath): TextPosition {
    const { file, line, column } = this.locate(path);
    return { ...(file !== this.files.top.path && { file }), line, column };
  }

  /** Names a list entry in the message of another one, which may be in another file. */
  label(path: KeyPath): string {
    const origin = this.originOf(path);
    return `${formatKeyPath(origin.path)}${this.files.included.length === 0 ? '' : ` of ${origin.file.path}`}`;
  }
}
