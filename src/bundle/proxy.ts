// HTTP through the proxy of the environment, which Node's own fetch ignores.
import type { Dispatcher } from 'undici';

/** Many proxies allow a tunnel only to port 443, so plain HTTP goes without one. */
export async function createProxyDispatcher(): Promise<Dispatcher> {
  const { EnvHttpProxyAgent } = await import('undici');
  return new EnvHttpProxyAgent({ proxyTunnel: false, httpProxy: proxyUrlIn('http_proxy'), httpsProxy: proxyUrlIn('https_proxy') });
}

/** Empty if there is no proxy. The scheme is optional, as for curl. The error omits the value, which may contain a password. */
export function proxyUrlIn(variable: string): string {
  const name = variable in process.env ? variable : variable.toUpperCase();
  const value = process.env[name] ?? '';
  const url = value === '' || value.includes('://') ? value : `http://${value}`;
  if (url !== '' && !URL.canParse(url)) throw new Error(`${name} is not a URL such as http://HOST:PORT`);
  return url;
}
