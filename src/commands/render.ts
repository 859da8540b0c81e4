import { formatList } from '../util/text.js';
import * as Flags from '@oclif/core/flags';
import type { FlowOptions, Outcome } from '../run/options.js';
import type { RenderResult } from '../flows/render.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';

export default class Render extends BaseCommand<typeof Render, RenderResult> {
  static override summary = "Write the hosts' generated files to a local directory";
  static override examples = [example('--output files', 'Render the files to review or diff them')];
  static override flags = {
    output: Flags.string({ char: 'o', required: true, helpValue: 'DIR', summary: 'Output directory. Each host gets a subdirectory.' }),
  };

  protected override async act({ flags }: CommandInput<typeof Render>, flow: FlowOptions): Promise<Outcome<RenderResult>> {
    const { render } = await import('../flows/render.js');
    return render({ ...flow, output: flags.output });
  }

  protected override show({ output, files, assumed }: RenderResult): string {
    const summary = `Wrote ${files.length} files to ${output}.`;
    if (assumed.length === 0) return summary;
    return `${summary}\nNo host was contacted, so these ids are assumed (ids recorded on the hosts take precedence): ${formatList(assumed, 12)}.`;
  }
}
