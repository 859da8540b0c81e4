// Credentials and attempt history shared by the authentication methods of one login.
import type { AuthenticationType } from 'ssh2';
import type { Prompter } from '../../../model/prompter.js';
import type { SshHop } from '../hop.js';
import type { SshServerMessages } from '../login/server-text.js';
import type { PasswordCache } from '../login/password-cache.js';
import type { PrivateKeyCache } from './private-keys.js';
import type { SshAgentClient } from './agent-client.js';

/** Local credentials shared by all logins of a run. */
export interface SshCredentials {
  readonly home: string;
  readonly env: NodeJS.ProcessEnv;
  readonly secrets: NodeJS.ProcessEnv;
  readonly questions: Prompter;
  readonly keys: PrivateKeyCache;
  readonly passwords: PasswordCache;
}

/** An authentication attempt, for error messages. Never contains a secret. */
export type AuthAttempt =
  | { readonly kind: 'key'; readonly file: string; readonly fingerprint: string }
  | { readonly kind: 'key-unusable'; readonly file: string; readonly why: string }
  | { readonly kind: 'key-locked'; readonly file: string; readonly why: string }
  | { readonly kind: 'certificate'; readonly file: string }
  | { readonly kind: 'agent'; readonly path: string; readonly agent: SshAgentClient }
  | { readonly kind: 'password'; readonly from: string }
  | { readonly kind: 'password-missing'; readonly variable: string };

export interface SshLoginContext {
  readonly hop: SshHop;
  readonly credentials: SshCredentials;
  readonly tried: AuthAttempt[];
  /** Authentication methods that the SSH server still allows; null until it has listed them. */
  readonly allowed: () => readonly AuthenticationType[] | null;
  /** Pauses the login timeout while `work` runs, for example to prompt the user. */
  readonly withoutTimeout: <T>(work: () => Promise<T>) => Promise<T>;
  /** Called with a key's display name when the server accepts the key and requests a signature. */
  readonly onKeyAccepted: (key: string) => void;
  readonly serverText: SshServerMessages;
  readonly giveUp: (error: Error) => void;
}

/** True if the server still allows the method, or has not listed its methods yet. */
export function serverAllowsAuthMethod({ allowed }: Pick<SshLoginContext, 'allowed'>, method: AuthenticationType): boolean {
  return allowed()?.includes(method) ?? true;
}
