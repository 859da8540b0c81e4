import type { FlowOptions, Outcome } from '../run/options.js';
import type { UnlockResult } from '../flows/unlock.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';

export default class Unlock extends BaseCommand<typeof Unlock, UnlockResult> {
  static override summary = 'Show the cluster lock holder and release a stale lock';
  static override examples = [
    example('', 'Show the holder and prompt before unlocking'),
    example('--yes', 'Release the lock without prompting'),
  ];

  protected override async act(_input: CommandInput<typeof Unlock>, flow: FlowOptions): Promise<Outcome<UnlockResult>> {
    const { unlock } = await import('../flows/unlock.js');
    return unlock(flow);
  }

  protected override show({ removed }: UnlockResult): string {
    return removed ? 'Lock released.' : 'The cluster is not locked.';
  }
}
