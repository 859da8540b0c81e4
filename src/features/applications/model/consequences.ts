// What it means for a query to continue at another position than it has reached.
import { formatList } from '../../../util/text.js';
import type { StoredQuery } from './queries.js';

type Sink = Pick<StoredQuery, 'sink' | 'output'>;

function sinkOf({ sink, output }: Sink): string {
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

export const sinksOf = (queries: readonly Sink[]): string => formatList([...new Set(queries.map(sinkOf))]);

/** For a restored checkpoint. Without its earlier output, a query looks healthy and writes only what follows. */
export function unsavedOutputWarnings(name: string, queries: readonly Sink[]): readonly string[] {
  const tables = queries.filter(({ sink }) => sink === 'delta' || sink === 'iceberg');
  const outputs = [...queries.flatMap(({ output }) => output ?? []), ...(tables.length === 0 ? [] : [sinksOf(tables)])];
  const rebuild = `If that is lost too, "fams-ops applications reset ${name}" writes it again from the records that Kafka still has.`;
  return outputs.length === 0 ? [] : [`The backup does not have its earlier output in ${formatList(outputs)}. ${rebuild}`];
}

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

export const ONLY_STRUCTURED_QUERIES = 'of a Spark application, only the checkpoints of structured queries on Kafka 4 can be copied';

export const IN_USE_HINT =
  'For a drill, give this cluster a spark.storage of its own, and run the restore again. To take the checkpoint over, first stop the application on the other cluster.';

export const EARLIER_LAUNCHER = 'it has last run under an earlier release of fams-ops, so run "fams-ops launch" first';
