import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import type { DeployResult } from '../flows/provision/result.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import type { ServiceControlResult } from '../flows/services.js';
import { formatActionResults } from '../views/actions.js';
import { DEFAULT_PROVISION_OUTPUT, formatProvisionResult, type ProvisionOutputOptions } from '../views/provision.js';
import { deployErrorLines } from '../views/quiet-findings.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import {
  listAllChangesFlag,
  allowFlagShowing,
  rollingRestartOptionsOf,
  toRiskNames,
  rollingRestartFlags,
  nonDefaultInventoryPath,
  withoutHostsFlag,
} from '../cli/flags.js';

export default class Launch extends BaseCommand<typeof Launch, DeployResult | ServiceControlResult> {
  static override summary = 'Start Spark, your applications and the example job';
  static override description =
    'Requires a provisioned cluster. Uploads Spark and the jobs, starts the master, the workers, the producer, the calculator and the applications of the inventory, and waits for their first batch. Run it again after editing the inventory or an application: affected services are restarted, and resume from their snapshot or checkpoint. If the update of an application fails, its previous version runs again, and the other applications are still deployed. With names, it deploys only those applications.';
  static override examples = [
    example('', 'Start the streaming services on their hosts'),
    example('billing', 'Deploy one application, and leave the others as they are'),
    example('--plan --exit-code', 'Detect undeployed code in a scheduled job'),
    example('--plan', 'Preview the changes'),
    example('--stop producer', 'Stop only the producer'),
  ];
  static override strict = false;
  static override usage = ['[APPLICATION...] [FLAGS]', '--stop [COMPONENT...]'];
  static override args = {
    component: Args.string({
      description:
        'Application to deploy, or to uninstall if the inventory no longer has it. With --stop, a component such as producer. Default: all.',
    }),
  };
  static override flags = {
    plan: Flags.boolean({ summary: 'Show the planned changes without applying them.', exclusive: ['stop'] }),
    'exit-code': Flags.boolean({ summary: 'With --plan, exit with 10 if the plan contains changes.', dependsOn: ['plan'] }),
    stop: Flags.boolean({ summary: 'Stop components instead of starting them.' }),
    all: listAllChangesFlag,
    'new-secret': Flags.boolean({
      summary: "Rotate Spark's shared secret on all hosts and restart Spark.",
      exclusive: ['stop', 'limit', 'without'],
    }),
    allow: allowFlagShowing('downtime', 'data-loss', 'programs', 'older-release'),
    without: withoutHostsFlag,
    ...rollingRestartFlags,
  };

  private view: ProvisionOutputOptions = DEFAULT_PROVISION_OUTPUT;

  protected override async act(
    { flags, argv }: CommandInput<typeof Launch>,
    flow: FlowOptions,
  ): Promise<Outcome<DeployResult | ServiceControlResult>> {
    this.view = { showAll: flags.all, inventory: nonDefaultInventoryPath(flags.inventory) };
    const { launch, stopStreaming } = await import('../features/streaming/flows/launch.js');
    const options = { ...flow, allow: toRiskNames(flags.allow) };
    if (flags.stop) return stopStreaming({ ...options, components: argv });
    if (flags['new-secret'] && argv.length > 0) this.error('--new-secret restarts all of Spark, so it takes no names.', { exit: 2 });
    const { 'new-secret': newSecret, plan: planOnly, without = [] } = flags;
    const { applicationsParticipant } = await import('../features/applications/flows/launch.js');
    const request = { ...options, names: argv, newSecret, planOnly, without, ...rollingRestartOptionsOf(flags) };
    const outcome = await launch(request, applicationsParticipant(flow.env, planOnly ? 'any' : without));
    return flags['exit-code'] && outcome.result.changes > 0 ? { ...outcome, exitCode: 10 } : outcome;
  }

  protected override readonly errors = deployErrorLines;

  protected override show(result: DeployResult | ServiceControlResult): string {
    return 'verify' in result ? formatProvisionResult(result, this.view) : formatActionResults(result);
  }
}
