// Reads one broker's replica. Since Fetch v11, followers also serve consumers.
import { AppError } from '../../../errors/app-error.js';
import type { ReplicaReader } from '../../../model/corruption.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import { protocolErrorName } from '../../../wire/kafka-4/errors.js';
import { withBroker, type AdminContext } from './connections.js';
import { DEBUGGING_REPLICA_ID, fetchFrom, listOffsetsAt, READ_UNCOMMITTED, SPECIAL_TIMESTAMPS } from './records.js';

export function kraftReplicaReader(context: AdminContext, id: number, partition: PartitionId): ReplicaReader {
  const name = partitionName(partition);
  const failure = (reason: string): AppError =>
    new AppError('WIRE_FAILED', `Could not read ${name} from broker ${id}: ${reason}`, { todo: ['Run "fams-ops verify" for details.'] });
  const offsetAt = async (timestamp: number): Promise<number> => {
    const offsets = await withBroker(context, id, (broker) => listOffsetsAt(broker, [partition], timestamp, DEBUGGING_REPLICA_ID));
    const offset = offsets.get(name);
    if (offset?.ok !== true) throw failure(offset?.reason ?? 'it returned no offset');
    return offset.value;
  };
  return {
    bounds: async () => ({ from: await offsetAt(SPECIAL_TIMESTAMPS.first), to: await offsetAt(SPECIAL_TIMESTAMPS.end) }),
    async read(offset, maxBytes) {
      const fetched = await withBroker(context, id, (broker) => fetchFrom(broker, partition, offset, maxBytes, READ_UNCOMMITTED));
      const { errorCode, records, highWatermark } = fetched;
      const error = protocolErrorName(errorCode);
      if (highWatermark === undefined) throw failure(error);
      if (error === 'NONE') return { kind: 'bytes', bytes: records ?? Buffer.alloc(0), highWatermark };
      if (error === 'OFFSET_OUT_OF_RANGE') return { kind: 'out-of-range' };
      // A garbled batch header can also cause an exception that has no error code of its own.
      if (error === 'CORRUPT_MESSAGE' || error === 'UNKNOWN_SERVER_ERROR') return { kind: 'corrupt' };
      throw failure(error);
    },
  };
}
