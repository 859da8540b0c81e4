// Three brokers with `tls` in memory, on which the real planner and the real executor of listener certificates run.
import { createHash } from 'node:crypto';
import { dirname } from 'node:path';
import { listenerCertificateExecutor } from '../../../src/apply/executors/listener-certificate.js';
import type { ClusterExecutorContext } from '../../../src/apply/executors/executor.js';
import { createCa } from '../../../src/certificates/issue.js';
import { certificatesIn, parseCertificate } from '../../../src/certificates/parse.js';
import { loadListenerCertificate } from '../../../src/certificates/tls-files.js';
import type { AppError } from '../../../src/errors/app-error.js';
import { decideCertificates } from '../../../src/flows/provision-certificates.js';
import { decideProvision } from '../../../src/flows/provision.js';
import { protectClients } from '../../../src/flows/provision/client-listeners.js';
import type { ReconcileDecision } from '../../../src/run/reconcile/reconcile.js';
import type { ClusterObservation } from '../../../src/run/observe.js';
import { deployedListenerCertificate } from '../../../src/kafka/index.js';
import { createAdmin } from '../../../src/kafka/live/generations.js';
import type { TlsFiles } from '../../../src/model/cluster.js';
import type { HostFacts } from '../../../src/model/facts.js';
import type { LiveCluster } from '../../../src/model/live.js';
import type { ListenerCertificate, ListenerCertificateState, ListenerEndpoint, ProvisionScope } from '../../../src/model/pki.js';
import type { Action } from '../../../src/model/plan/action.js';
import type { Prompter } from '../../../src/model/prompter.js';
import type { HostSession, ScriptOutcome } from '../../../src/model/session.js';
import { resolveCluster } from '../../../src/plan/resolve/resolve.js';
import { resolvedFor } from '../fixtures/cluster.js';
import { fileOf, freshHost } from '../fixtures/facts.js';
import { instantClock } from './instant-clock.js';
import { kraftFacts } from '../fixtures/kraft-facts.js';
import { fileTextOf } from './file-script.js';

export const HOSTS = ['a.test', 'b.test', 'c.test'] as const;
export const CONF = '/home/fams/.fams-ops/fams/conf';
const { certificate: CLUSTER_CA } = await createCa(new Date(0), new Date());

const printed = (stdout: string): Promise<ScriptOutcome> =>
  Promise.resolve({ kind: 'exit', code: 0, stdout, stderr: '', truncated: false });
const unused = (): never => {
  throw new Error('not modelled');
};

class ModelBroker {
  readonly files = new Map<string, string>();
  state: 'running' | 'starting' | 'stopped' | 'unreachable' = 'running';
  /** The chain in the broker's memory. */
  loaded = '';
  hasOverride = false;
  needsRestart = false;
  /** A failure of the listener that has nothing to do with its certificate. */
  problem: string | null = null;

  get chainOnDisk(): string {
    return certificatesIn(this.files.get(`${CONF}/listener.pem`) ?? '').join('');
  }

  start(): void {
    Object.assign(this, { state: 'running', loaded: this.chainOnDisk, needsRestart: false });
  }
}

export class RenewalModel {
  readonly brokers = new Map<string, ModelBroker>(HOSTS.map((host) => [host, new ModelBroker()]));
  /** Chains that pass every check beforehand, but with which no handshake completes. */
  readonly unservable = new Set<string>();
  /** The number of remote steps after which the operator's process is killed. */
  stepsLeft = Infinity;
  private readonly tls: TlsFiles;

  constructor(tls: TlsFiles) {
    this.tls = tls;
  }

  broker(host: string): ModelBroker {
    const broker = this.brokers.get(host);
    if (broker === undefined) throw new Error(`no broker on ${host}`);
    return broker;
  }

  async decide(scope: ProvisionScope, interactive = false): Promise<{ observed: ClusterObservation; decision: ReconcileDecision }> {
    const observed = await this.observe();
    const answer = (): Promise<undefined> => Promise.resolve(undefined);
    const questions: Prompter = { interactive, confirm: () => Promise.resolve(true), secret: answer, text: answer };
    const options = { questions, limit: [] };
    if (scope === 'certificates') return { observed, decision: decideCertificates(observed, options) };
    // The hosts' other files are not modelled.
    const planned = decideProvision(observed);
    const isModelled = ({ id, kind }: Action): boolean => id.includes('listener') || kind === 'service-start' || kind === 'service-restart';
    const stages = planned.stages
      .map((stage) => ({ ...stage, actions: stage.actions.filter(isModelled) }))
      .filter(({ actions }) => actions.length > 0);
    const refusals = planned.refusals.filter(({ code }) => code === 'CERTIFICATE_REFUSED');
    return { observed, decision: protectClients({ ...planned, stages, refusals }, observed, options, 'all') };
  }

  /** @returns the error that ended the run, or null */
  async provision(scope: ProvisionScope, rounds = 2): Promise<AppError | null> {
    const { observed, decision } = await this.decide(scope);
    const [refusal] = [...decision.refusals, ...(decision.blockers ?? [])];
    if (refusal !== undefined) return refusal;
    for (const action of decision.stages.flatMap(({ actions }) => actions)) {
      if (action.kind === 'file') this.broker(action.host).files.set(action.path, action.text);
      else if (action.kind !== 'listener-certificate') this.broker(action.host).start();
      else {
        const [done] = await listenerCertificateExecutor.run([action], this.contextOf(action.host, observed));
        if (done?.result === 'failed') return done.error;
      }
    }
    return decision.needsAnotherRound === true && rounds > 1 ? this.provision(scope, rounds - 1) : null;
  }

  private async observe(): Promise<ClusterObservation> {
    const { cluster: plain, bundles, trust: placeholder } = resolvedFor({ kafka: '4.4.0', access: 'closed', hosts: HOSTS });
    if (placeholder === null) throw new Error('Kafka 4 has a PKI');
    const authority = { ...placeholder.authority, name: parseCertificate(CLUSTER_CA)?.name ?? '', certificates: CLUSTER_CA };
    const validity = { node: { since: '2020-01-01', until: '2120-01-01' } };
    const trust = { ...placeholder, authority, certificates: new Map(HOSTS.map((host) => [host, validity])) };
    const cluster = { ...plain, hosts: plain.hosts.map((host) => ({ ...host, tls: this.tls })) };
    const assumed = resolveCluster(cluster, bundles, new Map(HOSTS.map((host) => [host, freshHost(host)])), {}, '', trust);
    const reachable = [...kraftFacts(assumed)].filter(([host]) => this.broker(host).state !== 'unreachable');
    const facts = new Map(reachable.map(([host, provisioned]) => [host, this.factsOf(provisioned)]));
    const listeners = new Map<string, ListenerCertificateState>();
    for (const broker of assumed.placed.filter(({ instance }) => instance.component === 'kafka')) {
      const { name } = broker.instance.host;
      listeners.set(name, await loadListenerCertificate(this.tls, name, deployedListenerCertificate(broker, facts.get(name)), {}));
    }
    const running = [...this.brokers].filter(([, { state }]) => state === 'running');
    const clientListeners = new Map(
      running.map(([host, { loaded, problem }]) => [
        host,
        this.unservable.has(loaded) ? { presented: null, problem: 'the TLS handshake failed' } : { presented: loaded, problem },
      ]),
    );
    const resolved = resolveCluster(cluster, bundles, facts, {}, '', { ...trust, listeners, clientListeners });
    return { facts, factErrors: new Map(), metadata: { ok: false, reason: 'not modelled' }, resolved };
  }

  private factsOf(provisioned: HostFacts): HostFacts {
    const broker = this.broker(provisioned.host);
    const [files, secrets, services] = [{ ...provisioned.files }, { ...provisioned.secrets }, { ...provisioned.services }];
    for (const [path, text] of broker.files)
      if (path.endsWith('.crt')) files[path] = fileOf(text, 0o644);
      else secrets[path] = { kind: 'there', mode: 0o600, owner: 'fams', sha256: createHash('sha256').update(text).digest('hex') };
    const { kafka } = services;
    if (kafka !== undefined && broker.needsRestart) services.kafka = { ...kafka, fingerprint: 'outdated' };
    if (kafka !== undefined && broker.state === 'stopped') services.kafka = { ...kafka, state: 'stopped', pid: null, fingerprint: null };
    if (kafka !== undefined && broker.state === 'starting') services.kafka = { ...kafka, state: 'starting', pid: null };
    return { ...provisioned, files, secrets, services, operatorClockMs: Date.now() };
  }

  private step(): void {
    if (this.stepsLeft-- <= 0) throw new Error('killed');
  }

  private contextOf(host: string, { resolved }: ClusterObservation): ClusterExecutorContext {
    const broker = this.broker(host);
    const run = (_script: string, args: readonly string[]): Promise<ScriptOutcome> => {
      if (args.length === 1) return printed(broker.files.get(args[0] ?? '') ?? '');
      for (let i = 0; i < args.length; i += 4) {
        this.step();
        broker.files.set(args[i] ?? '', fileTextOf(args[i + 3] ?? ''));
      }
      return printed('changed\n'.repeat(args.length / 4));
    };
    const reloadListenerCertificate = (_listener: ListenerEndpoint, { chain }: ListenerCertificate): Promise<void> => {
      this.step();
      Object.assign(broker, { hasOverride: true, loaded: broker.chainOnDisk });
      if (broker.loaded !== chain || this.unservable.has(chain)) throw new Error('the TLS handshake failed');
      this.step();
      broker.hasOverride = false;
      return Promise.resolve();
    };
    const session: HostSession = { host, label: host, lost: undefined, run, put: unused, follow: unused, dial: unused, close: unused };
    const { signal } = new AbortController();
    const live: LiveCluster = { signal, isReachable: unused, session: unused, dial: unused };
    const real = createAdmin(resolved, live);
    const admin = { ...real, users: real.users && { ...real.users, checkCanReload: () => Promise.resolve(), reloadListenerCertificate } };
    return {
      session,
      base: dirname(CONF),
      bundles: {},
      cluster: { resolved, live, admin, sink: () => undefined, signal, clock: instantClock() },
    };
  }
}
