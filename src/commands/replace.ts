import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import type { DeployResult } from '../flows/provision/result.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { DEFAULT_PROVISION_OUTPUT, formatProvisionResult, type ProvisionOutputOptions } from '../views/provision.js';
import { deployErrorLines } from '../views/quiet-findings.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { listAllChangesFlag, allowRiskFlag, toRiskNames, nonDefaultInventoryPath } from '../cli/flags.js';

export default class Replace extends BaseCommand<typeof Replace, DeployResult> {
  static override summary = 'Replace a lost host or a corrupt replica';
  static override description =
    "Use this when a host and its disks are gone. Installs the software and configuration on the new host. Its broker keeps the old broker id and copies its replicas from the other brokers. Waits until all replicas are in sync. You are asked to confirm the fingerprint of the new host's SSH key. On Kafka 4, it also refills or drops one failed disk of a broker that has several. With --replica, the host stays: checks every replica of that partition, and restarts the broker to copy an intact one.";
  static override examples = [
    example('192.168.1.3', 'Reuse the address of the lost host'),
    example('192.168.1.3 --with 192.168.1.9', 'Use a new address and update the inventory'),
    example('192.168.1.3 --replica orders-0', 'Copy a corrupt replica again'),
  ];
  static override args = { host: Args.string({ required: true, description: 'Host to replace, as named in the inventory.' }) };
  static override flags = {
    with: Flags.string({ helpValue: 'ADDRESS', summary: 'Address of the new host, if it differs from the old one.' }),
    replica: Flags.string({ helpValue: 'TOPIC-N', exclusive: ['with'], summary: 'Replace only this replica of the host (Kafka 4).' }),
    plan: Flags.boolean({ summary: 'Show the planned changes without applying them.' }),
    all: listAllChangesFlag,
    allow: allowRiskFlag,
  };

  private view: ProvisionOutputOptions = DEFAULT_PROVISION_OUTPUT;

  protected override async act({ flags, args }: CommandInput<typeof Replace>, flow: FlowOptions): Promise<Outcome<DeployResult>> {
    this.view = { showAll: flags.all, inventory: nonDefaultInventoryPath(flags.inventory) };
    const options = { ...flow, host: args.host, planOnly: flags.plan, allow: toRiskNames(flags.allow) };
    if (flags.replica !== undefined) {
      const { replaceReplica } = await import('../flows/replace/replica.js');
      return replaceReplica({ ...options, replica: flags.replica });
    }
    const { replace } = await import('../flows/replace.js');
    return replace({ ...options, address: flags.with ?? null });
  }

  protected override readonly errors = deployErrorLines;

  protected override show(result: DeployResult): string {
    return formatProvisionResult(result, this.view);
  }
}
