// The mirror record grows with the number of topics, so facts.sh reports more of it than of other files.
// @module-tag linux
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { gatherFacts } from '../../../../src/hosts/facts/gather.js';
import { SHELLS, TestHost } from '../../../support/fakes/test-shells.js';

it.each(SHELLS)('%s reports the whole mirror record', async (shell) => {
  const host = new TestHost(shell);
  onTestFinished(() => host.remove());
  const [path, text] = [join(host.home, 'conf', 'mirror.json'), 'x'.repeat(500_000)];
  mkdirSync(join(host.home, 'conf'));
  writeFileSync(path, text);
  const nothing = { dirs: [], dataDirs: [], bundles: [], services: [], names: [] };
  const request = { home: host.home, base: host.base, javaHome: null, files: [path], ...nothing };
  const { files } = await gatherFacts(host.session(), request, { deadlineMs: 180_000, signal: new AbortController().signal });
  expect(files[path]).toMatchObject({ size: text.length });
});
