// One attempt to start a master: runs ssh, passes on its prompts, and waits until it has authenticated.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { whenAborted } from '../../util/signals.js';
import { PausableTimeout } from '../ssh/login/pausable-timeout.js';
import type { ConnectTimeouts } from '../timing.js';
import { isPassphrasePrompt, LoginSecrets, type SecretSources } from './answers.js';
import { hasUserAskpass, startAskpass, type SshPrompt } from './askpass.js';
import { ForwardLog } from './forward-log.js';
import { supportsPrompts, type OpenSshHop } from './hop.js';
import { ControlMaster } from './master.js';
import { masterArgs, type MasterSettings } from './options.js';
import { collectLines, drained, isForUser, onLines, quoteSsh } from './output.js';
import type { SshProcess, SshProcesses } from './processes.js';

export interface LoginOptions extends SecretSources {
  readonly env: NodeJS.ProcessEnv;
  readonly processes: SshProcesses;
  readonly jump: ControlMaster | null;
  readonly timing: ConnectTimeouts;
  readonly signal: AbortSignal;
  /** The fingerprint of an unknown host key that the user has already accepted. */
  readonly acceptedHostKey?: string;
}

export interface LoginFailure {
  readonly log: readonly string[];
  /** The prompt that nobody could answer. */
  readonly unanswered: string | null;
  readonly timedOutMs: number | null;
}

/** The user may have to approve the login on a phone or in a browser. sshd waits this long by default (LoginGraceTime). */
const ATTENDED_LOGIN_MS = 120_000;
/** Banners are shown only if the login stalls, because they may then say what the user must do. */
const STALLED_MS = 3000;
const MAX_PROMPTS = 20;
const MAX_SHOWN_LINES = 40;

export class OpenSshLogin {
  private readonly hop: OpenSshHop;
  private readonly options: LoginOptions;
  private readonly secrets: LoginSecrets;
  private readonly timeout: PausableTimeout;
  private readonly unshown: string[] = [];
  private ssh: SshProcess | undefined;
  private prompts = 0;
  private unanswered: string | null = null;
  private timedOutMs: number | null = null;

  constructor(hop: OpenSshHop, options: LoginOptions) {
    const { questions, timing, env } = options;
    this.hop = hop;
    this.options = options;
    this.secrets = new LoginSecrets(hop, options);
    const deadlineMs = questions.interactive || hasUserAskpass(env) ? ATTENDED_LOGIN_MS : timing.connectMs + timing.loginMs;
    this.timeout = new PausableTimeout(deadlineMs, () => {
      this.timedOutMs = deadlineMs;
      this.stop();
    });
  }

  async run(): Promise<ControlMaster | LoginFailure> {
    const { processes, jump, timing, signal, env, questions, acceptedHostKey } = this.options;
    const hasAnswers = this.hop.passwordEnv !== null || this.hop.passphraseEnv !== null || acceptedHostKey !== undefined;
    const askpass = await startAskpass(processes.dir, (prompt) => this.timeout.withoutTimeout(() => this.answer(prompt)));
    const settings: MasterSettings = {
      socket: join(processes.dir, 'master'),
      jumpSocket: jump?.socket ?? null,
      hostKeyChecking: this.hostKeyChecking(),
      canPrompt: supportsPrompts(this.hop) && (hasAnswers || questions.interactive || hasUserAskpass(env)),
      timing,
    };
    this.ssh = processes.master(masterArgs(this.hop, settings), hasUserAskpass(env) && !hasAnswers ? {} : askpass.env);
    const stalled = setInterval(this.showMessages, STALLED_MS);
    whenAborted(signal, this.stop);
    if (signal.aborted) this.stop();
    try {
      return await this.outcomeOf(this.ssh, settings.socket);
    } finally {
      this.timeout.cancel();
      clearInterval(stalled);
      signal.removeEventListener('abort', this.stop);
      askpass.close();
    }
  }

  /** Never `no`, with which ssh accepts a changed key. */
  private hostKeyChecking(): MasterSettings['hostKeyChecking'] {
    if (this.hop.acceptsNewHostKey) return 'accept-new';
    if (this.options.acceptedHostKey !== undefined) return 'ask';
    return this.options.questions.interactive && this.hop.config.get('stricthostkeychecking')?.[0] !== 'true' ? 'ask' : 'yes';
  }

  private outcomeOf(ssh: SshProcess, socket: string): Promise<ControlMaster | LoginFailure> {
    const log = collectLines(ssh.stderr);
    const forwardLog = new ForwardLog();
    let master: ControlMaster | undefined;
    let lastMessage = '';
    ssh.stdout.resume();
    return new Promise((resolve) => {
      onLines(ssh.stderr, (line) => {
        if (master !== undefined) {
          forwardLog.read(line);
          if (isForUser(line) && !line.startsWith('channel ')) lastMessage = line;
        } else if (line.includes('Entering interactive session') && existsSync(socket)) {
          master = new ControlMaster(this.options.processes, socket, forwardLog);
          resolve(master);
        } else if (isForUser(line) && this.unshown.push(line) > MAX_SHOWN_LINES) this.unshown.shift();
      });
      void drained(ssh).then(() => {
        master?.close(quoteSsh([lastMessage]) || 'ssh has exited');
        resolve({ log, unanswered: this.unanswered, timedOutMs: this.timedOutMs });
      });
    });
  }

  private async answer({ kind, text }: SshPrompt): Promise<string | undefined> {
    const { questions, acceptedHostKey } = this.options;
    if (kind === 'notice') {
      if (text !== '') questions.notify?.(`${this.hop.name}: ${text}`);
      return undefined;
    }
    this.prompts += 1;
    if (kind === 'question' && acceptedHostKey !== undefined) return text.includes(acceptedHostKey) ? 'yes' : 'no';
    this.showMessages();
    if (kind === 'question' && this.prompts <= MAX_PROMPTS) return (await questions.text(text)) ?? 'no';
    const secret = this.prompts <= MAX_PROMPTS ? await this.secrets.answer(text) : undefined;
    if (secret !== undefined) return secret;
    this.unanswered ??= text;
    // Without an answer, ssh skips a key, but it would send empty passwords until the account is locked.
    if (!isPassphrasePrompt(text)) this.stop();
    return undefined;
  }

  private readonly showMessages = (): void => {
    for (const line of this.unshown.splice(0)) this.options.questions.notify?.(`${this.hop.name}: ${line}`);
  };

  private readonly stop = (): void => this.ssh?.kill();
}
