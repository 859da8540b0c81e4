// Builds a `Run` for the real reconciler, with simulated connections, dependencies and observation.
import type { ApplyDependencies } from '../../src/apply/context.js';
import { runtimeOf } from '../../src/registry/live.js';
import { createCalculatorRuntime } from '../../src/features/streaming/calculator/live.js';
import { createControllerRuntime } from '../../src/kafka/kraft/quorum/live.js';
import { createBrokerRuntime } from '../../src/kafka/live/broker.js';
import { createProducerRuntime } from '../../src/features/streaming/producer/live.js';
import { createSparkMasterRuntime } from '../../src/features/streaming/spark/master/live.js';
import { createSparkWorkerRuntime } from '../../src/features/streaming/spark/worker/live.js';
import { createZooKeeperRuntime } from '../../src/kafka/zk/zookeeper/live.js';
import { AppError } from '../../src/errors/app-error.js';
import { queryHostFacts } from '../../src/run/reads.js';
import { observeClusterWithCache, type ObservationWithReadCache } from '../../src/run/observe.js';
import type { FlowOptions } from '../../src/run/options.js';
import type { Run } from '../../src/run/run.js';
import { resolveClusterFromInventory, declaredSoftwareVersions } from '../../src/run/assumed.js';
import { loadRemoteScript } from '../../src/hosts/session/scripts.js';
import type { HostName } from '../../src/model/cluster.js';
import type { HostFactsRequest, HostFacts } from '../../src/model/facts.js';
import type { ComponentRuntime } from '../../src/model/component-runtime.js';
import type { LiveCluster } from '../../src/model/live.js';
import type { HostSession, ScriptOutcome } from '../../src/model/session.js';
import { ClusterReadCache } from '../../src/verify/reads.js';
import { simulatedAdmin } from './admin.js';
import { simulatedExecutors } from './executors.js';
import { factsOf } from './facts.js';
import { runLockScript } from './lock-model.js';
import type { Operator } from './operator.js';
import { simulatedReads } from './reads.js';
import { resolveSimulatedPki } from './pki.js';

export function simulatedRun(operator: Operator): Run {
  const { cluster, request } = operator;
  const session = (host: HostName): HostSession => sessionTo(operator, host);
  const live: LiveCluster = {
    signal: operator.aborter.signal,
    isReachable: () => true,
    session,
    dial: () => Promise.reject(new Error('dialing is not simulated')),
  };
  return {
    command: request.verb,
    subject: [],
    cluster,
    warnings: [],
    options: optionsOf(operator),
    connections: {
      live,
      sessions: new Map(cluster.hosts.map(({ name }) => [name, session(name)])),
      failures: new Map(),
      loginMs: new Map(),
      close: () => undefined,
    },
    skippedHosts: new Set(request.without),
    bundles: {},
    dependencies: dependenciesOf(operator),
    observe: () => observe(operator, live),
  };
}

function optionsOf({ cluster, request, aborter }: Operator): FlowOptions {
  return {
    inventory: cluster.file,
    limit: request.limit,
    offline: true,
    acceptNewHostKeys: false,
    questions: {
      interactive: false,
      confirm: () => Promise.resolve(false),
      secret: () => Promise.resolve(undefined),
      text: () => Promise.resolve(undefined),
    },
    sink: () => undefined,
    signal: aborter.signal,
    env: {},
  };
}

function dependenciesOf(operator: Operator): ApplyDependencies {
  const reads = simulatedReads(operator);
  const runtimes = [
    createZooKeeperRuntime(reads),
    createControllerRuntime(reads),
    createBrokerRuntime(() => simulatedAdmin(operator)),
    createSparkMasterRuntime(reads),
    createSparkWorkerRuntime(reads),
    createProducerRuntime(reads),
    createCalculatorRuntime(reads),
  ];
  return {
    executors: simulatedExecutors(operator),
    createAdmin: () => simulatedAdmin(operator),
    runtimeOf: (component) => recordRiskChecks(runtimes.find(({ name }) => name === component) ?? runtimeOf(component), operator),
    serviceFailure: () => Promise.resolve(null),
    tryJava: () => Promise.resolve(null),
    probeWrite: () => Promise.resolve(null),
    clock: operator,
    holder: () => operator.beforeLock().then(() => operator.holder()),
    isDead: (holder, us) => operator.gone(holder, us),
    release: operator.release,
    journal: () => ({ path: null, sink: () => undefined, close: () => undefined }),
    lastSnapshot: () => Promise.resolve(null),
    readCheckout: ({ cluster }) => Promise.resolve({ id: cluster.file, git: null }),
    recordRun: () => Promise.resolve({ failures: new Map(), end: () => Promise.resolve() }),
  };
}

/** Wraps a runtime to record its stop risk checks. */
const recordRiskChecks = (component: ComponentRuntime, { looks, world }: Operator): ComponentRuntime => ({
  ...component,
  stopRisks: async (instance, resolved, live, ...planned) => {
    const answer = await component.stopRisks(instance, resolved, live, ...planned);
    looks.asked(instance.host.name, component.name, world.time.now());
    return answer;
  },
});

async function observe(operator: Operator, live: LiveCluster): Promise<ObservationWithReadCache> {
  const { world, cluster, looks } = operator;
  if (world.operators.some((other) => other !== operator && other.alive && !other.ended)) world.onSecondLook();
  const resolved = resolveClusterFromInventory(cluster);
  const readFacts = async (host: HostName): Promise<HostFacts> => {
    const place = cluster.hosts.find(({ name }) => name === host);
    const ask = async (request: HostFactsRequest): Promise<HostFacts> => {
      await operator.step(5, 60);
      if (place === undefined || !operator.reaches(host))
        throw new AppError('HOST_UNREACHABLE', `${host} is unreachable.`, { where: { host }, todo: ['Power it on.'] });
      looks.facts.set(host, world.time.now());
      return factsOf(world.machine(host), place, request, { now: operator.now(), operatorStep: operator.clockStep });
    };
    return queryHostFacts(ask, cluster, host);
  };
  const scope = {
    resolved,
    live,
    failures: new Map(),
    loginMs: new Map(),
    createAdmin: () => simulatedAdmin(operator),
    readFacts,
    topic: null,
  };
  try {
    const observation = await observeClusterWithCache(new ClusterReadCache(scope), {
      software: () => Promise.resolve(declaredSoftwareVersions(cluster)),
      resolvePki: (assumed, facts) => Promise.resolve(resolveSimulatedPki(() => operator.freshTrust, assumed, facts)),
    });
    operator.resolves(observation.resolved);
    return observation;
  } finally {
    // A read returns at its deadline even if the operator was killed, so suspend it here.
    if (!operator.alive) await new Promise(() => undefined);
  }
}

/** Simulated sessions support only the lock, the replica sizes and an empty password history; the executors simulate everything else. */
function sessionTo(operator: Operator, host: HostName): HostSession {
  const { world, conduct } = operator;
  const refuse = (): never => {
    throw new Error('this operation is not supported by a simulated session');
  };
  return {
    host,
    label: host,
    get lost() {
      return operator.reaches(host) ? undefined : 'the host is gone';
    },
    run: async (script, args): Promise<ScriptOutcome> => {
      const lost: ScriptOutcome = { kind: 'lost', reason: 'no response', stdout: '', stderr: '', truncated: false };
      await operator.step(1, 30);
      if (!operator.reaches(host)) return lost;
      if (script === loadRemoteScript('replica-bytes'))
        return { kind: 'exit', code: 0, stdout: world.brokers.listingOn(host), stderr: '', truncated: false };
      if (script === loadRemoteScript('password-history')) return { kind: 'exit', code: 0, stdout: '\n.\n', stderr: '', truncated: false };
      if (script !== loadRemoteScript('lock')) refuse();
      const answer = runLockScript(world.machine(host), args, world.time.now());
      if (args[0] === 'take' && answer === 'mine') conduct.lockedAt = world.time.now();
      await operator.step(1, 30);
      if (!operator.reaches(host)) return lost;
      return { kind: 'exit', code: 0, stdout: `${answer}\n`, stderr: '', truncated: false };
    },
    put: refuse,
    follow: refuse,
    dial: refuse,
    close: () => undefined,
  };
}
