import * as Args from '@oclif/core/args';
import type { ConnectorDetails } from '../../features/connect/flows/connectors.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { formatConnectorDetails } from '../../features/connect/views/connectors.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';

export default class ConnectorsShow extends BaseCommand<typeof ConnectorsShow, ConnectorDetails> {
  static override summary = 'Show the tasks, offsets and config of a connector';
  static override description = 'Each task is listed with its worker, its progress and its last error. Secrets appear only as references.';
  static override examples = [example('orders-db', 'Show one connector')];
  static override args = { name: Args.string({ required: true, description: 'Connector name, as listed by "fams-ops connectors".' }) };

  protected override async act({ args }: CommandInput<typeof ConnectorsShow>, flow: FlowOptions): Promise<Outcome<ConnectorDetails>> {
    const { showConnector } = await import('../../features/connect/flows/connectors.js');
    return showConnector({ ...flow, name: args.name });
  }

  protected override readonly show = formatConnectorDetails;
}
