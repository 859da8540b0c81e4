import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import type { GroupDeleteResult } from '../../flows/groups/delete.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { groupDeletedText } from '../../views/groups/reset-delete.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import { allowDataLossFlag } from '../../cli/flags.js';

export default class GroupsDelete extends BaseCommand<typeof GroupsDelete, GroupDeleteResult> {
  static override summary = 'Delete an unused consumer group';
  static override description =
    "Deletes the group's committed offsets, wherever they are stored. Records in the topics are not affected. Fails if the group has active consumers. Consumers that later use the same group id start as a new group.";
  static override examples = [
    example('old-billing', 'Delete the group and all its offsets'),
    example('billing --topic orders', 'Delete its offsets for one topic'),
  ];
  static override args = { group: Args.string({ required: true, description: 'Consumer group id, as listed by "fams-ops groups".' }) };
  static override flags = {
    topic: Flags.string({ char: 't', helpValue: 'NAME', summary: 'Delete only the offsets for this topic.' }),
    allow: allowDataLossFlag('Delete the offsets of an application that keeps its state in files.'),
  };

  protected override async act({ args, flags }: CommandInput<typeof GroupsDelete>, flow: FlowOptions): Promise<Outcome<GroupDeleteResult>> {
    const { deleteGroup } = await import('../../flows/groups/delete.js');
    const { findRemovedApplicationState } = await import('../../features/applications/flows/group-owner.js');
    return deleteGroup(
      { ...flow, group: args.group, topic: flags.topic ?? null, allowDataLoss: flags.allow !== undefined },
      findRemovedApplicationState,
    );
  }

  protected override readonly show = groupDeletedText;
}
