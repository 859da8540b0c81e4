// Contract tests for ConnectAdmin, run against the simulated Connect and a real worker. They share one connector, and run in order.
import { expect } from 'vitest';
import type { ConnectAdmin } from '../../../src/features/connect/model/admin.js';
import type { ConnectorConfig } from '../../../src/features/connect/model/settings.js';

export interface ConnectContractContext {
  readonly admin: Pick<ConnectAdmin, 'connectors' | 'config' | 'create' | 'update' | 'setState' | 'delete' | 'offsets'>;
  /** A valid config of a source with one task that writes nothing, and accepts any value for `generation`. */
  readonly config: ConnectorConfig;
  /** The configs that the connector's tasks have, or get when they start. */
  readonly taskConfigs: (name: string) => Promise<readonly ConnectorConfig[]>;
  /** Polls until the condition holds, or throws after a timeout with the last text that it returned. */
  readonly until: (holds: () => Promise<true | string>) => Promise<void>;
}

interface ContractTest {
  readonly name: string;
  readonly ask: (context: ConnectContractContext) => Promise<void>;
}

export const CONTRACT_CONNECTOR = 'contract';
const NAME = CONTRACT_CONNECTOR;

const configOf = ({ config }: ConnectContractContext, generation: number): ConnectorConfig => ({
  ...config,
  name: NAME,
  generation: String(generation),
});

/** Waits for the connector's state, and for the state and the config generation of each task. */
const reaches = ({ admin, taskConfigs, until }: ConnectContractContext, wanted: string): Promise<void> =>
  until(async () => {
    const connector = (await admin.connectors()).find(({ name }) => name === NAME);
    const generations = (await taskConfigs(NAME)).map(({ generation }) => generation);
    const seen = [connector?.state, ...(connector?.tasks ?? []).map(({ state }) => state), ...generations].join(' ');
    return seen === wanted || seen;
  });

export const CONNECT_CONTRACT: readonly ContractTest[] = [
  {
    name: 'has no config for an unknown connector, cannot change its state, and deletes it without an error',
    ask: async ({ admin }) => {
      expect(await admin.config(NAME)).toBeNull();
      await expect(admin.setState(NAME, 'stopped')).rejects.toThrow();
      await admin.delete(NAME);
    },
  },
  {
    name: 'creates a connector stopped, without tasks or offsets, and only once',
    ask: async (context) => {
      const { admin } = context;
      await admin.create(NAME, configOf(context, 1));
      await reaches(context, 'STOPPED');
      expect([await admin.config(NAME), await admin.offsets(NAME)]).toEqual([configOf(context, 1), []]);
      await expect(admin.create(NAME, configOf(context, 2))).rejects.toThrow();
    },
  },
  {
    name: 'gives the tasks of a running connector each new config',
    ask: async (context) => {
      await context.admin.setState(NAME, 'running');
      await reaches(context, 'RUNNING RUNNING 1');
      await context.admin.update(NAME, configOf(context, 2));
      await reaches(context, 'RUNNING RUNNING 2');
    },
  },
  {
    name: 'leaves the old config in the tasks of a paused connector until it has resumed',
    ask: async (context) => {
      const { admin } = context;
      await admin.setState(NAME, 'paused');
      await reaches(context, 'PAUSED PAUSED 2');
      await admin.update(NAME, configOf(context, 3));
      await context.until(async () => (await admin.config(NAME))?.['generation'] === '3' || 'the old config');
      await reaches(context, 'PAUSED PAUSED 2');
      await admin.setState(NAME, 'running');
      await reaches(context, 'RUNNING RUNNING 3');
    },
  },
  {
    name: 'removes the tasks of a stopped connector, and creates none until it runs',
    ask: async (context) => {
      const { admin } = context;
      await admin.setState(NAME, 'stopped');
      await reaches(context, 'STOPPED');
      await admin.update(NAME, configOf(context, 4));
      await admin.setState(NAME, 'paused');
      await reaches(context, 'PAUSED');
      await admin.setState(NAME, 'running');
      await reaches(context, 'RUNNING RUNNING 4');
    },
  },
  {
    name: 'deletes a running connector',
    ask: async ({ admin, until }) => {
      await admin.delete(NAME);
      await until(async () => (await admin.connectors()).every(({ name }) => name !== NAME) || 'it is listed');
      expect(await admin.config(NAME)).toBeNull();
    },
  },
];
