// facts.sh reports the metadata of secret files but never their content, in each supported shell.
// @module-tag linux
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gatherFacts } from '../../../../src/hosts/facts/gather.js';
import { SHELLS, TestHost } from '../../../support/fakes/test-shells.js';

const TIMEOUT_MS = 180_000;
const TEXT = 'do not tell';

test.each(SHELLS)('%s', { timeout: TIMEOUT_MS }, async (shell) => {
  const testHost = new TestHost(shell);
  try {
    const [gone, key] = [join(testHost.home, 'none'), join(testHost.home, 'the "key" \\\\ of *all')];
    writeFileSync(key, TEXT, { mode: 0o600 });
    const nothing = { files: [], dirs: [], dataDirs: [], bundles: [], services: [], names: [] };
    const request = { home: testHost.home, base: testHost.base, javaHome: null, ...nothing, secrets: [gone, key, testHost.home] };
    const { secrets } = await gatherFacts(testHost.session(), request, { deadlineMs: TIMEOUT_MS, signal: new AbortController().signal });
    expect(secrets).toEqual({
      [gone]: { kind: 'absent' },
      [key]: {
        kind: 'there',
        bytes: TEXT.length,
        mode: 0o600,
        owner: userInfo().username,
        sha256: createHash('sha256').update(TEXT).digest('hex'),
      },
      [testHost.home]: expect.objectContaining({ kind: 'there', sha256: null }) as unknown,
    });
  } finally {
    testHost.remove();
  }
});
