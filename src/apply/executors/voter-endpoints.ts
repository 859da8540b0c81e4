import { metadataLogFilesAt, writeVoterEndpoints } from '../../kafka/live.js';
import { sequentialExecutor } from './executor.js';

export const voterEndpointsExecutor = sequentialExecutor<'voter-endpoints'>(async (action, { cluster: { live } }) => {
  const hasWritten = await writeVoterEndpoints(action, (location) => metadataLogFilesAt(location, live), Date.now());
  return { result: hasWritten ? 'changed' : 'ok' };
});
