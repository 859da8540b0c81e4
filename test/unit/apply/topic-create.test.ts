// After creating topics, the wait for their leaders lasts as long as the controller makes progress.
import { expect, it } from 'vitest';
import type { ClusterActionContext } from '../../../src/apply/executors/executor.js';
import { topicCreateExecutor } from '../../../src/apply/executors/topics.js';
import type { KafkaAdmin } from '../../../src/model/kafka-admin.js';
import type { ClusterMetadata } from '../../../src/model/observed.js';
import { resolvedCluster, topic } from '../../support/fixtures/evidence.js';

const PARTITIONS = 1000;
const bulkTopic = topic('bulk', PARTITIONS, 3);
const cluster = resolvedCluster({ topics: [bulkTopic] });

/** Simulates a controller that elects `perSecond` leaders per second. Brokers report a topic only once all its leaders are elected. */
function create(perSecond: number, reportedAtMs = 0) {
  let now = 0;
  let created = false;
  const metadata = (): ClusterMetadata => ({
    controller: 0,
    controllerEpoch: 1,
    deleting: [],
    reassigning: [],
    electing: [],
    brokers: cluster.cluster.hosts.map(({ address }, id) => ({ id, host: address, port: 9092 })),
    topics: created
      ? [
          {
            name: bulkTopic.name,
            config: bulkTopic.config,
            partitions: Array.from({ length: PARTITIONS }, (_, partition) => {
              const leader = partition < (now / 1000) * perSecond ? 0 : -1;
              return { partition, leader, replicas: [0, 1, 2], isr: leader < 0 ? [] : [0, 1, 2] };
            }),
          },
        ]
      : [],
  });
  const respond = () => {
    const { brokers, topics } = metadata();
    const reported = topics.filter(({ partitions }) => now >= reportedAtMs && partitions.every(({ leader }) => leader >= 0));
    return Promise.resolve({
      brokers,
      topics: reported.map(({ name, partitions }) => ({ name, error: 0, partitions: partitions.map((one) => ({ ...one, error: 0 })) })),
    });
  };
  const createTopics = (topics: readonly unknown[]) => {
    created = true;
    return Promise.resolve(topics.map(() => null));
  };
  const admin: Pick<KafkaAdmin, 'metadata' | 'brokerMetadata' | 'createTopics'> = {
    metadata: () => Promise.resolve(metadata()),
    brokerMetadata: respond,
    createTopics,
  };
  const sleep = (ms: number): Promise<void> => {
    now += ms;
    return Promise.resolve();
  };
  const context = {
    resolved: cluster,
    admin,
    signal: new AbortController().signal,
    sink: () => undefined,
    clock: { now: () => now, sleep },
  } as unknown as ClusterActionContext;
  const action = { id: 'x', host: 'n1', component: 'kafka', summary: '', risks: [], kind: 'topic-create', topic: bulkTopic } as const;
  return topicCreateExecutor.run([action], context);
}

it('keeps waiting as long as more partitions get a leader', async () => {
  expect(await create(5)).toEqual([{ result: 'changed' }]);
});

it('allows for the minutes that Kafka 0.8 takes to announce a large topic after electing its leaders', async () => {
  expect(await create(1000, 150_000)).toEqual([{ result: 'changed' }]);
});

it('fails with the number of leaderless partitions if the controller stalls', async () => {
  const [done] = await create(0);
  expect(done).toMatchObject({ result: 'failed', error: { message: expect.stringContaining('1000 partitions') as string } });
});
