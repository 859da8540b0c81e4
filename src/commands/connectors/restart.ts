import * as Args from '@oclif/core/args';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { formatConnectorChange } from '../../features/connect/views/connectors.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import type { ConnectorSummary } from '../../features/connect/checks/health/summary.js';

export default class ConnectorsRestart extends BaseCommand<typeof ConnectorsRestart, ConnectorSummary> {
  static override summary = 'Restart a connector and its tasks';
  static override description =
    'The tasks continue from their offsets. The workers restart failed tasks by themselves, so this is for a task that hangs. Exits with 1 if a task fails at once, and with 3 if the connector is not healthy after 20 seconds.';
  static override examples = [example('orders-db', 'Restart one connector')];
  static override args = { name: Args.string({ required: true, description: 'Connector name, as listed by "fams-ops connectors".' }) };

  protected override async act({ args }: CommandInput<typeof ConnectorsRestart>, flow: FlowOptions): Promise<Outcome<ConnectorSummary>> {
    const { restartConnector } = await import('../../features/connect/flows/connectors.js');
    return restartConnector({ ...flow, name: args.name });
  }

  protected override show(result: ConnectorSummary): string {
    return formatConnectorChange(result, 'Restarted connector');
  }
}
