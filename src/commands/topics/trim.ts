import * as Args from '@oclif/core/args';
import type { FlowOptions, Outcome } from '../../run/options.js';
import type { TopicTrimResult } from '../../flows/topics/trim.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import { allowFlagShowing, toRiskNames } from '../../cli/flags.js';

export default class TopicsTrim extends BaseCommand<typeof TopicsTrim, TopicTrimResult> {
  static override summary = "Free full disks by deleting a topic's oldest records";
  static override description =
    'Prints the offsets, stops the brokers on the full disks, deletes the oldest closed segments until the disks have no warning, and starts the brokers again. It needs no free space and no running broker. Refuses compacted and internal topics.';
  static override examples = [example('clicks', 'Show which offsets would be deleted'), example('clicks --allow data-loss', 'Delete them')];
  static override args = { topic: Args.string({ required: true, description: 'Topic name, as listed by "fams-ops topics".' }) };
  static override flags = { allow: allowFlagShowing('downtime', 'min-isr', 'quorum', 'data-loss', 'older-release') };

  protected override async act({ flags, args }: CommandInput<typeof TopicsTrim>, flow: FlowOptions): Promise<Outcome<TopicTrimResult>> {
    const { trimTopic } = await import('../../flows/topics/trim.js');
    return trimTopic({ ...flow, topic: args.topic, allow: toRiskNames(flags.allow) });
  }

  protected override show({ topic, actions }: TopicTrimResult): string {
    const retention = `lower the retention of ${topic} in the inventory and run "fams-ops provision".`;
    return actions.length === 0
      ? `Nothing was deleted, because every broker still has room to run. To free space, ${retention}`
      : `Trimmed topic ${topic}. To keep the disks from filling up again, ${retention}`;
  }
}
