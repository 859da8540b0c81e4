import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import type { LogLine, LogsResult } from '../flows/logs.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { printResult } from '../views/terminal/terminal.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { interruptState } from '../cli/signals.js';

export default class Logs extends BaseCommand<typeof Logs, LogsResult> {
  static override summary = "Show a component's logs from all hosts";
  static override description =
    'With --grep or --since, the hosts search the logs and their rotated files, and the lines are printed in the order of their times. A match in a stack trace comes with the first line of its entry.';
  static override examples = [
    example('kafka', 'Show the last lines from every broker'),
    { command: '<%= config.bin %> <%= command.id %> kafka -f --limit 192.168.1.1', description: "Follow one broker's log" },
    example('--grep order-4711 --since 12h', 'Search the logs of all components'),
  ];
  static override args = {
    component: Args.string({ description: 'Component or application, such as kafka. A search without it reads all logs.' }),
  };
  static override flags = {
    follow: Flags.boolean({ char: 'f', summary: 'Stream new lines until Ctrl-C.' }),
    lines: Flags.integer({
      char: 'n',
      helpValue: 'N',
      min: 1,
      max: 100_000,
      summary: 'Number of lines to show from the end of each log (default 50), or of a search (default 100000).',
    }),
    grep: Flags.string({ helpValue: 'TEXT', summary: 'Show only lines that contain this text.' }),
    since: Flags.string({
      helpValue: 'TIME',
      exclusive: ['follow'],
      summary: 'Show lines since this time: 2d, 12h, 09:00, 2026-12-20 or 2026-12-20T09:00.',
    }),
  };

  protected override async act({ flags, args, json }: CommandInput<typeof Logs>, flow: FlowOptions): Promise<Outcome<LogsResult>> {
    if (flags.follow) interruptState.markReadOnly();
    const { logs } = await import('../flows/logs.js');
    const print = ({ host, component, line }: LogLine): void =>
      printResult(
        json ? JSON.stringify({ host, component, line }) : [host, ...(args.component === undefined ? [component] : []), line].join('  '),
      );
    const onLine = json && !flags.follow ? () => undefined : print;
    const { lines = null, grep, since, follow } = flags;
    return logs({ ...flow, component: args.component ?? null, lines, grep, since, follow, onLine });
  }

  protected override readonly resultIsErrors = true;

  protected override show({ hosts }: LogsResult): string {
    return hosts.flatMap(({ host, error }) => (error === null ? [] : [`${host}  cannot read the log: ${error}`])).join('\n');
  }
}
