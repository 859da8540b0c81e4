import type { ReassignResult } from '../flows/reassign/reassignment.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { reassignmentsText } from '../views/reassignments.js';
import { reassignmentErrorLines } from '../views/quiet-findings.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { toRiskNames } from '../cli/flags.js';
import { reassignmentFlags, parseReassignmentPace } from '../cli/reassignment-flags.js';

export default class Rebalance extends BaseCommand<typeof Rebalance, ReassignResult> {
  static override summary = 'Balance data, replicas and leaders across the brokers';
  static override description =
    'Use this after adding a broker or a log directory, or when one of them holds too much data. Reassigns partitions in batches, one batch at a time, and copies as little data as possible. Also moves replicas off brokers that are no longer in the inventory. On Kafka 4, it then evens out the free space of the log directories of each broker, and empties those that are no longer in the inventory.';
  static override examples = [
    example('--plan', 'Preview the reassignments and their sizes'),
    example('--batch 2GB --pause-above 500', 'Rebalance faster during off-peak hours'),
  ];
  static override flags = reassignmentFlags;

  protected override async act({ flags }: CommandInput<typeof Rebalance>, flow: FlowOptions): Promise<Outcome<ReassignResult>> {
    const pace = parseReassignmentPace(flags);
    const { rebalance } = await import('../flows/rebalance.js');
    return rebalance({ ...flow, ...pace, planOnly: flags.plan, stop: flags.stop, allow: toRiskNames(flags.allow) });
  }

  protected override readonly errors = reassignmentErrorLines;

  protected override readonly show = reassignmentsText;
}
