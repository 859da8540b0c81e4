import * as Args from '@oclif/core/args';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import type { SilenceResult } from '../../features/monitor/flows/status.js';
import { formatSilence } from '../../features/monitor/views/monitor.js';
import type { FlowOptions, Outcome } from '../../run/options.js';

export default class MonitorSilence extends BaseCommand<typeof MonitorSilence, SilenceResult> {
  static override summary = 'Pause the messages of the monitor on this machine';
  static override description = 'Checks, backups and the heartbeat go on. Afterwards, the monitor reports what is still wrong.';
  static override examples = [example('2h', 'Send nothing for two hours'), example('0', 'End the silence')];
  static override args = { duration: Args.string({ required: true, description: 'Such as 30m or 2h; at most 7d.' }) };

  protected override async act({ args }: CommandInput<typeof MonitorSilence>, flow: FlowOptions): Promise<Outcome<SilenceResult>> {
    return (await import('../../features/monitor/flows/status.js')).silenceMonitor(args.duration, flow);
  }

  protected override readonly show = formatSilence;
}
