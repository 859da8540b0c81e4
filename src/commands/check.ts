import * as Flags from '@oclif/core/flags';
import type { CheckCommandResult, CheckExplanations } from '../flows/check.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { formatPreflightResult, formatPreflightExplanations } from '../views/check.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { nonDefaultInventoryPath } from '../cli/flags.js';

export default class Check extends BaseCommand<typeof Check, CheckCommandResult | CheckExplanations> {
  static override summary = 'Run preflight checks on the hosts';
  static override description =
    'Connects to every host and checks Java, disks, memory, ports, name resolution, clocks, data directories and connectivity between the hosts. Leaves the hosts unchanged. Exits with 0 if all checks pass, 3 if there are warnings or inconclusive checks, 1 if provisioning would fail, and 4 if no host is reachable.';
  static override examples = [example('--all', 'Include the checks that pass'), example('--explain host.reach', 'Explain a check')];
  static override flags = {
    all: Flags.boolean({ summary: 'Also show findings that are ok.' }),
    explain: Flags.string({ helpValue: 'ID', summary: 'Explain a check, or a group such as host.*. Needs no inventory or connection.' }),
  };

  private all = false;
  private inventory: string | null = null;

  protected override async act(
    { flags }: CommandInput<typeof Check>,
    flow: FlowOptions,
  ): Promise<Outcome<CheckCommandResult | CheckExplanations>> {
    this.all = flags.all;
    this.inventory = nonDefaultInventoryPath(flags.inventory);
    const { check, explainChecks } = await import('../flows/check.js');
    return flags.explain === undefined ? check(flow) : explainChecks(flags.explain);
  }

  protected override readonly resultIsErrors = true;

  protected override show(result: CheckCommandResult | CheckExplanations): string {
    return 'sentence' in result ? formatPreflightResult(result, this.all, this.inventory) : formatPreflightExplanations(result.checks);
  }
}
