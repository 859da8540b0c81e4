import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import type { DeployResult } from '../flows/provision/result.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { DEFAULT_PROVISION_OUTPUT, formatProvisionResult, type ProvisionOutputOptions } from '../views/provision.js';
import { deployErrorLines } from '../views/quiet-findings.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { listAllChangesFlag, allowRiskFlag, toRiskNames, nonDefaultInventoryPath } from '../cli/flags.js';

export default class Replace extends BaseCommand<typeof Replace, DeployResult> {
  static override summary = 'Replace a lost host with a new one';
  static override description =
    "Use this when a host and its disks are gone. Installs the software and configuration on the new host. Its broker keeps the old broker id and copies its replicas from the other brokers. Waits until all replicas are in sync. You are asked to confirm the fingerprint of the new host's SSH key.";
  static override examples = [
    example('192.168.1.3', 'Reuse the address of the lost host'),
    example('192.168.1.3 --with 192.168.1.9', 'Use a new address and update the inventory'),
  ];
  static override args = { host: Args.string({ required: true, description: 'Host to replace, as named in the inventory.' }) };
  static override flags = {
    with: Flags.string({ helpValue: 'ADDRESS', summary: 'Address of the new host, if it differs from the old one.' }),
    plan: Flags.boolean({ summary: 'Show the planned changes without applying them.' }),
    all: listAllChangesFlag,
    allow: allowRiskFlag,
  };

  private view: ProvisionOutputOptions = DEFAULT_PROVISION_OUTPUT;

  protected override async act({ flags, args }: CommandInput<typeof Replace>, flow: FlowOptions): Promise<Outcome<DeployResult>> {
    this.view = { showAll: flags.all, inventory: nonDefaultInventoryPath(flags.inventory) };
    const { replace } = await import('../flows/replace.js');
    return replace({ ...flow, host: args.host, address: flags.with ?? null, planOnly: flags.plan, allow: toRiskNames(flags.allow) });
  }

  protected override readonly errors = deployErrorLines;

  protected override show(result: DeployResult): string {
    return formatProvisionResult(result, this.view);
  }
}
