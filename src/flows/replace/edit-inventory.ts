// Changes a host's address in the files that have its entry.
import { readFile } from 'node:fs/promises';
import { loadInventorySource } from '../../inventory/load.js';
import { changeApplicationHosts, changeHostAddress, type AddressChange } from '../../inventory/text/change-address.js';

interface HostEntryEdit {
  /** The one whose address counts. */
  readonly file: string;
  /** Null if the entry cannot be edited on its own. */
  readonly edits: readonly { readonly file: string; readonly text: string }[] | null;
}

/** Writes nothing. A host without a name is known by its address, so each file that adds to its entry must get the new one. */
export async function editHostEntry(inventory: string, index: number, change: AddressChange): Promise<HostEntryEdit> {
  const source = await loadInventorySource(inventory);
  const own = source.locate(['hosts', index, 'address']).file;
  const hasName = source.has(['hosts', index, 'name']) && source.originOf(['hosts', index, 'address']).value !== change.from;
  const files = hasName ? [own] : (source.originOf(['hosts', index]).mergedFrom?.map(({ path }) => path) ?? [own]);
  const texts = new Map<string, string>();
  for (const file of files) {
    const text = changeHostAddress(await readFile(file, 'utf8'), { ...change, ids: file === own ? change.ids : {} });
    if (text === null) return { file, edits: null };
    texts.set(file, text);
  }
  for (let i = 0; !hasName && source.has(['applications', i]); i += 1) {
    const { file } = source.locate(['applications', i, source.has(['applications', i, 'hosts']) ? 'hosts' : 'host']);
    const text = texts.get(file) ?? (await readFile(file, 'utf8'));
    const changed = changeApplicationHosts(text, change);
    if (changed !== text) texts.set(file, changed);
  }
  return { file: own, edits: [...texts].map(([file, text]) => ({ file, text })) };
}
