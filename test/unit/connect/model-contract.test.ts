// The simulated Connect keeps the contract that test/cluster/connect-health.test.ts checks against a real worker.
import { expect, it } from 'vitest';
import { CONNECT_CONTRACT, type ConnectContractContext } from '../../support/contracts/connect-contract.js';
import { ConnectModel } from '../../support/connect/connect-model.js';

const model = new ConnectModel();
const context: ConnectContractContext = {
  admin: model.admin,
  config: { 'connector.class': 'example.SourceConnector' },
  taskConfigs: (name) => Promise.resolve([model.connectors.get(name)?.taskConfig ?? []].flat()),
  until: async (holds) => expect(await holds()).toBe(true),
};

it.each(CONNECT_CONTRACT)('$name', ({ ask }) => ask(context));
