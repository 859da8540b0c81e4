// The executors, on real directories in every supported shell.
// @module-tag linux
import { chmodSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, describe, expect, test } from 'vitest';
import type { ExecutorResult, ExecutorContext } from '../../../src/apply/executors/executor.js';
import { hostActionExecutors } from '../../../src/apply/executors/executors.js';
import { writeFiles } from '../../../src/apply/executors/script-results.js';
import { BASE_DIR_ENTRY_PATTERN } from '../../../src/service-files/paths.js';
import type { AppError } from '../../../src/errors/app-error.js';
import { gatherFacts } from '../../../src/hosts/facts/gather.js';
import { bundle, dir, file, identity, record, remove } from '../../support/fixtures/actions.js';
import { testBundle } from '../../support/fakes/test-bundle.js';
import { SHELLS, TestHost } from '../../support/fakes/test-shells.js';
import { treeOf } from '../../support/fixtures/tree.js';

const LONG = 180_000;
const hosts: TestHost[] = [];

afterEach(() => {
  for (const host of hosts.splice(0)) host.remove();
});

const CHANGED: ExecutorResult = { result: 'changed' };
const OK: ExecutorResult = { result: 'ok' };
const NOT_RUN: ExecutorResult = { result: 'not-run' };
const errorOf = (done: ExecutorResult | undefined): Partial<AppError> => (done?.result === 'failed' ? done.error : {});

describe.each(SHELLS)('%s', (shell) => {
  function host(): TestHost {
    const made = new TestHost(shell);
    hosts.push(made);
    return made;
  }

  const contextOf = (at: TestHost, more: Partial<ExecutorContext> = {}): ExecutorContext => ({
    session: at.session(),
    base: at.base,
    bundles: {},
    ...more,
  });

  test('directories: creates parents, fixes the mode and is idempotent', { timeout: LONG }, async () => {
    const at = host();
    const actions = [dir(join(at.home, "it's $(new)", 'deep'), 0o700), dir(join(at.home, 'there'), 0o755)];
    mkdirSync(join(at.home, 'there'));
    chmodSync(join(at.home, 'there'), 0o777);
    expect(await hostActionExecutors.dir.run(actions, contextOf(at))).toEqual([CHANGED, CHANGED]);
    expect(treeOf(at.home)).toEqual({ "it's $(new)/": '755', "it's $(new)/deep/": '700', 'there/': '755' });
    expect(await hostActionExecutors.dir.run(actions, contextOf(at))).toEqual([OK, OK]);
  });

  test('directories: reports a file in the way and skips the remaining actions', { timeout: LONG }, async () => {
    const at = host();
    const blocker = join(at.home, 'wall');
    writeFileSync(blocker, '');
    const done = await hostActionExecutors.dir.run([dir(join(at.home, 'a')), dir(blocker), dir(join(at.home, 'b'))], contextOf(at));
    expect(done.map(({ result }) => result)).toEqual(['changed', 'failed', 'not-run']);
    expect(errorOf(done[1])).toMatchObject({
      code: 'COMMAND_FAILED',
      message: expect.stringContaining(`${blocker} exists but is not a directory`) as string,
    });
    const below = await hostActionExecutors.dir.run([dir(join(blocker, 'below'))], contextOf(at));
    expect(errorOf(below[0]).message).toContain('wall');
  });

  test('files: writes, replaces, fixes the mode and is idempotent', { timeout: LONG }, async () => {
    const at = host();
    const texts = { 'a b': "it's\n$HOME `x` \\n\0\u00e9\n", empty: '', large: 'x'.repeat(200_000) };
    const actions = Object.entries(texts).map(([name, text]) => file(join(at.home, name), text, name === 'empty' ? 0o755 : 0o640));
    writeFileSync(join(at.home, 'a b'), 'old');
    writeFileSync(join(at.home, 'large'), texts.large);
    chmodSync(join(at.home, 'large'), 0o600);
    expect(await hostActionExecutors.file.run(actions, contextOf(at))).toEqual([CHANGED, CHANGED, CHANGED]);
    expect(treeOf(at.home)).toEqual({ 'a b': `640 ${texts['a b']}`, empty: '755 ', large: `640 ${texts.large}` });
    expect(await hostActionExecutors.file.run(actions, contextOf(at))).toEqual([OK, OK, OK]);
  });

  test('files: reports a directory in the way or a missing parent', { timeout: LONG }, async () => {
    const at = host();
    mkdirSync(join(at.home, 'folder'));
    const [done] = await hostActionExecutors.file.run([file(join(at.home, 'folder'), 'x')], contextOf(at));
    expect(errorOf(done)).toMatchObject({ code: 'COMMAND_FAILED', message: expect.stringContaining('folder is a directory') as string });
    const [missing] = await hostActionExecutors.file.run([file(join(at.home, 'none', 'x'), 'x')], contextOf(at));
    expect(errorOf(missing).message).toContain(`directory ${at.home}/none does not exist`);
  });

  test('files: writes those before a failure, and leaves nothing of the others', { timeout: LONG }, async () => {
    const at = host();
    writeFileSync(join(at.home, 'same'), 'same', { mode: 0o600 });
    const actions = ['back\\slash', 'same', 'new\nline', 'none/x', 'later'].map((name) => file(join(at.home, name), name, 0o600));
    const done = await hostActionExecutors.file.run(actions, contextOf(at));
    expect(done.map(({ result }) => result)).toEqual(['changed', 'ok', 'changed', 'failed', 'not-run']);
    expect(treeOf(at.home)).toEqual({ 'back\\slash': '600 back\\slash', same: '600 same', 'new\nline': '600 new\nline' });
  });

  test('files: keeps every byte', { timeout: LONG }, async () => {
    const at = host();
    const tricky = fc.constantFrom(...Buffer.from('\\\0c07%n\n'));
    const texts = await fc.sample(fc.array(fc.oneof(tricky, fc.nat(255)), { size: 'medium' }), { seed: 1, numRuns: 40 });
    const files = texts.map((bytes, i) => ({ path: join(at.home, String(i)), mode: '600', text: Buffer.from(bytes) }));
    expect(await writeFiles(contextOf(at), files)).toEqual(CHANGED);
    for (const { path, text } of files) expect(readFileSync(path)).toEqual(text);
  });

  test('files: replaces a symlink, not its target', { timeout: LONG }, async () => {
    const at = host();
    writeFileSync(join(at.home, 'precious'), 'precious');
    symlinkSync('precious', join(at.home, 'link'));
    await hostActionExecutors.file.run([file(join(at.home, 'link'), 'new')], contextOf(at));
    expect(treeOf(at.home)).toEqual({ precious: '644 precious', link: '644 new' });
  });

  test('files: removes temporary files of dead processes but not of live ones', { timeout: LONG }, async () => {
    const at = host();
    const stat = readFileSync('/proc/self/stat', 'utf8');
    const own = `${process.pid}-${stat.slice(stat.lastIndexOf(') ') + 2).split(' ')[19] ?? ''}`;
    for (const owner of ['1-999', own]) writeFileSync(join(at.home, `.x.fams-put.${owner}`), '');
    expect(await hostActionExecutors.file.run([file(join(at.home, 'x'), 'x')], contextOf(at))).toEqual([CHANGED]);
    expect(readdirSync(at.home).toSorted()).toEqual([`.x.fams-put.${own}`, 'x']);
  });

  test('identities: writes once, accepts the same identity and refuses to overwrite another', { timeout: LONG }, async () => {
    const at = host();
    const path = join(at.home, 'fams-ops.json');
    expect(await hostActionExecutors.identity.run([identity(path, record(1))], contextOf(at))).toEqual([CHANGED]);
    const text = readFileSync(path, 'utf8');
    expect(JSON.parse(text)).toEqual(record(1));
    expect(await hostActionExecutors.identity.run([identity(path, record(1))], contextOf(at))).toEqual([OK]);
    writeFileSync(path, ` ${JSON.stringify({ id: 1, component: 'kafka', cluster: 'test', schemaVersion: 1, extra: true }, null, 2)}`);
    expect(await hostActionExecutors.identity.run([identity(path, record(1))], contextOf(at))).toEqual([OK]);
    for (const other of ['', 'x', 'null', '{"schemaVersion":1,"cluster":"other","component":"kafka","id":1}']) {
      writeFileSync(path, other);
      const [done, after] = await hostActionExecutors.identity.run(
        [identity(path, record(1)), identity(`${path}2`, record(1))],
        contextOf(at),
      );
      expect(errorOf(done)).toMatchObject({ code: 'IDENTITY_REFUSED', exitCode: 5, where: { host: 'h1', file: path } });
      expect(after).toEqual(NOT_RUN);
      expect(readFileSync(path, 'utf8')).toBe(other);
    }
    expect(readdirSync(at.home)).toEqual(['fams-ops.json']);
  });

  test('bundles: uploads, unpacks and records a bundle, and is idempotent', { timeout: LONG }, async () => {
    const at = host();
    const { use, bundles } = testBundle(at, 'one');
    const sent: number[] = [];
    const context = contextOf(at, { bundles, onBytes: (_what, bytes) => sent.push(bytes) });
    expect(await hostActionExecutors.bundle.run([bundle(use)], context)).toEqual([CHANGED]);
    expect(sent.at(-1)).toBe(bundles['kafka']?.bytes);
    expect(await factsOf(at, use.dir, use.record)).toEqual({ kind: 'ours', digest: use.bundle.digest, intact: true });
    expect(Object.entries(treeOf(use.dir)).map(([name, what]) => `${name} ${what.slice(0, 3)}`)).toEqual([
      'bin/ 755',
      'bin/kafka-topics.sh 755',
      'libs/ 755',
      'libs/a b.jar 644',
      'libs/empty/ 755',
    ]);
    expect(readFileSync(use.digestFile, 'utf8')).toBe(`${use.bundle.digest}\n`);
    expect(readdirSync(join(at.base, 'bundles')).toSorted()).toEqual(['kafka.digest', 'kafka.manifest', 'kafka.record']);
    expect(readdirSync(at.home).toSorted()).toEqual(['.fams-ops', use.bundle.directory]);
    sent.length = 0;
    expect(await hostActionExecutors.bundle.run([bundle(use)], context)).toEqual([OK]);
    expect(sent).toEqual([]);
  });

  test('bundles: repairs a different build, a changed file and a missing digest file', { timeout: LONG }, async () => {
    const at = host();
    const one = testBundle(at, 'one');
    const two = testBundle(at, 'two');
    await hostActionExecutors.bundle.run([bundle(one.use)], contextOf(at, { bundles: one.bundles }));
    mkdirSync(join(one.use.dir, 'logs'));
    writeFileSync(join(one.use.dir, 'logs', 'server.log'), 'logged by a tool');
    expect(await hostActionExecutors.bundle.run([bundle(two.use)], contextOf(at, { bundles: two.bundles }))).toEqual([CHANGED]);
    const expected = { kind: 'ours', digest: two.use.bundle.digest, intact: true };
    expect(await factsOf(at, two.use.dir, two.use.record)).toEqual(expected);
    // Log files of the tools are not part of the bundle and are kept.
    expect(readFileSync(join(two.use.dir, 'logs', 'server.log'), 'utf8')).toBe('logged by a tool');
    const jar = join(two.use.dir, 'libs', 'a b.jar');
    utimesSync(jar, 1, 1);
    expect(await hostActionExecutors.bundle.run([bundle(two.use)], contextOf(at, { bundles: two.bundles }))).toEqual([CHANGED]);
    expect(await factsOf(at, two.use.dir, two.use.record)).toEqual(expected);
    rmSync(two.use.digestFile);
    // Restoring the digest file needs no upload.
    const broken = { kafka: { archive: '/nowhere', sha256: 'x', bytes: 1 } };
    expect(await hostActionExecutors.bundle.run([bundle(two.use)], contextOf(at, { bundles: broken }))).toEqual([CHANGED]);
    expect(await factsOf(at, two.use.dir, two.use.record)).toEqual(expected);
  });

  test('bundles: keeps the old installation if the archive is wrong or the upload is corrupt', { timeout: LONG }, async () => {
    const at = host();
    const { use, bundles } = testBundle(at, 'one');
    await hostActionExecutors.bundle.run([bundle(use)], contextOf(at, { bundles }));
    const before = treeOf(use.dir);
    const wrong = { ...use, bundle: { ...use.bundle, digest: 'd'.repeat(64), directory: 'kafka_other' } };
    const [done] = await hostActionExecutors.bundle.run([bundle(wrong)], contextOf(at, { bundles }));
    expect(errorOf(done)).toMatchObject({
      code: 'COMMAND_FAILED',
      message: expect.stringContaining('does not contain the directory kafka_other') as string,
    });
    const refused = { kafka: { ...bundles['kafka'], sha256: 'e'.repeat(64) } } as typeof bundles;
    const [upload] = await hostActionExecutors.bundle.run(
      [bundle({ ...use, bundle: { ...use.bundle, digest: 'f'.repeat(64) } })],
      contextOf(at, { bundles: refused }),
    );
    expect(errorOf(upload)).toMatchObject({ code: 'UPLOAD_FAILED' });
    expect(treeOf(use.dir)).toEqual(before);
  });

  async function factsOf(at: TestHost, path: string, recordFile: string): Promise<unknown> {
    const nothing = { javaHome: null, files: [], dirs: [], dataDirs: [], services: [], names: [] };
    const request = { ...nothing, home: at.home, base: at.base, bundles: [{ dir: path, record: recordFile }] };
    return (await gatherFacts(at.session(), request, { deadlineMs: LONG, signal: new AbortController().signal })).bundles[path];
  }

  test('remove: deletes the @reboot lines of the cluster from the crontab', { timeout: LONG }, async (context) => {
    context.skip(shell === 'busybox', 'the busybox shell would use its built-in crontab instead of the fake');
    const at = host();
    const table = join(at.dir, 'table');
    const fake = `#!/bin/sh\ncase $1 in -l) cat '${table}' ;; -) cat >'${table}.new'; mv '${table}.new' '${table}' ;; esac\n`;
    writeFileSync(join(at.fakes, 'crontab'), fake, { mode: 0o755 });
    const line = (path: string): string => `@reboot sh '${path}/bin/service.sh' boot '${path}' kafka # fams-ops test kafka\n`;
    writeFileSync(table, `# mine\n${line(at.base)}${line(`${at.base}2`)}${line('/home/x')}`);
    mkdirSync(at.base, { recursive: true });
    await hostActionExecutors.remove.run([remove(at.base, { of: 'base', names: BASE_DIR_ENTRY_PATTERN })], contextOf(at));
    expect(readFileSync(table, 'utf8')).toBe(`# mine\n${line(`${at.base}2`)}${line('/home/x')}`);
  });

  test('a lost connection fails the current action and skips the rest', { timeout: LONG }, async () => {
    const at = host();
    const session = at.session();
    session.close();
    const done = await hostActionExecutors.dir.run([dir(join(at.home, 'a')), dir(join(at.home, 'b'))], contextOf(at, { session }));
    expect(errorOf(done[0])).toMatchObject({ code: 'HOST_LOST' });
    expect(done[1]).toEqual(NOT_RUN);
  });
});
