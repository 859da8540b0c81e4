// The doctor command on a new machine, on a ready one and on a misconfigured one.
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { expectDocumented } from './documented.js';
import { CliSandbox, parseDocument, type JsonDocument } from './cli-process.js';

interface Finding {
  readonly id: string;
  readonly status: string;
  readonly message: string;
  readonly fix: string;
}

let sandbox: CliSandbox;
beforeEach(() => {
  sandbox = new CliSandbox();
});
afterEach(() => {
  sandbox.remove();
});

async function doctor(env: NodeJS.ProcessEnv = {}): Promise<JsonDocument & { readonly about: (id: string) => Finding | undefined }> {
  const doc = parseDocument(await sandbox.start(['doctor', '--json'], env).ended);
  const checks = (doc.result?.['checks'] ?? []) as readonly Finding[];
  return { ...doc, about: (id) => checks.find((each) => each.id === id) };
}

/** Installs a fake `mvn` that runs this script. */
function fakeMaven(script: string): NodeJS.ProcessEnv {
  const bin = join(sandbox.dir, 'bin');
  mkdirSync(bin, { recursive: true });
  writeFileSync(join(bin, 'mvn'), `#!/bin/sh\n${script}\n`);
  chmodSync(join(bin, 'mvn'), 0o755);
  return { PATH: `${bin}:/bin` };
}

function generateKey(passphrase: string): void {
  mkdirSync(join(sandbox.dir, '.ssh'), { mode: 0o700, recursive: true });
  rmSync(join(sandbox.dir, '.ssh/id_ed25519'), { force: true });
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', passphrase, '-f', join(sandbox.dir, '.ssh/id_ed25519')]);
}

it('suggests init on a new machine, and check once there is an inventory', { tags: ['ssh-keygen'] }, async () => {
  const env = fakeMaven('echo "Apache Maven 3.9.9 (x)"');
  const fresh = await doctor(env);
  expectDocumented('doctor', fresh.result);
  expect(fresh.result).toMatchObject({ status: 'warn', next: 'fams-ops init ADDRESS...' });
  expect(fresh.about('login')).toMatchObject({ status: 'warn', fix: expect.stringContaining('ssh-copy-id fams@HOST') as string });
  expect(fresh.about('host-keys')).toBeUndefined();
  generateKey('');
  await sandbox.run('init', 'ann@10.0.0.1', 'ann@10.0.0.2');
  writeFileSync(join(sandbox.dir, '.ssh/known_hosts'), '10.0.0.1 ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIA==\n');
  const ready = await doctor(env);
  expect([ready.ok, ready.cluster, ready.result?.['next']]).toEqual([true, 'fams', 'fams-ops check']);
  expect(ready.about('login')?.message).toBe('as ann with ~/.ssh/id_ed25519');
  expect(ready.about('host-keys')?.message).toMatch(/^no host key yet for 10\.0\.0\.2\./);
});

it('reports a broken or missing Maven, and a proxy that Maven ignores', async () => {
  expect((await doctor(fakeMaven('exit 127'))).about('software')).toMatchObject({ status: 'crit' });
  expect((await doctor({ PATH: '/nowhere' })).about('software')?.message).toContain('requires Maven (mvn), which is not installed');
  const proxy = { ...fakeMaven('echo "Apache Maven 3.9.9"'), HTTPS_PROXY: 'http://proxy:3128' };
  expect((await doctor(proxy)).about('proxy')).toMatchObject({ status: 'warn' });
  mkdirSync(join(sandbox.dir, '.m2'));
  writeFileSync(join(sandbox.dir, '.m2/settings.xml'), '<settings><proxies><proxy><host>proxy</host></proxy></proxies></settings>');
  expect((await doctor(proxy)).about('proxy')).toMatchObject({ status: 'ok' });
});

it('needs no Maven for a URL, and reports a local archive that does not exist', async () => {
  const withBundle = (bundle: string): ReturnType<typeof doctor> => {
    const inventory = { cluster: 'fams', hosts: ['127.0.0.1'], streaming: false, kafka: { bundle, sha256: 'a'.repeat(64) } };
    mkdirSync(join(sandbox.dir, 'inventory'), { recursive: true });
    writeFileSync(join(sandbox.dir, 'inventory/fams.yaml'), JSON.stringify(inventory));
    return doctor({ PATH: '/nowhere', HTTPS_PROXY: 'http://127.0.0.1:1' });
  };
  const url = await withBundle('https://127.0.0.1:1/kafka.tgz');
  expect([url.about('software'), url.about('proxy')]).toMatchObject([{ status: 'ok' }, { status: 'ok' }]);
  const path = (await withBundle('absent.tgz')).about('software');
  expect(path?.status).toBe('crit');
  expect(path?.message).toContain('absent.tgz');
});

it('reports an encrypted key, an invalid inventory and an unwritable cache', { tags: ['ssh-keygen'] }, async () => {
  generateKey('secret');
  writeFileSync(join(sandbox.dir, 'cache'), '');
  mkdirSync(join(sandbox.dir, 'inventory'));
  writeFileSync(join(sandbox.dir, 'inventory/fams.yaml'), 'cluster: Fams\nhosts: [10.0.0.1]\n');
  const found = await doctor({ ...fakeMaven('echo "Apache Maven 3.9.9"'), XDG_CACHE_HOME: join(sandbox.dir, 'cache') });
  expect(found).toMatchObject({ ok: false, result: { status: 'crit' } });
  expect(found.about('login')).toMatchObject({ status: 'warn', fix: 'eval "$(ssh-agent)" && ssh-add ~/.ssh/id_ed25519' });
  expect(found.about('inventory')).toMatchObject({
    status: 'crit',
    message: expect.stringContaining('inventory/fams.yaml:1:10') as string,
  });
  expect(found.about('home')).toMatchObject({ status: 'crit' });
});
