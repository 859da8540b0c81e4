// Partitions that lost all in-sync replicas: which broker takes over, what data is lost, and when the election is refused.
import { describe, expect, it } from 'vitest';
import { leaderlessPartitions, metadataAfterElections } from '../../../src/model/queries/unclean-election.js';
import type { PartitionState, ClusterMetadata } from '../../../src/model/observed.js';
import { lostPartitionRisks, refuseIfOfflineReplicaAhead, uncleanElectionStage } from '../../../src/plan/unclean-election.js';

const metadata = (registered: readonly number[], ...partitions: readonly Pick<PartitionState, 'replicas' | 'isr'>[]): ClusterMetadata => ({
  brokers: registered.map((id) => ({ id, host: `10.0.0.${id}`, port: 9092 })),
  controller: 0,
  controllerEpoch: 1,
  topics: [{ name: 't', partitions: partitions.map((state, partition) => ({ partition, leader: -1, ...state })), config: {} }],
  deleting: [],
  reassigning: [],
  electing: [],
});
const replicas = [0, 1, 2];
const hostOf = (id: number): string => `10.0.0.${id}`;

describe('leaderlessPartitions', () => {
  it('finds none if another replica is in sync, or the lost broker was out of sync', () => {
    expect(leaderlessPartitions([2], metadata([0, 1], { replicas, isr: [1, 2] }, { replicas, isr: [0] }))).toEqual([]);
  });

  it('lists the live and the offline replicas of partitions where only the lost broker was in sync', () => {
    expect(leaderlessPartitions([2], metadata([0], { replicas, isr: [2] }, { replicas: [2], isr: [2] }))).toEqual([
      { topic: 't', partition: 0, followers: [0], down: [1] },
      { topic: 't', partition: 1, followers: [], down: [] },
    ]);
  });

  it('offers no candidate while another in-sync replica is only offline', () => {
    const leaderless = leaderlessPartitions([2], metadata([0], { replicas, isr: [1, 2] }));
    expect(leaderless).toEqual([{ topic: 't', partition: 0, followers: [], down: [1] }]);
    expect(() => refuseIfOfflineReplicaAhead('10.0.0.2', leaderless, hostOf)).toThrow(/\(t\/0\) can only be recovered from 10\.0\.0\.1/);
  });
});

describe('an unclean election', () => {
  const leaderless = leaderlessPartitions([2], metadata([0, 1], { replicas, isr: [2] }, { replicas: [2], isr: [2] }));
  const elections = [{ topic: 't', partition: 0, lost: [2], leader: 1, end: 7, candidates: [] }];

  it('requires --allow data-loss, and reports the offset from which records are lost', () => {
    const risks = uncleanElectionStage('10.0.0.2', elections, () => true).flatMap(({ actions }) =>
      actions.flatMap((action) => action.risks),
    );
    expect(risks.map(({ name }) => name)).toEqual(['data-loss']);
    expect(risks[0]?.detail).toContain('t/0 from offset 7');
    expect(uncleanElectionStage('10.0.0.2', [], () => true)).toEqual([]);
  });

  it('lists the losses of internal topics last', () => {
    const isUserTopic = (topic: string): boolean => topic !== 't';
    const more = [...elections, { topic: 'u', partition: 3, lost: [2], leader: 0, end: 9, candidates: [] }];
    const [risk] = uncleanElectionStage('10.0.0.2', more, isUserTopic).flatMap(({ actions }) => actions.flatMap(({ risks }) => risks));
    expect(risk?.detail).toMatch(/u\/3 from offset 9, t\/0 from offset 7$/);
  });

  it('leaves only the new leader in sync, and reports data loss for partitions without another replica', () => {
    const after = metadataAfterElections(metadata([0, 1], { replicas, isr: [2] }, { replicas: [2], isr: [2] }), leaderless, elections);
    expect(after.topics[0]?.partitions).toMatchObject([{ leader: 1, isr: [1] }, { isr: [] }]);
    const [risk] = lostPartitionRisks(2, leaderless);
    expect(risk?.name).toBe('data-loss');
    expect(risk?.detail).toContain('1 partition (t/1)');
  });
});
