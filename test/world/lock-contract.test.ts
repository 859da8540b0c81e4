// Runs the same lock scenarios against templates/scripts/lock.sh and against its simulated model.
// @module-tag linux
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { SHELLS, TestHost, type ShellName } from '../support/fakes/test-shells.js';
import { runLockScript } from './lock-model.js';
import { Machine } from './machine.js';

const SCRIPT = fileURLToPath(new URL('../../templates/scripts/lock.sh', import.meta.url));
const STALE_SECONDS = 30;
/** Tolerance for the time that the real script takes to read the clock. */
const SLOW_SECONDS = 10;

/** A host with a lock, simulated or real. */
interface LockHost {
  call(verb: string, ...rest: readonly string[]): string;
  /** Ages the lock by this many seconds without a heartbeat. */
  wait(seconds: number): void;
  reboot(): void;
  remove(): void;
}

function simulated(): LockHost {
  const machine = new Machine('h1');
  let now = 1_000_000;
  return {
    call: (verb, ...rest) => runLockScript(machine, [verb, '/base', ...rest], now),
    wait: (seconds) => void (now += seconds * 1000),
    reboot: () => void Object.assign(machine, { boot: machine.boot + 1, bootedAt: now }),
    remove: () => undefined,
  };
}

function real(shell: ShellName): LockHost {
  const host = new TestHost(shell);
  const lock = join(host.base, 'lock');
  const owners = (): readonly string[] => (existsSync(lock) ? readdirSync(lock).map((name) => join(lock, name)) : []);
  return {
    call: (verb, ...rest) =>
      execFileSync(join(host.tools, 'sh'), [SCRIPT, verb, host.base, ...rest], { env: host.env, encoding: 'utf8' }).trim(),
    wait: (seconds) => {
      for (const file of owners()) {
        const beat = statSync(file).mtimeMs / 1000 - seconds;
        utimesSync(file, beat, beat);
      }
    },
    reboot: () => {
      for (const file of owners()) {
        const { mtimeMs } = statSync(file);
        writeFileSync(file, `${readFileSync(file, 'utf8').split('\n')[0] ?? ''}\nan-earlier-boot\n`);
        utimesSync(file, mtimeMs / 1000, mtimeMs / 1000);
      }
    },
    remove: () => host.remove(),
  };
}

const holder = (name: string): string => Buffer.from(`{"user":"${name}"}`).toString('base64');

/** A step and its expected response. Steps: `take b`, `take b over a` (a is dead), `beat a`, `release a`, `read`, `wait 20`, `reboot`. */
type Row = readonly [string, string?];

const TABLE: Readonly<Record<string, readonly Row[]>> = {
  'a free lock is acquired, renewed and released': [
    ['read', ''],
    ['take a', 'mine'],
    ['beat a', 'mine'],
    ['read', 'held a 0'],
    ['release a', 'gone'],
    ['read', ''],
    ['take b', 'mine'],
  ],
  'the holder can acquire it again': [
    ['take a', 'mine'],
    ['take a', 'mine'],
    ['read', 'held a 0'],
  ],
  'a contender learns the holder and the age of the lock': [
    ['take a', 'mine'],
    ['wait 20'],
    ['take b', 'held a 20'],
    ['beat a', 'mine'],
    ['take b', 'held a 0'],
  ],
  'only the holder can release or renew it': [
    ['take a', 'mine'],
    ['release b', 'gone'],
    ['beat b', 'gone'],
    ['read', 'held a 0'],
  ],
  'a heartbeat does not acquire a free lock': [
    ['beat a', 'gone'],
    ['read', ''],
  ],
  'a heartbeat keeps it from expiring': [['take a', 'mine'], ['wait 20'], ['beat a', 'mine'], ['wait 20'], ['take b', 'held a 20']],
  'it is taken over without a heartbeat, and the old holder finds out': [
    ['take a', 'mine'],
    ['wait 45'],
    ['take b', 'mine'],
    ['beat a', 'gone'],
    ['read', 'held b 0'],
  ],
  'a heartbeat revives a stale lock': [['take a', 'mine'], ['wait 45'], ['beat a', 'mine'], ['take b', 'held a 0']],
  'only the first of two contenders takes over a stale lock': [['take a', 'mine'], ['wait 45'], ['take b', 'mine'], ['take c', 'held b 0']],
  'a holder that is known to be dead is replaced immediately': [
    ['take a', 'mine'],
    ['take b over a', 'mine'],
    ['read', 'held b 0'],
  ],
  'only that dead holder is replaced': [
    ['take a', 'mine'],
    ['take b over c', 'held a 0'],
  ],
  'anyone can acquire it after a reboot': [['take a', 'mine'], ['reboot'], ['take b', 'mine'], ['beat a', 'gone']],
  'a heartbeat does not revive it after a reboot': [['take a', 'mine'], ['reboot'], ['beat a', 'mine'], ['take b', 'mine']],
  'acquiring it again after a reboot does not prevent a takeover': [['take a', 'mine'], ['reboot'], ['take a', 'mine'], ['take b', 'mine']],
  'a heartbeat in the future counts as stale': [['take a', 'mine'], ['wait -100'], ['take b', 'mine']],
};

function play(lockHost: LockHost, [step]: Row): string | null {
  const [verb = '', subject = '', , dead = ''] = step.split(' ');
  if (verb === 'wait') lockHost.wait(Number(subject));
  else if (verb === 'reboot') lockHost.reboot();
  else if (verb === 'take') return lockHost.call('take', subject, String(STALE_SECONDS), holder(subject), dead);
  else return lockHost.call(verb, ...(subject === '' ? [] : [subject]));
  return null;
}

function compare(answer: string, expected: string, row: string): void {
  const [word, owner = '', age = ''] = expected.split(' ');
  const [actualWord, actualOwner = '', actualAge = '', actualHolder = ''] = answer.split(' ');
  expect([actualWord, actualOwner], row).toEqual([word, owner]);
  if (word !== 'held') return;
  expect(Buffer.from(actualHolder, 'base64').toString().trim(), row).toBe(`{"user":"${owner}"}`);
  expect(Number(actualAge), row).toBeGreaterThanOrEqual(Number(age));
  expect(Number(actualAge), row).toBeLessThanOrEqual(Number(age) + SLOW_SECONDS);
}

describe.each<readonly [string, () => LockHost]>([
  ['the model', simulated],
  ...SHELLS.slice(0, 1).map((shell) => ['the script', () => real(shell)] as const),
])('%s', (_name, make) => {
  it.each(Object.entries(TABLE))('%s', (_case, rows) => {
    const lockHost = make();
    try {
      for (const row of rows) {
        const answer = play(lockHost, row);
        if (answer !== null) compare(answer, row[1] ?? '', row.join(': '));
      }
    } finally {
      lockHost.remove();
    }
  });
});
