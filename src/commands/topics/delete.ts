import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import type { FlowOptions, Outcome } from '../../run/options.js';
import type { TopicDeleteResult } from '../../flows/topics/delete.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import { allowFlagShowing, toRiskNames } from '../../cli/flags.js';

export default class TopicsDelete extends BaseCommand<typeof TopicsDelete, TopicDeleteResult> {
  static override summary = 'Delete a topic and all its records';
  static override description =
    'Shows which groups consume the topic and whether it is being written to, asks you to type its name, and waits until every broker has deleted it. Refuses to delete topics that the cluster itself needs. If the topic has filled a disk, it works without a running broker, and starts the failed brokers again.';
  static override examples = [
    example('old-events', 'Delete a topic after confirming its name'),
    example('old-events --confirm old-events', 'Delete it without prompting'),
  ];
  static override args = { topic: Args.string({ required: true, description: 'Topic name, as listed by "fams-ops topics".' }) };
  static override flags = {
    confirm: Flags.string({ helpValue: 'NAME', summary: 'Confirm with the topic name instead of being prompted for it.' }),
    allow: allowFlagShowing('downtime', 'min-isr', 'quorum', 'data-loss', 'older-release'),
  };

  protected override async act({ flags, args }: CommandInput<typeof TopicsDelete>, flow: FlowOptions): Promise<Outcome<TopicDeleteResult>> {
    const { deleteTopic } = await import('../../flows/topics/delete.js');
    return deleteTopic({ ...flow, topic: args.topic, confirm: flags.confirm ?? null, allow: toRiskNames(flags.allow) });
  }

  protected override show({ topic }: TopicDeleteResult): string {
    return `Deleted topic ${topic} from all brokers.`;
  }
}
