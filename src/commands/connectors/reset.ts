import * as Args from '@oclif/core/args';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { formatConnectorChange } from '../../features/connect/views/connectors.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import type { ConnectorSummary } from '../../features/connect/checks/health/summary.js';

export default class ConnectorsReset extends BaseCommand<typeof ConnectorsReset, ConnectorSummary> {
  static override summary = 'Delete the offsets of a connector, so that it starts again';
  static override description =
    'Asks first. Stops the connector, deletes its offsets and brings it back into the state that the inventory specifies. It then copies everything again. No record is deleted.';
  static override examples = [example('orders-db', 'Take a new snapshot of a database')];
  static override args = { name: Args.string({ required: true, description: 'Connector name, as listed by "fams-ops connectors".' }) };

  protected override async act({ args }: CommandInput<typeof ConnectorsReset>, flow: FlowOptions): Promise<Outcome<ConnectorSummary>> {
    const { resetConnector } = await import('../../features/connect/flows/connectors.js');
    return resetConnector({ ...flow, name: args.name });
  }

  protected override show(result: ConnectorSummary): string {
    return formatConnectorChange(result, 'Reset the offsets of connector');
  }
}
