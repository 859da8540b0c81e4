import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import type { MonitorStatus } from '../../features/monitor/flows/status.js';
import { formatStatus } from '../../features/monitor/views/monitor.js';
import type { FlowOptions, Outcome } from '../../run/options.js';

export default class MonitorStatusCommand extends BaseCommand<typeof MonitorStatusCommand, MonitorStatus> {
  static override summary = 'Show the monitor on this machine and its open incidents';
  static override description = 'Contacts no host. Exits with 1 if the monitor is not running, and with 3 if it sees a problem.';
  static override examples = [example('', 'Show the last round, backup and heartbeat')];

  protected override readonly resultIsErrors = true;

  protected override async act(_input: CommandInput<typeof MonitorStatusCommand>, flow: FlowOptions): Promise<Outcome<MonitorStatus>> {
    return (await import('../../features/monitor/flows/status.js')).monitorStatus(flow);
  }

  protected override readonly show = formatStatus;
}
