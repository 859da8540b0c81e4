// The mirror's files on a cluster's hosts: the record, the results of comparisons, and the credentials of the workers.
import { isDeepStrictEqual } from 'node:util';
import type { ApplyDependencies } from '../../../apply/context.js';
import type { ClusterExecutorContext, ExecutorResult } from '../../../apply/executors/executor.js';
import { writeFiles, type FileToWrite } from '../../../apply/executors/script-results.js';
import { certificatesIn, isoDate, verifyCertificate } from '../../../certificates/parse.js';
import { KAFKA_COMPONENT } from '../../../model/queries/brokers.js';
import { instancesOf, placedInstancesOf } from '../../../model/queries/instances.js';
import { majorityOf, quorumMembersOf } from '../../../model/queries/quorum-members.js';
import { AppError } from '../../../errors/app-error.js';
import { loadRemoteScript } from '../../../hosts/session/scripts.js';
import { mtlsClientConfig } from '../../../kafka/index.js';
import type { Host } from '../../../model/cluster.js';
import { mostFrequent } from '../../../util/collections.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { UserAdmin } from '../../../model/kafka-admin.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { baseDirOf, hostDirsOf } from '../../../service-files/paths.js';
import type { FlowOptions } from '../../../run/options.js';
import { MIRROR_NAME, comparisonsPath, MIRROR_PASSWORD_FILE, mirrorRecordPath } from '../../model/names.js';
import { CONNECT, secretsDirOf, type ConnectAdmin } from '../../model/connect.js';
import { formatComparisons, formatMirrorRecord, parseComparisons, parseMirrorRecord } from '../../model/record.js';
import type { PairMember } from '../../model/member.js';

export interface MemberContext {
  readonly resolved: ResolvedCluster;
  readonly facts: FactsByHost;
  readonly live: LiveCluster;
  readonly options: Pick<FlowOptions, 'signal' | 'sink'>;
  readonly dependencies: ApplyDependencies;
}

type RecordStore = Pick<PairMember, 'record' | 'isRecordComplete' | 'save'>;
type ComparisonStore = Pick<PairMember, 'comparisons' | 'saveComparisons'>;
type CredentialStore = Pick<PairMember, 'credentials' | 'installCredentials' | 'acceptsPassword' | 'setPassword' | 'removeCredentials'>;

const READ_MS = 20_000;
/** facts-paths.sh reads no more. It is enough for about 8,000 topics. */
const MAX_RECORD_BYTES = 4 << 20;

export const hostStateOf = (
  name: string,
  context: MemberContext,
  users: UserAdmin,
  connect: ConnectAdmin,
): RecordStore & ComparisonStore & CredentialStore => ({
  ...recordStore(name, context),
  ...comparisonStore(context),
  ...credentialStore(context, users, connect),
});

const executorContext = ({ resolved, live }: MemberContext, host: Host) => ({
  session: live.session(host.name),
  base: baseDirOf(resolved.cluster, host),
  bundles: {},
});

function throwIfFailed(results: readonly ExecutorResult[]): void {
  for (const one of results) if (one.result === 'failed') throw one.error;
}

const write = async (context: MemberContext, host: Host, file: FileToWrite): Promise<void> =>
  throwIfFailed([await writeFiles(executorContext(context, host), [file])]);

/** Empty if the file is missing. */
const read = async ({ live }: MemberContext, host: Host, path: string): Promise<string> =>
  (await live.session(host.name).run(loadRemoteScript('secret'), [path], { deadlineMs: READ_MS, maxOutput: MAX_RECORD_BYTES })).stdout;

const hasDir = ({ facts }: MemberContext, host: Host, path: string): boolean => facts.get(host.name)?.dirs[path]?.kind === 'dir';

/** A majority for reads and for writes, so that every read sees the last complete write. */
function requireMajority(name: string, hosts: readonly Host[], { resolved }: MemberContext, verb: string): void {
  const members = quorumMembersOf(resolved);
  if (members.filter(({ instance }) => hosts.includes(instance.host)).length >= majorityOf(members.length)) return;
  throw new AppError('NOT_READY', `Could not ${verb} the mirror record on a majority of the controller hosts of ${name}.`, {
    todo: ['Bring the controller hosts back online, then run the same command again.'],
  });
}

function recordStore(name: string, context: MemberContext): RecordStore {
  const { cluster, mirror } = context.resolved;
  requireMajority(
    name,
    cluster.hosts.filter((host) => context.facts.has(host.name)),
    context,
    'read',
  );
  if (mirror?.record === null)
    throw new AppError('DATA_REFUSED', `The mirror record of ${name} is damaged, or was written by a later fams-ops.`, {
      todo: ['Update fams-ops, or restore conf/mirror.json on the hosts.'],
    });
  const hosts = cluster.hosts.filter((host) => hasDir(context, host, hostDirsOf(cluster, host).conf));
  let current = mirror ?? { record: null, revision: 0, outdated: [] };
  return {
    record: () => current.record,
    isRecordComplete: () => !hosts.some((host) => current.outdated.includes(host.name)),
    async save(record) {
      // By the clock, so that it also exceeds a revision that a killed run has left on a host that is down now.
      const revision = Math.max(current.revision + 1, Date.now());
      const text = formatMirrorRecord(record, revision);
      if (Buffer.byteLength(text) > MAX_RECORD_BYTES)
        throw new AppError('DATA_REFUSED', `The mirror record of ${name} would exceed 4 MiB with ${record.topics.length} topics.`, {
          todo: ['Select fewer topics in mirror.topics.'],
        });
      const results = await Promise.allSettled(
        hosts.map((host) => write(context, host, { path: mirrorRecordPath(cluster, host), mode: '644', text })),
      );
      const written = hosts.filter((_, i) => results[i]?.status === 'fulfilled');
      requireMajority(name, written, context, 'write');
      current = { record, revision, outdated: hosts.filter((host) => !written.includes(host)).map((host) => host.name) };
    },
  };
}

function comparisonStore(context: MemberContext): ComparisonStore {
  const { cluster } = context.resolved;
  const hosts = cluster.hosts.filter((host) => hasDir(context, host, hostDirsOf(cluster, host).conf));
  return {
    comparisons: async () =>
      parseComparisons(await Promise.all(hosts.map((host) => read(context, host, comparisonsPath(cluster, host)).catch(() => '')))),
    async saveComparisons(all) {
      const text = formatComparisons(all);
      const results = await Promise.allSettled(
        hosts.map((host) => write(context, host, { path: comparisonsPath(cluster, host), mode: '644', text })),
      );
      const [first] = results;
      if (first?.status === 'rejected' && results.every(({ status }) => status === 'rejected')) throw first.reason;
    },
  };
}

/** For a plan that was made before the cluster's lock was taken. @throws AppError LOCK_HELD */
export async function requireUnchangedRecord(member: RecordStore, context: MemberContext): Promise<void> {
  const { cluster } = context.resolved;
  const texts = cluster.hosts
    .filter(({ name }) => context.facts.has(name))
    .map((host) => read(context, host, mirrorRecordPath(cluster, host)));
  const [latest] = (await Promise.all(texts)).map(parseMirrorRecord).toSorted((a, b) => b.revision - a.revision);
  if (isDeepStrictEqual(latest?.record ?? null, member.record())) return;
  throw new AppError('LOCK_HELD', `Another run has just changed the mirror on ${cluster.name}.`, { todo: ['Run the same command again.'] });
}

function workerFilesOf(context: MemberContext) {
  const { resolved } = context;
  const { cluster } = resolved;
  return instancesOf(resolved, CONNECT)
    .filter(({ host }) => hasDir(context, host, secretsDirOf(cluster, host)))
    .map((instance) => {
      const { host } = instance;
      // It lasts as long as the worker's own certificate, and is renewed with it.
      const { since, until } = mtlsClientConfig(CONNECT, instance, resolved).certificate;
      const certificate = { ...mtlsClientConfig(`connector-${MIRROR_NAME}`, instance, resolved).certificate, since, until };
      return { host, certificate, passwordPath: `${secretsDirOf(cluster, host)}/${MIRROR_PASSWORD_FILE}` };
    });
}

function credentialStore(context: MemberContext, users: UserAdmin, connect: ConnectAdmin): CredentialStore {
  const { resolved, facts, live, options, dependencies } = context;
  const { trust } = resolved;
  const workers = workerFilesOf(context);
  const [signer = ''] = certificatesIn(trust?.authority.certificates ?? '');
  return {
    async credentials() {
      const found = await Promise.all(
        workers.map(async ({ host, certificate, passwordPath }) => {
          const [password, pem] = await Promise.all([read(context, host, passwordPath), read(context, host, certificate.publicPath)]);
          const valid = verifyCertificate(pem, signer, null);
          return { password, hasCertificate: valid !== null && isoDate(valid.notAfter) === certificate.until };
        }),
      );
      const password = mostFrequent(found.map((one) => one.password).filter((one) => one !== ''));
      return { password, isComplete: found.every((one) => one.hasCertificate && one.password === password) };
    },
    async installCredentials(password) {
      const admin = dependencies.createAdmin(resolved, live);
      for (const { host, certificate, passwordPath } of workers) {
        const action = {
          ...certificate,
          kind: 'certificate',
          id: '',
          host: host.name,
          component: CONNECT,
          summary: '',
          risks: [],
        } as const;
        const onHost: ClusterExecutorContext = {
          ...executorContext(context, host),
          cluster: { ...options, resolved, live, admin, clock: dependencies.clock },
        };
        throwIfFailed(await dependencies.executors.certificate.run([action], onHost));
        await write(context, host, { path: passwordPath, mode: '600', text: password });
      }
    },
    async acceptsPassword(password) {
      const running = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(
        (one) => one.running !== null && facts.has(one.instance.host.name),
      );
      for (const { instance } of running)
        if (
          await users.authenticate(instance.host.name, MIRROR_NAME, password).then(
            () => true,
            () => false,
          )
        )
          return true;
      return false;
    },
    setPassword: (password) => users.setPassword(MIRROR_NAME, password),
    async removeCredentials() {
      await users.remove(MIRROR_NAME);
      for (const { host } of workers) await connect.removeFiles(host.name, [MIRROR_PASSWORD_FILE], MIRROR_NAME);
    },
  };
}
