// Changes a host's address in the files that have its entry.
import { readFile } from 'node:fs/promises';
import { loadInventorySource } from '../../inventory/load.js';
import { changeHostAddress, type AddressChange } from '../../inventory/text/change-address.js';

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
  const edits = [];
  for (const file of files) {
    const text = changeHostAddress(await readFile(file, 'utf8'), { ...change, ids: file === own ? change.ids : {} });
    if (text === null) return { file, edits: null };
    edits.push({ file, text });
  }
  return { file: own, edits };
}
