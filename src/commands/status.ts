import type { FlowOptions, Outcome } from '../run/options.js';
import type { StatusResult } from '../flows/status.js';
import { formatClusterStatus } from '../views/status.js';
import { serviceStatusErrorLines } from '../views/quiet.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';

export default class Status extends BaseCommand<typeof Status, StatusResult> {
  static override summary = 'Show the state of the services on each host';
  static override examples = [example('', 'List all services'), example('--json', 'Print the status as JSON')];

  protected override async act(_input: CommandInput<typeof Status>, flow: FlowOptions): Promise<Outcome<StatusResult>> {
    const { status } = await import('../flows/status.js');
    return status(flow);
  }

  protected override readonly errors = serviceStatusErrorLines;

  protected override readonly show = formatClusterStatus;
}
