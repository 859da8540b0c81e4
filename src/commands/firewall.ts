import * as Flags from '@oclif/core/flags';
import type { FirewallResult } from '../flows/firewall.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';

export default class Firewall extends BaseCommand<typeof Firewall, FirewallResult> {
  static override summary = 'Print firewall rules for each host without applying them';
  static override description =
    "The rules open the cluster's ports to the cluster's hosts, open the client ports to the networks listed under clients: in the inventory (required; use [] for none), and block these ports for everyone else. SSH and other ports are not affected.";
  static override examples = [
    example('--limit 192.168.1.1', 'Print the rules for one host, as input for "nft -f -"'),
    example('--format iptables', 'Print the rules as iptables commands'),
  ];
  static override flags = {
    format: Flags.custom<'nftables' | 'iptables'>({ options: ['nftables', 'iptables'] })({
      default: 'nftables',
      helpValue: 'nftables|iptables',
      summary: 'Output format.',
    }),
  };

  protected override async act({ flags }: CommandInput<typeof Firewall>, flow: FlowOptions): Promise<Outcome<FirewallResult>> {
    const { firewall } = await import('../flows/firewall.js');
    return firewall({ ...flow, format: flags.format });
  }

  protected override show({ hosts }: FirewallResult): string {
    return hosts.map(({ rules }) => rules.trimEnd()).join('\n\n');
  }
}
