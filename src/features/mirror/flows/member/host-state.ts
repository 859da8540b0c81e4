// The mirror's files on a cluster's hosts: the record, the results of comparisons, and the credentials of the workers.
import { isDeepStrictEqual } from 'node:util';
import type { ApplyDependencies } from '../../../../apply/context.js';
import type { ExecutorResult } from '../../../../apply/executors/executor.js';
import { certificatesIn, isoDate, verifyCertificate } from '../../../../certificates/parse.js';
import { KAFKA_COMPONENT, instancesOf, placedInstancesOf, quorumMembersOf } from '../../../../model/queries/instances.js';
import { AppError } from '../../../../errors/app-error.js';
import { loadRemoteScript } from '../../../../hosts/session/scripts.js';
import { requireScriptSuccess } from '../../../../hosts/session/scripts.js';
import { mtlsClientConfig } from '../../../../kafka/index.js';
import type { Host, HostName } from '../../../../model/cluster.js';
import { mostFrequent } from '../../../../util/collections.js';
import type { FactsByHost } from '../../../../model/facts.js';
import type { UserAdmin } from '../../../../model/kafka-admin.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { ResolvedCluster } from '../../../../model/resolved.js';
import { baseDirOf, hostDirsOf } from '../../../../service-files/paths.js';
import type { FlowOptions } from '../../../../run/options.js';
import { MIRROR_NAME, comparisonsPath, MIRROR_PASSWORD_FILE, mirrorRecordPath, peerConfigPath } from '../../model/names.js';
import { CONNECT, secretsDirOf } from '../../../connect/model/names.js';
import type { ConnectAdmin } from '../../../connect/model/admin.js';
import { formatComparisons, formatMirrorRecord, parseComparisons, parseMirrorRecord } from '../../model/record.js';
import type { PairMember } from '../../model/member.js';
import { isMajority, writeMajorityFile, readMajorityFile, type MajorityFile } from '../../../../run/majority-file.js';
import { writeCertificate } from '../../../../apply/executors/certificate.js';
import { writeFiles } from '../../../../apply/executors/script-results.js';

export interface MemberContext {
  readonly resolved: ResolvedCluster;
  readonly facts: FactsByHost;
  readonly live: LiveCluster;
  readonly options: Pick<FlowOptions, 'signal' | 'sink' | 'env'>;
  readonly dependencies: ApplyDependencies;
}

type HostContext = Pick<MemberContext, 'resolved' | 'facts'> & { readonly live: Pick<LiveCluster, 'session'> };
type RecordStore = Pick<PairMember, 'record' | 'isRecordComplete' | 'save'>;
type ComparisonStore = Pick<PairMember, 'comparisons' | 'saveComparisons'>;
type PeerConfigStore = Pick<PairMember, 'hasPeerConfig' | 'installPeerConfig'>;
type CredentialStore = Pick<PairMember, 'credentials' | 'installCredentials' | 'acceptsPassword' | 'setPassword' | 'removeCredentials'>;

const READ_MS = 20_000;
/** The limit of facts-paths.sh, which is enough for about 8,000 topics. */
const MAX_RECORD_BYTES = 4 << 20;

export const hostStateOf = (
  name: string,
  context: MemberContext,
  users: UserAdmin,
  connect: ConnectAdmin,
): RecordStore & ComparisonStore & PeerConfigStore & CredentialStore => ({
  ...recordStore(name, context),
  ...comparisonStore(context),
  ...peerConfigStore(context),
  ...credentialStore(context, users, connect),
});

function throwIfFailed(one: ExecutorResult): void {
  if (one.result === 'failed') throw one.error;
}

/** Empty if the file is missing. */
const read = async ({ live }: MemberContext, host: Host, path: string): Promise<string> =>
  (await live.session(host.name).run(loadRemoteScript('secret'), [path], { deadlineMs: READ_MS })).stdout;

const hasDir = ({ facts }: HostContext, host: Host, path: string): boolean => facts.get(host.name)?.dirs[path]?.kind === 'dir';

const configuredHosts = (context: HostContext): readonly Host[] =>
  context.resolved.cluster.hosts.filter((host) => hasDir(context, host, hostDirsOf(context.resolved.cluster, host).conf));

const reachedHosts = ({ resolved, facts }: HostContext): readonly Host[] => resolved.cluster.hosts.filter(({ name }) => facts.has(name));

function fileOn(hosts: readonly Host[], pathOf: typeof mirrorRecordPath, { resolved, live }: HostContext): MajorityFile {
  const members = quorumMembersOf(resolved);
  const copies = hosts.map((host) => ({
    session: () => live.session(host.name),
    base: baseDirOf(resolved.cluster, host),
    path: pathOf(resolved.cluster, host),
    votes: members.some(({ instance }) => instance.host.name === host.name),
  }));
  return { copies, members: members.length, maxBytes: MAX_RECORD_BYTES };
}

const noMajorityError = (verb: 'read' | 'write', name: string, damaged: readonly HostName[] = []): AppError =>
  new AppError('NOT_READY', `Could not ${verb} the mirror record on a majority of the controller hosts of ${name}.`, {
    todo: [
      'Bring the controller hosts back online, then run the same command again.',
      ...damaged.map((host) => `conf/mirror.json is damaged on ${host}. Replace it with the copy that has the highest revision.`),
    ],
  });

export function recordStore(name: string, context: HostContext): RecordStore {
  const { mirror } = context.resolved;
  if (mirror?.record === null)
    throw new AppError('DATA_REFUSED', `The mirror record of ${name} is damaged, or was written by a later fams-ops.`, {
      todo: ['Update fams-ops, or restore conf/mirror.json on the hosts.'],
    });
  // The record was read with the facts of the hosts.
  const intact = fileOn(
    reachedHosts(context).filter((host) => mirror?.damaged?.includes(host.name) !== true),
    mirrorRecordPath,
    context,
  );
  if (!isMajority(intact.copies, intact.members)) throw noMajorityError('read', name, mirror?.damaged);
  const hosts = configuredHosts(context);
  // Only `launch` sets up the other hosts, and it writes no record.
  const required = hosts.filter(({ roles }) => roles.some((role) => ['controller', KAFKA_COMPONENT, CONNECT].includes(role)));
  let current = mirror ?? { record: null, revision: 0, outdated: [] };
  return {
    record: () => current.record,
    isRecordComplete: () => !required.some((host) => current.outdated.includes(host.name)),
    async save(record) {
      // The revision is a timestamp, so that it also exceeds one that a killed run has left on a host that is down now.
      const revision = Math.max(current.revision + 1, Date.now());
      const text = formatMirrorRecord(record, revision);
      if (Buffer.byteLength(text) > MAX_RECORD_BYTES)
        throw new AppError('DATA_REFUSED', `The mirror record of ${name} would exceed 4 MiB with ${record.topics.length} topics.`, {
          todo: ['Select fewer topics in mirror.topics.'],
        });
      const { errors, hasMajority } = await writeMajorityFile(fileOn(hosts, mirrorRecordPath, context), text);
      if (!hasMajority) throw noMajorityError('write', name);
      current = { record, revision, outdated: hosts.filter((_, i) => errors[i] !== null).map((host) => host.name) };
    },
  };
}

/** The results of comparisons need no majority: a lost one only causes another comparison. */
function comparisonStore(context: MemberContext): ComparisonStore {
  const file = fileOn(configuredHosts(context), comparisonsPath, context);
  return {
    comparisons: async () => parseComparisons((await readMajorityFile(file, (text) => text, context.options.signal)).values),
    async saveComparisons(all) {
      const { errors } = await writeMajorityFile(file, formatComparisons(all));
      if (errors[0] && !errors.includes(null)) throw errors[0];
    },
  };
}

/** For a plan that was made before the cluster's lock was taken. @throws AppError LOCK_HELD, NOT_READY */
export async function requireUnchangedRecord(member: RecordStore, context: MemberContext): Promise<void> {
  const { name } = context.resolved.cluster;
  const file = fileOn(reachedHosts(context), mirrorRecordPath, context);
  const { values, hasMajority } = await readMajorityFile(file, parseMirrorRecord, context.options.signal);
  if (!hasMajority) throw noMajorityError('read', name);
  const [latest] = values.toSorted((a, b) => b.revision - a.revision);
  if (isDeepStrictEqual(latest?.record ?? null, member.record())) return;
  throw new AppError('LOCK_HELD', `Another run has just changed the mirror on ${name}.`, { todo: ['Run the same command again.'] });
}

function workerFilesOf(context: MemberContext) {
  const { resolved } = context;
  const { cluster } = resolved;
  return instancesOf(resolved, CONNECT)
    .filter(({ host }) => hasDir(context, host, secretsDirOf(cluster, host)))
    .map((instance) => {
      const { host } = instance;
      // The mirror's certificate lasts as long as the worker's own certificate, and is renewed with it.
      const { since, until } = mtlsClientConfig(CONNECT, instance, resolved).certificate;
      const certificate = { ...mtlsClientConfig(`connector-${MIRROR_NAME}`, instance, resolved).certificate, since, until };
      return { host, certificate, passwordPath: `${secretsDirOf(cluster, host)}/${MIRROR_PASSWORD_FILE}` };
    });
}

const peerConfigFilesOf = (context: MemberContext): readonly { readonly host: Host; readonly path: string }[] =>
  configuredHosts(context)
    .filter(({ roles }) => roles.includes(KAFKA_COMPONENT))
    .map((host) => ({ host, path: peerConfigPath(context.resolved.cluster, host) }));

const executorContextOf = (context: MemberContext, host: Host) => ({
  session: context.live.session(host.name),
  base: baseDirOf(context.resolved.cluster, host),
  bundles: {},
  cluster: context,
});

function peerConfigStore(context: MemberContext): PeerConfigStore {
  const files = peerConfigFilesOf(context);
  return {
    hasPeerConfig: async (text) =>
      (await Promise.all(files.map(({ host, path }) => read(context, host, path)))).every((found) => found.trim() === text.trim()),
    async installPeerConfig(text) {
      for (const { host, path } of files) throwIfFailed(await writeFiles(executorContextOf(context, host), [{ path, mode: '600', text }]));
    },
  };
}

function credentialStore(context: MemberContext, users: UserAdmin, connect: ConnectAdmin): CredentialStore {
  const { resolved, facts, live } = context;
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
      for (const { host, certificate, passwordPath } of workers) {
        const onHost = executorContextOf(context, host);
        throwIfFailed(await writeCertificate(certificate, onHost));
        throwIfFailed(await writeFiles(onHost, [{ path: passwordPath, mode: '600', text: password }]));
      }
    },
    acceptsPassword(password) {
      const running = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(
        (one) => one.running !== null && facts.has(one.instance.host.name),
      );
      // All at once, so that a broker that hangs delays no accepted password.
      const logins = running.map(({ instance }) => users.authenticate(instance.host.name, { user: MIRROR_NAME, password }));
      return Promise.any(logins).then(
        () => true,
        () => false,
      );
    },
    setPassword: (password) => users.setPassword(MIRROR_NAME, password),
    async removeCredentials() {
      await users.remove(MIRROR_NAME);
      for (const { host } of workers) await connect.removeFiles(host.name, [MIRROR_PASSWORD_FILE], MIRROR_NAME);
      for (const { host, path } of peerConfigFilesOf(context)) {
        const session = live.session(host.name);
        const result = await session.run(loadRemoteScript('connector-remove'), [path], { deadlineMs: READ_MS });
        requireScriptSuccess(session, result, `remove ${path}`);
      }
    },
  };
}
