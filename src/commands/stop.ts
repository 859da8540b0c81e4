import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import type { FlowOptions, Outcome } from '../run/options.js';
import type { ServiceControlResult } from '../flows/services.js';
import { formatActionResults } from '../views/actions.js';
import { unreachableHostErrorLines } from '../views/quiet.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { toRiskNames } from '../cli/flags.js';

export default class Stop extends BaseCommand<typeof Stop, ServiceControlResult> {
  static override summary = 'Stop services in reverse start order';
  static override description =
    'If stopping part of the cluster would disrupt clients or lose the quorum, prints a warning and asks for confirmation. Without a terminal, it needs --allow, unless it stops every broker.';
  static override examples = [example('', 'Stop all services'), example('kafka --limit 192.168.1.2', 'Stop one broker')];
  static override strict = false;
  static override args = { component: Args.string({ description: 'Components to stop, such as kafka or spark-worker. Default: all.' }) };
  static override flags = {
    allow: Flags.string({
      multiple: true,
      multipleNonGreedy: true,
      options: ['downtime', 'min-isr', 'quorum', 'data-loss', 'programs', 'older-release'],
      helpValue: 'RISK',
      summary:
        'Accept a risk by name: downtime, min-isr or quorum, data-loss (a replica lacks segments), programs (kill Spark applications), older-release (stop services set up by a newer fams-ops).',
    }),
  };

  protected override async act({ flags, argv }: CommandInput<typeof Stop>, flow: FlowOptions): Promise<Outcome<ServiceControlResult>> {
    const { controlServices } = await import('../flows/services.js');
    return controlServices({ ...flow, verb: 'stop', components: argv, allow: toRiskNames(flags.allow) });
  }

  protected override readonly errors = unreachableHostErrorLines;

  protected override readonly show = formatActionResults;
}
