import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import type { FlowOptions, Outcome } from '../../run/options.js';
import type { TopicPurgeResult } from '../../flows/topics/purge.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import { allowDataLossFlag } from '../../cli/flags.js';
import { sumOf } from '../../util/collections.js';
import { pluralize } from '../../util/text.js';

export default class TopicsPurge extends BaseCommand<typeof TopicsPurge, TopicPurgeResult> {
  static override summary = "Delete a topic's records and keep the topic (Kafka 4)";
  static override description =
    'Shows the number of records and the groups that consume the topic, and asks you to type its name. Configs, ACLs and group offsets stay. Refuses topics that are only compacted, and those that the cluster itself needs. Stops at an open transaction, and then exits with 3.';
  static override examples = [
    example('orders', 'Delete all records after confirming the name'),
    example('orders --before 30d --confirm orders', 'Delete those older than 30 days without prompting'),
  ];
  static override args = { topic: Args.string({ required: true, description: 'Topic name, as listed by "fams-ops topics".' }) };
  static override flags = {
    before: Flags.string({
      helpValue: 'TIME',
      summary: 'Stop at the first record of each partition that is not older than this: 30d, 09:00 or 2026-12-20T09:00.',
    }),
    confirm: Flags.string({ helpValue: 'NAME', summary: 'Confirm with the topic name instead of being prompted for it.' }),
    allow: allowDataLossFlag("Purge a stream processor's changelog although its group exists."),
  };

  protected override async act({ flags, args }: CommandInput<typeof TopicsPurge>, flow: FlowOptions): Promise<Outcome<TopicPurgeResult>> {
    const { purgeTopic } = await import('../../flows/topics/purge.js');
    const { parseSinceFlag } = await import('../../flows/history.js');
    const before = flags.before === undefined ? null : Math.max(0, parseSinceFlag(flags.before, Date.now()));
    return purgeTopic({ ...flow, topic: args.topic, before, confirm: flags.confirm ?? null, allowDataLoss: flags.allow !== undefined });
  }

  protected override show({ topic, deleted, heldBack, notes }: TopicPurgeResult): string {
    const count = sumOf(deleted, ({ first, last }) => last + 1 - first);
    return [
      count === 0
        ? `Purged no records of ${topic}.`
        : `Purged up to ${pluralize(count, 'record')} of ${topic}. They stay on the brokers' disks until their whole segment is closed and deleted.`,
      ...(heldBack === 0 ? [] : [`An open transaction holds back ${pluralize(heldBack, 'offset')}. Once it has ended, purge again.`]),
      ...notes,
    ].join('\n');
  }
}
