// Changes a connector's target state in Connect's config topic, for when the connector crashes every worker that could take a request.
import { AppError, errorMessageOf } from '../../../errors/app-error.js';
import type { RecordLog } from '../../../model/record-log.js';
import { encodeRecordBatch } from '../../../wire/kafka-4/batch-builder.js';
import { CONNECT_TOPICS } from '../model/names.js';

/** Not STOPPED: a worker starts the existing tasks of a connector in any state but PAUSED, and only the leader can remove them. */
export async function pauseWithoutWorker(name: string, log: Pick<RecordLog, 'produceBatch'>): Promise<void> {
  const record = {
    key: Buffer.from(`target-state-${name}`),
    value: Buffer.from(JSON.stringify({ state: 'PAUSED', 'state.v2': 'PAUSED' })),
  };
  await log
    .produceBatch({ topic: CONNECT_TOPICS.configs, partition: 0 }, encodeRecordBatch([record], Date.now()))
    .catch((cause: unknown) => {
      throw new AppError('WIRE_FAILED', `Could not pause connector ${name} in topic ${CONNECT_TOPICS.configs}: ${errorMessageOf(cause)}.`, {
        todo: ['Run "fams-ops verify" and repair the brokers, then run the same command again.'],
      });
    });
}
