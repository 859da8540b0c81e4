// Detection of read-only file systems by facts.sh, in a private mount namespace.
// @module-tag linux
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { loadRemoteScript } from '../../../../src/hosts/session/scripts.js';

const mayMount = spawnSync('unshare', ['-rm', 'true']).status === 0;

describe.skipIf(!mayMount)(`a read-only file system${mayMount ? '' : ': mounting is not permitted here'}`, () => {
  test('is reported only for the directories on it', () => {
    const dir = mkdtempSync(join(tmpdir(), 'fams-read-only-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const mount = join(dir, 'home');
    for (const path of [mount, join(dir, 'homely')]) mkdirSync(path);
    // Without `bind`, mount repeats the uid option of the tmpfs, which the kernel refuses in an ordinary user's namespace.
    const steps = [
      `mount -t tmpfs none '${mount}' && mkdir '${mount}/data' && mount -o remount,bind,ro '${mount}' && cd /`,
      `line() { printf '%s %s\\n' "$1" "$2"; }`,
      loadRemoteScript('facts-paths'),
      ...[`${mount}/data`, `${mount}/not/yet`, `${dir}/homely`, dir].map(
        (path, i) => `nearest '${path}'; [ -w "$above" ] || read_only ${i} "$above"`,
      ),
    ];
    const { stdout, stderr } = spawnSync('unshare', ['-rm', 'sh', '-c', steps.join('\n')], { encoding: 'utf8' });
    expect(stderr).toBe('');
    expect(stdout).toBe(`read-only 0 ${mount}\nread-only 1 ${mount}\n`);
  });
});
