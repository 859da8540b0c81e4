// Answers the prompts of one login: from the variables that the inventory names, from an earlier login of this run, or from the user.
import type { Prompter } from '../../model/prompter.js';
import type { OpenSshHop } from './hop.js';

/** The passphrases and passwords that the user has typed, in the order of the attempts. One-time codes are not kept. */
export type TypedSecrets = Map<string, Promise<string | undefined>[]>;

export interface SecretSources {
  readonly secrets: NodeJS.ProcessEnv;
  readonly questions: Prompter;
  readonly typed: TypedSecrets;
}

export const isPassphrasePrompt = (prompt: string): boolean => prompt.startsWith("Enter passphrase for key '");

export class LoginSecrets {
  private readonly hop: OpenSshHop;
  private readonly sources: SecretSources;
  private readonly usedVariables = new Set<string>();
  private readonly nextAttempt = new Map<string, number>();

  constructor(hop: OpenSshHop, sources: SecretSources) {
    this.hop = hop;
    this.sources = sources;
  }

  async answer(prompt: string): Promise<string | undefined> {
    const { hop } = this;
    if (isPassphrasePrompt(prompt)) return this.fromVariable(hop.passphraseEnv, prompt) ?? this.askOncePerRun(prompt, prompt);
    const fromServer = this.serverPromptOf(prompt);
    const password = fromServer === null ? undefined : this.fromVariable(hop.passwordEnv, 'password');
    if (password !== undefined) return password;
    if (fromServer?.toLowerCase() !== 'password') return this.sources.questions.secret(prompt);
    return this.askOncePerRun(hop.isJump ? prompt : `password of ${hop.user}`, prompt);
  }

  /** ssh names the server in its prompts. An ssh in the user's ProxyCommand also asks here, and must not get this server's password. */
  private serverPromptOf(prompt: string): string | null {
    const { user, host, config } = this.hop;
    const login = `${user}@${config.get('hostkeyalias')?.[0] ?? host}`;
    const prefix = [`${login}'s `, `(${login}) `].find((each) => prompt.startsWith(each));
    return prefix === undefined ? null : prompt.slice(prefix.length);
  }

  /** Each secret is sent once, because repeating a wrong password locks the account. */
  private fromVariable(name: string | null, purpose: string): string | undefined {
    if (name === null || this.usedVariables.has(purpose)) return undefined;
    this.usedVariables.add(purpose);
    return this.sources.secrets[name];
  }

  /** Uses the latest answer that this login has not tried, and asks if there is none. */
  private async askOncePerRun(key: string, prompt: string): Promise<string | undefined> {
    const { typed, questions } = this.sources;
    const answers = typed.get(key) ?? [];
    typed.set(key, answers);
    if (answers.length <= (this.nextAttempt.get(key) ?? 0)) answers.push(questions.secret(prompt));
    this.nextAttempt.set(key, answers.length);
    const latest = answers.at(-1);
    const answer = await latest;
    if (answer === undefined && answers.at(-1) === latest) void answers.pop();
    return answer;
  }
}
