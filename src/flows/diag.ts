// diag: writes a support archive with state and logs, with secrets redacted. The archive lists the items that could not be collected.
import { constants } from 'node:fs';
import { access, lstat, readdir, readFile } from 'node:fs/promises';
import { dirname, resolve as absolute, join } from 'node:path';
import { writeArchive } from '../bundle/archive/text-archive.js';
import { metadata, quorumMembers } from '../kafka/live.js';
import { AppError, errorMessageOf, hasErrorCode } from '../errors/app-error.js';
import { facts as factsSource, readableFacts } from '../model/checks/check.js';
import { loadInventory } from '../inventory/load.js';
import type { Cluster, HostName } from '../model/cluster.js';
import { expectedComponentFilter, filterComponents } from '../plan/component-filter.js';
import { deploymentRecordOf } from '../plan/deployment-record.js';
import { withConnections, type HostConnections } from '../run/connections.js';
import { withProgressMessage } from '../run/phase.js';
import { DiagArchiveBuilder, type MissingDiagItem } from './diag/collection.js';
import { collectHostDiagnostics } from './diag/collect-host.js';
import { readDeployedSecrets } from './diag/deployed-secrets.js';
import { renderDiagReadme } from './diag/readme.js';
import { createRedactor } from '../run/redaction.js';
import { readHistory } from './history.js';
import { observeWithoutMetadata } from '../run/observe.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { createReadCache } from '../run/reads.js';
import { requireHostsInInventory } from '../run/scope.js';
import { secretValuesOf } from '../run/secrets.js';
import { resolveClusterFromInventory } from '../run/assumed.js';
import { checkClusterWithCache } from './verify.js';
import { journalDirOf } from '../apply/journal.js';

export interface DiagResult {
  readonly path: string;
  readonly bytes: number;
  /** Reachable hosts. */
  readonly hosts: readonly HostName[];
  readonly missing: readonly MissingDiagItem[];
}

export interface DiagOptions extends FlowOptions {
  /** Null generates a file name in the current directory. */
  readonly output: string | null;
  /** Include thread dumps of the managed JVMs. */
  readonly threads: boolean;
  /** Name and version of fams-ops, for the README. */
  readonly program: string;
}

export async function diag(options: DiagOptions): Promise<Outcome<DiagResult>> {
  const { cluster } = await loadInventory(options.inventory);
  requireHostsInInventory(cluster, options.limit);
  const at = new Date();
  const rootDir = `fams-ops-${cluster.name}-${at.toISOString().replace(/[-:]|\.\d+/g, '')}`;
  const path = absolute(options.output ?? `${rootDir}.tar.gz`);
  await requireWritablePath(path);
  const typedSecrets: string[] = [];
  return withConnections(cluster, recordingSecrets(options, typedSecrets), async (connections) => {
    const deployed = await readDeployedSecrets(cluster, connections, options.signal);
    const collection = new DiagArchiveBuilder(createRedactor([...typedSecrets, ...deployed, ...secretValuesOf(cluster, options.env)]));
    const sentence = await withProgressMessage(options.sink, 'Collecting state and logs', () =>
      collect(collection, cluster, connections, options),
    );
    options.signal.throwIfAborted();
    const readme = { cluster: cluster.name, program: options.program, at, sentence, missing: collection.missing };
    collection.addText('README.txt', renderDiagReadme(readme));
    const bytes = await saveArchive(path, rootDir, collection, at);
    const hosts = [...connections.sessions.keys()];
    const reached = hosts.length > 0;
    return { cluster: cluster.name, ok: reached, exitCode: reached ? 0 : 4, result: { path, bytes, hosts, missing: collection.missing } };
  });
}

/** Fills the archive and returns the health summary. Health checks run first, because the collectors query the same services. */
async function collect(
  collection: DiagArchiveBuilder,
  cluster: Cluster,
  connections: HostConnections,
  options: DiagOptions,
): Promise<string | null> {
  const { signal, env } = options;
  const live = { ...connections.live, signal };
  collection.addJson('inventory.json', cluster);
  const assumed = resolveClusterFromInventory(cluster);
  let reads = createReadCache(cluster, connections, options);
  const facts = await reads.all(factsSource);
  const deploymentRecord = deploymentRecordOf(cluster, await readableFacts(reads));
  const resolved = filterComponents(assumed, expectedComponentFilter({ ...assumed, deploymentRecord }));
  let sentence: string | null = null;
  await collection.attempt(null, 'verdict', async () => {
    reads = await observeWithoutMetadata(reads, options);
    const judged = await checkClusterWithCache(reads, { ...options, fast: true });
    sentence = judged.sentence;
    collection.addJson('verdict.json', { ...judged.verdict, sentence });
  });
  await Promise.all([
    ...cluster.hosts.map(async (host) => {
      const session = connections.sessions.get(host.name);
      const read = facts.get(host.name) ?? { ok: false, reason: 'not collected' };
      if (session === undefined)
        collection.addMissing(host.name, 'everything', connections.failures.get(host.name)?.message ?? 'not connected');
      else await collectHostDiagnostics(collection, { host, session, facts: read, resolved, live, threads: options.threads });
    }),
    collection.attempt(null, 'registry', async () => {
      // Omit the timestamps; history.json has them.
      collection.addJson('registry.json', { ...(await reads.once(metadata)), times: undefined });
    }),
    collection.attempt(null, 'voters', async () => collection.addJson('voters.json', await reads.once(quorumMembers))),
    collection.attempt(null, 'history', async () => collection.addJson('history.json', await readHistory(cluster, connections, signal))),
    collectRunJournals(collection, cluster.name, env),
  ]);
  return sentence;
}

/** Records secrets entered at a prompt in `typedSecrets`, so that they are redacted too. */
const recordingSecrets = (options: DiagOptions, typedSecrets: string[]): DiagOptions => ({
  ...options,
  questions: {
    interactive: options.questions.interactive,
    confirm: (question) => options.questions.confirm(question),
    text: (question) => options.questions.text(question),
    secret: async (question) => {
      const answer = await options.questions.secret(question);
      if (answer !== undefined) typedSecrets.push(answer);
      return answer;
    },
  },
});

/** Runs before the slow collection step, so that a mistyped --output fails early and never overwrites a file. */
async function requireWritablePath(path: string): Promise<void> {
  const existing = await lstat(path).catch(() => undefined);
  if (existing !== undefined)
    throw new AppError('USAGE', `${path} already exists. Nothing was collected.`, {
      where: { file: path },
      todo: ['Choose another file with --output, or move the existing one.'],
    });
  await access(dirname(path), constants.W_OK | constants.X_OK).catch((cause: unknown) => {
    throw writeError(path, cause);
  });
}

async function saveArchive(path: string, rootDir: string, { entries }: DiagArchiveBuilder, at: Date): Promise<number> {
  const sorted = entries.toSorted((a, b) => (a.path < b.path ? -1 : 1));
  try {
    return await writeArchive(path, rootDir, sorted, at);
  } catch (cause) {
    throw writeError(path, cause);
  }
}

const writeError = (path: string, cause: unknown): AppError =>
  new AppError('COMMAND_FAILED', `Cannot write the archive: ${errorMessageOf(cause)}`, {
    where: { file: path },
    todo: [`Check that ${dirname(path)} exists, is writable and has free space, or choose another file with --output.`],
    cause,
  });

const MAX_JOURNALS = 10;

/** Never rejects. */
async function collectRunJournals(archive: DiagArchiveBuilder, cluster: string, env: NodeJS.ProcessEnv): Promise<void> {
  const dir = journalDirOf(cluster, env);
  await archive.attempt(null, 'journals', async () => {
    const names = await readdir(dir).catch((error: unknown) => {
      // There are no journals until a command that makes changes has run on this machine.
      if (hasErrorCode(error, 'ENOENT')) return [];
      throw error;
    });
    const runs = names.filter((name) => name.endsWith('.jsonl')).toSorted();
    for (const name of runs.slice(-MAX_JOURNALS)) archive.addJsonLines(`runs/${name}`, await readFile(join(dir, name), 'utf8'));
  });
}
