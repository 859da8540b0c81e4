import * as Flags from '@oclif/core/flags';
import type { DestroyResult } from '../flows/destroy.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { formatDestroyResult } from '../views/actions.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { allowRiskFlag, toRiskNames } from '../cli/flags.js';

export default class Destroy extends BaseCommand<typeof Destroy, DestroyResult> {
  static override summary = 'Remove the cluster, keeping its data unless --data is given';
  static override description = "Removes only what fams-ops created on the hosts, including the service logs and the cluster's history.";
  static override examples = [
    example('--confirm fams', 'Remove the cluster but keep its data'),
    example('--confirm fams --data', 'Also delete the data'),
    example('--confirm fams --limit 192.168.1.3', 'Remove one host from a running cluster'),
  ];
  static override flags = {
    confirm: Flags.string({ helpValue: 'NAME', summary: 'Confirm with the cluster name instead of being prompted for it.' }),
    data: Flags.boolean({ summary: 'Also delete the data directories and what applications wrote. This cannot be undone.' }),
    allow: allowRiskFlag,
  };

  protected override async act({ flags }: CommandInput<typeof Destroy>, flow: FlowOptions): Promise<Outcome<DestroyResult>> {
    const { destroy } = await import('../flows/destroy.js');
    return destroy({ ...flow, withData: flags.data, confirm: flags.confirm ?? null, allow: toRiskNames(flags.allow) });
  }

  protected override readonly show = formatDestroyResult;
}
