// Closed streams, lost terminals and full disks on the local machine never abort a run halfway or cause a stack trace.
// @module-tag linux
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CliSandbox, parseDocument, CLI_PATH } from './cli-process.js';

const ARTICLE = fileURLToPath(new URL('../../inventory/article.yaml', import.meta.url));

let sandbox: CliSandbox;
let silent: Server;
const sockets = new Set<Socket>();

beforeAll(async () => {
  sandbox = new CliSandbox();
  silent = createServer((socket) => {
    sockets.add(socket);
    socket.on('error', () => undefined);
  }).listen(0, '127.0.0.1');
  await once(silent, 'listening');
  const { port } = silent.address() as AddressInfo;
  sandbox.write('silent.yaml', `cluster: mute\nssh: { port: ${port} }\nhosts: [127.0.0.1]\n`);
});
afterAll(() => {
  for (const socket of sockets) socket.destroy();
  silent.close();
  sandbox.remove();
});

/** Creates a minimal local installation for `destroy` to remove, and returns the name of its inventory. */
function createInstallation(name: string): string {
  const home = join(sandbox.dir, name);
  for (const part of ['conf', 'log', 'run']) mkdirSync(join(home, '.fams-ops', name, part), { recursive: true });
  return sandbox.write(`${name}.yaml`, `cluster: ${name}\nconnection: local\npaths: { home: ${home} }\nhosts: [127.0.0.1]\n`);
}

const FULL = '/dev/full';

describe.skipIf(!existsSync(FULL))('output to a full disk', () => {
  it.each([
    '--help',
    '--version',
    'provision --help',
    'verify --list',
    `client-config -i ${ARTICLE}`,
    `client-config -i ${ARTICLE} --json`,
    `render -i ${ARTICLE} --output rendered`,
  ])('causes one three-line error: %s', async (typed) => {
    const { code, stderr } = await sandbox.shell(`"$@" >${FULL}`, ...typed.split(' '));
    expect(code).toBe(74);
    expect(stderr.trim().split('\n')).toEqual([
      expect.stringMatching(/^error: Could not write the result to standard output: ENOSPC/),
      '  at: fams-ops',
      expect.stringMatching(/^ {2}do: Free up space/),
    ]);
  });

  it('does not hide another error', async () => {
    const { code, stderr } = await sandbox.shell(`"$@" >${FULL}`, 'plan', '-i', 'absent.yaml', '--json');
    expect([code, stderr]).toEqual([74, expect.stringMatching(/^error: Cannot read the inventory[^]*\nerror: Could not write the result/)]);
    expect(stderr).not.toContain('    at ');
  });

  it('does not fail the run if only stderr is affected', async () => {
    const { code, stdout } = await sandbox.shell(
      `"$@" 2>${FULL}`,
      'destroy',
      '-i',
      createInstallation('nospace'),
      '--confirm',
      'nospace',
      '--json',
    );
    expect([code, parseDocument({ code, stdout, stderr: '' })]).toMatchObject([0, { ok: true, result: { changes: 1 } }]);
  });
});

describe('a Node warning from a library', () => {
  const warning = "data:text/javascript,process.once('exit',()=>process.emit('warning',Object.assign(Error('negative'),{name:'Warning'})))";

  it.each([
    ['is hidden by default', [], false],
    ['is shown with --debug', ['--debug'], true],
  ])('%s', async (_, flags, shown) => {
    const env = { NODE_OPTIONS: `--import=${warning}` };
    const { stderr } = await sandbox.start(['client-config', '-i', ARTICLE, ...flags], env).ended;
    expect(stderr.includes('Warning: negative'), stderr).toBe(shown);
  });
});

describe('an unwritable journal', () => {
  it.each([
    ['from the start', 'touch file; XDG_STATE_HOME=$PWD/file "$@"', 'Could not create a journal for this run'],
    // A file size limit simulates a disk that fills up in the middle of a line.
    ['during the run', 'ulimit -f 1; XDG_STATE_HOME=$PWD/small "$@"', '.jsonl is incomplete'],
  ])('%s causes only one warning', async (when, script, warning) => {
    const name = when === 'from the start' ? 'nojournal' : 'cutjournal';
    const many = Array.from({ length: 40 }, (_, i) => join(sandbox.dir, name, `${'x'.repeat(60)}${i}`));
    const dirs = name === 'cutjournal' ? `kafka: { config: { log.dirs: "${many.join(',')}" } }\n` : '';
    const inventory = sandbox.write(`${name}.yaml`, `${readInventory(createInstallation(name))}${dirs}`);
    const { code, stdout, stderr } = await sandbox.shell(script, 'destroy', '-i', inventory, '--confirm', name, '--json');
    expect([code, parseDocument({ code, stdout, stderr })]).toMatchObject([0, { ok: true }]);
    expect(stderr.split(warning)).toHaveLength(2);
    expect(existsSync(join(sandbox.dir, name, '.fams-ops', name))).toBe(false);
  });
});

const readInventory = (name: string): string => execFileSync('cat', [join(sandbox.dir, name)], { encoding: 'utf8' });

describe('a closed stderr pipe', () => {
  it('does not prevent the run from finishing and printing its document', async () => {
    const { child, ended } = sandbox.start(['destroy', '-i', createInstallation('noreader'), '--confirm', 'noreader', '--json']);
    child.stderr.destroy();
    const done = await ended;
    expect([done.code, parseDocument(done)]).toMatchObject([0, { ok: true, result: { changes: 1 } }]);
    expect(existsSync(join(sandbox.dir, 'noreader', '.fams-ops', 'noreader'))).toBe(false);
  });
});

describe('SIGHUP', () => {
  const typed = ['status', '-i', 'silent.yaml', '--json'];

  it('stops the run like Ctrl-C, but never forces an exit when repeated', async () => {
    const { child, ended, says } = sandbox.start(typed);
    await once(silent, 'connection');
    child.kill('SIGHUP');
    await says('SIGHUP: finishing the current step.');
    child.kill('SIGHUP');
    child.kill('SIGTERM');
    const done = await ended;
    expect([done.code, parseDocument(done)]).toMatchObject([130, { error: { code: 'INTERRUPTED' } }]);
  });

  it.each([
    ['nohup', `nohup '${CLI_PATH}'`],
    ['nohup with an explicit node', `nohup '${process.execPath}' '${CLI_PATH}'`],
    ['a trap in the parent shell', `trap '' HUP; '${process.execPath}' '${CLI_PATH}'`],
    ['a trap in a shell that execs the CLI', `trap '' HUP; exec '${CLI_PATH}'`],
  ])('is ignored if the run was started that way: %s', async (_how, start) => {
    const connected = once(silent, 'connection');
    const { child, ended } = sandbox.command(['/bin/bash', '-c', `(${start} "$@"; exit $?) & echo $! >pid; wait $!`, 'sh', ...typed]);
    await connected;
    // The CLI is either the subshell itself or its only child.
    const shell = execFileSync('cat', [join(sandbox.dir, 'pid')], { encoding: 'utf8' }).trim();
    const children = execFileSync('cat', [`/proc/${shell}/task/${shell}/children`], { encoding: 'utf8' }).trim();
    const pid = Number(children === '' ? shell : children);
    process.kill(pid, 'SIGHUP');
    await new Promise((resolve) => setTimeout(resolve, 500));
    expect(child.exitCode).toBeNull();
    process.kill(pid, 'SIGINT');
    const done = await ended;
    expect([done.code, done.stderr]).toEqual([130, expect.stringContaining('SIGINT: finishing the current step')]);
    expect(done.stderr).not.toContain('SIGHUP');
  });

  it('from a closed terminal stops the run cleanly', { tags: ['python3'] }, async () => {
    // The first output shows that the signal handlers are installed. Once the pty master is closed, writes to the terminal fail with EIO.
    const script = `
import os, pty, sys
pid, master = pty.fork()
if pid == 0:
    os.execv(sys.argv[1], sys.argv[1:])
os.read(master, 1)
os.close(master)
_, status = os.waitpid(pid, 0)
print(os.waitstatus_to_exitcode(status))
`;
    const { ended } = sandbox.command(['python3', '-c', script, process.execPath, CLI_PATH, 'status', '-i', 'silent.yaml'], {
      TERM: 'xterm',
    });
    expect((await ended).stdout.trim()).toBe('130');
  });
});

describe('an environment with empty or relative paths', () => {
  it.each([
    ['empty', { HOME: '', XDG_STATE_HOME: '', XDG_CACHE_HOME: '', XDG_DATA_HOME: '', XDG_CONFIG_HOME: '' }],
    ['relative', { HOME: '.', XDG_STATE_HOME: 'state', XDG_CACHE_HOME: 'cache', XDG_DATA_HOME: 'share', XDG_CONFIG_HOME: 'config' }],
  ])('%s: nothing is written to the current directory', async (_how, env) => {
    const emptySandbox = new CliSandbox();
    try {
      await emptySandbox.start(['demo', '--down', '--json'], env).ended;
      await emptySandbox.start(['bundle', '-i', ARTICLE, '--offline', '--json'], env).ended;
      expect(readdirSync(emptySandbox.dir)).toEqual([]);
    } finally {
      emptySandbox.remove();
    }
  });
});
