import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import type { FlowOptions, Outcome } from '../run/options.js';
import type { WebResult } from '../flows/web.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';

const DEFAULT_ADDRESS = '127.0.0.1:8090';

export default class Web extends BaseCommand<typeof Web, WebResult> {
  static override summary = 'Serve a live dashboard of the cluster';
  static override description =
    'Shows cluster health with suggested fixes, followed by applications, hosts, topics, consumer groups, the hot list and the history. Runs the same checks as "fams-ops verify --fast", follows edits of the inventory and makes no changes. The hosts are polled only while someone is viewing the dashboard, and more viewers add no load. Runs until Ctrl-C.';
  static override examples = [
    example('', `Serve the dashboard at http://${DEFAULT_ADDRESS}/`),
    example('--open', 'Also open it in the browser'),
    example('127.0.0.1:9000', 'Use a different port'),
  ];
  static override args = {
    address: Args.string({
      default: DEFAULT_ADDRESS,
      description: 'ADDRESS:PORT to listen on; port 0 picks a free port. There is no authentication.',
    }),
  };
  static override flags = { open: Flags.boolean({ summary: 'Open the dashboard in the default browser.' }) };

  protected override async act({ flags, args, json }: CommandInput<typeof Web>, flow: FlowOptions): Promise<Outcome<WebResult>> {
    const { parseListenAddress } = await import('../views/web/address.js');
    const at = parseListenAddress(args.address, 'fams-ops web');
    const { runDashboard } = await import('../cli/dashboard-output.js');
    return runDashboard(flow, { command: 'web', at, json, quiet: flags.quiet, open: flags.open });
  }

  /** Does nothing: the URL was printed at startup. */
  protected override print(): void {
    return;
  }

  protected override show({ url }: WebResult): string {
    return url;
  }
}
