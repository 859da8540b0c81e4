import * as Args from '@oclif/core/args';
import type { ReassignResult } from '../flows/reassign/reassignment.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { reassignmentsText } from '../views/reassignments.js';
import { reassignmentErrorLines } from '../views/quiet-findings.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { toRiskNames } from '../cli/flags.js';
import { reassignmentFlags, parseReassignmentPace } from '../cli/reassignment-flags.js';

export default class Drain extends BaseCommand<typeof Drain, ReassignResult> {
  static override summary = 'Move all replicas off a host before removing it';
  static override description =
    'Reassigns partitions in batches, one batch at a time, without downtime. If the command is interrupted or killed, Kafka completes the reassignments that have started; run the command again to resume.';
  static override examples = [
    example('192.168.1.3 --plan', 'Preview the reassignments and their sizes'),
    example('192.168.1.3', 'Drain the host'),
  ];
  static override args = { host: Args.string({ required: true, description: 'Host to drain, as named in the inventory.' }) };
  static override flags = reassignmentFlags;

  protected override async act({ flags, args }: CommandInput<typeof Drain>, flow: FlowOptions): Promise<Outcome<ReassignResult>> {
    const pace = parseReassignmentPace(flags);
    const { drain } = await import('../flows/drain.js');
    return drain({ ...flow, ...pace, host: args.host, planOnly: flags.plan, stop: flags.stop, allow: toRiskNames(flags.allow) });
  }

  protected override readonly errors = reassignmentErrorLines;

  protected override readonly show = reassignmentsText;
}
