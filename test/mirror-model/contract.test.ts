// Runs the mirror's contract on the simulated workers. test/cluster/mirror-faults.test.ts runs it on real ones.
import { beforeAll, describe } from 'vitest';
import { CONTRACT_TOPICS, mirrorContract } from '../support/contracts/mirror-contract.js';
import { marker, type Log } from './log.js';
import { succeed, World } from './world.js';

describe('the simulated mirror', () => {
  const world = new World(1);
  const { east, west } = world;
  const logOf = (topic: string): Log => east.log({ topic, partition: 0 });
  const done = (effect: () => unknown): Promise<void> => Promise.resolve(void effect());

  beforeAll(async () => {
    world.isProducing = false;
    for (const [name, config] of Object.entries(CONTRACT_TOPICS)) east.createTopic(name, 1, config);
    await succeed(world.provision(west));
  });

  mirrorContract({
    produce: (topic, records, transaction) =>
      done(() => {
        const state = transaction === 'aborted' ? 'gone' : 'committed';
        for (const { value, ...rest } of records)
          logOf(topic).push({ id: 0, value: value ?? 0, isTombstone: value === null, time: world.time, state, ...rest });
        if (transaction !== undefined) logOf(topic).push(marker(world.time));
      }),
    deleteRecords: (topic, before) => done(() => logOf(topic).deleteRecords(before)),
    truncate: (topics) => done(() => topics.forEach((topic) => logOf(topic).truncate(0))),
    recreate: (topic) => done(() => east.createTopic(topic, 1)),
    compactAway: (topic, key, filler) =>
      done(() => {
        while (
          logOf(topic)
            .readable()
            .some((record) => record.key === key)
        ) {
          logOf(topic).push({ id: 0, key: filler, value: filler, time: world.time, state: 'committed' });
          world.advance(20);
          east.clean(1);
        }
      }),
    setStandbyLimit: (name, bytes) =>
      done(() => west.alterTopic({ name, change: { partitions: null, set: { 'max.message.bytes': String(bytes) }, unset: [] } })),
    setWorkers: (state) => done(() => (west.hasWorkers = state === 'running')),
    copies: (topic) =>
      Promise.resolve(west.readable({ topic, partition: 0 }).map(({ value, isTombstone }) => (isTombstone === true ? null : value))),
    position: (topic) => Promise.resolve(west.workers.offsets.get(`${topic}/0`)),
    eventually: (assertions) => done(() => world.drain()).then(assertions),
  });
});
