import * as Args from '@oclif/core/args';
import type { ResetResult } from '../../features/applications/flows/reset.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { formatActionResults } from '../../views/actions.js';

export default class ApplicationsReset extends BaseCommand<typeof ApplicationsReset, ResetResult> {
  static override summary = 'Delete the checkpoints of applications, so that they start over';
  static override description =
    'Asks first. Stops the application, and deletes its checkpoint. A Spark application also loses the offsets of its consumer group, and begins at its starting offsets again, so its output may repeat. A JVM program keeps its groups. No record is deleted.';
  static override examples = [
    example('totals', 'Count again from the beginning'),
    example('billing mailer', 'Release two applications that are held for lost state'),
  ];
  static override strict = false;
  static override args = { name: Args.string({ required: true, description: 'Names of applications in the inventory.' }) };

  protected override async act({ argv }: CommandInput<typeof ApplicationsReset>, flow: FlowOptions): Promise<Outcome<ResetResult>> {
    const { resetApplications } = await import('../../features/applications/flows/reset.js');
    return resetApplications({ ...flow, names: argv });
  }

  protected override show(result: ResetResult): string {
    return [formatActionResults(result), ...result.notes].join('\n');
  }
}
