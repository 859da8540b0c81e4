import * as Args from '@oclif/core/args';
import type { GroupDetails } from '../../flows/groups/show.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { formatGroupDetails } from '../../views/groups/details.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';

export default class GroupsShow extends BaseCommand<typeof GroupsShow, GroupDetails> {
  static override summary = "Show a group's offsets, lag and consumers by partition";
  static override description =
    'COMMITTED is the committed offset (for a share group, the start offset). START and END are the log start offset and the high watermark. For a stalled group, the record at the committed offset is shown.';
  static override examples = [example('billing', 'Describe a group'), example('billing --json', 'Print the details as JSON')];
  static override args = { group: Args.string({ required: true, description: 'Consumer group id, as listed by "fams-ops groups".' }) };

  protected override async act({ args }: CommandInput<typeof GroupsShow>, flow: FlowOptions): Promise<Outcome<GroupDetails>> {
    const [{ showGroup }, { formatRecordAsLine }] = await Promise.all([
      import('../../flows/groups/show.js'),
      import('../../views/topics/record.js'),
    ]);
    return showGroup({ ...flow, group: args.group, lineOf: formatRecordAsLine });
  }

  protected override readonly show = formatGroupDetails;
}
