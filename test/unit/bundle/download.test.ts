// Obtaining a bundle from a URL, tested against a loopback HTTP server.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { download } from '../../../src/bundle/download.js';
import { obtainBundle } from '../../../src/bundle/obtain.js';
import { kafkaProduct } from '../../../src/bundle/products/kafka.js';
import { BYTES, EXPECTED, scratch, TOP } from './archives.js';
import { failure, obtain } from './obtain-helpers.js';

/** Starts a loopback HTTP server that records the requested URLs. */
async function serve(listener: RequestListener, tunnelResponse = ''): Promise<{ readonly url: string; readonly asked: string[] }> {
  const requests: string[] = [];
  const server = createServer((request, response) => {
    requests.push(request.url ?? '');
    listener(request, response);
  });
  server.on('connect', (_, socket) =>
    socket
      .on('error', () => undefined)
      .resume()
      .write(tunnelResponse),
  );
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, asked: requests };
}

describe('a URL', () => {
  it('is downloaded once, then taken from the cache, also offline', async () => {
    const cache = scratch();
    const { url, asked: requests } = await serve((_, response) => response.end(BYTES));
    const first = await obtain(`${url}/kafka.tgz?token=secret`, cache);
    expect(first.bundle).toMatchObject({ directory: TOP, source: `${url}/kafka.tgz`, bytes: BYTES.length });
    expect(first.said.join()).toContain(`Downloading ${url}/kafka.tgz (0.0 MB)`);
    expect(JSON.stringify(first)).not.toContain('secret');
    expect((await obtain(`${url}/kafka.tgz?token=secret`, cache, { offline: true })).bundle).toEqual(first.bundle);
    expect(requests).toHaveLength(1);
    expect(readdirSync(cache).filter((name) => name.startsWith('work-'))).toEqual([]);
  });

  it('is downloaded again if the cached copy is corrupt', async () => {
    const cache = scratch();
    const { url, asked: requests } = await serve((_, response) => response.end(BYTES));
    const { archive } = (await obtain(url, cache)).bundle;
    writeFileSync(archive, 'damaged');
    const again = await obtain(url, cache);
    expect(again.said[0]).toContain(`Ignoring cached archive ${archive}: The archive was rejected`);
    expect(readFileSync(archive).equals(BYTES)).toBe(true);
    expect(requests).toHaveLength(2);
  });

  it('is not cached if the archive is rejected, and is named in the error', async () => {
    const cache = scratch();
    const { url } = await serve((_, response) => response.end('not an archive'));
    const { code, where } = await failure(obtain(`${url}/kafka.tgz`, cache));
    expect({ code, where }).toEqual({ code: 'BUNDLE_REFUSED', where: { file: `${url}/kafka.tgz` } });
    const other = await failure(obtain(`${url}/kafka.tgz`, cache, { sha256: '0'.repeat(64) }));
    expect(other.message).toContain(`the inventory specifies ${'0'.repeat(64)}`);
    expect(readdirSync(cache)).toEqual([]);
  });

  it('is verified against the published checksum if it names an official archive', async () => {
    const { url } = await serve((_, response) => response.end(BYTES));
    const official = `${url}/dist/${TOP}.tgz?mirror=near`;
    const digest = createHash('sha256').update(BYTES).digest('hex');
    const published = { [`${TOP}.tgz`]: digest };
    expect((await obtain(official, scratch(), { published })).bundle).toMatchObject({ sha256: digest, official: true });
    // The checksum identifies an official archive under any name. An archive without a published checksum is accepted unverified.
    expect((await obtain(`${url}/kafka.tgz`, scratch(), { published })).bundle.official).toBe(true);
    expect((await obtain(official, scratch(), { published: {} })).bundle.official).toBe(false);

    const cache = scratch();
    const { code, message, where } = await failure(obtain(official, cache, { published: { [`${TOP}.tgz`]: 'f'.repeat(64) } }));
    expect({ code, message, where }).toEqual({
      code: 'BUNDLE_REFUSED',
      message: `The archive was rejected: its SHA-256 is ${digest}, but the official archive ${TOP}.tgz has ${'f'.repeat(64)}`,
      where: { file: `${url}/dist/${TOP}.tgz` },
    });
    expect(readdirSync(cache)).toEqual([]);
    // The checksum in the inventory takes precedence, because a user may have a custom archive with the official name.
    const own = await obtain(official, scratch(), { published: { [`${TOP}.tgz`]: 'f'.repeat(64) }, sha256: digest });
    expect(own.bundle.official).toBe(false);
  });

  it('fails with the HTTP or network error', async () => {
    const { url } = await serve((_, response) => response.writeHead(404).end());
    expect((await failure(obtain(url, scratch()))).message).toContain('the server returned 404 Not Found');
    const cut = await serve((_, response) => {
      response.writeHead(200, { 'content-length': '1000' });
      response.write('x', () => response.destroy());
    });
    const { code, todo } = await failure(obtain(cut.url, scratch()));
    expect({ code, advice: todo[1] }).toEqual({
      code: 'BUNDLE_MISSING',
      advice: expect.stringContaining('set kafka.bundle to its path') as string,
    });
    expect((await failure(obtain('http://127.0.0.1:1024/x', scratch()))).message).toContain('ECONNREFUSED');
  });

  it('is downloaded again from its start if the connection is cut', async () => {
    const { url, asked: requests } = await serve((_, response) => {
      response.writeHead(200, { 'content-length': BYTES.length });
      if (requests.length < 3) response.write(BYTES.subarray(0, 50), () => response.destroy());
      else response.end(BYTES);
    });
    expect(readFileSync((await obtain(url, scratch())).bundle.archive).equals(BYTES)).toBe(true);
  });

  it('goes through the proxy, unless NO_PROXY names its host', async () => {
    const [proxy, server] = [await serve((_, response) => response.end(BYTES)), await serve((_, response) => response.end(BYTES))];
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('http_proxy', proxy.url);
    for (const exceptions of ['other.example', '127.0.0.1']) {
      vi.stubEnv('no_proxy', exceptions);
      await obtain(`${server.url}/${exceptions}`, scratch());
    }
    expect([proxy.asked, server.asked]).toEqual([[`${server.url}/other.example`], ['/127.0.0.1']]);
  });

  it('takes a proxy without a scheme, and names an invalid variable without its value', async () => {
    const proxy = await serve((_, response) => response.end(BYTES));
    vi.stubEnv('no_proxy', '');
    vi.stubEnv('http_proxy', 'http://me:hush@127.0.0.1:port');
    const { message } = await failure(obtain('http://127.0.0.1:1024/kafka.tgz', scratch()));
    expect(message).toBe('Could not download the archive: http_proxy is not a URL such as http://HOST:PORT');
    vi.stubEnv('http_proxy', new URL(proxy.url).host);
    await obtain('http://127.0.0.1:1024/kafka.tgz', scratch());
    expect(proxy.asked).toEqual(['http://127.0.0.1:1024/kafka.tgz']);
  });

  it('fails with the status of a proxy that refuses the tunnel', async () => {
    vi.stubEnv('no_proxy', '');
    vi.stubEnv('https_proxy', (await serve((_, response) => response.end(), 'HTTP/1.1 407 Proxy Authentication Required\r\n\r\n')).url);
    expect((await failure(obtain('https://127.0.0.1:1024/kafka.tgz', scratch()))).message).toMatch(/Proxy.*407/);
  });

  it('follows a redirect to another host through the proxy', async () => {
    const hosts: unknown[] = [];
    const proxy = await serve(({ headers }, response) => {
      if (hosts.push(headers.host) === 1) response.writeHead(302, { location: 'http://127.0.0.2:1024/b' }).end();
      else if (hosts.length === 2) response.writeHead(302, { location: 'c' }).end();
      else response.end(BYTES);
    });
    vi.stubEnv('no_proxy', '');
    vi.stubEnv('http_proxy', proxy.url);
    await obtain('http://127.0.0.1:1024/a', scratch());
    expect(proxy.asked).toEqual(['http://127.0.0.1:1024/a', 'http://127.0.0.2:1024/b', 'http://127.0.0.2:1024/c']);
    expect(hosts).toEqual(['127.0.0.1:1024', '127.0.0.2:1024', '127.0.0.2:1024']);
  });

  it('times out if the proxy never opens the tunnel', async () => {
    vi.stubEnv('no_proxy', '');
    vi.stubEnv('https_proxy', (await serve((_, response) => response.end())).url);
    const options = { progress: () => undefined, key: 'kafka.bundle', idleTimeoutMs: 400 };
    const { message } = await failure(download(new URL('https://127.0.0.1:1024/a'), join(scratch(), 'a'), options));
    expect(message).toContain('no data for 0.4 s');
  });

  it('follows redirects, and keeps the bytes of an archive with Content-Encoding: gzip', async () => {
    const mirror = await serve((_, response) => response.writeHead(200, { 'content-encoding': 'gzip' }).end(BYTES));
    const { url } = await serve((_, response) => response.writeHead(302, { location: `${mirror.url}/near?key=1` }).end('moved'));
    expect(readFileSync((await obtain(url, scratch())).bundle.archive).equals(BYTES)).toBe(true);
    expect(mirror.asked).toEqual(['/near?key=1']);
  });

  it.each([{}, { sha256: '0'.repeat(64) }])('is rejected if a captive portal responds with an HTML page (%j)', async (checksum) => {
    const { url } = await serve((_, response) => response.end('<!doctype html><title>Sign in</title>'));
    const { message, todo } = await failure(obtain(`${url}/kafka.tgz`, scratch(), checksum));
    expect(message).toContain('it is an HTML page, not an archive; a captive portal or proxy responded instead of the server');
    expect(todo.join()).toContain('Sign in to the network');
  });

  it('times out if the download stalls, but not if it is only slow', async () => {
    const { url } = await serve((request, response) => {
      response.write('0');
      const drip = setInterval(() => response.write('1'), 100);
      setTimeout(() => {
        clearInterval(drip);
        if (request.url === '/slow') response.end();
      }, 900);
    });
    const options = { progress: () => undefined, key: 'kafka.bundle', idleTimeoutMs: 400 };
    const dir = scratch();
    await download(new URL(`${url}/slow`), join(dir, 'slow'), options).catch(() => expect.unreachable());
    const { message } = await failure(download(new URL(`${url}/stuck`), join(dir, 'stuck'), options));
    expect(message).toMatch(/no data for 0.4 s after receiving [1-9]\d* bytes/);
  });

  it('is not requested offline or if it contains credentials', async () => {
    const { url, asked: requests } = await serve((_, response) => response.end(BYTES));
    expect((await failure(obtain(url, scratch(), { offline: true }))).message).toContain('--offline prevents downloading it');
    const { code, message, where } = await failure(obtain(url.replace('//', '//me:hush@'), scratch()));
    expect(code).toBe('INVENTORY_INVALID');
    expect(message + JSON.stringify(where)).not.toContain('hush');
    expect(requests).toEqual([]);
  });

  it('can be interrupted', async () => {
    const { url } = await serve((_, response) => response.write('x'));
    const abort = new AbortController();
    setTimeout(() => abort.abort(), 200);
    const software = { ...EXPECTED, bundle: url };
    const options = { offline: false, cacheDir: scratch(), progress: () => undefined, signal: abort.signal };
    expect((await failure(obtainBundle(kafkaProduct, software, options))).code).toBe('INTERRUPTED');
  });
});
