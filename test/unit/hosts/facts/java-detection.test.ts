// Java detection by facts.sh, in each supported shell.
// @module-tag linux
import { chmodSync, existsSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { gatherFacts } from '../../../../src/hosts/facts/gather.js';
import type { HostFactsRequest, HostFacts } from '../../../../src/model/facts.js';
import { SHELLS, TestHost } from '../../../support/fakes/test-shells.js';
import { TESTED_JAVA_VERSIONS } from '../../../../src/plan/resolve/java-fit.js';

const TIMEOUT_MS = 180_000;
const cleanups: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanup of cleanups.splice(0)) await cleanup();
});

describe.each(SHELLS)('%s', (shell) => {
  function host(): TestHost {
    const created = new TestHost(shell);
    cleanups.push(() => created.remove());
    return created;
  }

  function gather(testHost: TestHost, overrides: Partial<HostFactsRequest> = {}): Promise<HostFacts> {
    const nothing = { files: [], dirs: [], dataDirs: [], bundles: [], services: [], names: [] };
    const request = { home: testHost.home, base: testHost.base, javaHome: null, ...nothing, ...overrides };
    return gatherFacts(testHost.session(), request, { deadlineMs: TIMEOUT_MS, signal: new AbortController().signal });
  }

  function write(file: string, text: string, mode = 0o644): string {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
    chmodSync(file, mode);
    return file;
  }

  test('reads the Java version from the release file, or else from java -version', { timeout: TIMEOUT_MS }, async () => {
    const testHost = host();
    const jdk = join(testHost.home, 'jdk');
    write(join(jdk, 'bin', 'java'), '#!/bin/sh\necho started >>"$0.log"\necho \'openjdk version "11.0.2" 2019-01-15\' >&2\n', 0o755);
    const java = async (javaHome: string | null = null): Promise<unknown> => (await gather(testHost, { javaHome })).java;
    expect(await java(jdk)).toEqual({ home: jdk, version: '11.0.2', major: 11 });
    write(join(jdk, 'release'), 'IMPLEMENTOR="x"\nJAVA_VERSION="1.8.0_412"\n');
    expect(await java(jdk)).toEqual({ home: jdk, version: '1.8.0_412', major: 8 });
    expect(readdirSync(join(jdk, 'bin'))).toEqual(['java', 'java.log']);
    const jre = join(jdk, 'jre');
    write(join(jre, 'bin', 'java'), '', 0o755);
    expect(await java(jre)).toEqual({ home: jre, version: '1.8.0_412', major: 8 });
    expect(await java(join(testHost.home, 'none'))).toBeNull();
    // An interrupted update has left this Java without its class library.
    write(join(jre, 'release'), 'JAVA_VERSION="21"\n');
    mkdirSync(join(jre, 'lib'));
    expect(await java(jre)).toBeNull();
  });

  test('finds the Java of a start script through sudo, which reads no profile', { timeout: TIMEOUT_MS }, async () => {
    const testHost = host();
    const jdk = join(testHost.home, 'jdk');
    write(join(jdk, 'bin', 'java'), '', 0o755);
    write(join(jdk, 'release'), 'JAVA_VERSION="99"\n');
    testHost.env = { ...testHost.env, SUDO_USER: 'admin' };
    for (const line of [`JAVA_HOME=$(sh ${testHost.base}/bin/java-home.sh ${jdk} 99) || exit 1`, `exec ${jdk}/bin/java \\`]) {
      write(join(testHost.base, 'bin', 'kafka.run'), `${line}\n`);
      expect((await gather(testHost)).java?.home).toBe(jdk);
    }
  });

  test('picks the newest compatible Java from any location, by its real path', { timeout: TIMEOUT_MS }, async () => {
    const testHost = host();
    const install = (name: string, version: string): string => {
      write(join(testHost.home, name, 'bin', 'java'), '#!/bin/sh\n', 0o755);
      write(join(testHost.home, name, 'release'), `JAVA_VERSION="${version}"\n`);
      return join(testHost.home, name);
    };
    const [old, future] = [install('j7', '1.7.0_80'), install('j99', '99.0.1')];
    symlinkSync(join(old, 'bin', 'java'), join(testHost.fakes, 'java'));
    symlinkSync(future, join(testHost.home, 'default'));
    testHost.env = { ...testHost.env, JAVA_HOME: join(testHost.home, 'default') };
    const chosen = async (min: number, tested: readonly number[] = []): Promise<unknown> => {
      const { java } = await gather(testHost, { javaRange: { min, tested } });
      return java?.home;
    };
    expect(await chosen(0, [7])).toBe(old);
    expect(await chosen(99)).toBe(future);
    expect(await chosen(0)).toBe(future);
    // Neither JAVA_HOME nor the PATH has a tested Java, so a system installation is used if there is one.
    if (existsSync('/usr/lib/jvm')) expect(await chosen(8, TESTED_JAVA_VERSIONS)).toMatch(/^\/(usr\/lib\/jvm|opt)\//);
    // If none is compatible, the newest one is reported.
    expect(await chosen(200)).toBe(future);
  });
});
