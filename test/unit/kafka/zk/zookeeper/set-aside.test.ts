// Renaming transaction logs that a power loss left empty, in every supported shell.
// @module-tag linux
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readTemplate } from '../../../../../src/service-files/formats/templates.js';
import { SHELLS, TestHost } from '../../../../support/fakes/test-shells.js';

it.each(SHELLS)('renames only the empty transaction logs (%s)', async (shell) => {
  const host = new TestHost(shell);
  onTestFinished(() => host.remove());
  const dir = join(host.home, "zk's data", 'version-2');
  mkdirSync(dir, { recursive: true });
  const header = Buffer.concat([Buffer.from('ZKLG'), Buffer.alloc(12)]);
  const intact = {
    'log.1': header,
    'log.2a': Buffer.concat([header, Buffer.alloc(70_000), Buffer.from('x')]),
    'snapshot.0': Buffer.alloc(0),
  };
  const empty = { 'log.3': Buffer.alloc(0), 'log.f': Buffer.alloc(100_000), 'log.5': Buffer.from('ZKLG\0\0') };
  const unrelated = { 'log.old': Buffer.alloc(0), 'log.7.empty': Buffer.alloc(0) };
  for (const [name, bytes] of Object.entries({ ...intact, ...empty, ...unrelated })) writeFileSync(join(dir, name), bytes);
  mkdirSync(join(dir, 'log.9'));
  const run = () => host.session().run(readTemplate('zookeeper/set-aside.sh'), [join(host.home, "zk's data")], { deadlineMs: 20_000 });
  const first = await run();
  expect(first).toMatchObject({ kind: 'exit', code: 0, stderr: '' });
  expect(first.stdout.match(/holds no transaction/g)).toHaveLength(3);
  expect(first.stdout).toMatch(/log\.f holds no transaction \(100000 bytes\): renamed to log\.f\.empty/);
  expect(readdirSync(dir).toSorted()).toEqual(
    [...Object.keys(intact), ...Object.keys(empty).map((name) => `${name}.empty`), ...Object.keys(unrelated), 'log.9'].toSorted(),
  );
  for (const [name, bytes] of Object.entries(intact)) expect(readFileSync(join(dir, name))).toEqual(bytes);
  expect((await run()).stdout).toBe('');
});

it('succeeds without a data directory', async () => {
  const host = new TestHost('dash');
  onTestFinished(() => host.remove());
  expect(await host.session().run(readTemplate('zookeeper/set-aside.sh'), ['/nowhere'], { deadlineMs: 20_000 })).toMatchObject({
    kind: 'exit',
    code: 0,
    stdout: '',
    stderr: '',
  });
});
