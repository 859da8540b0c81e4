// Tests whether the monitor's machine reaches a receiver, without sending it anything.
import { connect } from 'node:net';
import { proxyUrlIn } from '../../../bundle/proxy.js';
import { hasErrorCode } from '../../../errors/app-error.js';

const CONNECT_MS = 5000;
const PORTS: Readonly<Record<string, number>> = { 'http:': 80, 'https:': 443, 'smtps:': 465 };

export const hostOf = ({ hostname }: URL): string => hostname.replace(/^\[(.*)\]$/, '$1');

export const portOf = ({ port, protocol, username }: URL): number => Number(port) || (PORTS[protocol] ?? (username === '' ? 25 : 587));

/** A refusal is an answer too. True for a URL that is invalid, because sending gives the better error. */
export async function canReach(text = ''): Promise<boolean> {
  try {
    const url = new URL(text.trim());
    const proxies = url.protocol.startsWith('http') ? ['http_proxy', 'https_proxy'].map(proxyUrlIn).filter(Boolean) : [];
    return (await Promise.all([url, ...proxies.map((proxy) => new URL(proxy))].map(answers))).includes(true);
  } catch {
    return true;
  }
}

const answers = (url: URL): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect({ host: hostOf(url), port: portOf(url), signal: AbortSignal.timeout(CONNECT_MS) });
    socket.on('error', (error) => resolve(hasErrorCode(error, 'ECONNREFUSED')));
    socket.on('connect', () => {
      socket.destroy();
      resolve(true);
    });
  });
