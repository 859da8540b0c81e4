import type { HostFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { readProperties } from '../../service-files/formats/properties-parser.js';

const DIRECTORY_ID_LENGTH = 22;

/** Null unless the id of every data directory is known. A running node can use one that has left the inventory. */
export function directoryIdsOf({ layout, running }: PlacedInstance, host: HostFacts | undefined): readonly string[] | null {
  const paths = running?.dataDirs ?? layout.dataDirs.map(({ path }) => path);
  const ids = paths.flatMap((path) => {
    const file = host?.files[`${path}/${layout.membership?.format.markerFile ?? ''}`];
    const id = file?.kind === 'file' ? readProperties(file.text ?? '').get('directory.id') : undefined;
    return id?.length === DIRECTORY_ID_LENGTH ? [id] : [];
  });
  return ids.length === paths.length ? ids : null;
}
