import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import type { UninstallResult } from '../../features/monitor/flows/install.js';
import { formatUninstall } from '../../features/monitor/views/monitor.js';
import type { FlowOptions, Outcome } from '../../run/options.js';

export default class MonitorUninstall extends BaseCommand<typeof MonitorUninstall, UninstallResult> {
  static override summary = 'Stop and remove the monitor on this machine';
  static override description = 'Removes its unit or crontab lines, its state and its saved secrets. The backups stay.';
  static override examples = [example('', 'Remove the monitor of this inventory')];

  protected override async act(_input: CommandInput<typeof MonitorUninstall>, flow: FlowOptions): Promise<Outcome<UninstallResult>> {
    return (await import('../../features/monitor/flows/install.js')).uninstallMonitor(flow);
  }

  protected override readonly show = formatUninstall;
}
