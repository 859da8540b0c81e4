// The build in a clone: which Node versions it accepts, and the progress that it shows.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { createProgress } from '../../scripts/progress.mjs';
import { scratch } from '../unit/bundle/archives.js';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

describe('the Node version', () => {
  it('may be one that only a linter does not support', () => {
    const clone = scratch();
    cpSync(join(ROOT, '.npmrc'), join(clone, '.npmrc'));
    mkdirSync(join(clone, 'linter'));
    writeFileSync(join(clone, 'linter/package.json'), JSON.stringify({ name: 'linter', version: '1.0.0', engines: { node: '<1' } }));
    writeFileSync(join(clone, 'package.json'), JSON.stringify({ devDependencies: { linter: 'file:linter' } }));
    const env = { PATH: process.env['PATH'], HOME: clone, npm_config_update_notifier: 'false' };
    const { status, stderr } = spawnSync('npm', ['install', '--offline', '--no-audit'], { cwd: clone, env, encoding: 'utf8' });
    expect([status, stderr]).toEqual([0, expect.stringContaining('EBADENGINE')]);
  });

  it('is refused by name, by the build and by the command', () => {
    const pretend = 'data:text/javascript,Object.defineProperty(process.versions, "node", { value: "26.9.0" })';
    const { status, stderr } = spawnSync(process.execPath, ['--import', pretend, join(ROOT, 'scripts/ensure.mjs')], { encoding: 'utf8' });
    expect([status, stderr]).toEqual([1, expect.stringContaining('Cannot build fams-ops with Node 26.9.0')]);
    const run = spawnSync(process.execPath, ['--import', pretend, join(ROOT, 'bin/run.js'), '--version'], { encoding: 'utf8' });
    expect([run.status, run.stderr]).toEqual([1, expect.stringMatching(/needs Node 26\.10\.0 or later, but .* is 26\.9\.0/)]);
  });
});

describe('the progress of downloads', () => {
  it.each(['messages.mjs', 'jobs-jar.mjs'])('is shown by %s, in few lines without a terminal', (script) => {
    const clone = scratch();
    // Node resolves links to modules, so the code that must see the clone as its root is copied.
    for (const name of ['package.json', 'scripts', 'dist']) cpSync(join(ROOT, name), join(clone, name), { recursive: true });
    for (const name of ['node_modules', 'templates']) symlinkSync(join(ROOT, name), join(clone, name));
    cpSync(join(ROOT, 'jobs'), join(clone, 'jobs'), { recursive: true, filter: (path) => !path.endsWith('/target') });
    const download = "echo '[INFO] Downloaded from central: http://127.0.0.1/a.jar (2.0 MB at 9 MB/s)'\n";
    writeFileSync(join(clone, 'mvn'), `#!/bin/sh\n${download.repeat(100)}echo '[ERROR] Connection refused'\nexit 1\n`, { mode: 0o755 });
    const { stderr } = spawnSync(process.execPath, [join(clone, 'scripts', script)], {
      env: { PATH: clone, HOME: clone },
      encoding: 'utf8',
    });
    const lines = stderr.split('\n').filter((line) => line.includes('has downloaded'));
    expect([lines[0], lines.length < 10], stderr).toEqual(['  Maven has downloaded 1 file, 2.0 MB', true]);
  });

  it('replaces its previous line on a terminal', () => {
    const written: string[] = [];
    const { log, detail } = createProgress({ isTTY: true, write: (text: string) => written.push(text) }, { TERM: 'xterm' });
    log('Building');
    detail('1 file');
    detail('2 files');
    expect(written).toEqual(['Building\n', '  1 file\n', '\x1b[A\x1b[K  2 files\n']);
  });
});
