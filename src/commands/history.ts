import * as Flags from '@oclif/core/flags';
import type { HistoryResult } from '../flows/history.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { formatClusterHistory } from '../views/history.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { commaSeparated } from '../cli/flags.js';

export default class History extends BaseCommand<typeof History, HistoryResult> {
  static override summary = 'Show who changed the cluster, and other events';
  static override description =
    'Lists the fams-ops runs that changed the cluster, by any operator, and external events: service exits and restarts, host reboots, and topic changes made with other tools. "exec" is not recorded, because its effects are unknown. The history is stored on the hosts of the metadata quorum; "destroy" deletes it along with the logs.';
  static override examples = [
    example('', 'Show the last 20 events, newest first'),
    example('--since 2d --host 192.168.1.2', 'Show two days of events for one host'),
  ];
  static override flags = {
    since: Flags.string({ helpValue: 'TIME', summary: 'Show events since this time: 1w, 2d, 12h, 09:00, 2026-12-20 or 2026-12-20T09:00.' }),
    host: Flags.string({ ...commaSeparated, helpValue: 'HOST,', summary: 'Show only events on these hosts.' }),
    lines: Flags.integer({ char: 'n', default: 20, helpValue: 'N', min: 1, max: 100_000, summary: 'Maximum number of events to show.' }),
  };

  protected override async act({ flags }: CommandInput<typeof History>, flow: FlowOptions): Promise<Outcome<HistoryResult>> {
    const { history } = await import('../flows/history.js');
    return history({ ...flow, from: flags.since ?? null, hosts: flags.host ?? [], maxEvents: flags.lines });
  }

  protected override readonly show = formatClusterHistory;
}
