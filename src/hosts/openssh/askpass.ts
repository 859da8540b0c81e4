// Receives the prompts of ssh. It runs without a terminal, so that Ctrl-C does not reach it, and therefore asks through SSH_ASKPASS.
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isString, parseJsonObject } from '../../util/json.js';
import { packageFileUrl } from '../../util/package-files.js';

export interface SshPrompt {
  readonly text: string;
  /** `notice` needs no answer, such as the request to touch a security key. */
  readonly kind: 'secret' | 'question' | 'notice';
}

export interface Askpass {
  /** The variables that make ssh use it. */
  readonly env: NodeJS.ProcessEnv;
  close(): void;
}

const ASKPASS_SCRIPT = fileURLToPath(packageFileUrl('templates/openssh/askpass.sh'));

/** Whether the user has told ssh to ask through a program of their own. */
export const hasUserAskpass = (env: NodeJS.ProcessEnv): boolean =>
  env['SSH_ASKPASS'] !== undefined && ['force', 'prefer'].includes(env['SSH_ASKPASS_REQUIRE'] ?? '');

/** @param answer resolves to undefined if nobody can answer */
export async function startAskpass(dir: string, answer: (prompt: SshPrompt) => Promise<string | undefined>): Promise<Askpass> {
  const path = join(dir, 'askpass');
  const serve = (socket: Socket): void => {
    let request = '';
    socket.setEncoding('utf8').unref();
    socket.on('error', () => undefined).on('data', (text: string) => (request += text));
    socket.once('end', () => void answer(parsePrompt(request)).then((text) => socket.end(text === undefined ? '' : `${text}\n`)));
  };
  const server = createServer({ allowHalfOpen: true }, serve).listen(path);
  await once(server, 'listening');
  const env = { SSH_ASKPASS: ASKPASS_SCRIPT, SSH_ASKPASS_REQUIRE: 'force', FAMS_OPS_ASKPASS: path, FAMS_OPS_NODE: process.execPath };
  return { env, close: () => server.close() };
}

function parsePrompt(request: string): SshPrompt {
  const { prompt, hint } = parseJsonObject(request) ?? {};
  const text = isString(prompt) ? prompt.replace(/:?\s*$/, '') : '';
  if (hint === 'none' || text === '') return { text, kind: 'notice' };
  return { text, kind: hint === 'confirm' || /\(yes\/no.*\)\?$|^Please type 'yes'/.test(text) ? 'question' : 'secret' };
}
