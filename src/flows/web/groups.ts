// Polls consumer groups for the dashboard with the reads and the verdicts of `groups`.
import { calculatorsOf, judgeGroups, type GroupsResult } from '../groups.js';
import { readGroupsWithTiming } from '../groups/read.js';
import { describeGroup, type GroupDescription } from '../groups/show.js';
import type { GroupSummary } from '../groups/summary.js';
import { OffsetSampleCache, type PolledKafka } from './kafka.js';

export type GroupOverview = GroupSummary & GroupDescription;

export interface GroupsOverview extends Pick<GroupsResult, 'calculators' | 'missing'> {
  readonly groups: readonly GroupOverview[];
}

export class ConsumerGroupPoller {
  private readonly samples = new OffsetSampleCache('2 hours');

  async poll(kafka: PolledKafka, env: NodeJS.ProcessEnv): Promise<GroupsOverview> {
    const read = await readGroupsWithTiming(kafka, env, this.samples.read(kafka));
    const judged = await judgeGroups(read, kafka.resolved.cluster.name, env);
    const groups = judged.map(({ group, summary }) => ({ ...summary, ...describeGroup(group) }));
    return { groups, calculators: calculatorsOf(kafka), missing: read.missing };
  }
}
