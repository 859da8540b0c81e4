import * as Flags from '@oclif/core/flags';
import type { FlowOptions, Outcome } from '../../run/options.js';
import type { TopicsResult } from '../../flows/topics.js';
import { formatTopicList } from '../../views/topics.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';

export default class Topics extends BaseCommand<typeof Topics, TopicsResult> {
  static override summary = 'List topics with their size, growth and a disk forecast';
  static override description =
    'Sizes include all replicas. If some partitions or replicas cannot be read, totals are marked "at least" and the command exits with 3.';
  static override examples = [
    example('', 'List all topics by name'),
    example('--sort size', 'List the largest topics first'),
    example('--json', 'Print the list as JSON'),
  ];

  static override flags = {
    sort: Flags.string({
      helpValue: 'name|size|records|growth',
      options: ['name', 'size', 'records', 'growth'],
      default: 'name',
      summary: 'Sort order. Numeric columns are sorted in descending order.',
    }),
  };

  protected override async act({ flags }: CommandInput<typeof Topics>, flow: FlowOptions): Promise<Outcome<TopicsResult>> {
    const { topics } = await import('../../flows/topics.js');
    const outcome = await topics(flow);
    if (flags.sort === 'name') return outcome;
    const key = flags.sort === 'size' ? 'bytes' : flags.sort === 'growth' ? 'growth' : 'records';
    const sortValue = (topic: TopicsResult['topics'][number]): number => topic[key] ?? -Infinity;
    const sorted = outcome.result.topics.toSorted((a, b) => sortValue(b) - sortValue(a) || 0);
    return { ...outcome, result: { ...outcome.result, topics: sorted } };
  }

  protected override readonly show = formatTopicList;
}
