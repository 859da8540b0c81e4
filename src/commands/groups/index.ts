import * as Flags from '@oclif/core/flags';
import type { GroupsResult } from '../../flows/groups.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { formatConsumerGroups } from '../../views/groups.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';

export default class Groups extends BaseCommand<typeof Groups, GroupsResult> {
  static override summary = 'List consumer groups with their state and lag';
  static override description =
    'Includes streams and share groups on Kafka 4, and groups with offsets in ZooKeeper on Kafka 0.8. The state is "keeping up" if the lag is zero or only recent records, and "unknown" if there is too little data. Partitions without a committed offset are not counted in the lag; a note says how many records they hold. Exits with 3 if something could not be read.';
  static override examples = [
    example('', 'List all groups'),
    example('--topic orders', 'List the groups that consume a topic'),
    example('--json', 'Print the list as JSON'),
  ];
  static override flags = {
    topic: Flags.string({ char: 't', helpValue: 'NAME', summary: 'List only the groups that consume this topic.' }),
  };

  protected override async act({ flags }: CommandInput<typeof Groups>, flow: FlowOptions): Promise<Outcome<GroupsResult>> {
    const { groups } = await import('../../flows/groups.js');
    return groups({ ...flow, topic: flags.topic ?? null });
  }

  protected override readonly show = formatConsumerGroups;
}
