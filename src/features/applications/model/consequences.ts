// What it means for a query to continue at another position than it has reached.
import { formatList } from '../../../util/text.js';
import type { StoredQuery } from './queries.js';

function sinkOf({ sink, output }: StoredQuery): string {
  const names = {
    kafka: 'Kafka',
    files: `the files in ${output ?? ''}`,
    delta: 'its Delta table',
    iceberg: 'its Iceberg table',
    foreach: 'its foreach function',
    other: 'its sink',
  };
  return names[sink];
}

export const sinksOf = (queries: readonly StoredQuery[]): string => formatList([...new Set(queries.map(sinkOf))]);

/** For a checkpoint that goes back to an earlier batch. */
export const batchIdWarnings = (queries: readonly StoredQuery[]): readonly string[] =>
  queries
    .filter(({ sink }) => sink === 'foreach')
    .map(
      ({ name, batchId }) =>
        `${name === 'query' ? 'Its query' : `Its query ${name}`} uses the batch ids from ${batchId + 1} on again, for other records. A foreachBatch function that skips known ids, as with Delta's txnVersion, must forget those first.`,
    );

export const startOverHint = (name: string): string => `To start over without its state, run "fams-ops applications reset ${name}".`;

export const setPositionHint = (name: string, topic: string): string =>
  `"fams-ops groups reset ${name} --topic ${topic} --to POSITION" gives it a position and keeps its state.`;

export const ONLY_STRUCTURED_QUERIES = 'only the checkpoints of structured queries on Kafka 4 can be copied';

export const EARLIER_LAUNCHER = 'it has last run under an earlier release of fams-ops, so run "fams-ops launch" first';
