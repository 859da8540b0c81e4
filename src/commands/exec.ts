import * as Flags from '@oclif/core/flags';
import { allowRiskFlag, toRiskNames } from '../cli/flags.js';
import { AppError } from '../errors/app-error.js';
import type { ExecResult } from '../flows/exec.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { formatExecResult } from '../views/exec.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';

export default class Exec extends BaseCommand<typeof Exec, ExecResult> {
  static override summary = 'Run a command on every host';
  static override description =
    'The arguments after -- are passed to the host unchanged and are not interpreted by a shell. To use a pipe, run a shell explicitly: -- sh -c "ps | wc -l".';
  static override examples = [
    example('-- df -h', 'Show free disk space on all hosts'),
    example('--rolling -- sudo apt-get -y upgrade', 'Patch the hosts without downtime'),
    example('--rolling --reboot -- sudo reboot', 'Reboot the hosts without downtime'),
  ];
  static override strict = false;
  static override usage = '[FLAGS] -- COMMAND...';
  static override flags = {
    timeout: Flags.integer({
      min: 1,
      helpValue: 'SECONDS',
      summary: 'Time limit for the command on each host, and for a reboot. Default: 300, or 1800 with --rolling.',
    }),
    rolling: Flags.boolean({
      summary: 'Run on one host at a time, with its services stopped, and wait for the cluster to recover in between.',
    }),
    reboot: Flags.boolean({ dependsOn: ['rolling'], summary: 'The command may reboot the host: if it does, wait until the host is back.' }),
    pause: Flags.boolean({ dependsOn: ['rolling'], summary: 'Prompt before each host. Answering "no" stops the run cleanly.' }),
    allow: allowRiskFlag,
  };

  protected override async act({ flags, argv }: CommandInput<typeof Exec>, flow: FlowOptions): Promise<Outcome<ExecResult>> {
    if (argv.length === 0)
      throw new AppError('USAGE', 'No command given.', { todo: ['Pass a command after --, for example: fams-ops exec -- uptime'] });
    if (flags.rolling) {
      const { execRolling } = await import('../flows/exec-rolling.js');
      const { timeout = 1800, reboot, pause, allow } = flags;
      return execRolling({ ...flow, command: argv, deadlineMs: timeout * 1000, reboot, pause, allow: toRiskNames(allow) });
    }
    const { exec } = await import('../flows/exec.js');
    return exec({ ...flow, command: argv, deadlineMs: (flags.timeout ?? 300) * 1000 });
  }

  protected override readonly resultIsErrors = true;

  protected override readonly show = formatExecResult;
}
