// Planning while a reassignment is running or was interrupted.
import { describe, expect, it } from 'vitest';
import { describeTopicDrift } from '../../../src/model/queries/topic-drift.js';
import { parseReassignmentPace } from '../../../src/cli/reassignment-flags.js';
import type { ClusterMetadata, TopicState } from '../../../src/model/observed.js';
import { unthrottleStages } from '../../../src/plan/throttle.js';
import { NO_TOPIC_CHANGES, planTopics } from '../../../src/plan/topics.js';
import { hostFacts, metadata, read, resolvedCluster, topic } from '../../support/fixtures/evidence.js';

const declared = topic('t', 1, 2);
const resolved = resolvedCluster({ topics: [declared] });

const reassigning = (target: readonly number[]): TopicState => ({
  name: 't',
  config: { 'leader.replication.throttled.replicas': '0:0,0:1', 'follower.replication.throttled.replicas': '0:2' },
  partitions: [{ partition: 0, leader: 0, replicas: [0, 1, 2], isr: [0, 1], target }],
});

describe('a running reassignment', () => {
  const plan = (state: TopicState) => planTopics(resolved, metadata(resolved, { topics: [state], reassigning: ['t/0'] }));

  it('is not drift, and keeps its throttle', () => {
    expect(describeTopicDrift(declared, reassigning([1, 2]))).toEqual([]);
    expect(plan(reassigning([1, 2]))).toEqual(NO_TOPIC_CHANGES);
  });

  it('is not reverted if it changes the replication factor', () => {
    expect(plan(reassigning([0, 1, 2]))).toEqual({
      ...NO_TOPIC_CHANGES,
      notes: [expect.stringContaining('is being reassigned')],
    });
  });
});

it('removes our throttle only after its reassignment', () => {
  const facts = new Map([['n2', hostFacts(resolved, 'n2')]]);
  const ids = (state: Partial<ClusterMetadata>) =>
    unthrottleStages({ resolved, facts, metadata: read(metadata(resolved, state)) }).flatMap(({ actions }) => actions.map(({ id }) => id));
  expect(ids({ throttle: 5e7 })).toEqual(['n2/kafka/unthrottle']);
  expect(ids({ throttle: 5e7, reassigning: ['t/0'] })).toEqual([]);
  expect(ids({})).toEqual([]);
});

describe('--throttle', () => {
  const rate = (throttle: string) => parseReassignmentPace({ batch: '1MB', 'pause-above': 1, throttle }).throttle;

  it('takes a size, bytes per second, or off', () => {
    expect(['200MB', '1 gb/s', '50000000', 'off'].map(rate)).toEqual([2e8, 1e9, 5e7, null]);
  });

  it.each(['', '50', '0MB', '-1', 'fast', '9'.repeat(30)])('rejects "%s"', (text) => {
    expect(() => rate(text)).toThrow('expected a rate');
  });
});
