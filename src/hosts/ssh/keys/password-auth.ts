import type { AnyAuthMethod, KeyboardInteractiveAuthMethod, Prompt } from 'ssh2';
import { formatSshHopAddress } from '../hop.js';
import { serverAllowsAuthMethod, type SshLoginContext } from './login-context.js';
import type { Prompter } from '../../../model/prompter.js';
import { sanitizeToSingleLine, type SshServerMessages } from '../login/server-text.js';

/** Matches OpenSSH's default NumberOfPasswordPrompts. */
const PASSWORD_PROMPTS = 3;

const allowsPasswords = (context: SshLoginContext): boolean =>
  serverAllowsAuthMethod(context, 'password') || serverAllowsAuthMethod(context, 'keyboard-interactive');

/** Tried after all keys. Uses the password from the environment if set, and otherwise prompts. */
export async function* passwordAuthMethods(context: SshLoginContext): AsyncGenerator<AnyAuthMethod> {
  const { hop, tried } = context;
  const { secrets, questions } = context.credentials;
  const variable = hop.passwordEnv;
  const fromEnv = variable === null ? undefined : secrets[variable];
  if (!allowsPasswords(context)) return;
  if (fromEnv !== undefined) yield* offerPassword(context, fromEnv, `from $${String(variable)}`);
  else if (questions.interactive) yield* offerPromptedPasswords(context);
  else if (variable !== null) tried.push({ kind: 'password-missing', variable });
}

/** Tries the password entered for the same user on another host before prompting for this host. */
async function* offerPromptedPasswords(context: SshLoginContext): AsyncGenerator<AnyAuthMethod> {
  const { hop, credentials, tried, withoutTimeout } = context;
  const { questions, passwords } = credentials;
  // Cluster hosts may share a password, but it must never be sent to a jump host.
  const user = hop.isJump ? formatSshHopAddress(hop) : hop.user;
  let lastRejected = 0;
  for (let attempt = 1; attempt <= PASSWORD_PROMPTS && allowsPasswords(context); attempt += 1) {
    const question = `${attempt === 1 ? '' : 'Permission denied, please try again. '}Password for ${formatSshHopAddress(hop)}`;
    const after = attempt === PASSWORD_PROMPTS ? null : lastRejected;
    const typed = await withoutTimeout(() => passwords.next(user, after, () => questions.secret(question)));
    if (typed === undefined) {
      if (attempt === 1 && hop.passwordEnv !== null) tried.push({ kind: 'password-missing', variable: hop.passwordEnv });
      return;
    }
    lastRejected = typed.number;
    yield* offerPassword(context, typed.password, 'you entered');
  }
}

function* offerPassword(context: SshLoginContext, password: string, from: string): Generator<AnyAuthMethod> {
  const { hop, tried, serverText, withoutTimeout, giveUp } = context;
  const { questions } = context.credentials;
  if (!tried.some(({ kind }) => kind === 'password')) tried.push({ kind: 'password', from });
  if (serverAllowsAuthMethod(context, 'password')) yield { type: 'password', username: hop.user, password };
  if (serverAllowsAuthMethod(context, 'keyboard-interactive'))
    yield keyboardInteractiveAuth(
      { user: hop.user, server: formatSshHopAddress(hop), questions, serverText, withoutTimeout, giveUp },
      password,
    );
}

const MAX_ROUNDS = 10;
const MAX_PROMPTS = 10;
const MAX_PROMPT_LENGTH = 200;

interface KeyboardContext {
  readonly user: string;
  /** Identifies the server in prompts, such as `fams@web1:22`. */
  readonly server: string;
  readonly questions: Prompter;
  readonly serverText: SshServerMessages;
  readonly withoutTimeout: <T>(work: () => Promise<T>) => Promise<T>;
  readonly giveUp: (error: Error) => void;
}

/** Answers only the first hidden prompt with the password, because a second one may ask for a new password. The user answers the rest. */
function keyboardInteractiveAuth(context: KeyboardContext, password: string): KeyboardInteractiveAuthMethod {
  let rounds = 0;
  let passwordSent = false;
  const answer = async ({ prompt, echo }: Prompt): Promise<string> => {
    if (echo !== true && !passwordSent) {
      passwordSent = true;
      return password;
    }
    const { questions, server, withoutTimeout } = context;
    const text = sanitizeToSingleLine(prompt.slice(0, 4 * MAX_PROMPT_LENGTH)).slice(0, MAX_PROMPT_LENGTH);
    if (!questions.interactive) throw new Error(`the server prompted for "${text}", but fams-ops is not running interactively`);
    const question = `${server} asks: ${text}`;
    return (await withoutTimeout(() => (echo === true ? questions.text(question) : questions.secret(question)))) ?? '';
  };
  return {
    type: 'keyboard-interactive',
    username: context.user,
    prompt: (name, instructions, _language, prompts, finish) => {
      rounds += 1;
      const withinLimits = [name, instructions].every((text) => context.serverText.add(text));
      if (!withinLimits || rounds > MAX_ROUNDS || prompts.length > MAX_PROMPTS) {
        context.giveUp(new Error('the server sent too many keyboard-interactive prompts'));
        return;
      }
      void answerInOrder(prompts, answer).then(finish, (error: unknown) =>
        context.giveUp(error instanceof Error ? error : new Error(String(error))),
      );
    },
  };
}

async function answerInOrder(prompts: readonly Prompt[], answer: (prompt: Prompt) => Promise<string>): Promise<string[]> {
  const answers: string[] = [];
  for (const prompt of prompts) answers.push(await answer(prompt));
  return answers;
}
