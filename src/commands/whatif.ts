import * as Flags from '@oclif/core/flags';
import type { FlowOptions, Outcome } from '../run/options.js';
import type { WhatifResult } from '../flows/whatif.js';
import { formatHostFailureImpact } from '../views/whatif.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { commaSeparated } from '../cli/flags.js';

export default class Whatif extends BaseCommand<typeof Whatif, WhatifResult> {
  static override summary = 'Predict the impact of losing a host or a rack';
  static override description =
    'Reports which partitions would go offline, which would reject writes, whether the metadata quorum would keep its majority, and whether the hot list would keep updating. The prediction is based on the current in-sync replicas. Makes no changes.';
  static override examples = [
    example('', 'Simulate the loss of each host in turn'),
    example('--lose 192.168.1.1,192.168.1.2', 'Simulate the loss of two hosts at once'),
    example('--lose a', 'Simulate the loss of all hosts in rack a'),
  ];
  static override flags = {
    lose: Flags.string({
      ...commaSeparated,
      helpValue: 'HOST|RACK,',
      summary: 'Hosts or racks that fail at the same time. Default: each host in turn.',
    }),
  };

  protected override async act({ flags }: CommandInput<typeof Whatif>, flow: FlowOptions): Promise<Outcome<WhatifResult>> {
    const { whatif } = await import('../flows/whatif.js');
    return whatif({ ...flow, lose: flags.lose ?? [] });
  }

  protected override readonly show = formatHostFailureImpact;
}
