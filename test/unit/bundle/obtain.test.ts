// Obtaining the Kafka bundle from a local path or by assembling it with Maven.
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { extract } from 'tar';
import { describe, expect, it } from 'vitest';
import { assembleBundle, assembledBundleIdentity } from '../../../src/bundle/assembly.js';
import { inspectArchive } from '../../../src/bundle/archive/inspection.js';
import { cacheDirectory } from '../../../src/bundle/cache.js';
import { readBundleLockFile, type BundleLockFile } from '../../../src/bundle/lock.js';
import { obtainBundle } from '../../../src/bundle/obtain.js';
import { kafkaProduct } from '../../../src/bundle/products/kafka.js';
import { archiveOf, BYTES, EXPECTED, GOOD, scratch, TOP } from './archives.js';
import { failure, fakeMaven, obtain } from './obtain-helpers.js';

const SHARED_CACHE = cacheDirectory(process.env);

async function lock(): Promise<BundleLockFile> {
  const found = await readBundleLockFile(kafkaProduct, EXPECTED);
  if (found === undefined) throw new Error('no lock file');
  return found;
}

describe('a path', () => {
  it('is inspected once and cached until the file changes', async () => {
    const [cache, archive] = [scratch(), archiveOf(GOOD)];
    utimesSync(archive, 1, 1);
    const first = await obtain(archive, cache);
    expect(first.bundle).toMatchObject({ name: 'kafka', version: '0.8.2.1', directory: TOP, archive, source: archive });
    // The inspection of a file that changed within the last two seconds is not cached.
    expect(existsSync(join(cache, 'inspections'))).toBe(false);
    await new Promise((resolve) => setTimeout(resolve, 2_100));
    await obtain(archive, cache);
    const [record = ''] = readdirSync(join(cache, 'inspections'));
    const file = join(cache, 'inspections', record);
    const cached = JSON.parse(readFileSync(file, 'utf8')) as { inspection: { digest: string } };
    expect(cached.inspection.digest).toBe(first.bundle.digest);
    writeFileSync(file, JSON.stringify({ ...cached, inspection: { ...cached.inspection, digest: 'remembered' } }));
    expect((await obtain(archive, cache)).bundle.digest).toBe('remembered');
    await expect(obtain(archive, cache, { version: '0.8.2.2' })).rejects.toMatchObject({ code: 'BUNDLE_REFUSED' });
    await expect(obtain(archive, cache, { sha256: '0'.repeat(64) })).rejects.toMatchObject({ code: 'BUNDLE_REFUSED' });
    // Size and mtime stay the same, so only the ctime reveals the change.
    const bytes = readFileSync(archive);
    bytes.writeUInt8(bytes.readUInt8(40) ^ 1, 40);
    writeFileSync(archive, bytes);
    utimesSync(archive, 1, 1);
    await expect(obtain(archive, cache)).rejects.toMatchObject({ code: 'BUNDLE_REFUSED' });
  });

  it('works with a cache that cannot be written', async () => {
    const cache = join(scratch(), 'file');
    writeFileSync(cache, '');
    expect((await obtain(archiveOf(GOOD), cache)).bundle.directory).toBe(TOP);
  });

  it('may be a file URL, and may be used offline', async () => {
    const archive = archiveOf(GOOD);
    expect((await obtain(pathToFileURL(archive).href, scratch(), { offline: true })).bundle.archive).toBe(archive);
  });

  it.each([
    ['/nowhere/kafka.tgz', 'no such file'],
    ['/', 'not a regular file'],
    ['file://elsewhere/kafka.tgz', 'is not a local file URL'],
    ['ftp://127.0.0.1/kafka.tgz', 'ftp: is not supported'],
    ['http://', 'is not a valid URL'],
  ])('fails with a remedy for %s', async (bundle, why) => {
    const { code, message, todo } = await failure(obtain(bundle, scratch()));
    expect(code).toBe('BUNDLE_MISSING');
    expect(message).toContain(why);
    expect(todo.length).toBeGreaterThan(0);
  });
});

describe('auto', () => {
  it('assembles a reproducible bundle from the lock file and the bundled scripts', async () => {
    const { bundle } = await obtain('auto', SHARED_CACHE);
    expect(bundle).toMatchObject({ ...assembledBundleIdentity(kafkaProduct, await lock()), source: 'maven', oldLibraries: [] });
    const dir = scratch();
    await extract({ file: bundle.archive, cwd: dir });
    const libs = join(dir, TOP, 'libs');
    await assembleBundle(kafkaProduct, await lock(), libs, join(dir, 'one.tgz'));
    for (const jar of readdirSync(libs)) chmodSync(join(libs, jar), 0o600);
    utimesSync(libs, 1, 1);
    await assembleBundle(kafkaProduct, await lock(), libs, join(dir, 'two.tgz'));
    expect(readFileSync(join(dir, 'one.tgz')).equals(readFileSync(join(dir, 'two.tgz')))).toBe(true);
    expect((await inspectArchive(kafkaProduct, join(dir, 'one.tgz'), EXPECTED)).digest).toBe(bundle.digest);
  }, 900_000);

  it('reassembles a cached bundle that is corrupt or has the wrong digest', async () => {
    const { bundle } = await obtain('auto', SHARED_CACHE);
    const cache = scratch();
    const copy = join(cache, bundle.archive.slice(SHARED_CACHE.length));
    const dir = scratch();
    await extract({ file: bundle.archive, cwd: dir });
    fakeMaven(`cp '${join(dir, TOP, 'libs')}'/*.jar .`);
    // The shared cache may hold the compressed archive of an earlier release.
    const { bundle: fresh } = await obtain('auto', scratch());
    expect(fresh.digest).toBe(bundle.digest);
    for (const [bad, why] of [
      [Buffer.from('damaged'), 'The archive was rejected'],
      [BYTES, 'its content does not match the expected digest'],
    ] as const) {
      writeFileSync(copy, bad);
      const offline = await failure(obtain('auto', cache, { offline: true }));
      expect(offline.message).toContain('--offline');
      const { said, bundle: made } = await obtain('auto', cache);
      expect(said).toEqual([
        expect.stringContaining(why),
        expect.stringContaining('Assembling kafka_2.10-0.8.2.1 from 12 Maven Central jars'),
      ]);
      expect(made).toEqual({ ...fresh, archive: copy });
    }
  }, 900_000);

  it('supports two concurrent runs', async () => {
    const { bundle } = await obtain('auto', SHARED_CACHE);
    const dir = scratch();
    await extract({ file: bundle.archive, cwd: dir });
    fakeMaven(`cp '${join(dir, TOP, 'libs')}'/*.jar .`);
    const cache = scratch();
    const made = await Promise.all([obtain('auto', cache), obtain('auto', cache)]);
    for (const one of made) expect(one.bundle).toMatchObject({ digest: bundle.digest, sha256: made[0].bundle.sha256 });
    expect(readdirSync(cache)).toEqual([bundle.archive.slice(SHARED_CACHE.length + 1)]);
  }, 900_000);

  it('rejects a jar that does not match the lock file', async () => {
    const cache = scratch();
    const names = (await lock()).jars.map(({ file }) => file);
    fakeMaven(`for jar in ${names.join(' ')}; do echo evil > "$jar"; done`);
    const { code, message } = await failure(obtain('auto', cache));
    expect(code).toBe('BUNDLE_REFUSED');
    expect(message).toContain('scala-library-2.10.4.jar has SHA-256');
    expect(readdirSync(cache)).toEqual([]);
  });

  it.each([
    [undefined, "Maven (mvn) is required to fetch the bundle's jars but is not installed", 'apt-get install maven'],
    ['echo "[ERROR] Could not transfer from http://me:hush@mirror/: refused"; exit 1', 'refused', 'settings.xml'],
    ['echo the JAVA_HOME variable is wrong >&2; exit 1', 'the JAVA_HOME variable is wrong', 'settings.xml'],
    ['exit 0', 'Could not read the file', 'kafka.bundle'],
    ['echo "[ERROR] No compiler is provided in this environment. Perhaps"; exit 1', 'Maven needs a JDK', 'JAVA_HOME'],
  ])('reports why Maven failed: %s', async (script, why, advice) => {
    fakeMaven(script);
    const { code, message, todo } = await failure(obtain('auto', scratch()));
    expect(code).toBe('BUNDLE_MISSING');
    expect(message).toContain(why);
    expect(message).not.toContain('hush');
    expect(todo.join('\n')).toContain(advice);
  });

  it('can be interrupted while Maven runs', async () => {
    fakeMaven('exec sleep 60');
    const options = { offline: false, cacheDir: scratch(), progress: () => undefined, signal: AbortSignal.timeout(300) };
    expect((await failure(obtainBundle(kafkaProduct, { ...EXPECTED, bundle: 'auto' }, options))).code).toBe('INTERRUPTED');
  });

  it('lists the supported versions if another is requested', async () => {
    const { code, message } = await failure(obtain('auto', scratch(), { version: '0.8.2.2' }));
    expect({ code, message }).toEqual({
      code: 'BUNDLE_MISSING',
      message:
        'kafka.bundle: auto cannot assemble kafka_2.10-0.8.2.2; it supports only kafka_2.10-0.8.2.1, kafka_2.13-4.2.2, kafka_2.13-4.3.2, kafka_2.13-4.4.0',
    });
  });

  it('deletes old work directories of killed runs, but not recent ones', async () => {
    const cache = scratch();
    for (const name of ['work-old', 'work-new']) mkdirSync(join(cache, name));
    utimesSync(join(cache, 'work-old'), 1, 1);
    fakeMaven('exit 1');
    await failure(obtain('auto', cache));
    expect(readdirSync(cache)).toEqual(['work-new']);
  });
});
