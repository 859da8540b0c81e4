// Names the inventory line that was probably lost, with the value that the hosts have for it. Read-only.
import { AppError, throwIfRefused } from '../errors/app-error.js';
import { loadOmission } from '../inventory/load.js';
import type { Omission } from '../inventory/omissions.js';
import { kafkaGenerationOf } from '../kafka/index.js';
import type { Cluster } from '../model/cluster.js';
import { facts as factsSource } from '../model/checks/check.js';
import type { FactsByHost } from '../model/facts.js';
import type { Prompter } from '../model/prompter.js';
import type { ObservedCluster } from '../model/resolved.js';
import { describeOmittedHosts, omittedHostsOf, restoreHostsRemedy, withOmittedHosts } from '../plan/omitted-hosts.js';
import { checkDataMatchesKafkaVersion, deployedBrokersOf } from '../plan/refusals/generation.js';
import { deployedClusterName } from '../plan/resolve/cluster-name.js';
import { resolveCluster } from '../plan/resolve/resolve.js';
import { combineAbortSignals } from '../util/signals.js';
import { resolveClusterFromInventory } from './assumed.js';
import { withConnections, type HostConnections } from './connections.js';
import type { FlowOptions } from './options.js';
import { createReadCache } from './reads.js';

/** The inventory may be a new one with hosts that do not exist yet, and its errors should not have to wait for them. */
const LOOKUP_DEADLINE_MS = 10_000;

const NO_QUESTIONS: Prompter = {
  interactive: false,
  confirm: () => Promise.resolve(false),
  secret: () => Promise.resolve(undefined),
  text: () => Promise.resolve(undefined),
};

/** Returns `error` itself unless one more line would make the inventory valid, and the hosts confirm that. */
export async function explainInvalidInventory(error: unknown, options: FlowOptions): Promise<unknown> {
  if (!(error instanceof AppError) || error.code !== 'INVENTORY_INVALID') return error;
  // Not AbortSignal.timeout: once combined with another signal, it can be garbage-collected before it fires.
  const deadline = new AbortController();
  const timer = setTimeout(() => deadline.abort(error), LOOKUP_DEADLINE_MS);
  const signal = combineAbortSignals(options.signal, deadline.signal);
  const lookup = { ...options, signal, questions: NO_QUESTIONS, acceptNewHostKeys: false };
  try {
    const omission = await loadOmission(options.inventory);
    if (omission === null) return error;
    const facts = await withConnections(omission.draft, lookup, (connections) => readFacts(omission.draft, connections, lookup));
    return omittedLineError(error, omission, facts);
  } catch {
    // The inventory's errors stand on their own.
    return error;
  } finally {
    clearTimeout(timer);
  }
}

/** Keeps the code and the location. The other problems follow from the missing line, so their hints are dropped. */
export function omittedLineError(error: AppError, omission: Omission, facts: FactsByHost): AppError {
  const found = findOmittedLine(omission, facts);
  if (found === null) return error;
  const problems = error.problems.map(({ file, line, column, path, message, severity }) => ({
    file,
    line,
    column,
    path,
    message,
    severity,
  }));
  return new AppError(error.code, `${found.problem} Nothing was changed.`, { where: error.where, problems, todo: found.todo });
}

function findOmittedLine(
  { line, draft }: Omission,
  facts: FactsByHost,
): { readonly problem: string; readonly todo: readonly string[] } | null {
  const assumed = resolveClusterFromInventory(draft);
  switch (line) {
    case 'cluster': {
      const name = deployedClusterName(assumed, facts)?.name;
      if (name === undefined) return null;
      return {
        problem: `The inventory has no cluster name, and its hosts have the data of cluster "${name}".`,
        todo: [`Add "cluster: ${name}".`],
      };
    }
    case 'kafka.version': {
      const wanted = kafkaGenerationOf(draft.software.kafka.version);
      const broker = deployedBrokersOf(assumed, facts).find(({ generation }) => generation === wanted);
      if (broker === undefined || broker.version === null) return null;
      return {
        problem: `The inventory's kafka.version is missing or wrong: the broker on ${broker.host} is Kafka ${broker.version}.`,
        todo: [`Set "version: ${broker.version}" under kafka, and keep the keys above.`],
      };
    }
    case 'host': {
      const observed = observedWithoutKafka(draft, facts);
      const { resolved } = observed;
      const hosts = omittedHostsOf(observed);
      if (hosts.length === 0) return null;
      const otherwise = 'If it is intended, lower the values above to the number of remaining brokers.';
      return { problem: describeOmittedHosts(hosts), todo: [restoreHostsRemedy(hosts, resolved), otherwise] };
    }
  }
}

const observedWithoutKafka = (cluster: Cluster, facts: FactsByHost): ObservedCluster => ({
  resolved: resolveCluster(cluster, resolveClusterFromInventory(cluster).bundles, facts),
  facts,
  metadata: { ok: false, reason: 'not read' },
});

/** A typo in an address makes one host unreachable and another one missing. Returns `error` itself if no host is missing. */
export async function explainUnreachableHost(
  error: unknown,
  cluster: Cluster,
  connections: HostConnections,
  options: FlowOptions,
): Promise<unknown> {
  if (!(error instanceof AppError) || connections.sessions.size === 0) return error;
  try {
    return withOmittedHosts(error, observedWithoutKafka(cluster, await readFacts(cluster, connections, options)));
  } catch {
    return error;
  }
}

/** Without `kafka.version`, the software of the default release is fetched first. Its failure must not hide that it is the wrong one. */
export async function requireDeployedGeneration(cluster: Cluster, connections: HostConnections, options: FlowOptions): Promise<void> {
  if (options.signal.aborted) return;
  throwIfRefused(checkDataMatchesKafkaVersion(resolveClusterFromInventory(cluster), await readFacts(cluster, connections, options)));
}

/** Leaves out the hosts that cannot be read. */
async function readFacts(cluster: Cluster, connections: HostConnections, options: FlowOptions): Promise<FactsByHost> {
  const reads = await createReadCache(cluster, connections, options).all(factsSource);
  return new Map([...reads].flatMap(([host, read]) => (read.ok ? [[host, read.value] as const] : [])));
}
