// Sends one message or heartbeat. No error that leaves this file has a secret.
import { isIP, Socket } from 'node:net';
import { domainToASCII } from 'node:url';
import { createProxyDispatcher } from '../../../bundle/proxy.js';
import { AppError, errorReasonOf } from '../../../errors/app-error.js';
import { whenAborted } from '../../../util/signals.js';
import { CHATS } from '../model/chats.js';
import { fitMessage, titleOf } from '../model/message.js';
import { decodeUrlPart, withoutSecrets } from '../model/secrets.js';
import type { Receiver } from '../model/settings.js';
import type { Message, Notice } from '../model/state.js';
import { hostOf, portOf } from './reach.js';

const SEND_MS = 15_000;
const MAX_RESPONSE_BYTES = 65_536;
const MAX_REASON_CHARS = 300;
const MAX_MAIL_CHARS = 100_000;

/** @returns the notices that the receiver has accepted @throws AppError with the reason */
export const send = (receiver: Receiver, message: Message, env: NodeJS.ProcessEnv, timeoutMs = SEND_MS): Promise<readonly Notice[]> =>
  attempt([env[receiver.urlEnv], env[receiver.secretEnv ?? '']], timeoutMs, async (signal) => {
    const { type, urlEnv, secretEnv, to } = receiver;
    if (type === 'mail') return sendMail(urlIn(urlEnv, 'smtp', env), receiver, message, signal);
    const { maxBytes, escape, payload, isAccepted, takesBearerToken } = CHATS[type];
    const url = urlIn(urlEnv, 'http', env);
    const secret = secretEnv === undefined ? undefined : valueOf(secretEnv, env);
    const title = escape(titleOf(message));
    const textOf = (body: string): string => `${title}\n${escape(body)}`;
    const { body, notices } = fitMessage(message, (candidate) => Buffer.byteLength(textOf(candidate)) <= maxBytes);
    const json = payload({
      message: { ...message, notices },
      title,
      body: escape(body),
      text: textOf(body),
      url,
      to,
      secret,
      now: Date.now(),
    });
    const response = await request(url, { json, token: takesBearerToken && secret }, signal);
    if (!isAccepted(response)) throw new Error(`the server has answered: ${response}`);
    return notices;
  });

/** @throws AppError with the reason */
export const sendHeartbeat = (variable: string, env: NodeJS.ProcessEnv): Promise<void> =>
  attempt([env[variable]], SEND_MS, async (signal) => {
    const response = await request(urlIn(variable, 'http', env), {}, signal);
    // Healthchecks answers 200 for an unknown check too.
    if (/^OK \((?!rate)|^\{"ok":false/.test(response)) throw new Error(`the server has answered: ${response}`);
  });

async function attempt<T>(
  secrets: readonly (string | undefined)[],
  timeoutMs: number,
  work: (ended: AbortSignal) => Promise<T>,
): Promise<T> {
  const ended = new AbortController();
  const timer = setTimeout(() => ended.abort(), timeoutMs);
  const timeout = new Promise<never>((_, reject) =>
    whenAborted(ended.signal, () => reject(new Error(`no answer within ${timeoutMs / 1000} s`))),
  );
  const [result] = await Promise.allSettled([Promise.race([work(ended.signal), timeout])]);
  clearTimeout(timer);
  ended.abort();
  if (result.status === 'fulfilled') return result.value;
  const reason = errorReasonOf(result.reason instanceof AggregateError ? result.reason.errors[0] : result.reason);
  throw new AppError('COMMAND_FAILED', withoutSecrets(reason, secrets).replaceAll(/\s+/g, ' ').slice(0, MAX_REASON_CHARS).trim(), {
    todo: ['Check the variable and that server. A private CA goes into NODE_EXTRA_CA_CERTS.'],
  });
}

function valueOf(variable: string, env: NodeJS.ProcessEnv): string {
  const value = env[variable]?.trim() ?? '';
  if (value === '') throw new Error(`${variable} is not set`);
  return value;
}

function urlIn(variable: string, scheme: 'http' | 'smtp', env: NodeJS.ProcessEnv): URL {
  const text = valueOf(variable, env);
  // After a / or # in a password, the user would be taken for the host.
  const isValid = new RegExp(`^${scheme}s?://[^/]`, 'i').test(text) && URL.canParse(text) && !/^smtps?:\/\/.*[/?#].*@/i.test(text);
  if (!isValid) throw new Error(`${variable} is not a ${scheme}:// or ${scheme}s:// URL. In a password, write / ? # as %2F %3F %23`);
  return new URL(text);
}

/** Follows no redirect, which would drop the body. */
async function request(
  url: URL,
  { json, token }: { readonly json?: object; readonly token?: string | undefined },
  ended: AbortSignal,
): Promise<string> {
  const dispatcher = await createProxyDispatcher();
  ended.throwIfAborted();
  whenAborted(ended, () => void dispatcher.destroy());
  const login = `${decodeUrlPart(url.username)}:${decodeUrlPart(url.password)}`;
  const { statusCode, body } = await dispatcher.request({
    origin: url.origin,
    path: url.pathname + url.search,
    method: json === undefined ? 'GET' : 'POST',
    headers: {
      'user-agent': 'fams-ops',
      ...(json !== undefined && { 'content-type': 'application/json; charset=utf-8' }),
      ...(login !== ':' && { authorization: `Basic ${Buffer.from(login).toString('base64')}` }),
      ...(token !== undefined && { authorization: `Bearer ${token}` }),
    },
    body: json === undefined ? null : JSON.stringify(json),
  });
  let text = '';
  for await (const chunk of body.setEncoding('utf8')) if ((text += String(chunk)).length > MAX_RESPONSE_BYTES) break;
  if (statusCode >= 300)
    throw new Error(statusCode < 400 ? `HTTP ${statusCode}, a redirect; use the final URL` : `HTTP ${statusCode} ${text}`);
  return text;
}

async function sendMail(url: URL, { to = '', from }: Receiver, message: Message, ended: AbortSignal): Promise<readonly Notice[]> {
  const { createTransport } = await import('nodemailer');
  const host = hostOf(url);
  const user = decodeUrlPart(url.username);
  const secure = url.protocol === 'smtps:' || url.port === '465';
  const isLoopback = host === 'localhost' || host === '::1' || (isIP(host) === 4 && host.startsWith('127.'));
  const sender = { name: 'fams-ops', address: from ?? (user.includes('@') ? user : to) };
  const socket = new Socket();
  whenAborted(ended, () => socket.destroy());
  const transport = createTransport({
    socket,
    host,
    port: portOf(url),
    // Without a dot in this machine's name, nodemailer greets with [127.0.0.1], which Google's relay refuses.
    name: domainToASCII(sender.address.split('@').at(-1) ?? ''),
    secure,
    // A local relay usually has a self-signed certificate. A password is never sent in the clear.
    ...(user === '' ? { ignoreTLS: isLoopback } : { requireTLS: true, auth: { user, pass: decodeUrlPart(url.password) } }),
  });
  const { body, notices } = fitMessage(message, ({ length }) => length <= MAX_MAIL_CHARS);
  await transport
    .sendMail({ from: sender, to, subject: titleOf(message), text: body, headers: { 'Auto-Submitted': 'auto-generated' } })
    .catch(explainTlsError);
  return notices;
}

function explainTlsError(error: unknown): never {
  const reason = errorReasonOf(error);
  if (reason.includes('wrong version number')) throw new Error('this port does not begin with TLS; use smtp:// for STARTTLS');
  if (/STARTTLS: 5\d\d/.test(reason)) throw new Error('the server has no STARTTLS, and a password is sent only over TLS');
  throw error;
}
