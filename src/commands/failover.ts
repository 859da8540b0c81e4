import * as Flags from '@oclif/core/flags';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { toRiskNames } from '../cli/flags.js';
import type { FailoverResult } from '../features/mirror/flows/failover.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { failoverLines } from '../features/mirror/views/failover.js';

export default class Failover extends BaseCommand<typeof Failover, FailoverResult> {
  static override summary = 'Make this standby cluster the primary';
  static override description =
    'The inventory selects the new primary. Shows its plan and asks. Compares both logs, blocks writes on the primary, copies the last records, translates the group offsets, reverses the mirror and allows writes here. Stop the consumers first. Run it again to continue after an interruption, and with the other inventory to fail back.';
  static override examples = [
    example('-i west.yaml --plan', 'Check that west can become the primary'),
    example('-i west.yaml', 'Make west the primary, without losing a record'),
    example('-i west.yaml --source-lost --allow data-loss', 'Take over from a primary that is gone'),
  ];
  static override flags = {
    plan: Flags.boolean({ summary: 'Show the plan without applying it.' }),
    'source-lost': Flags.boolean({ exclusive: ['abort'], summary: 'Take over without the primary. Needs --allow data-loss.' }),
    abort: Flags.boolean({ summary: 'Take back an unfinished failover, and allow writes on the old primary again.' }),
    allow: Flags.string({
      multiple: true,
      multipleNonGreedy: true,
      options: ['data-loss', 'downtime', 'split-brain'],
      helpValue: 'RISK',
      summary:
        'Accept a risk by name: data-loss if the clusters differ, downtime if the mirror or a group is far behind or a transaction stays open, split-brain if a lost primary still runs. Can be repeated.',
    }),
  };

  protected override async act({ flags }: CommandInput<typeof Failover>, flow: FlowOptions): Promise<Outcome<FailoverResult>> {
    const { failover } = await import('../features/mirror/flows/failover.js');
    const { checkpointHandoverOf } = await import('../features/applications/flows/failover/member.js');
    return failover({
      ...flow,
      mode: flags.abort ? 'abort' : flags['source-lost'] ? 'source-lost' : 'planned',
      allow: toRiskNames(flags.allow),
      participantOf: checkpointHandoverOf,
      planOnly: flags.plan,
      showPlan: (plan) => {
        for (const text of failoverLines(plan)) flow.sink({ kind: 'note', text });
      },
    });
  }

  protected override readonly resultIsErrors = true;

  protected override show(result: FailoverResult): string {
    return failoverLines(result).join('\n');
  }
}
