import type { DamagedFile, DataDirScan } from '../../model/damage.js';
import type { HostFacts, HostFactsRequest } from '../../model/facts.js';
import type { ParsedScriptOutput } from './records.js';

const PROBLEMS = new Map<string, DamagedFile['problem']>([
  ['empty', 'is empty'],
  ['zeroed', 'contains only NUL bytes'],
  ['corrupt', 'is truncated or corrupt'],
]);

export function parseDataDirScans(records: ParsedScriptOutput, { scanned }: HostFactsRequest): Pick<HostFacts, 'scans'> {
  if (scanned === undefined) return {};
  const reports = records.blocks('damage');
  const loaded = records.numbered('loaded');
  const scanOf = (i: number): DataDirScan => {
    const text = reports.get(i)?.toString('utf8') ?? '';
    const unreadable = [...new Set(text.match(/(?<=^unknown unreadable )[\w./-]+$/gm))];
    return { isLoaded: loaded.has(i), damaged: text.split('\n').flatMap(parseReport), ...(unreadable.length > 0 && { unreadable }) };
  };
  return { scans: Object.fromEntries(scanned.map(({ dir }, i) => [dir, scanOf(i)])) };
}

/** A name with other characters is not one that Kafka or ZooKeeper has written. */
function parseReport(line: string): readonly DamagedFile[] {
  const [, loss, word = '', name = ''] = /^(file|metadata) ([a-z]+) ([\w./-]+)$/.exec(line) ?? [];
  const problem = PROBLEMS.get(word);
  return problem === undefined ? [] : [{ name, problem, losesMetadata: loss === 'metadata' }];
}
