import type { FlowOptions, Outcome } from '../run/options.js';
import type { UnlockResult } from '../flows/unlock.js';
import { BaseCommand, type CommandInput } from '../cli/base-command.js';

export default class Unlock extends BaseCommand<typeof Unlock, UnlockResult> {
  static override summary = 'Show the cluster lock holder and release a stale lock';
  static override examples = [
    { command: '<%= config.bin %> <%= command.id %>', description: 'Show the holder and prompt before unlocking' },
    { command: '<%= config.bin %> <%= command.id %> --yes', description: 'Release the lock without prompting' },
  ];

  protected override async act(_input: CommandInput<typeof Unlock>, flow: FlowOptions): Promise<Outcome<UnlockResult>> {
    const { unlock } = await import('../flows/unlock.js');
    return unlock(flow);
  }

  protected override show({ removed }: UnlockResult): string {
    return removed ? 'Lock released.' : 'The cluster is not locked.';
  }
}
