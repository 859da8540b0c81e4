// The client for a cluster's Connect workers.
import type { z } from 'zod';
import { instancesOf } from '../../../model/queries/instances.js';
import { AppError, errorMessageOf, errorReasonOf } from '../../../errors/app-error.js';
import { ops } from '../../../model/checks/remedy.js';
import type { HostName } from '../../../model/cluster.js';
import type { ResolvedInstances } from '../../../model/component.js';
import type { ConnectAdmin, ConnectState, TaskActivity } from '../model/admin.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ReadResult } from '../../../model/observed.js';
import type { HttpRequest, HttpResponse } from '../../../wire/http-json.js';
import { CONNECT } from '../model/names.js';
import { hasUnreadableOffsets, UNREADABLE_OFFSETS } from '../model/offsets.js';
import { withoutSecretsInTraces } from '../model/plain-secrets.js';
import { isFencingStuck } from '../model/root-cause.js';
import { connectorFileAccess } from './files.js';
import {
  activitySchema,
  configSchema,
  connectorsSchema,
  errorMessageIn,
  offsetsSchema,
  parseResponse,
  topicsSchema,
  validationSchema,
} from './responses.js';
import { WorkerClient } from './worker.js';
import { poll } from '../../../util/poll.js';
import { sumOf } from '../../../util/collections.js';

/** For requests that a worker answers from memory. */
export const READ_MS = 8000;
/** Longer than the 90 s after which a worker gives up, so that its own error arrives. */
const CHANGE_MS = 100_000;
const REBALANCE_MS = 60_000;
const RETRY_MS = 250;
/** A connector whose system is unreachable can take minutes to stop, but its tasks end within 5 s. */
const STOP_MS = 8000;

const STATE_PATHS = { running: 'resume', paused: 'pause', stopped: 'stop' } as const;

type Request = Pick<HttpRequest, 'method' | 'path' | 'body'>;

interface Sender {
  readonly host: HostName;
  send(request: Request, deadlineMs: number): Promise<HttpResponse>;
}

export const workerClients = (resolved: ResolvedInstances, live: LiveCluster): readonly WorkerClient[] =>
  instancesOf(resolved, CONNECT).map((instance) => new WorkerClient(instance, resolved.cluster, live));

function requestError(problem: string): AppError {
  const first = isFencingStuck(problem) ? `Run ${ops.restart(CONNECT).fix}` : `Check ${ops.status.fix} and ${ops.logs(CONNECT).fix}`;
  return new AppError('WIRE_FAILED', problem, { todo: [`${first}, then run the same command again.`] });
}

function parsed<T>(schema: z.ZodType<T>, { status, text }: HttpResponse, what: string): T {
  const value = status === 200 ? parseResponse(schema, text) : null;
  if (value !== null) return value;
  throw requestError(`Could not ${what}: ${status === 200 ? 'the response has an unexpected format' : errorMessageIn(text)}`);
}

/** Asks all workers at once, so that a dead one does not delay the result. */
async function fromFirstWorker<T>(workers: readonly Sender[], read: (worker: Sender) => Promise<T>): Promise<T> {
  const reasons: string[] = [];
  const reads = workers.map((worker) =>
    read(worker).catch((error: unknown) => {
      reasons.push(`${worker.host}: ${errorMessageOf(error)}`);
      throw error;
    }),
  );
  return Promise.any(reads).catch(() => Promise.reject(requestError(`No Connect worker responds (${reasons.toSorted().join('; ')})`)));
}

/** A worker that is not in the group would answer from an outdated copy of the connectors. */
export async function requireHealthy(worker: Sender): Promise<Sender> {
  const { status, text } = await worker.send({ method: 'GET', path: '/health' }, READ_MS + 4000);
  // The listener opens before the worker has registered its resources.
  if (status !== 200) throw requestError(status === 404 ? 'the worker is starting' : errorMessageIn(text));
  return worker;
}

const pathOf = (name: string, rest = ''): string => `/connectors/${encodeURIComponent(name)}${rest}`;

/**
 * Connect responds with 409 while it rebalances. Until the group has noticed that its leader is dead, a worker that forwards a request
 * responds with 500, which only the message tells from other errors. So does the 409 for a connector that exists.
 */
const isTransient = ({ status, text }: HttpResponse): boolean =>
  status === 409 ? !text.includes('already exists') : status === 500 && text.includes('IO Error trying to forward REST request');

/** Sends to one healthy worker until it fails, and repeats a request during a rebalance. */
function senderFor(workers: readonly Sender[], signal: AbortSignal): (request: Request, deadlineMs?: number) => Promise<HttpResponse> {
  let chosen: Sender | null = null;
  async function sendOnce(request: Request, deadlineMs: number): Promise<HttpResponse> {
    const earlier = chosen;
    const worker = earlier ?? (await fromFirstWorker(workers, requireHealthy));
    chosen = null;
    try {
      const response = await worker.send(request, deadlineMs);
      chosen = worker;
      return response;
    } catch (error) {
      // The worker has died since it was chosen. A POST is not idempotent, and it may have arrived.
      if (earlier === null || request.method === 'POST' || signal.aborted) throw error;
      return sendOnce(request, deadlineMs);
    }
  }
  const options = { timeoutMs: REBALANCE_MS, intervalMs: RETRY_MS, signal };
  return (request, deadlineMs = CHANGE_MS) =>
    poll(
      () => sendOnce(request, deadlineMs),
      (response) => !isTransient(response),
      options,
    );
}

const readActivity = async (worker: Sender): Promise<readonly TaskActivity[]> =>
  parsed(activitySchema, await worker.send({ method: 'GET', path: '/fams-ops/tasks' }, READ_MS), 'read the progress of the tasks');

async function saturatedRateOf(name: string, workers: readonly Sender[]): Promise<number | null> {
  const tasks = await Promise.all(workers.map((worker) => readActivity(worker).catch(() => [])));
  const rates = tasks.flat().flatMap((task) => (task.connector === name ? (task.saturatedBytesPerSecond ?? []) : []));
  return rates.length === 0 ? null : sumOf(rates, (rate) => rate);
}

type Send = ReturnType<typeof senderFor>;

const changerFor =
  (send: Send) =>
  async (what: string, request: Request, accepted: readonly number[] = []): Promise<void> => {
    const { status, text } = await send(request);
    if (status >= 300 && !accepted.includes(status)) throw requestError(`Could not ${what}: ${errorMessageIn(text)}`);
  };

function offsetsApi(
  send: Send,
): Pick<ConnectAdmin, 'offsets' | 'exportOffsets' | 'importOffsets' | 'topics' | 'resetOffsets' | 'alterOffsets'> {
  const change = changerFor(send);
  const resetOffsets = (name: string): Promise<void> =>
    change(`reset the offsets of connector ${name}`, { method: 'DELETE', path: pathOf(name, '/offsets') });
  return {
    offsets: async (name) =>
      parsed(offsetsSchema, await send({ method: 'GET', path: pathOf(name, '/offsets') }), `read the offsets of connector ${name}`),
    async exportOffsets(name) {
      const response = await send({ method: 'GET', path: pathOf(name, '/offsets') });
      const offsets = parsed(offsetsSchema, response, `read the offsets of connector ${name}`);
      if (hasUnreadableOffsets(offsets)) throw new Error(UNREADABLE_OFFSETS);
      return offsets.length === 0 ? null : response.text;
    },
    async importOffsets(name, offsets) {
      await resetOffsets(name);
      await change(`set the offsets of connector ${name}`, { method: 'PATCH', path: pathOf(name, '/offsets'), body: offsets });
    },
    topics: async (name) =>
      parsed(topicsSchema, await send({ method: 'GET', path: pathOf(name, '/topics') }), `list the topics of connector ${name}`),
    resetOffsets,
    alterOffsets: (name, offsets) =>
      change(`set the offsets of connector ${name}`, { method: 'PATCH', path: pathOf(name, '/offsets'), body: { offsets } }),
  };
}

export const createConnectAdmin = (resolved: ResolvedInstances, live: LiveCluster): ConnectAdmin => ({
  ...connectRestApi(workerClients(resolved, live), live.signal),
  ...connectorFileAccess(resolved, live),
});

export function connectRestApi(
  workers: readonly Sender[],
  signal: AbortSignal,
): Omit<ConnectAdmin, keyof ReturnType<typeof connectorFileAccess>> {
  const send = senderFor(workers, signal);
  /** Lets a connector start again that has crashed a worker. A worker that does not respond holds none back. */
  const release = (name: string): Promise<unknown> =>
    Promise.allSettled(
      workers.map((worker) => worker.send({ method: 'POST', path: `/fams-ops/tasks/${encodeURIComponent(name)}/release` }, READ_MS)),
    );
  const change = changerFor(send);
  const connectors: ConnectAdmin['connectors'] = async () =>
    parsed(connectorsSchema, await send({ method: 'GET', path: '/connectors?expand=status&expand=info' }, READ_MS), 'list the connectors');
  /** Deleting a source while one of its tasks starts leaves the zombie fencing for that name stuck, so it is stopped first. */
  async function remove(name: string): Promise<void> {
    const isStopping = async (): Promise<boolean> =>
      (await connectors()).some((one) => one.name === name && (one.state !== 'STOPPED' || one.tasks.length > 0));
    // A needless stop leads to `lacksTaskGeneration`. One that is not listed yet may be starting.
    const listed = await connectors().catch(() => []);
    if (!listed.some((one) => one.name === name && one.state === 'STOPPED' && one.tasks.length === 0))
      await change(`stop connector ${name}`, { method: 'PUT', path: pathOf(name, '/stop') }, [404]);
    await poll(isStopping, (stopping) => !stopping, { timeoutMs: STOP_MS, intervalMs: RETRY_MS, signal });
    await change(`delete connector ${name}`, { method: 'DELETE', path: pathOf(name) }, [404]);
  }

  return {
    connectors,
    async config(name) {
      const response = await send({ method: 'GET', path: pathOf(name, '/config') });
      return response.status === 404 ? null : parsed(configSchema, response, `read the config of connector ${name}`);
    },
    async validate(config) {
      const path = `/connector-plugins/${encodeURIComponent(config['connector.class'] ?? '')}/config/validate`;
      const response = await send({ method: 'PUT', path, body: config });
      if (response.status === 400) return { errors: [{ key: null, message: errorMessageIn(response.text) }], knownKeys: [] };
      return parsed(validationSchema, response, `validate the config of connector ${config['name'] ?? ''}`);
    },
    saturatedBytesPerSecond: (name) => saturatedRateOf(name, workers),
    create: (name, config) =>
      change(`create connector ${name}`, { method: 'POST', path: '/connectors', body: { name, config, initial_state: 'STOPPED' } }),
    async update(name, config) {
      await release(name);
      await change(`update connector ${name}`, { method: 'PUT', path: pathOf(name, '/config'), body: config });
    },
    setState: (name, state) =>
      change(`${STATE_PATHS[state]} connector ${name}`, { method: 'PUT', path: pathOf(name, `/${STATE_PATHS[state]}`) }),
    async restart(name) {
      await release(name);
      await change(`restart connector ${name}`, { method: 'POST', path: pathOf(name, '/restart?includeTasks=true') });
    },
    delete: remove,
    ...offsetsApi(send),
  };
}

/** @throws AppError WIRE_FAILED if no worker responds */
export async function readConnectState(resolved: ResolvedInstances, live: LiveCluster): Promise<ConnectState> {
  const activityOf = async (worker: WorkerClient): Promise<readonly [HostName, ReadResult<readonly TaskActivity[]>]> => {
    const { host } = worker;
    try {
      return [host, { ok: true, value: await readActivity(worker) }];
    } catch (error) {
      return [host, { ok: false, reason: errorReasonOf(error) }];
    }
  };
  const [connectors, activity] = await Promise.all([
    createConnectAdmin(resolved, live).connectors(),
    Promise.all(workerClients(resolved, live).map(activityOf)),
  ]);
  return withoutSecretsInTraces({ connectors, activity: new Map(activity) });
}
