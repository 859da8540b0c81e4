// templates/applications/driver.py, compared with python3 itself.
// @module-tag python3
import { once } from 'node:events';
import { existsSync, realpathSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { packageFileUrl } from '../../../../src/util/package-files.js';
import { Project } from './project.js';

const DRIVER = fileURLToPath(packageFileUrl('templates/applications/driver.py'));

const python = (project: Project, ...args: readonly string[]) =>
  execa('python3', ['-u', ...args], {
    cwd: project.dir,
    env: { PYTHONPATH: project.path('wheels'), FAMS_OPS_TRACEBACK: project.path('traceback') },
    reject: false,
    timeout: 50_000,
    killSignal: 'SIGKILL',
  });

const OUTLIVING = `
import multiprocessing, pickle, sys, threading
def double(n): return 2 * n
def later():
    threading.main_thread().join()
    print(pickle.loads(pickle.dumps(double))(1), sys.argv, __package__, sys.path[0])
if __name__ == "__main__":
    with multiprocessing.get_context("spawn").Pool(1) as pool: print(pool.map(double, [2]), __file__)
    threading.Thread(target=later).start()
`;

const LOSES_THREAD = `
import os, threading, time
threading.excepthook.__globals__["LASTING_TICKS"] = 0
def poll(divisor): time.sleep(60 / divisor)
lost = threading.Thread(target=poll, args=[0], daemon=True)
lost.start()
lost.join()
print(open("fams-ops-lost-thread").read())
threading.Thread(target=poll, args=[1], daemon=True).start()
while os.path.exists("fams-ops-lost-thread"): time.sleep(0.05)
print("replaced")
`;

const WAITING = {
  sleep: 'import time\ntry:\n print("ready")\n while True: time.sleep(0.1)\nfinally: print("closed")',
  asyncio:
    'import asyncio\nasync def main():\n try:\n  print("ready")\n  while True: await asyncio.sleep(0.1)\n finally:\n  await asyncio.sleep(0)\n  print("closed")\nasyncio.run(main())',
  "an event loop's SIGINT handler":
    'import asyncio\nloop = asyncio.new_event_loop()\nloop.add_signal_handler(2, loop.stop)\nloop.call_soon(print, "ready")\nloop.run_forever()\nprint("closed")',
};

describe('driver.py', { timeout: 60_000 }, () => {
  it.each(['script', 'module'])('runs a %s with processes and threads as python does', async (form) => {
    const project = new Project({ 'p/a.py': OUTLIVING, 'a.py': OUTLIVING });
    const dir = realpathSync(project.dir);
    const [own, driven] =
      form === 'script'
        ? [[`${dir}/a.py`], [`${dir}/a.py`]]
        : [
            ['-m', 'p.a'],
            ['-m', dir, 'p.a'],
          ];
    const { stdout } = await python(project, ...own, '-m', 'x y');
    expect(await python(project, DRIVER, ...driven, '-m', 'x y')).toMatchObject({ stdout, stderr: '', exitCode: 0 });
  });

  it.each([
    ['p', { 'src/p/__main__.py': 'import hooked' }],
    ['src.main', { 'src/main.py': 'import json, hooked', 'src/json.py': 'raise ValueError' }],
  ])('finds %s, and reads the .pth files of wheels', async (module, files) => {
    const project = new Project({ ...files, 'wheels/a.dist-info/WHEEL': '', 'wheels/a.pth': 'in', 'wheels/in/hooked.py': 'print(1)' });
    expect(await python(project, DRIVER, '-m', project.dir, module)).toMatchObject({ stdout: '1', exitCode: 0 });
  });

  it('records an exception without its own frames', async () => {
    const project = new Project({ 'a.py': 'raise ValueError("bad")' });
    expect((await python(project, DRIVER, '-m', project.dir, 'a')).exitCode).toBe(1);
    expect(project.read('traceback')).toMatch(/^ValueError: bad\nTraceback.*\n {2}File ".*\/a\.py"/);
  });

  it.each([
    ['waits for it', 'thread.join()'],
    ['would run for ever', 'while True: time.sleep(0.1)'],
  ])('reports the exception of a thread if the main thread %s', async (_name, main) => {
    const code = `import threading, time\nthread = threading.Thread(target=lambda: 1 / 0)\ntry:\n thread.start()\n ${main}\nfinally: print("closed")`;
    const project = new Project({ 'a.py': code });
    const { stdout, stderr } = await python(project, DRIVER, project.path('a.py'));
    expect(project.read('traceback')).toMatch(/^ZeroDivisionError: division by zero\n/);
    expect([stdout, stderr]).toEqual(['closed', expect.not.stringContaining('KeyboardInterrupt')]);
  });

  it.each([
    ['a daemon thread that fails', 'lambda: 1 / 0, daemon=True'],
    ['a thread that calls sys.exit', 'sys.exit'],
  ])('goes on after %s', async (_name, target) => {
    const project = new Project({ 'a.py': `import sys, threading\nt = threading.Thread(target=${target})\nt.start()\nt.join()\nprint(1)` });
    expect(await python(project, DRIVER, project.path('a.py'))).toMatchObject({ stdout: '1', exitCode: 0 });
    expect(['traceback', 'fams-ops-lost-thread'].filter((name) => existsSync(project.path(name)))).toEqual([]);
  });

  it('reports a daemon thread that has failed until another takes its place', async () => {
    const project = new Project({ 'a.py': LOSES_THREAD });
    expect(await python(project, DRIVER, project.path('a.py'))).toMatchObject({ stdout: 'ZeroDivisionError\nreplaced', exitCode: 0 });
  });

  it.each(Object.entries(WAITING))('lets a program with %s clean up after SIGTERM', async (_name, code) => {
    const project = new Project({ 'a.py': code });
    const child = python(project, DRIVER, project.path('a.py'));
    await once(child.stdout, 'data');
    child.kill('SIGTERM');
    const { stdout, stderr } = await child;
    expect([stdout.replace('\n', ''), stderr, project.read('traceback')]).toEqual(['readyclosed', '', 'it received SIGTERM\n']);
  });
});
