// Choice and creation of the demo directory.
import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { demoDirectory, createDemoDirectory, ownsDemoDirectory } from '../../../../src/flows/demo.js';

let tempRoot: string;
beforeEach(() => {
  tempRoot = mkdtempSync(join(tmpdir(), 'fams-place-'));
});
afterEach(() => {
  rmSync(tempRoot, { recursive: true });
});

const HOME_WITH_SPACE = { HOME: '/home/John Doe' };

describe('the demo directory', () => {
  it.each<[NodeJS.ProcessEnv, string]>([
    [{ HOME: '/home/fams' }, '/home/fams/.local/share/fams-ops/demo'],
    [{ HOME: '/home/fams', XDG_DATA_HOME: '/data' }, '/data/fams-ops/demo'],
    [{ HOME: '/home/fams', XDG_DATA_HOME: '' }, '/home/fams/.local/share/fams-ops/demo'],
    [{ HOME: '/home/John Doe', XDG_DATA_HOME: '/data' }, '/data/fams-ops/demo'],
  ])('for %j is %s', (env, root) => {
    expect(demoDirectory(env)).toEqual({ root, note: null });
  });

  it.each<[NodeJS.ProcessEnv, string]>([
    [HOME_WITH_SPACE, 'contains the unsupported character " "'],
    [{ HOME: '/home/jürgen' }, 'contains the unsupported character "ü"'],
    [{ HOME: '/home/fams', XDG_DATA_HOME: '/my data' }, 'contains the unsupported character " "'],
    [{ HOME: `/home/${'x'.repeat(250)}` }, 'is too long'],
  ])('for %j falls back to /var/tmp, with a note that gives the reason and mentions XDG_DATA_HOME', (env, reason) => {
    const { root, note } = demoDirectory(env);
    expect(root).toBe(`/var/tmp/fams-ops-demo-${userInfo().uid}`);
    expect(note).toContain(reason);
    expect(note).toContain('XDG_DATA_HOME');
  });

  it('is created with mode 700 and can be reused', async () => {
    const directory = demoDirectory(HOME_WITH_SPACE, tempRoot);
    expect(await ownsDemoDirectory(directory)).toBe(false);
    await createDemoDirectory(directory);
    await createDemoDirectory(directory);
    expect(statSync(directory.root).mode & 0o777).toBe(0o700);
    expect(await ownsDemoDirectory(directory)).toBe(true);
  });

  it.each<[string, (root: string) => void]>([
    [
      'others can write to it',
      (root) => {
        mkdirSync(root);
        chmodSync(root, 0o777);
      },
    ],
    [
      'it is a symlink',
      (root) => {
        mkdirSync(`${root}-other`);
        symlinkSync(`${root}-other`, root);
      },
    ],
  ])('is refused if %s', async (_why, prepare) => {
    const directory = demoDirectory(HOME_WITH_SPACE, tempRoot);
    prepare(directory.root);
    await expect(createDemoDirectory(directory)).rejects.toMatchObject({
      code: 'HOST_UNFIT',
      todo: [expect.stringContaining('XDG_DATA_HOME')],
    });
    expect(await ownsDemoDirectory(directory)).toBe(false);
    expect(existsSync(directory.root)).toBe(true);
  });
});
