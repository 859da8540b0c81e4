import * as Flags from '@oclif/core/flags';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import type { HotResetResult } from '../../features/streaming/flows/hot/reset.js';
import { formatActionResults } from '../../views/actions.js';

export default class HotReset extends BaseCommand<typeof HotReset, HotResetResult> {
  static override summary = "Reset today's totals of the hot list, to zero or to a recount";
  static override description =
    "Asks first. Stops the calculators, discards today's totals and starts them again. No record is deleted, so --recount can undo a reset to zero on the same day.";
  static override examples = [example('', 'Remove the sample pages'), example('--recount', "Apply new rules to today's earlier records")];
  static override flags = {
    recount: Flags.boolean({ default: false, summary: "Count today's records in the topic again, instead of starting from zero." }),
  };

  protected override async act({ flags }: CommandInput<typeof HotReset>, flow: FlowOptions): Promise<Outcome<HotResetResult>> {
    const { resetHotList } = await import('../../features/streaming/flows/hot/reset.js');
    return resetHotList({ ...flow, recounts: flags.recount });
  }

  protected override show(result: HotResetResult): string {
    return [formatActionResults(result), ...result.notes].join('\n');
  }
}
