import * as Args from '@oclif/core/args';
import type { FlowOptions, Outcome } from '../../run/options.js';
import type { TopicDetails } from '../../flows/topics/show.js';
import { formatTopicDetails } from '../../views/topics/details.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';

export default class TopicsShow extends BaseCommand<typeof TopicsShow, TopicDetails> {
  static override summary = "Show a topic's partitions and configs";
  static override description =
    'Lists the leader, the start and end offsets, and the replica sizes of each partition. Only configs that differ from the defaults are shown.';
  static override examples = [example('page-views', 'Describe a topic'), example('page-views --json', 'Print the details as JSON')];
  static override args = { topic: Args.string({ required: true, description: 'Topic name, as listed by "fams-ops topics".' }) };

  protected override async act({ args }: CommandInput<typeof TopicsShow>, flow: FlowOptions): Promise<Outcome<TopicDetails>> {
    const { showTopic } = await import('../../flows/topics/show.js');
    return showTopic({ ...flow, topic: args.topic });
  }

  protected override readonly show = formatTopicDetails;
}
