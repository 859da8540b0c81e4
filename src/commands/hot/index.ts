import * as Flags from '@oclif/core/flags';
import type { HotListResult } from '../../features/streaming/flows/hot/reader.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import type { WebResult } from '../../flows/web.js';
import { jsonResultEnvelope } from '../../views/envelope.js';
import { formatHotList } from '../../features/streaming/views/hot.js';
import { createTerminalScreen } from '../../views/terminal/screen.js';
import { BaseCommand, toReportedError, example, type CommandInput } from '../../cli/base-command.js';
import { streamHotList } from '../../cli/hot-list-output.js';
import { withDefaultFlagValue } from '../../cli/flags.js';

const DEFAULT_ADDRESS = '127.0.0.1:8090';

export default class Hot extends BaseCommand<typeof Hot, HotListResult | WebResult> {
  static override summary = 'Show the live hot list of the most popular pages';
  static override description =
    'Reads the ranking that the calculator publishes, over SSH, and writes nothing. On a terminal, the list updates in place until Ctrl-C. With --json, prints one document per line for each batch. With --web, serves the "fams-ops web" dashboard, opened at the hot list, with trending pages and a chart of the last minutes.';
  static override examples = [
    example('', 'Watch the list'),
    example('--once --json', 'Print the latest list as JSON'),
    example('--web', `Serve the list at http://${DEFAULT_ADDRESS}/`),
    example('--web 127.0.0.1:9000', 'Use a different port'),
  ];
  static override flags = {
    once: Flags.boolean({ summary: 'Print the latest list and exit. Exits with 3 if it is older than three batch intervals.' }),
    web: Flags.string({
      helpValue: '[ADDRESS:PORT]',
      exclusive: ['once'],
      summary: `Serve the dashboard at this address until Ctrl-C (default ${DEFAULT_ADDRESS}; port 0 picks a free port). There is no authentication.`,
    }),
  };

  private streaming = false;

  override run(): Promise<HotListResult | WebResult> {
    this.argv = withDefaultFlagValue(this.argv, '--web', DEFAULT_ADDRESS, /^[^-]/);
    return super.run();
  }

  protected override async act({ flags, json }: CommandInput<typeof Hot>, flow: FlowOptions): Promise<Outcome<HotListResult | WebResult>> {
    this.streaming = !flags.once;
    if (flags.web !== undefined) {
      const { parseListenAddress } = await import('../../views/web/address.js');
      const at = parseListenAddress(flags.web, '--web');
      const { runDashboard } = await import('../../cli/dashboard-output.js');
      return runDashboard(flow, { command: 'hot', at, json, quiet: flags.quiet, open: false });
    }
    return streamHotList(flow, {
      once: flags.once,
      terminal: json || flags.once ? null : createTerminalScreen(flow.env),
      quiet: flags.quiet,
      line: (cluster, list, previous) =>
        json ? JSON.stringify(jsonResultEnvelope({ command: 'hot', cluster }, true, list)) : `${formatHotList(list, previous)}\n`,
    });
  }

  protected override print(outcome: Outcome<HotListResult | WebResult>, quiet: boolean): void {
    if (!this.streaming) super.print(outcome, quiet);
  }

  protected override show(result: HotListResult | WebResult): string {
    return 'top' in result ? formatHotList(result, null) : result.url;
  }

  protected override async catch(thrown: Error): Promise<void> {
    if (!this.streaming || !this.jsonEnabled()) return super.catch(thrown);
    this.printErrorAsJsonLine(toReportedError(thrown));
  }
}
