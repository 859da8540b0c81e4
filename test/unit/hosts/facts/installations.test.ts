// Detection of other fams-ops installations on a host, in each supported shell.
// @module-tag linux
import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { fileUrl } from '../../../../src/service-files/jvm-service.js';
import { gatherFacts } from '../../../../src/hosts/facts/gather.js';
import type { ClusterInstallDir } from '../../../../src/model/facts.js';
import { SHELLS, TestHost } from '../../../support/fakes/test-shells.js';

const TIMEOUT_MS = 180_000;
const cleanups: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanup of cleanups.splice(0)) await cleanup();
});

describe.each(SHELLS)('%s', (shell) => {
  test('finds other installations, with or without running services', { timeout: TIMEOUT_MS }, async () => {
    const testHost = new TestHost(shell);
    cleanups.push(() => testHost.remove());
    const nothing = { files: [], dirs: [], dataDirs: [], bundles: [], services: [], names: [], javaHome: null };
    const findInstallations = async (base = testHost.base): Promise<readonly ClusterInstallDir[]> => {
      const request = { home: testHost.home, base, ...nothing };
      const facts = await gatherFacts(testHost.session(), request, { deadlineMs: TIMEOUT_MS, signal: new AbortController().signal });
      // Other clusters may be running on the test machine.
      return facts.installations.filter((one) => one.base.startsWith(testHost.dir));
    };
    expect(await findInstallations()).toEqual([]);

    const other = join(testHost.dir, `ho me 'ü`, '.fams-ops', 'old');
    const settings = `-Dlog4j.configuration=${fileUrl(join(other, 'conf', 'zookeeper-log4j.properties'))}`;
    const process = spawn('/bin/sh', ['-c', 'read line; :', 'java', '-Xmx1g', settings, 'Main'], { stdio: ['pipe', 'ignore', 'ignore'] });
    cleanups.push(() => process.kill('SIGKILL'));
    const service = { component: 'zookeeper', pid: process.pid, uid: userInfo().uid };
    await expect.poll(() => findInstallations(), { timeout: 20_000 }).toEqual([{ base: other, service }]);

    for (const place of [join(testHost.home, '.fams-ops', 'fams'), join(testHost.dir, 'srv', '.fams-ops', 'fams')])
      mkdirSync(join(place, 'conf'), { recursive: true });
    mkdirSync(join(testHost.home, '.fams-ops', 'without files'), { recursive: true });
    const boot = (base: string): string => `@reboot sh '${base}/bin/service.sh' boot '${base}' kafka # fams-ops fams kafka`;
    const table = [boot(join(testHost.dir, 'srv', '.fams-ops', 'fams')), boot('/gone/.fams-ops/fams'), '0 4 * * * backup'].join('\n');
    writeFileSync(join(testHost.fakes, 'crontab'), `#!/bin/sh\ncat <<'END'\n${table}\nEND\n`, { mode: 0o755 });
    const places = [join(testHost.home, '.fams-ops', 'fams'), join(testHost.dir, 'srv', '.fams-ops', 'fams')].map((base) => ({
      base,
      service: null,
    }));
    expect(await findInstallations()).toEqual([{ base: other, service }, ...places]);
    // If the cluster is already installed at its own path, only running services are reported.
    expect(await findInstallations(join(testHost.home, '.fams-ops', 'fams'))).toEqual([{ base: other, service }]);
  });
});
