// The login of a user with a password. Only Kafka's salted credential is stored.
import { randomBytes } from 'node:crypto';
import { recordPasswords } from '../../apply/executors/password-history.js';
import { AppError, toAppError } from '../../errors/app-error.js';
import { readSuppliedPassword, spellingsOf } from '../../kafka/live.js';
import type { KafkaUser, PasswordSource } from '../../model/cluster.js';
import type { KafkaAdmin, UserAdmin } from '../../model/kafka-admin.js';
import { hasPassword, describePasswordSource } from '../../model/queries/users.js';
import { notReady, type LoginRequest, type PreparedLogin } from './login.js';
import { readStoredPassword } from './private-files.js';
import type { PasswordLogin } from '../../model/acls.js';
import { formatList } from '../../util/text.js';

/** @throws AppError RISK_REFUSED if the user has a password that is not to be replaced, USAGE if there is none to keep */
export async function generatedPasswordLogin(request: LoginRequest): Promise<PreparedLogin> {
  const { user, users, path, observation, options } = request;
  if (options.keepPassword === true) {
    const login = {
      user: user.name,
      password: await readStoredPassword(path, { cluster: observation.resolved.cluster.name, user: user.name }),
    };
    return { login, test: login };
  }
  // 32 characters that need no escaping in any config format.
  const login = { user: user.name, password: randomBytes(24).toString('base64url') };
  const apply = async (): Promise<void> => {
    const record = (): Promise<void> => recordPasswords([user.name], { ...observation, live: request.live, sink: options.sink });
    // Check for an existing password again under the cluster lock: another run may have just set one.
    if (await checkPasswordChange(request)) await record();
    await setPassword(users, login);
    // Lets verify notice a loss of this password later. The config must be written even if this fails.
    await record().catch(() => undefined);
  };
  const replaced = await checkPasswordChange(request);
  if (replaced) await confirmReplacement(request);
  return { login, test: login, replaced, change: { what: 'new password', apply } };
}

/** Without the password, the config gets a placeholder. @throws AppError NOT_READY unless `provision` has set the password */
export async function suppliedPasswordLogin(
  { user, users, brokers, observation, options }: LoginRequest,
  source: PasswordSource,
): Promise<PreparedLogin> {
  const { cluster } = observation.resolved;
  const password = readSuppliedPassword(source, cluster, options.env);
  if (typeof password !== 'string') {
    if (password.kind === 'invalid')
      throw new AppError('INVENTORY_INVALID', `Cannot use the password of user ${user.name}: ${password.reason}.`, {
        todo: ['Correct it, then run the same command again.'],
      });
    const todo = `Replace PASSWORD in it with the password, which is unknown here because ${password.reason}.`;
    return { login: { user: user.name, password: 'PASSWORD' }, test: null, todo, keepsExistingFile: true };
  }
  for (const spelling of spellingsOf(password)) {
    const verdicts = await Promise.all(brokers.map((host) => users.acceptsPassword(host, user.name, spelling).catch(() => null)));
    const login = { user: user.name, password: spelling };
    if (verdicts.includes(true) || !verdicts.includes(false)) return { login, test: login };
  }
  throw notReady(user.name, `the brokers reject the password from ${describePasswordSource(source, cluster)}`).withTodo(
    'If a colleague has changed the password, get the current one instead.',
  );
}

/** @returns whether an existing password would be replaced. @throws AppError RISK_REFUSED */
async function checkPasswordChange({ user, admin, users, options }: LoginRequest): Promise<boolean> {
  const { name } = user;
  if (!hasPassword(name, await users.read())) return false;
  if (options.newPassword) return true;
  throw new AppError('RISK_REFUSED', `User ${name} already has a password, and it cannot be retrieved. Nothing was changed.`, {
    todo: [
      `Use --new-password to replace it. Every client that authenticates as ${name} will need the new config${await activeConsumersText(user, admin)}.`,
      'To update only the brokers and CA certificates in an existing config file, use --keep-password.',
    ],
  });
}

/** In a script, --new-password is consent enough. @throws AppError QUESTION_UNANSWERED */
async function confirmReplacement({ user, observation, options: { questions } }: LoginRequest): Promise<void> {
  const question = `Replace the password of user ${user.name} on cluster ${observation.resolved.cluster.name}? The current one stops working.`;
  if (!questions.interactive || (await questions.confirm(question))) return;
  throw new AppError('QUESTION_UNANSWERED', `User ${user.name} keeps its password. Nothing was changed.`, {
    todo: ['To go ahead, run the command again and answer yes.'],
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

async function setPassword(users: UserAdmin, { user, password }: PasswordLogin): Promise<void> {
  try {
    await users.setPassword(user, password);
  } catch (error) {
    // The password may have been set even though the response was lost.
    throw toAppError(error).withTodo(
      `Run "fams-ops client-config --user ${user} --new-password" to set a new password, whether or not this attempt succeeded.`,
    );
  }
}
