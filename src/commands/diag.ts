import * as Flags from '@oclif/core/flags';
import type { DiagResult } from '../flows/diag.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { formatDiagnosticsResult } from '../views/diag.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';

export default class Diag extends BaseCommand<typeof Diag, DiagResult> {
  static override summary = 'Collect state and logs into a diagnostic archive';
  static override description =
    "The archive contains the deployed configuration, logs, service status, thread dumps, resource limits, disk usage, check results and the journals of recent runs. Secrets are redacted. Anything that cannot be collected, for example because a host is down, is listed in the archive's README.txt.";
  static override examples = [example('--output trouble.tar.gz', 'Choose the file name')];
  static override flags = {
    output: Flags.string({ char: 'o', helpValue: 'FILE', summary: 'Path of the archive. The file must not exist.' }),
    threads: Flags.boolean({
      default: true,
      allowNo: true,
      summary: 'Collect thread dumps. The JVMs also write them to their .out files.',
    }),
  };

  protected override async act({ flags }: CommandInput<typeof Diag>, flow: FlowOptions): Promise<Outcome<DiagResult>> {
    const { diag } = await import('../flows/diag.js');
    return diag({ ...flow, output: flags.output ?? null, threads: flags.threads, program: this.config.userAgent });
  }

  protected override readonly show = formatDiagnosticsResult;
}
