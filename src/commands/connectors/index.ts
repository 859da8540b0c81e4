import type { ConnectorsResult } from '../../features/connect/flows/connectors.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { formatConnectors } from '../../features/connect/views/connectors.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';

export default class Connectors extends BaseCommand<typeof Connectors, ConnectorsResult> {
  static override summary = 'List Kafka Connect connectors with their state and progress';
  static override description =
    'The health of a connector is judged by its tasks and their progress, as in "fams-ops verify". Exits with 3 if something could not be read.';
  static override examples = [example('', 'List all connectors'), example('--json', 'Print the list as JSON')];

  protected override async act(_input: CommandInput<typeof Connectors>, flow: FlowOptions): Promise<Outcome<ConnectorsResult>> {
    const { listConnectors } = await import('../../features/connect/flows/connectors.js');
    return listConnectors(flow);
  }

  protected override readonly show = formatConnectors;
}
