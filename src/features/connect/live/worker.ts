// Requests to one worker's REST listener, through SSH and with that worker's own certificate.
import { certificatesIn, privateKeyIn } from '../../../certificates/parse.js';
import { instanceEndpoint, portOf } from '../../../model/queries/instances.js';
import { AppError } from '../../../errors/app-error.js';
import { ops } from '../../../model/checks/remedy.js';
import { readSecretFiles } from '../../../hosts/session/read-secret.js';
import type { Cluster, HostName } from '../../../model/cluster.js';
import type { Instance } from '../../../model/component.js';
import type { LiveCluster } from '../../../model/live.js';
import type { HostSession } from '../../../model/session.js';
import { httpRequest, type HttpRequest, type HttpResponse } from '../../../wire/http-json.js';
import { CONNECT, runningRestCertificateOf } from '../model/names.js';

const READ_MS = 10_000;
/** A worker that restarts may have a new certificate. */
const CACHE_MS = 10_000;

export interface Credentials {
  readonly ca: string;
  readonly cert?: string;
  readonly key?: string;
}

const cache = new WeakMap<HostSession, { readonly at: number; readonly credentials: Credentials }>();

export class WorkerClient {
  readonly host: HostName;
  private readonly instance: Instance;
  private readonly cluster: Cluster;
  private readonly live: LiveCluster;

  constructor(instance: Instance, cluster: Cluster, live: LiveCluster) {
    this.host = instance.host.name;
    this.instance = instance;
    this.cluster = cluster;
    this.live = live;
  }

  /** @throws AppError unless there is a response, whatever its status */
  async send(request: Pick<HttpRequest, 'method' | 'path' | 'body'>, deadlineMs: number, credentials?: Credentials): Promise<HttpResponse> {
    const { instance, live } = this;
    const { name, address } = instance.host;
    // The listener rejects a Host header that is not in its certificate.
    const tls = { ...(credentials ?? (await this.credentials())), host: address };
    const options = { host: name, deadlineMs, signal: live.signal };
    const dial = () => live.dial(name, portOf(instance, 'rest'), deadlineMs);
    return httpRequest(dial, { ...request, authority: instanceEndpoint(instance, 'rest'), tls }, options);
  }

  async credentials(): Promise<Credentials> {
    const { host } = this.instance;
    const session = this.live.session(host.name);
    const last = cache.get(session);
    if (last !== undefined && performance.now() - last.at < CACHE_MS) return last.credentials;
    const credentials = await this.readPem(runningRestCertificateOf(this.cluster, host));
    if (credentials === null)
      throw new AppError('WIRE_FAILED', 'the worker has not started', {
        where: { host: host.name },
        todo: [`Check ${ops.status.fix} and ${ops.logs(CONNECT, host.name).fix}.`],
      });
    cache.set(session, { at: performance.now(), credentials });
    return credentials;
  }

  /** Reads a file with a key and a chain from the worker's host. `ca` is the last certificate. Null if the file is missing. */
  async readPem(path: string): Promise<Required<Credentials> | null> {
    const options = { deadlineMs: READ_MS, signal: this.live.signal };
    const text = await readSecretFiles(this.live.session(this.instance.host.name), [path], options);
    const [key, chain] = [privateKeyIn(text), certificatesIn(text)];
    return key === null || chain.length === 0 ? null : { key, cert: chain.join(''), ca: chain.at(-1) ?? '' };
  }
}
