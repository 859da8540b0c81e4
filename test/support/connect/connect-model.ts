// Two Connect workers in memory, on which the real planner and the real executors of connectors run.
import { basename } from 'node:path';
import { connectorExecutors } from '../../../src/features/connect/flows/executors.js';
import type { ClusterExecutorContext, ExecutorResult } from '../../../src/apply/executors/executor.js';
import { createAdmin } from '../../../src/kafka/live/generations.js';
import type { ConnectAdmin } from '../../../src/features/connect/model/admin.js';
import type { LiveCluster } from '../../../src/model/live.js';
import type { Action } from '../../../src/model/plan/action.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import type { HostSession } from '../../../src/model/session.js';
import { resolveCluster } from '../../../src/plan/resolve/resolve.js';
import { sha256 } from '../../../src/util/sha256.js';
import { KAFKA_BUNDLE, resolvedFor } from '../fixtures/cluster.js';
import { freshHost } from '../fixtures/facts.js';
import { instantClock } from '../fakes/instant-clock.js';
import { CONNECT, CONNECT_EXTENSION } from '../../../src/features/connect/model/names.js';
import { planConnectors } from '../../../src/features/connect/plan/connectors.js';
import type { Connector, ConnectorConfig, ConnectorTargetState } from '../../../src/features/connect/model/settings.js';
import { fileTextOf } from '../fakes/file-script.js';

export const WORKERS = ['a.test', 'b.test'] as const;

const unused = (): never => {
  throw new Error('not modelled');
};

const refuse = (message: string): never => {
  throw new Error(message);
};

export const connectorNamed = (name: string, more: Partial<Connector> = {}): Connector => ({
  name,
  user: null,
  state: 'running',
  secretsEnv: {},
  secretFiles: {},
  kafkaClients: [],
  replacedKeys: [],
  config: { 'connector.class': 'example.SourceConnector' },
  position: { line: 1, column: 1 },
  positions: {},
  ...more,
});

const { cluster, bundles, trust } = resolvedFor({
  kafka: '4.4.0',
  hosts: WORKERS.map((address) => ({ address, roles: ['controller', 'kafka', 'connect'] })),
});
const software = [CONNECT, CONNECT_EXTENSION].map((name) => [name, { ...KAFKA_BUNDLE, name, directory: name }] as const);
const facts = new Map(WORKERS.map((host) => [host, freshHost(host)]));
const BASE = resolveCluster(cluster, { ...bundles, ...Object.fromEntries(software) }, facts, {}, '', trust);

export const resolvedWith = (connectors: readonly Connector[]): ResolvedCluster => ({
  ...BASE,
  cluster: { ...BASE.cluster, connect: { version: '4.3.2', plugins: [], connectors } },
});

interface ModelledConnector {
  config: ConnectorConfig;
  state: ConnectorTargetState;
  /** Absent without tasks. */
  taskConfig?: ConnectorConfig | undefined;
}

export class ConnectModel {
  readonly connectors = new Map<string, ModelledConnector>();
  /** The connectors whose tasks have run with a config that had already been replaced. */
  readonly ranOutdated: string[] = [];
  /** The content of each secret file, by worker. */
  readonly secrets = new Map<string, Map<string, string>>(WORKERS.map((host) => [host, new Map()]));
  readonly certificates = new Map<string, Set<string>>(WORKERS.map((host) => [host, new Set()]));
  /** The only password that the database accepts. */
  password = '';
  /** The run is killed before this many more changes. */
  changesLeft = Infinity;
  /** Called after every change. */
  onChange = (): void => undefined;

  /** The password that a task of the connector would read on each worker. */
  passwordsOf({ password = '' }: ConnectorConfig): readonly (string | undefined)[] {
    return [...this.secrets.values()].map((files) => files.get(password.replace(/^\$\{secret:|\}$/g, '')));
  }

  async plan(connectors: readonly Connector[], toRemove: readonly string[]): Promise<ReturnType<typeof planConnectors>> {
    const workers = new Map(await Promise.all(WORKERS.map(async (host) => [host, await this.admin.files(host)] as const)));
    const deployed = await this.admin.connectors();
    return planConnectors({ cluster: resolvedWith(connectors).cluster, deployed, workers, host: WORKERS[0], env: process.env, toRemove });
  }

  /** @returns whether the run has succeeded */
  async provision(connectors: readonly Connector[], toRemove: readonly string[]): Promise<boolean> {
    const plan = await this.plan(connectors, toRemove);
    if (plan.blockers.length > 0) return false;
    for (const names of this.certificates.values()) for (const { name } of connectors) names.add(name);
    for (const action of [...plan.secrets.actions, ...plan.connectors.actions]) {
      const [outcome] = await this.execute(action, this.contextOf(action.host, resolvedWith(connectors)));
      if (outcome?.result === 'failed') return false;
    }
    return true;
  }

  private execute(action: Action, context: ClusterExecutorContext): Promise<readonly ExecutorResult[]> {
    const executors = connectorExecutors(() => this.admin);
    if (action.kind === 'connector') return executors.connector.run([action], context);
    if (action.kind === 'connector-secret') return executors['connector-secret'].run([action], context);
    return action.kind === 'connector-remove' ? executors['connector-remove'].run([action], context) : unused();
  }

  private change(apply: () => unknown): Promise<void> {
    return new Promise((resolve) => {
      if (this.changesLeft-- <= 0) refuse('killed');
      apply();
      this.onChange();
      resolve();
    });
  }

  /** Connect creates task configs only while a connector runs, and the existing tasks work until they are replaced. */
  private reconfigure(name: string, change: Partial<ModelledConnector>): void {
    const connector: ModelledConnector = Object.assign(this.connectors.get(name) ?? refuse(`Unknown connector ${name}`), change);
    const { state, config, taskConfig = config } = connector;
    if (state === 'running' && taskConfig !== config) this.ranOutdated.push(name);
    if (state !== 'paused') connector.taskConfig = state === 'running' ? config : undefined;
  }

  readonly admin: ConnectAdmin = {
    saturatedBytesPerSecond: () => Promise.resolve(null),
    connectors: () =>
      Promise.resolve(
        [...this.connectors].map(([name, { config, state, taskConfig }]) => {
          const reported = { state: state.toUpperCase(), worker: null, trace: null };
          return { name, type: 'source', config, ...reported, tasks: taskConfig === undefined ? [] : [{ id: 0, ...reported }] };
        }),
      ),
    config: (name) => Promise.resolve(this.connectors.get(name)?.config ?? null),
    validate: (config) => {
      const errors = this.passwordsOf(config)[0] === this.password ? [] : [{ key: 'password', message: 'authentication failed' }];
      return Promise.resolve({ errors, knownKeys: [] });
    },
    create: (name, config) =>
      this.change(() =>
        this.connectors.has(name) ? refuse(`${name} already exists`) : this.connectors.set(name, { config, state: 'stopped' }),
      ),
    update: (name, config) => this.change(() => this.reconfigure(name, { config })),
    setState: (name, state) => this.change(() => this.reconfigure(name, { state })),
    delete: (name) => this.change(() => this.connectors.delete(name)),
    offsets: () => Promise.resolve([]),
    files: (host) =>
      Promise.resolve({
        secrets: new Map([...(this.secrets.get(host) ?? [])].map(([file, text]) => [file, sha256(text)])),
        certificates: [...(this.certificates.get(host) ?? [])],
      }),
    readSecret: (host, file) => Promise.resolve(Buffer.from(this.secrets.get(host)?.get(file) ?? unused())),
    removeFiles: (host, files, connector) =>
      this.change(() => {
        for (const file of files) this.secrets.get(host)?.delete(file);
        this.certificates.get(host)?.delete(connector ?? '');
      }),
    restart: unused,
    resetOffsets: unused,
    alterOffsets: unused,
    exportOffsets: unused,
    importOffsets: unused,
    topics: unused,
  };

  private contextOf(host: string, resolved: ResolvedCluster): ClusterExecutorContext {
    const run: HostSession['run'] = async (_script, [path = '', , , content = '']) => {
      await this.change(() => this.secrets.get(host)?.set(basename(path), fileTextOf(content)));
      return { kind: 'exit', code: 0, stdout: 'changed\n', stderr: '', truncated: false };
    };
    const session: HostSession = { host, label: host, lost: undefined, run, put: unused, follow: unused, dial: unused, close: unused };
    const { signal } = new AbortController();
    const live: LiveCluster = { signal, isReachable: () => true, session: unused, dial: unused };
    const admin = { ...createAdmin(resolved, live), users: null };
    return { session, base: '', bundles: {}, cluster: { resolved, live, admin, sink: () => undefined, signal, clock: instantClock() } };
  }
}
