import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import type { LogLine, LogsResult } from '../flows/logs.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { printResult } from '../views/terminal/terminal.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { interruptState } from '../cli/signals.js';

export default class Logs extends BaseCommand<typeof Logs, LogsResult> {
  static override summary = "Show a component's logs from all hosts";
  static override examples = [
    example('kafka', 'Show the last lines from every broker'),
    { command: '<%= config.bin %> <%= command.id %> kafka -f --limit 192.168.1.1', description: "Follow one broker's log" },
  ];
  static override args = { component: Args.string({ required: true, description: 'Component name, such as kafka or spark-worker.' }) };
  static override flags = {
    follow: Flags.boolean({ char: 'f', summary: 'Stream new lines until Ctrl-C.' }),
    lines: Flags.integer({
      char: 'n',
      default: 50,
      helpValue: 'N',
      min: 1,
      max: 100_000,
      summary: 'Number of lines to show from the end of each log.',
    }),
  };

  protected override async act({ flags, args, json }: CommandInput<typeof Logs>, flow: FlowOptions): Promise<Outcome<LogsResult>> {
    if (flags.follow) interruptState.markReadOnly();
    const { logs } = await import('../flows/logs.js');
    const print = ({ host, line }: LogLine): void => printResult(json ? JSON.stringify({ host, line }) : `${host}  ${line}`);
    const onLine = json && !flags.follow ? () => undefined : print;
    return logs({ ...flow, component: args.component, lines: flags.lines, follow: flags.follow, onLine });
  }

  protected override readonly resultIsErrors = true;

  protected override show({ hosts }: LogsResult): string {
    return hosts.flatMap(({ host, error }) => (error === null ? [] : [`${host}  cannot read the log: ${error}`])).join('\n');
  }
}
