import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { obtainPlugin } from '../../../src/features/connect/live/software/plugin.js';

describe('a plugin', { tags: ['python3'] }, () => {
  const dir = mkdtempSync(join(tmpdir(), 'fams-ops-plugins-'));
  const zip = (archive: string, ...entries: readonly string[]): unknown =>
    execFileSync('python3', ['-m', 'zipfile', '-c', archive, ...entries], { cwd: dir });
  const obtain = (name: string, sha256: string | null = null, offline = true): ReturnType<typeof obtainPlugin> =>
    obtainPlugin(
      {
        name: 'example',
        sources: [name.startsWith('http:') ? { kind: 'url', location: name, sha256 } : { kind: 'path', location: join(dir, name), sha256 }],
        position: { line: 7, column: 5 },
      },
      { name: 'plugin-example', version: '1', directory: 'plugin-example' },
      join(dir, 'fams.yaml'),
      { cacheDir: join(dir, 'cache'), offline, progress: () => undefined, signal: new AbortController().signal },
    );

  beforeAll(() => {
    for (const folder of ['META-INF/services', 'example/lib']) mkdirSync(join(dir, folder), { recursive: true });
    writeFileSync(join(dir, 'META-INF/services/org.apache.kafka.connect.sink.SinkConnector'), '# licence\r\nexample.Sink\r\n');
    writeFileSync(join(dir, 'page.zip'), '<!doctype html><html></html>');
    zip('example/lib/example.jar', 'META-INF');
    zip('example.zip', 'example');
    zip('documents.zip', 'page.zip');
    execFileSync('tar', ['-czf', 'example.tar.gz', 'example'], { cwd: dir });
  });
  afterAll(() => {
    rmSync(dir, { recursive: true });
  });

  it('is the same software as a jar, a directory, a zip and a tar file, so that changing between them restarts nothing', async () => {
    const bundles = await Promise.all(['example/lib/example.jar', 'example', 'example.zip', 'example.tar.gz'].map((name) => obtain(name)));
    expect(bundles.map(({ classes }) => classes)).toEqual(bundles.map(() => ['example.Sink']));
    expect(new Set(bundles.map(({ digest }) => digest)).size).toBe(1);
  });

  it('is downloaded from a URL only with the right checksum, and then needs no network', async () => {
    const archive = readFileSync(join(dir, 'example.zip'));
    const sha256 = createHash('sha256').update(archive).digest('hex');
    const server = createServer((_request, response) => response.end(archive)).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/example.zip?token=secret`;
    try {
      await expect(obtain(url, sha256)).rejects.toMatchObject({ code: 'BUNDLE_MISSING' });
      await expect(obtain(url, 'f'.repeat(64), false)).rejects.toMatchObject({ code: 'BUNDLE_REFUSED' });
      expect((await obtain(url, sha256, false)).digest).toBe((await obtain('example.zip')).digest);
    } finally {
      server.close();
    }
    expect((await obtain(url, sha256)).source).toBe(url.replace('?token=secret', ''));
  });

  it.each([
    ['example.zip', 'f'.repeat(64), 'BUNDLE_REFUSED', /SHA-256|checksum/],
    ['documents.zip', null, 'BUNDLE_REFUSED', /was rejected/],
    ['page.zip', null, 'BUNDLE_REFUSED', /HTML/],
    ['missing.zip', null, 'BUNDLE_MISSING', /Cannot read/],
  ])('is refused: %s with the checksum %s', async (name, sha256, code, message) => {
    await expect(obtain(name, sha256)).rejects.toMatchObject({ code });
    await expect(obtain(name, sha256)).rejects.toThrow(message);
  });
});
