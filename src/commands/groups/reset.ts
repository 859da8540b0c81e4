import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import type { GroupResetResult } from '../../flows/groups/reset.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { offsetChangesText, formatOffsetResetResult } from '../../views/groups/reset-delete.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import { commaSeparated } from '../../cli/flags.js';

export default class GroupsReset extends BaseCommand<typeof GroupsReset, GroupResetResult> {
  static override summary = 'Reset the offsets of a consumer group';
  static override description =
    'Shows the current and new offset of each partition and asks for confirmation. Partitions without a committed offset are included, except in a relative reset. Fails if the group has active consumers on the topic or a client keeps committing for it, because they would overwrite the new offsets. If records have no timestamps, a time maps to a range of offsets and the earliest is used, so that records are reprocessed rather than skipped. For the group of a stopped application, this moves its structured queries and keeps their state.';
  static override examples = [
    example('billing --topic orders --to 09:00', 'Reprocess records since 09:00'),
    example('billing --topic orders --to +1 --partition 3', 'Skip one record'),
    example('billing --topic orders --to earliest --yes', 'Reset to the earliest offset without prompting'),
  ];
  static override args = { group: Args.string({ required: true, description: 'Consumer group id, as listed by "fams-ops groups".' }) };
  static override flags = {
    topic: Flags.string({ char: 't', helpValue: 'NAME', summary: 'Topic to reset. Optional if the group consumes only one topic.' }),
    to: Flags.string({
      required: true,
      helpValue: 'POSITION',
      summary:
        'New position: earliest, latest, an offset, a shift from the committed offset (-100, +100), or a time (09:00, 2026-12-24T09:00, -2h).',
    }),
    partition: Flags.integer({
      char: 'p',
      aliases: ['partitions'],
      ...commaSeparated,
      min: 0,
      helpValue: 'N,',
      summary: 'Reset only these partitions.',
    }),
    plan: Flags.boolean({ summary: 'Show the new offsets without committing them.' }),
  };

  protected override async act({ args, flags }: CommandInput<typeof GroupsReset>, flow: FlowOptions): Promise<Outcome<GroupResetResult>> {
    const { resetGroupOffsets } = await import('../../flows/groups/reset.js');
    const { findApplicationOfGroup } = await import('../../features/applications/flows/group-owner.js');
    const { topic = null, to, partition: partitions = [], plan: planOnly } = flags;
    return resetGroupOffsets(
      { ...flow, group: args.group, topic, to, partitions, planOnly, textOf: offsetChangesText },
      findApplicationOfGroup,
    );
  }

  protected override readonly show = formatOffsetResetResult;
}
