// Two operators must get the same software from their checkouts, whatever their Git settings, editors and compilers.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { assembledBundleIdentity } from '../../../src/bundle/assembly.js';
import { readBundleLockFile } from '../../../src/bundle/lock.js';
import { kafkaProduct } from '../../../src/bundle/products/kafka.js';
import { EXPECTED, scratch } from './archives.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));

it('checks out LF line endings even with core.autocrlf', { tags: ['git'] }, () => {
  const clone = scratch();
  const git = (...args: readonly string[]): Buffer =>
    execFileSync('git', ['-c', 'core.autocrlf=true', ...args], { cwd: clone, stdio: 'pipe' });
  const script = join(clone, 'kafka-topics.sh');
  cpSync(join(ROOT, '.gitattributes'), join(clone, '.gitattributes'));
  writeFileSync(script, '#!/bin/sh\n');
  git('init');
  git('add', '.');
  rmSync(script);
  git('checkout-index', '--all', '--force');
  expect(readFileSync(script, 'utf8')).toBe('#!/bin/sh\n');
});

it("keeps Kafka's digest in a copy of the templates with the files of a file manager and an editor", async () => {
  const lock = await readBundleLockFile(kafkaProduct, EXPECTED);
  if (lock === undefined) throw new Error('no lock file');
  const copy = join(scratch(), 'kafka');
  mkdirSync(copy);
  cpSync(join(ROOT, 'templates/bundle/kafka'), copy, { recursive: true });
  for (const stray of ['bin/.DS_Store', 'config/server.properties~']) writeFileSync(join(copy, stray), 'stray');
  expect(assembledBundleIdentity(kafkaProduct, { ...lock, own: `${copy}/` })).toEqual(assembledBundleIdentity(kafkaProduct, lock));
});
