// Writes the client config of a user, and tests it with a login.
import { resolve } from 'node:path';
import { waitUntil } from '../../apply/wait.js';
import { KAFKA_COMPONENT, findBrokerRegistration, placedInstancesOf } from '../../model/queries/instances.js';
import { AppError, errorMessageOf } from '../../errors/app-error.js';
import { nearestName } from '../../errors/nearest.js';
import { formatList } from '../../util/text.js';
import type { Cluster, KafkaUser, UserCredential } from '../../model/cluster.js';
import { clientCaCertificates, deployedPki, missingCaWarnings, bootstrapInfoOf, certificateBootstrapServers } from '../../kafka/index.js';
import { planUsers } from '../../plan/users.js';
import { applyAndRecordChange } from '../../run/reconcile/recorded-change.js';
import { keepOutOfGit } from '../../run/git-ignore.js';
import { withProgressMessage } from '../../run/phase.js';
import { SKIP_UNREACHABLE } from '../../run/connections.js';
import { withCommandRun, type Run } from '../../run/run.js';
import { requireClusterMetadata } from '../../run/kafka-context.js';
import {
  defaultClientConfigName,
  exampleGroupId,
  isGeneratedClientConfig,
  clientConfigFiles,
  type ClientFormat,
  type ClientSettings,
} from './formats.js';
import { stagePrivateFiles } from './private-files.js';
import { medianHostTime } from '../../model/checks/cluster-clock.js';
import { SHARE_READ_COMMITTED_CONFIG } from '../../model/queries/isolation-level.js';
import { userPrincipalOf, credentialOf, describePasswordSource, hasCertificate } from '../../model/queries/users.js';
import { notReady, type LoginRequest, type LoginOptions, type PreparedLogin } from './login.js';
import { generatedPasswordLogin, suppliedPasswordLogin } from './passwords.js';
import type { ClientLogin } from '../../model/acls.js';
import { issuedCertificateLogin, ownCertificateLogin } from './certificates.js';
import { tokenLogin } from './tokens.js';

export interface CredentialOptions extends LoginOptions {
  readonly user: string;
  readonly format: ClientFormat;
  /** Path of the client config to write; null for a file named after the user in the working directory. */
  readonly output: string | null;
}

export interface IssuedCredentials {
  readonly name: string;
  readonly format: ClientFormat;
  /** Absolute paths; the config file comes last. */
  readonly files: readonly string[];
  /** True if an existing password was replaced and no longer works. */
  readonly replaced: boolean;
  /** Set if an earlier certificate of the same revision stays valid. */
  readonly renewed?: true;
  /** How the user authenticates. */
  readonly kind: UserCredential['kind'];
  /** The step that remains if the secret is not on this machine; null if the config is complete and a login has proven it. */
  readonly todo: string | null;
}

const PROPAGATION_TIMEOUT_MS = 30_000;

/**
 * @throws AppError USAGE if the user is not in the inventory, NOT_READY if it is not provisioned yet, RISK_REFUSED if it already has a
 * generated password, or OUTPUT_FAILED; nothing is changed in these cases
 */
export const issueCredentials = (options: CredentialOptions): Promise<IssuedCredentials> =>
  withCommandRun(
    {
      command: 'client-config',
      subject: ['--user', options.user],
      installs: null,
      hostPolicy: SKIP_UNREACHABLE,
      validate: (cluster) => requireSuitableFlags(requireUser(cluster, options.user), cluster, options),
    },
    options,
    async (run) => {
      const user = requireUser(run.cluster, options.user);
      const observation = await run.observe(options);
      const { resolved, facts } = observation;
      const [live, metadata] = [{ ...run.connections.live, signal: options.signal }, requireClusterMetadata(observation)];
      const admin = run.dependencies.createAdmin(resolved, live, undefined, metadata);
      const { users } = admin;
      if (users === null || deployedPki(resolved, facts).authority === null)
        throw notReady(user.name, 'the cluster is not provisioned yet');
      for (const text of missingCaWarnings(resolved.trust)) options.sink({ kind: 'note', text });
      const path = resolve(options.output ?? defaultClientConfigName(options.format, user.name));
      const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT)
        .filter((broker) => findBrokerRegistration(broker, metadata) !== undefined)
        .map(({ instance }) => instance.host.name);
      return writeClientConfig(run, { user, path, observation, brokers, live, admin, users, options }, options.format);
    },
  );

async function writeClientConfig(run: Run, request: LoginRequest, format: ClientFormat): Promise<IssuedCredentials> {
  const { user, path, observation, options } = request;
  const { resolved, facts } = observation;
  if (options.keepPassword !== true) await requireAppliedAcls(request);
  const { login, test, change, replaced = false, isRenewal = false, todo = null, keepsExistingFile } = await prepareLogin(request);
  const settings: ClientSettings = {
    cluster: run.cluster.name,
    user: user.name,
    login,
    caCertificates: clientCaCertificates(resolved.trust?.authorities ?? '', resolved.trust),
    group: exampleGroupId(user.groups),
    brokers: hasCertificate(user) ? certificateBootstrapServers(run.cluster) : bootstrapInfoOf(run.cluster).brokers.split(','),
  };
  const files = clientConfigFiles(format, settings, path);
  if (format === 'java-share' && settings.group !== null)
    await request.users.setGroupConfig(settings.group, ...SHARE_READ_COMMITTED_CONFIG);
  const staged = await stagePrivateFiles(files, (text) => isGeneratedClientConfig(text, settings), keepsExistingFile);
  try {
    for (const text of await keepOutOfGit(
      files.map((file) => file.path),
      run.cluster.file,
    ))
      options.sink({ kind: 'note', text });
    if (change === undefined) await staged.commit();
    else {
      const changes = [{ of: `user ${user.name}`, what: change.what, hosts: [] }];
      await applyAndRecordChange(run, { changes, clockOffsetMs: medianHostTime(facts) - Date.now() }, async () => {
        await requireAppliedAcls(request);
        await change.apply();
        await staged.commit();
      });
    }
  } finally {
    await staged.discard();
  }
  if (test !== null) await withProgressMessage(options.sink, 'Testing the new credentials', () => waitForCredentials(run, request, test));
  return {
    name: user.name,
    format,
    files: files.map((file) => file.path),
    replaced,
    ...(isRenewal && { renewed: true }),
    kind: credentialOf(user).kind,
    todo,
  };
}

function requireUser({ users, access, software }: Cluster, name: string): KafkaUser {
  const user = users.find((one) => one.name === name);
  if (user !== undefined) return user;
  const names = users.map((one) => one.name);
  const suggestion = nearestName(name, names);
  const addHint = `Add the user and its topics to the inventory: "users: [{ name: ${name}, read: [TOPIC] }]", then run "fams-ops provision".`;
  if (access === 'open')
    throw new AppError('USAGE', `This Kafka ${software.kafka.version} cluster does not authenticate clients, so it has no users.`, {
      todo: ['Run "fams-ops client-config" without --user to print the client config.'],
    });
  throw new AppError('USAGE', `User "${name}" is not in the inventory.`, {
    todo: [
      suggestion === undefined ? addHint : `Did you mean "${suggestion}"?`,
      ...(names.length === 0 ? [] : [`Users in the inventory: ${formatList(names)}.`]),
    ],
  });
}

function prepareLogin(request: LoginRequest): Promise<PreparedLogin> {
  const credential = credentialOf(request.user);
  switch (credential.kind) {
    case 'generated-password':
      return generatedPasswordLogin(request);
    case 'supplied-password':
      return suppliedPasswordLogin(request, credential.source);
    case 'issued-certificate':
      return issuedCertificateLogin(request, credential.revision);
    case 'own-certificate':
      return ownCertificateLogin(request, credential.subject);
    case 'token':
      return tokenLogin(request);
  }
}

/** @throws AppError USAGE */
function requireSuitableFlags(user: KafkaUser, cluster: Cluster, { newPassword }: LoginOptions): void {
  const credential = credentialOf(user);
  if (!newPassword || credential.kind === 'generated-password') return;
  const key = credential.kind === 'issued-certificate' ? 'certificateRevision' : 'subject';
  const replacement =
    credential.kind === 'token'
      ? 'Its secret is changed at the identity provider.'
      : `To shut out its certificate, change its ${key} in the inventory and run "fams-ops provision --remove-user ${user.name}".`;
  const todo =
    credential.kind === 'supplied-password'
      ? `Change the password in ${describePasswordSource(credential.source, cluster)}, then run "fams-ops provision".`
      : `Omit the flag. ${replacement}`;
  throw new AppError('USAGE', `--new-password does not apply: fams-ops generates no password for user ${user.name}.`, { todo: [todo] });
}

/** @throws AppError NOT_READY */
async function requireAppliedAcls({ user, observation, users }: LoginRequest): Promise<void> {
  const pending = planUsers(observation.resolved, { ok: true, value: await users.read() }, []).stages.flatMap(({ actions }) => actions);
  if (pending.some((action) => action.kind === 'user-rights' && action.change.user === userPrincipalOf(user)))
    throw notReady(user.name, 'its ACLs do not match the inventory yet');
}

/** Credentials propagate from the controllers asynchronously. Wait for all brokers, so that a client started now is not rejected. */
async function waitForCredentials(
  { options, dependencies }: Run,
  { user, users, brokers }: LoginRequest,
  login: ClientLogin,
): Promise<void> {
  let pendingBrokers = brokers;
  await waitUntil({
    waitsFor: `all brokers to accept the credentials of ${user.name}`,
    deadlineMs: PROPAGATION_TIMEOUT_MS,
    signal: options.signal,
    sink: options.sink,
    clock: dependencies.clock,
    todo: ['The client config was written. Run "fams-ops verify" to check the brokers.'],
    poll: async () => {
      const failures = await Promise.all(
        pendingBrokers.map(async (host) => {
          const failure = await users.authenticate(host, login).then(() => null, errorMessageOf);
          return failure === null ? [] : [{ host, detail: `${host}: ${failure}` }];
        }),
      );
      pendingBrokers = failures.flat().map(({ host }) => host);
      return {
        done: pendingBrokers.length === 0,
        detail: pendingBrokers.length === 0 ? 'accepted by all brokers' : formatList(failures.flat().map(({ detail }) => detail)),
        left: pendingBrokers.length,
      };
    },
  });
}
