import { formatList } from '../util/text.js';
import * as Flags from '@oclif/core/flags';
import type { FlowOptions, Outcome } from '../run/options.js';
import type { MergedInventory, RenderResult } from '../flows/render.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { AppError } from '../errors/app-error.js';

type Result = RenderResult | MergedInventory;

export default class Render extends BaseCommand<typeof Render, Result> {
  static override summary = "Write the hosts' generated files to a local directory";
  static override examples = [
    example('--output files', 'Render the files to review or diff them'),
    example('--merged', 'Print the inventory with its included files'),
  ];
  static override flags = {
    output: Flags.string({ char: 'o', helpValue: 'DIR', summary: 'Output directory. Each host gets a subdirectory.' }),
    merged: Flags.boolean({
      exclusive: ['output'],
      summary: 'Print the inventory as one file instead, with the origin of each included part.',
    }),
  };

  protected override async act({ flags }: CommandInput<typeof Render>, flow: FlowOptions): Promise<Outcome<Result>> {
    const { render, renderInventory } = await import('../flows/render.js');
    if (flags.merged) return renderInventory(flow);
    if (flags.output === undefined)
      throw new AppError('USAGE', 'render requires --output.', { todo: ['Add --output DIR, or --merged to print the inventory.'] });
    return render({ ...flow, output: flags.output });
  }

  protected override show(result: Result): string {
    if ('inventory' in result) return result.inventory.trimEnd();
    const { output, files, assumed } = result;
    const summary = `Wrote ${files.length} files to ${output}.`;
    if (assumed.length === 0) return summary;
    return `${summary}\nNo host was contacted, so these ids are assumed (ids recorded on the hosts take precedence): ${formatList(assumed, 12)}.`;
  }
}
