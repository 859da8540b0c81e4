import * as Args from '@oclif/core/args';
import type { FlowOptions, Outcome } from '../run/options.js';
import type { ServiceControlResult } from '../flows/services.js';
import { formatActionResults } from '../views/actions.js';
import { unreachableHostErrorLines } from '../views/quiet.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { allowRiskFlag, rollingRestartOptionsOf, toRiskNames, rollingRestartFlags } from '../cli/flags.js';

export default class Restart extends BaseCommand<typeof Restart, ServiceControlResult> {
  static override summary = 'Perform a rolling restart of services';
  static override description =
    'Restarts one service at a time and waits for it to recover. Refuses a restart that risks downtime or data loss unless you accept the risk with --allow. A stopped component is started if you name it.';
  static override examples = [example('', 'Restart all services'), example('kafka --limit 192.168.1.2', 'Restart one broker')];
  static override strict = false;
  static override args = { component: Args.string({ description: 'Components to restart, such as kafka or spark-worker. Default: all.' }) };
  static override flags = { allow: allowRiskFlag, ...rollingRestartFlags };

  protected override async act({ flags, argv }: CommandInput<typeof Restart>, flow: FlowOptions): Promise<Outcome<ServiceControlResult>> {
    const { controlServices } = await import('../flows/services.js');
    return controlServices({
      ...flow,
      verb: 'restart',
      components: argv,
      allow: toRiskNames(flags.allow),
      ...rollingRestartOptionsOf(flags),
    });
  }

  protected override readonly errors = unreachableHostErrorLines;

  protected override readonly show = formatActionResults;
}
