// host.spark-storage: is the directory of spark.storage writable, and the same on every host that uses it?
import { randomUUID } from 'node:crypto';
import { errorReasonOf } from '../../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../../hosts/session/scripts.js';
import type { Finding } from '../../../model/check.js';
import { check, crit, defineClusterDataSource, ok, unknown } from '../../../model/checks/check.js';
import type { Cluster, ComponentName, HostName } from '../../../model/cluster.js';
import type { LiveCluster } from '../../../model/live.js';
import { isApplication } from '../../../model/queries/applications.js';
import { formatList } from '../../../util/text.js';
import { findApplication, usesSpark } from '../model/settings.js';

const STEP_MS = 20_000;
const ANSWERS = ['ok', 'missing', 'unshared', 'unwritable'] as const;

interface StorageAnswer {
  readonly kind: (typeof ANSWERS)[number] | 'unread';
  readonly reason: string;
}

export interface StorageProbe {
  readonly directory: string;
  /** The host that wrote the token; undefined if none could. */
  readonly writer: HostName | undefined;
  readonly answers: ReadonlyMap<HostName, StorageAnswer>;
}

function usesStorage(component: ComponentName, cluster: Cluster): boolean {
  const application = isApplication(component) ? findApplication(cluster, component) : undefined;
  return application === undefined ? ['spark-master', 'spark-worker'].includes(component) : usesSpark(application);
}

/** Null without a storage directory, and for a command that deploys nothing that uses it. */
export const sharedStorageSource = defineClusterDataSource<StorageProbe | null>({
  id: 'sparkStorage',
  what: 'the directory of spark.storage',
  fix: 'Check that its file server responds, then try again.',
  deadlineMs: 6 * STEP_MS,
  read: async ({ resolved: { cluster, placed }, live, reachable }) => {
    const { sparkStorage } = cluster;
    if (sparkStorage?.kind !== 'directory' || !placed.some(({ instance }) => usesStorage(instance.component, cluster))) return null;
    const hosts = cluster.hosts.filter(({ name, roles }) => reachable.includes(name) && roles.some((role) => usesStorage(role, cluster)));
    return probeStorage(
      live,
      hosts.map(({ name }) => name),
      sparkStorage.directory,
    );
  },
});

export async function probeStorage(live: LiveCluster, hosts: readonly HostName[], directory: string): Promise<StorageProbe> {
  const token = `.fams-ops-check-${randomUUID()}`;
  const run = async (step: 'create' | 'join' | 'remove', host: HostName): Promise<StorageAnswer> => {
    try {
      const session = live.session(host);
      // The token is removed even after Ctrl-C.
      const limits = { deadlineMs: STEP_MS, ...(step !== 'remove' && { signal: live.signal }) };
      const outcome = await session.run(loadRemoteScript('shared-storage'), [step, directory, token], limits);
      const [word, ...reason] = requireScriptSuccess(session, outcome, `use ${directory}`).stdout.trim().split(' ');
      const kind = ANSWERS.find((one) => one === word);
      return kind === undefined ? { kind: 'unread', reason: 'the test gave no answer' } : { kind, reason: reason.join(' ').slice(0, 200) };
    } catch (error) {
      return { kind: 'unread', reason: errorReasonOf(error) };
    }
  };
  const answers = new Map<HostName, StorageAnswer>();
  for (const [i, writer] of hosts.entries()) {
    const created = await run('create', writer);
    answers.set(writer, created);
    const others = created.kind === 'ok' ? hosts.slice(i + 1) : [];
    for (const [host, answer] of await Promise.all(others.map(async (one) => [one, await run('join', one)] as const)))
      answers.set(host, answer);
    await run('remove', writer);
    if (created.kind === 'ok') return { directory, writer, answers };
  }
  return { directory, writer: undefined, answers };
}

export const hostSparkStorage = check({
  id: 'host.spark-storage',
  title: 'The directory of spark.storage is shared and writable',
  phase: 'before',
  needs: { probe: sharedStorageSource },
  explain:
    'If spark.storage is a directory, one host creates a temporary directory in it, and the other hosts of the Spark master, workers ' +
    'and applications must find it and write into it. It is then removed. With a directory of its own on each host, Spark would lose ' +
    'state and output.',
  judge: ({ probe }) => (probe === null ? [] : [...probe.answers].map(([host, answer]) => judgeHost(host, answer, probe))),
});

function judgeHost(host: HostName, { kind, reason }: StorageAnswer, { directory, writer = host, answers }: StorageProbe): Finding {
  const mount = `Mount one shared file system, such as NFS, at ${directory} on every Spark host, or set spark.storage to an S3 bucket.`;
  switch (kind) {
    case 'ok': {
      const peers = [...answers].flatMap(([other, answer]) => (other !== host && answer.kind === 'ok' ? [other] : []));
      return ok(host, peers.length, `${directory} is writable${peers.length === 0 ? '' : `, and shared with ${formatList(peers)}`}`);
    }
    case 'missing':
      return crit(host, null, `the directory ${directory} of spark.storage does not exist`, mount);
    case 'unshared':
      return crit(host, null, `${directory} is not shared: what ${writer} wrote there is not visible on ${host}`, mount);
    case 'unwritable': {
      const fix = `Mount it read-write, and let the user that runs the services own it. That user needs the same uid on every host.`;
      return crit(host, null, `cannot write to ${directory}: ${reason}`, fix);
    }
    case 'unread':
      return unknown(host, reason, `Check that the file server of ${directory} responds on ${host}, then try again.`);
  }
}
