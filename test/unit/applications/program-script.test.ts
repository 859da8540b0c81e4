// program.sh in a real shell. The test stands in for the launcher.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readTemplate } from '../../../src/service-files/formats/templates.js';

const POLL = { timeout: 60_000 };
/** One child leaves the session, one drops its environment, and one ignores SIGTERM. */
const CHILDREN = `
child='echo $$ >>pids; exec sleep 300'
setsid sh -c "$child" &
env -i sh -c "$child" &
sh -c "trap '' TERM; $child" &
trap 'echo terminated; exit 0' TERM
echo $$ >>pids
until [ -e end ]; do sleep 0.1; done
exit 7`;
let dir = '';

const pids = (): readonly string[] => readFileSync(join(dir, 'pids'), 'utf8').match(/\d+/g) ?? [];

function isAlive(pid: string): boolean {
  try {
    return !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ');
  } catch {
    return false;
  }
}

const script = (verb: string, ...args: readonly string[]) =>
  execa('sh', [join(dir, 'program.sh'), verb, join(dir, 'app'), ...args], { cwd: dir, reject: false });

async function start(): Promise<{ readonly running: ReturnType<typeof script> }> {
  const running = script('run', 'children.sh', '2');
  await expect.poll(pids, POLL).toHaveLength(4);
  return { running };
}

describe.skipIf(process.platform !== 'linux')('no process of a program is left', { timeout: 120_000 }, () => {
  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), 'fams-program-'));
    for (const name of ['applications/program.sh', 'service/process.sh']) writeFileSync(join(dir, basename(name)), readTemplate(name));
    writeFileSync(join(dir, 'children.sh'), CHILDREN);
  });
  afterEach(() => rmSync(dir, { recursive: true }));

  it('when it exits', async () => {
    const { running } = await start();
    writeFileSync(join(dir, 'end'), '');
    expect((await running).exitCode).toBe(7);
    expect(pids().filter(isAlive)).toEqual([]);
  });

  it.each([
    ['setsid sleep 300 & until [ "$(cat /proc/$!/comm)" = sleep ]; do :; done', /run it in the foreground/],
    ['true', /^$/],
  ])('after %s, and the log says if one was', async (program, log) => {
    writeFileSync(join(dir, 'daemon.sh'), program);
    const { exitCode, stdout } = await script('run', 'daemon.sh', '2');
    expect(exitCode).toBe(0);
    expect(stdout).toMatch(log);
  });

  it.each([
    ['it is stopped', '\n'],
    ['its launcher dies', ''],
  ])('when %s', async (_, input) => {
    const { running } = await start();
    running.stdin.end(input);
    const { exitCode, stdout } = await running;
    expect([exitCode, stdout.split('\n')[0], pids().filter(isAlive)]).toEqual([143, 'terminated', []]);
  });

  it('at the next start, if the script was killed too', async () => {
    const { running } = await start();
    expect((await script('run', 'children.sh', '2')).stdout).toContain('still running');
    running.kill('SIGKILL');
    expect((await script('sweep', '5')).exitCode).toBe(0);
    expect(pids().filter(isAlive)).toEqual([]);
  });
});
