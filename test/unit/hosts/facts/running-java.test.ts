// The Java that facts.sh reports for a running service, in each supported shell.
import { copyFileSync, mkdirSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { gatherFacts } from '../../../../src/hosts/facts/gather.js';
import type { HostFacts, HostFactsRequest } from '../../../../src/model/facts.js';
import { SHELLS } from '../../../support/fakes/test-shells.js';
import { TestService } from '../../../support/fakes/test-service.js';
import { waitUntil } from '../../../support/runner/wait-until.js';

const LONG = 180_000;
const cleanups: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanup of cleanups.splice(0)) await cleanup();
});

function gather({ host, base }: TestService): Promise<HostFacts> {
  const nothing = { files: [], dirs: [], dataDirs: [], bundles: [], names: [] };
  const request: HostFactsRequest = { home: host.home, base, javaHome: null, services: ['kafka'], ...nothing };
  return gatherFacts(host.session(), request, { deadlineMs: LONG, signal: new AbortController().signal });
}

describe.each(SHELLS)('%s', { tags: ['linux'] }, (shell) => {
  test('reports the Java that a service runs on, and whether it was replaced', async () => {
    const it = new TestService(shell);
    cleanups.push(() => it.remove());
    const jdk = join(it.host.home, 'a jdk');
    const java = join(jdk, 'bin', 'java');
    mkdirSync(dirname(java), { recursive: true });
    writeFileSync(join(jdk, 'release'), 'JAVA_VERSION="1.8.0_412"\n');
    copyFileSync('/usr/bin/sleep', java);
    it.runs(`exec '${java}' 1000`);
    await it.call('start');
    const runtime = async (): Promise<unknown> => (await gather(it)).services.kafka?.runtime;
    const found = { home: jdk, version: '1.8.0_412', major: 8 };
    await waitUntil('the process', LONG, async () => (await runtime()) !== null || 'no Java yet');
    expect(await runtime()).toEqual({ ...found, replaced: false });
    rmSync(java);
    expect(await runtime()).toEqual({ ...found, replaced: true });
    await it.call('stop', '20');
  });

  test('asks the Java of a service for its version if it has no release file', async () => {
    const it = new TestService(shell);
    cleanups.push(() => it.remove());
    const jdk = join(it.host.home, 'jdk');
    const java = join(jdk, 'bin', 'java');
    mkdirSync(join(jdk, 'bin'), { recursive: true });
    copyFileSync('/usr/bin/sleep', java);
    it.runs(`exec '${java}' 1000`);
    await it.call('start');
    await waitUntil('the process', LONG, () => Promise.resolve(readlinkSync(`/proc/${String(it.pid('child'))}/exe`) === java || it.out));
    // A script can print a version, but cannot be the executable of a process.
    rmSync(java);
    writeFileSync(java, `#!/bin/sh\necho 'openjdk version "11.0.30" 2026-01-20' >&2\n`, { mode: 0o755 });
    const { services } = await gather(it);
    expect(services.kafka?.runtime).toMatchObject({ home: jdk, version: '11.0.30', major: 11 });
    await it.call('stop', '20');
  });
});
