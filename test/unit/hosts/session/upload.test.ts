// The checksum of an upload, on hosts with and without a working OpenSSL.
// @module-tag linux
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { sha256 } from '../../../../src/util/sha256.js';
import { SHELLS, TestHost } from '../../../support/fakes/test-shells.js';

describe.each(SHELLS)('%s', (shell) => {
  test.each([
    ['is missing', 'exit 127'],
    ['fails after reading', 'cat >/dev/null; echo usage; exit 1'],
  ])('checks an upload if OpenSSL %s', async (_, openssl) => {
    const host = new TestHost(shell);
    onTestFinished(() => host.remove());
    const [tools, from, to] = [join(host.dir, 'openssl'), join(host.dir, 'local'), join(host.home, 'target')];
    mkdirSync(tools);
    writeFileSync(join(tools, 'openssl'), `#!/bin/sh\n${openssl}\n`, { mode: 0o755 });
    writeFileSync(from, 'new');
    host.env = { ...host.env, PATH: `${tools}:${host.env['PATH'] ?? ''}` };
    const put = (expected: string): Promise<void> =>
      host.session().put(from, to, { sha256: sha256(expected), mode: 0o600, deadlineMs: 30_000 });
    await expect(put('other')).rejects.toThrow('checksum mismatch');
    expect(existsSync(to)).toBe(false);
    await put('new');
    expect(readFileSync(to, 'utf8')).toBe('new');
  });
});
