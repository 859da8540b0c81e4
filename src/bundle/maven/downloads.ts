// Follows Maven's downloads by the lines that it prints in batch mode.
import { pluralize } from '../../util/text.js';

const DOWNLOADED = /^(?:\[INFO\] )?Downloaded from .* \((?<size>[\d.,]+) (?<unit>[kMG]?B)(?: at .*)?\)$/;
const UNIT_BYTES: Readonly<Record<string, number>> = { B: 1, kB: 1e3, MB: 1e6, GB: 1e9 };

/** The returned function takes each line of one Maven run, and returns the totals if the line reports a download. */
export function downloadCounter(): (line: string) => string | null {
  let files = 0;
  let bytes = 0;
  return (line) => {
    const { size, unit = '' } = DOWNLOADED.exec(line)?.groups ?? {};
    if (size === undefined) return null;
    files += 1;
    bytes += Number(size.replace(',', '.')) * (UNIT_BYTES[unit] ?? 0);
    return `Maven has downloaded ${pluralize(files, 'file')}, ${(bytes / 1e6).toFixed(1)} MB`;
  };
}
