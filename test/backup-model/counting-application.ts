// A simulated application with a checkpoint, for tests that need no random history.
import { expect } from 'vitest';
import { memoryCheckpointOf } from '../support/applications/memory-checkpoint.js';
import { checkpointLocationOf, emptyHost, type MemoryHost } from '../support/applications/memory-host.js';
import { ModelLauncher } from '../support/applications/model-launcher.js';
import type { Commands } from './commands.js';
import type { MemoryCluster } from './memory-cluster.js';
import { topicOf } from './topic-values.js';

export const newHost = (): MemoryHost => emptyHost(checkpointLocationOf('fams', false));

export const declareApplication = (on: Commands, host: MemoryHost): void => {
  on.applications = (send) => [memoryCheckpointOf(host, { send, mistranslate: undefined, onDownload: () => undefined })];
};

/** Lets the application count the records of `orders`. */
export function launch(host: MemoryHost, cluster: MemoryCluster): void {
  const topic = topicOf(cluster, 'orders');
  const partitions = topic.partitions.map((log) => ({
    start: log.start,
    end: log.end,
    records: log.readable().map(({ offset }) => ({ offset, id: String(offset) })),
  }));
  expect(new ModelLauncher().launch(host, { topics: [{ ...topic, partitions }], hasGroupOffsets: false }, [100, 100])).toBeNull();
}
