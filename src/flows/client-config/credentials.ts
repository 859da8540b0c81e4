// Creates a SASL/SCRAM password and writes the client config. Kafka stores only the salted credential; fams-ops stores nothing.
import { randomBytes } from 'node:crypto';
import { resolve } from 'node:path';
import { waitUntil } from '../../apply/wait.js';
import { KAFKA_COMPONENT, findBrokerRegistration } from '../../model/queries/brokers.js';
import { hasPassword } from '../../model/queries/credentials.js';
import { placedInstancesOf } from '../../model/queries/instances.js';
import { AppError, toAppError } from '../../errors/app-error.js';
import { nearestName } from '../../errors/nearest.js';
import { errorMessageOf } from '../../errors/reason.js';
import { formatList } from '../../util/text.js';
import type { Cluster, KafkaUser } from '../../model/cluster.js';
import type { KafkaAdmin, UserAdmin } from '../../model/kafka-admin.js';
import { clientCaCertificates, deployedPki, missingCaWarnings } from '../../kafka/index.js';
import { planUsers } from '../../plan/users.js';
import { applyAndRecordChange } from '../../run/reconcile/recorded-change.js';
import { withProgressMessage } from '../../run/phase.js';
import type { ObservationWithReadCache } from '../../run/observe.js';
import type { FlowOptions } from '../../run/options.js';
import { SKIP_UNREACHABLE } from '../../run/unreachable-hosts.js';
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
import { readStoredPassword, stagePrivateFiles } from './private-files.js';
import { medianHostTime } from '../../model/checks/cluster-clock.js';
import { featureResourcesOf } from '../../model/feature-resources.js';
import { userPrincipalOf } from '../../model/queries/users.js';

export interface CredentialOptions extends FlowOptions {
  readonly user: string;
  readonly format: ClientFormat;
  /** Path of the client config to write; null for a file named after the user in the working directory. */
  readonly output: string | null;
  /** Replace the password if the user already has one. */
  readonly newPassword: boolean;
  /** Update the brokers and CA certificates in an existing config file, with the password that it contains. */
  readonly keepPassword?: boolean;
}

export interface IssuedCredentials {
  readonly name: string;
  readonly format: ClientFormat;
  /** Absolute paths; the config file comes last. */
  readonly files: readonly string[];
  /** True if an existing password was replaced and no longer works. */
  readonly replaced: boolean;
}

/** 32 characters that need no escaping in any config format. */
const newPassword = (): string => randomBytes(24).toString('base64url');

const PROPAGATION_TIMEOUT_MS = 30_000;

/**
 * @param brokersOf returns the bootstrap servers for clients, as comma-separated `host:port`
 * @throws AppError USAGE if the user is not in the inventory, NOT_READY if its ACLs are not applied yet, RISK_REFUSED if it already has a
 * password, or OUTPUT_FAILED; nothing is changed in these cases
 */
export const issueCredentials = (options: CredentialOptions, brokersOf: (cluster: Cluster) => string): Promise<IssuedCredentials> =>
  withCommandRun(
    {
      command: 'client-config',
      subject: ['--user', options.user],
      installs: null,
      hostPolicy: SKIP_UNREACHABLE,
      validate: (cluster) => void requireUser(cluster, options.user),
    },
    options,
    async (run) => {
      const user = requireUser(run.cluster, options.user);
      const observation = await run.observe(options);
      const { resolved, facts } = observation;
      const live = { ...run.connections.live, signal: options.signal };
      const admin = run.dependencies.createAdmin(resolved, live, undefined, requireClusterMetadata(observation));
      const { users } = admin;
      const caCertificates = deployedPki(resolved, facts).authority === null ? undefined : resolved.trust?.authorities;
      if (users === null || caCertificates === undefined) throw notReady(user.name, 'the cluster is not provisioned yet');
      for (const text of missingCaWarnings(resolved.trust)) options.sink({ kind: 'note', text });
      const path = resolve(options.output ?? defaultClientConfigName(options.format, user.name));
      const owner = { cluster: run.cluster.name, user: user.name };
      const keptPassword = options.keepPassword === true ? await readStoredPassword(path, owner) : null;
      const replaced = keptPassword === null && (await checkPasswordChange({ ...options, user, observation, admin, users }));
      const settings: ClientSettings = {
        ...owner,
        password: keptPassword ?? newPassword(),
        caCertificates: clientCaCertificates(caCertificates, resolved.trust),
        group: exampleGroupId(user.groups),
        needsReadCommitted: featureResourcesOf(resolved).needsReadCommitted,
        brokers: brokersOf(run.cluster).split(','),
      };
      const files = clientConfigFiles(options.format, settings, path);
      const prepared = await stagePrivateFiles(files, (text) => isGeneratedClientConfig(text, settings));
      try {
        const change = { of: `user ${user.name}`, what: 'new password', hosts: [] };
        if (keptPassword !== null) await prepared.commit();
        else
          await applyAndRecordChange(run, { changes: [change], clockOffsetMs: medianHostTime(facts) - Date.now() }, async () => {
            // Check for an existing password again under the cluster lock: another run may have just set one.
            await checkPasswordChange({ ...options, user, observation, admin, users });
            await setPassword(users, settings);
            await prepared.commit();
          });
      } finally {
        await prepared.discard();
      }
      await withProgressMessage(options.sink, 'Testing the new credentials', () => waitForCredentials(run, observation, users, settings));
      return { name: user.name, format: options.format, files: files.map((file) => file.path), replaced };
    },
  );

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

const notReady = (name: string, reason: string): AppError =>
  new AppError('NOT_READY', `Cannot set a password for ${name}: ${reason}.`, { todo: ['Run "fams-ops provision", then try again.'] });

interface PasswordRequest extends Pick<CredentialOptions, 'newPassword'> {
  readonly user: KafkaUser;
  readonly observation: ObservationWithReadCache;
  readonly admin: KafkaAdmin;
  readonly users: UserAdmin;
}

/** @returns whether an existing password would be replaced. @throws AppError NOT_READY, RISK_REFUSED */
async function checkPasswordChange({ user, observation, admin, users, newPassword: replace }: PasswordRequest): Promise<boolean> {
  const { name } = user;
  const security = await users.read();
  const pending = planUsers(observation.resolved, { ok: true, value: security }, []).stages.flatMap(({ actions }) => actions);
  if (pending.some((action) => action.kind === 'user-rights' && action.change.user === userPrincipalOf(user)))
    throw notReady(name, 'its ACLs do not match the inventory yet');
  if (!hasPassword(name, security)) return false;
  if (replace) return true;
  throw new AppError('RISK_REFUSED', `User ${name} already has a password, and it cannot be retrieved. Nothing was changed.`, {
    todo: [
      `Use --new-password to replace it. Every client that authenticates as ${name} will need the new config${await activeConsumersText(user, admin)}.`,
      'To update only the brokers and CA certificates in an existing config file, use --keep-password.',
    ],
  });
}

/** Lists the active consumers in the user's groups, as a suffix for the remedy. A new password would lock them out. */
async function activeConsumersText({ groups }: KafkaUser, admin: KafkaAdmin): Promise<string> {
  const isAllowed = (group: string): boolean =>
    groups.some((name) => (name.endsWith('*') ? group.startsWith(name.slice(0, -1)) : group === name));
  const listing = await admin.groups('registered').catch(() => ({ groups: [] }));
  const consumers = listing.groups
    .filter((group) => isAllowed(group.name))
    .flatMap(({ name, members }) => (members ?? []).map(({ host }) => `${name} on ${host ?? 'an unknown host'}`));
  return consumers.length === 0 ? '' : `; active consumers: ${formatList([...new Set(consumers)])}`;
}

async function setPassword(users: UserAdmin, { user, password }: ClientSettings): Promise<void> {
  try {
    await users.setPassword(user, password);
  } catch (error) {
    // The password may have been set even though the response was lost.
    throw toAppError(error).withTodo(
      `Run "fams-ops client-config --user ${user} --new-password" to set a new password, whether or not this attempt succeeded.`,
    );
  }
}

/** Credentials propagate from the controllers asynchronously. Wait for all brokers, so that a client started now is not rejected. */
async function waitForCredentials(
  { options, dependencies }: Run,
  observation: ObservationWithReadCache,
  users: UserAdmin,
  { user, password }: ClientSettings,
): Promise<void> {
  const metadata = requireClusterMetadata(observation);
  let pendingBrokers = placedInstancesOf(observation.resolved, KAFKA_COMPONENT).filter(
    (broker) => findBrokerRegistration(broker, metadata) !== undefined,
  );
  await waitUntil({
    waitsFor: `all brokers to accept the credentials of ${user}`,
    deadlineMs: PROPAGATION_TIMEOUT_MS,
    signal: options.signal,
    sink: options.sink,
    clock: dependencies.clock,
    todo: ['The client config was written. Run "fams-ops verify" to check the brokers.'],
    poll: async () => {
      const failures = await Promise.all(
        pendingBrokers.map(async (broker) => {
          const { name } = broker.instance.host;
          const failure = await users.authenticate(name, user, password).then(() => null, errorMessageOf);
          return failure === null ? [] : [{ broker, detail: `${name}: ${failure}` }];
        }),
      );
      pendingBrokers = failures.flat().map(({ broker }) => broker);
      return {
        done: pendingBrokers.length === 0,
        detail: pendingBrokers.length === 0 ? 'accepted by all brokers' : formatList(failures.flat().map(({ detail }) => detail)),
        left: pendingBrokers.length,
      };
    },
  });
}
