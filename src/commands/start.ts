import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import type { FlowOptions, Outcome } from '../run/options.js';
import type { ServiceControlResult } from '../flows/services.js';
import { formatActionResults } from '../views/actions.js';
import { unreachableHostErrorLines } from '../views/quiet.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { allowFlagShowing, toRiskNames } from '../cli/flags.js';

export default class Start extends BaseCommand<typeof Start, ServiceControlResult> {
  static override summary = 'Start stopped services';
  static override description =
    'Starts the metadata quorum, then the brokers, then the streaming services. Each service waits until its dependencies are ready.';
  static override examples = [
    example('', 'Start all stopped services'),
    example('kafka', 'Start only the brokers'),
    example('--elect-leaders', 'Show what an unclean leader election would choose'),
  ];
  static override strict = false;
  static override args = { component: Args.string({ description: 'Components to start, such as kafka or spark-worker. Default: all.' }) };

  static override flags = {
    'elect-leaders': Flags.boolean({
      summary: 'Start nothing, but elect the best running replica of each partition without a leader. Needs --allow data-loss.',
      exclusive: ['limit'],
    }),
    allow: allowFlagShowing('downtime', 'data-loss', 'older-release'),
  };

  protected override async act({ argv, flags }: CommandInput<typeof Start>, flow: FlowOptions): Promise<Outcome<ServiceControlResult>> {
    const { controlServices } = await import('../flows/services.js');
    return controlServices({
      ...flow,
      verb: 'start',
      components: argv,
      allow: toRiskNames(flags.allow),
      electsLeaders: flags['elect-leaders'],
    });
  }

  protected override readonly errors = unreachableHostErrorLines;

  protected override readonly show = formatActionResults;
}
