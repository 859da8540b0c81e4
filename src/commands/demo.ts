import * as Flags from '@oclif/core/flags';
import type { DemoResult } from '../flows/demo.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { demoRemovalHint, formatDemoResult } from '../views/demo.js';
import { createTerminalScreen } from '../views/terminal/screen.js';
import { deployErrorLines } from '../views/quiet-findings.js';
import { BaseCommand, example, toReportedError, type CommandInput } from '../cli/base-command.js';
import { kafkaVersionFlag } from '../cli/flags.js';
import { streamHotList } from '../cli/hot-list-output.js';

export default class Demo extends BaseCommand<typeof Demo, DemoResult> {
  static override summary = 'Run a three-node demo cluster on this machine';
  static override examples = [
    example('--kafka 4', 'Create a demo cluster with Kafka 4'),
    example('', 'Resume the demo cluster, or create one with Kafka 0.8.2.1'),
    example('--down', 'Remove the demo cluster'),
  ];
  static override flags = {
    down: Flags.boolean({ summary: 'Remove the demo cluster and delete its data.', exclusive: ['once'] }),
    kafka: kafkaVersionFlag,
    once: Flags.boolean({ summary: 'Exit once the cluster is running instead of showing the hot list until Ctrl-C.' }),
  };

  protected override async act({ flags, json }: CommandInput<typeof Demo>, flow: FlowOptions): Promise<Outcome<DemoResult>> {
    const { demo, findDemoInventory } = await import('../flows/demo.js');
    const outcome = await demo({ ...flow, down: flags.down, kafka: flags.kafka ?? null }).catch(async (thrown: unknown) => {
      const error = toReportedError(thrown);
      const existing = flags.down || error.code === 'USAGE' ? null : await findDemoInventory(flow.env);
      throw existing === null ? error : error.withTodo(demoRemovalHint(existing, invocation()));
    });
    const terminal = createTerminalScreen(flow.env);
    if (json || flags.once || flags.down || terminal === null || outcome.exitCode !== 0) return outcome;
    const { inventory } = outcome.result;
    terminal.show(this.show(outcome.result));
    await streamHotList({ ...flow, inventory, limit: [] }, { once: false, terminal, quiet: flags.quiet, line: () => '' });
    return outcome;
  }

  protected override readonly errors = (result: DemoResult): readonly string[] => [
    ...deployErrorLines(result),
    demoRemovalHint(result.inventory, invocation()),
  ];

  protected override show(result: DemoResult): string {
    return formatDemoResult(result, invocation());
  }
}

/** Returns how fams-ops was invoked, so that suggested commands can be pasted as they are. */
const invocation = (): string => (process.argv[1]?.endsWith('run.js') ? 'node bin/run.js' : 'fams-ops');
