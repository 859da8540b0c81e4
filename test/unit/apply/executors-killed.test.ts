// Kills each executor before each of its commands and reruns it. The result must always be the same, with no leftover files.
// @module-tag linux
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import type { ExecutorResult, ExecutorContext } from '../../../src/apply/executors/executor.js';
import { hostActionExecutors } from '../../../src/apply/executors/executors.js';
import { bundle, dir, file, identity, record, remove } from '../../support/fixtures/actions.js';
import { IS_FULL_RUN } from '../../support/runner/full-run.js';
import { KillPoints } from '../../support/faults/kill-points.js';
import { testBundle, testUse } from '../../support/fakes/test-bundle.js';
import { treeOf } from '../../support/fixtures/tree.js';

/** After this many, the quick run tries only every third kill point. */
const EXHAUSTIVE_KILL_POINTS = IS_FULL_RUN ? Infinity : 15;

const hosts: KillPoints[] = [];

afterEach(() => {
  for (const points of hosts.splice(0)) points.host.remove();
});

type Attempt = (context: ExecutorContext, home: string) => Promise<readonly ExecutorResult[]>;

/** @returns the number of commands, rounded up to the step; `prepare` sets up a new host for each of them */
async function killEverywhere(
  prepare: (points: KillPoints) => ExecutorContext['bundles'],
  attempt: Attempt,
  between: (points: KillPoints) => void = () => undefined,
): Promise<number> {
  let expected: Readonly<Record<string, string>> | undefined;
  for (let n = 0; ; n += n < EXHAUSTIVE_KILL_POINTS ? 1 : 3) {
    const points = new KillPoints();
    hosts.push(points);
    const { home, base } = points.host;
    const bundles = prepare(points);
    const context = (): ExecutorContext => ({ session: points.host.session(), base, bundles });
    points.killAt(n);
    const first = await attempt(context(), home);
    const killed = n > 0 && points.ran >= n;
    between(points);
    points.killAt(0);
    const second = await attempt(context(), home);
    expect(
      second.map(({ result }) => result),
      `after a kill before command ${n}`,
    ).not.toContain('failed');
    const paths = Object.fromEntries(Object.entries(treeOf(home)).map(([path, what]) => [path, what.replaceAll(points.host.dir, '')]));
    expected ??= paths;
    expect(paths, `after a kill before command ${n}`).toEqual(expected);
    const third = await attempt(context(), home);
    expect(new Set(third.map(({ result }) => result)), `after a kill before command ${n}`).toEqual(new Set(['ok']));
    if (killed) expect(first.map(({ result }) => result)).toContain('failed');
    points.host.remove();
    if (n > 0 && !killed) return n - 1;
  }
}

const NONE = (): ExecutorContext['bundles'] => ({});

test('directories', async () => {
  const kills = await killEverywhere(NONE, (context, home) =>
    hostActionExecutors.dir.run([dir(join(home, 'a', 'b'), 0o700), dir(join(home, 'c'))], context),
  );
  expect(kills).toBeGreaterThanOrEqual(3);
});

test('files', async () => {
  const before = ({ host }: KillPoints): ExecutorContext['bundles'] => {
    writeFileSync(join(host.home, 'old'), 'old');
    return {};
  };
  const kills = await killEverywhere(before, (context, home) =>
    hostActionExecutors.file.run([file(join(home, 'old'), 'new', 0o600), file(join(home, 'fresh'), 'x'.repeat(9000))], context),
  );
  expect(kills).toBeGreaterThanOrEqual(8);
});

test('identities', async () => {
  const kills = await killEverywhere(NONE, (context, home) =>
    hostActionExecutors.identity.run([identity(join(home, 'fams-ops.json'), record(1))], context),
  );
  expect(kills).toBeGreaterThanOrEqual(5);
});

/** Asserts that the directory never exists without its install record; later runs would refuse it as unmanaged. */
const neverForeign =
  (text: string) =>
  ({ host }: KillPoints): void => {
    const { dir: installDir, record: recordFile } = testUse(host.home, text);
    expect(existsSync(installDir) && !existsSync(recordFile)).toBe(false);
  };

test('a first bundle installation', async () => {
  const kills = await killEverywhere(
    ({ host }) => testBundle(host, 'one').bundles,
    (context, home) => hostActionExecutors.bundle.run([bundle(testUse(home, 'one'))], context),
    neverForeign('one'),
  );
  expect(kills).toBeGreaterThanOrEqual(25);
});

test('a bundle that replaces a different build', { timeout: 300_000 }, async () => {
  const kills = await killEverywhere(
    ({ host }) => {
      const { use, bundles } = testBundle(host, 'two');
      mkdirSync(join(use.dir, 'libs'), { recursive: true });
      writeFileSync(join(use.dir, 'libs', 'old.jar'), 'old');
      writeFileSync(use.record, `digest old\nlisting old\ndir ${use.dir}\n`);
      writeFileSync(use.record.replace(/record$/, 'manifest'), './libs/old.jar\n');
      writeFileSync(use.digestFile, 'old\n');
      return bundles;
    },
    (context, home) => hostActionExecutors.bundle.run([bundle(testUse(home, 'two'))], context),
    neverForeign('two'),
  );
  expect(kills).toBeGreaterThanOrEqual(25);
});

test('removals', async () => {
  const before = ({ host }: KillPoints): ExecutorContext['bundles'] => {
    mkdirSync(join(host.home, 'data', 'a'), { recursive: true });
    writeFileSync(join(host.home, 'data', 'fams-ops.json'), JSON.stringify(record(1)));
    return {};
  };
  const kills = await killEverywhere(before, (context, home) =>
    hostActionExecutors.remove.run([remove(join(home, 'data'), { of: 'data', record: JSON.stringify(record(1)), names: '^a$' })], context),
  );
  expect(kills).toBeGreaterThanOrEqual(3);
});
