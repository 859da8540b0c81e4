import { currentProgram } from '../../cli/program.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import type { InstallResult } from '../../features/monitor/flows/install.js';
import { formatInstall } from '../../features/monitor/views/monitor.js';
import type { FlowOptions, Outcome } from '../../run/options.js';

export default class MonitorInstall extends BaseCommand<typeof MonitorInstall, InstallResult> {
  static override summary = 'Keep the monitor running on this machine';
  static override description =
    'Tests SSH, the receivers and the backup without the agent and variables of your login, saves the secrets that they need, and starts the monitor with a systemd user unit or cron. It needs no root. Run it again after a secret has changed, or Node.js or fams-ops was moved.';
  static override examples = [example('', 'Send a test message, make a backup and start the monitor')];

  protected override async act(_input: CommandInput<typeof MonitorInstall>, flow: FlowOptions): Promise<Outcome<InstallResult>> {
    return (await import('../../features/monitor/flows/install.js')).installMonitor(flow, currentProgram());
  }

  protected override readonly show = formatInstall;
}
