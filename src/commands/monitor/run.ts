import * as Flags from '@oclif/core/flags';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import { currentProgram } from '../../cli/program.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { escapeInvisibleChars } from '../../util/text.js';
import { toSingleLine } from '../../views/terminal/sanitize.js';
import { printNote } from '../../views/terminal/terminal.js';

export default class MonitorRun extends BaseCommand<typeof MonitorRun, object> {
  static override summary = 'Check the cluster, send alerts and make backups, in the foreground';
  static override description =
    'Runs the monitor section of the inventory until it is interrupted, and never changes the cluster. Use it in a container or under your own supervisor; otherwise see "fams-ops monitor install".';
  static override examples = [example('', 'Run until Ctrl-C')];
  static override flags = { step: Flags.boolean({ hidden: true }), installed: Flags.boolean({ hidden: true }) };

  protected override async act({ flags }: CommandInput<typeof MonitorRun>, flow: FlowOptions): Promise<Outcome<object>> {
    const { inventory, env, signal } = flow;
    if (flags.step)
      return {
        cluster: null,
        ok: true,
        exitCode: 0,
        result: await (await import('../../features/monitor/flows/step.js')).performStep(flow),
      };
    const { runMonitor } = await import('../../features/monitor/flows/run.js');
    const cluster = await runMonitor(
      { inventory, isInstalled: flags.installed, log: flags.quiet ? () => undefined : log },
      { ...currentProgram(), env, signal },
    );
    return { cluster, ok: true, exitCode: 0, result: {} };
  }

  protected override show(): string {
    return '';
  }
}

function log(line: string): void {
  printNote(`${new Date().toISOString()} ${escapeInvisibleChars(toSingleLine(line))}`);
}
