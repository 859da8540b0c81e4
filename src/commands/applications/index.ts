import type { ApplicationsResult } from '../../features/applications/flows/list.js';
import { formatApplications } from '../../features/applications/views/status.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import type { FlowOptions, Outcome } from '../../run/options.js';

export default class Applications extends BaseCommand<typeof Applications, ApplicationsResult> {
  static override summary = 'List your applications with their progress and checkpoints';
  static override description =
    'Shows what the hosts report; "fams-ops verify" judges it. "fams-ops launch" starts the applications. Exits with 3 if a host could not be queried.';
  static override examples = [example('', 'List all applications'), example('--json', 'Print the list as JSON, with each query')];

  protected override async act(_input: CommandInput<typeof Applications>, flow: FlowOptions): Promise<Outcome<ApplicationsResult>> {
    const { listApplications } = await import('../../features/applications/flows/list.js');
    return listApplications(flow);
  }

  protected override readonly show = formatApplications;
}
