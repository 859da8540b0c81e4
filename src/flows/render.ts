// render: writes the files that would be deployed to a local directory. Contacts no host, so node ids are those of a new cluster.
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { groupBy } from '../util/collections.js';
import { sha256 } from '../util/sha256.js';
import { componentSpecOf } from '../registry/specs.js';
import { AppError, errorReasonOf } from '../errors/app-error.js';
import { loadInventory, loadInventorySource } from '../inventory/load.js';
import type { HostName } from '../model/cluster.js';
import type { PlannedFile } from '../model/component.js';
import { successOutcome, type FlowOptions, type Outcome } from '../run/options.js';
import { requireHostsInInventory } from '../run/scope.js';
import { resolveClusterFromInventory } from '../run/assumed.js';
import { formatMergedInventory } from '../inventory/include/format.js';

export interface RenderResult {
  readonly output: string;
  readonly files: readonly RenderedFile[];
  /** Node ids that were assumed because the inventory does not set them. The Java installation is assumed too. */
  readonly assumed: readonly string[];
}

interface RenderedFile {
  readonly host: HostName;
  readonly path: string;
  readonly sha256: string;
}

export interface MergedInventory {
  /** YAML. */
  readonly inventory: string;
}

export async function renderInventory({ inventory }: FlowOptions): Promise<Outcome<MergedInventory>> {
  const { cluster } = await loadInventory(inventory);
  return successOutcome(cluster.name, { inventory: formatMergedInventory(await loadInventorySource(inventory)) });
}

export async function render(options: FlowOptions & { readonly output: string }): Promise<Outcome<RenderResult>> {
  const { cluster } = await loadInventory(options.inventory);
  requireHostsInInventory(cluster, options.limit);
  const resolved = resolveClusterFromInventory(cluster);
  const placed = resolved.placed.filter(({ instance }) => options.limit.length === 0 || options.limit.includes(instance.host.name));
  const files: RenderedFile[] = [];
  for (const [host, onHost] of groupBy(placed, ({ instance }) => instance.host.name)) {
    // Writes are synchronous, so yield between hosts to let Ctrl-C through.
    await setImmediate();
    options.signal.throwIfAborted();
    const hostFiles = onHost.flatMap(({ layout }) => layout.files);
    for (const file of writeFiles(join(options.output, host), hostFiles)) files.push({ host, ...file });
  }
  const assumed = placed
    .filter(({ instance }) => instance.idSource === 'assumed' && componentSpecOf(instance.component).id !== null)
    .map(({ instance }) => `${instance.host.name}: ${instance.component} ${instance.id}`);
  return successOutcome(cluster.name, { output: options.output, files, assumed });
}

/** Synchronous I/O is three times faster for thousands of small files. `files` may have duplicates, because components share files. */
function writeFiles(folder: string, files: readonly PlannedFile[]): readonly Omit<RenderedFile, 'host'>[] {
  const byPath = new Map(files.map((file) => [file.path, file]));
  for (const path of new Set([...byPath.keys()].map(dirname)))
    writeOrThrow(join(folder, path), (dir) => mkdirSync(dir, { recursive: true }));
  return [...byPath.values()].map(({ path, text, mode }) => {
    writeOrThrow(join(folder, path), (target) => {
      writeFileSync(target, text);
      chmodSync(target, mode | 0o200);
    });
    return { path, sha256: sha256(text) };
  });
}

function writeOrThrow(file: string, write: (file: string) => void): void {
  try {
    write(file);
  } catch (cause) {
    throw new AppError('USAGE', `Cannot write the rendered files: ${errorReasonOf(cause)}.`, {
      where: { file },
      todo: ['Choose another directory with --output.'],
      cause,
    });
  }
}
