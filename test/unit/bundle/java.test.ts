// java.bundle: its inventory keys, the inspection of the archive, and its comparison with a host.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { machine, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { inspectArchive, type ArchiveInspection } from '../../../src/bundle/archive/inspection.js';
import { javaProduct, platformOfProgram } from '../../../src/bundle/products/java.js';
import type { Finding } from '../../../src/model/check.js';
import type { SoftwareArchiveIdentity } from '../../../src/model/component.js';
import type { HostFacts } from '../../../src/model/facts.js';
import { javaBundleNameOf } from '../../../src/model/queries/java.js';
import { resolveClusterOffline } from '../../../src/plan/resolve/resolve.js';
import { declaredSoftwareVersions } from '../../../src/run/assumed.js';
import { installJavaRemedy } from '../../../src/verify/java-remedy.js';
import { hostJavaFits } from '../../../src/verify/preflight/java.js';
import { freshHost } from '../../support/fixtures/facts.js';
import { elfProgram, writeJavaArchive } from '../../support/fixtures/java-archive.js';
import { findingsOf } from '../../support/fixtures/preflight.js';
import { parse } from '../inventory/read.js';

const dir = mkdtempSync(join(tmpdir(), 'java-bundle-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const SUM = 'a'.repeat(64);
const inspect = async (program: Buffer, version?: string, home?: string): Promise<ArchiveInspection> =>
  inspectArchive(javaProduct, await writeJavaArchive(join(dir, 'java.tar.gz'), program, version, home), { version: '', sha256: null });

describe('the inventory', () => {
  it("lets a host's choice replace the whole section", () => {
    const { hosts } = parse(`
cluster: fams
java: { bundle: "https://example.org/x64.tar.gz", sha256: ${SUM} }
hosts:
  - 10.0.0.1
  - { address: 10.0.0.2, java: { bundle: /srv/arm.tar.gz } }
  - { address: 10.0.0.3, java: { home: /opt/java } }
  - { address: 10.0.0.4, java: { bundle: null } }
`).cluster;
    expect(hosts.map(({ java }) => java)).toEqual([
      { home: null, bundle: { bundle: 'https://example.org/x64.tar.gz', sha256: SUM } },
      { home: null, bundle: { bundle: '/srv/arm.tar.gz', sha256: null } },
      { home: '/opt/java' },
      { home: null },
    ]);
  });

  it('accepts the line that sha256sum prints', () => {
    const { hosts } = parse(`cluster: fams\njava: { bundle: j.tar.gz, sha256: "${SUM}  j.tar.gz" }\nhosts: [10.0.0.1]`).cluster;
    expect(hosts[0]?.java.bundle?.sha256).toBe(SUM);
  });

  it.each([
    ['{ bundle: "https://example.org/j.tar.gz" }', 'is downloaded without a checksum'],
    ['{ bundle: j.tar.gz, home: /opt/java }', 'cannot be set together'],
    [`{ sha256: ${SUM} }`, 'has no archive'],
    ['{ bundle: auto }', 'names no archive'],
  ])('refuses java: %s', (java, problem) => {
    for (const text of [`java: ${java}\nhosts: [10.0.0.1]`, `hosts: [{ address: 10.0.0.1, java: ${java} }]`])
      expect(() => parse(`cluster: fams\n${text}`)).toThrow(
        expect.objectContaining({ problems: [expect.objectContaining({ message: expect.stringContaining(problem) as unknown })] }),
      );
  });
});

describe('the archive', () => {
  it('gives its version, CPU and C library', async () => {
    expect(await inspect(elfProgram('aarch64', 'musl'))).toMatchObject({ version: '21.0.8', platform: { cpu: 'aarch64', libc: 'musl' } });
    expect(await inspect(elfProgram('s390x', 'glibc'), '1.8.0_412')).toMatchObject({ version: '1.8.0_412', platform: { cpu: 's390x' } });
  });

  it('reads a real program as uname names its CPU', { tags: ['linux'] }, () => {
    expect(platformOfProgram(readFileSync('/bin/sh'))?.cpu).toBe(machine());
  });

  it('is refused unless it is a Java for Linux', async () => {
    const program = elfProgram('x86_64', 'glibc');
    await expect(inspect(program, '21', 'jdk/Contents/Home')).rejects.toThrow('it is a Java for macOS');
    await expect(inspect(program, '')).rejects.toMatchObject({ todo: [javaProduct.archiveRemedy] });
    await expect(inspect(program, '21', 'jdk/nested')).rejects.toThrow('jdk/bin/java is missing');
    await expect(inspect(program, '')).rejects.toThrow('has no JAVA_VERSION');
    await expect(inspect(Buffer.from('#!/bin/sh\n'))).rejects.toThrow('is not a Linux executable');
  });
});

describe('host.java-fits', () => {
  const { cluster } = parse('cluster: fams\nkafka: { version: 4.4.0 }\njava: { bundle: j.tar.gz }\nhosts: [10.0.0.1]');
  const name = javaBundleNameOf({ bundle: 'j.tar.gz', sha256: null });

  function judge(archive: Partial<SoftwareArchiveIdentity>, host: Partial<HostFacts> = {}): string {
    const identity = { name, version: '', directory: name, digest: '', ...archive };
    const resolved = resolveClusterOffline(cluster, { ...declaredSoftwareVersions(cluster), [name]: identity });
    const facts = new Map([['10.0.0.1', freshHost('10.0.0.1', { java: null, ...host })]]);
    const findings: readonly Finding[] = findingsOf(hostJavaFits, { facts }, resolved);
    return findings.map(({ status, message }) => `${status} ${message}`).join();
  }

  it('compares the archive with the host', () => {
    const archive = { version: '21.0.8', platform: { cpu: 'x86_64', libc: 'glibc' } } as const;
    expect(judge(archive)).toBe('ok Java 21.0.8 in java.bundle');
    expect(judge(archive, { system: 'Linux 6.1.0 aarch64' })).toMatch(/^crit .*built for x86_64 with glibc, but this host is aarch64/);
    expect(judge(archive, { libc: 'musl' })).toMatch(/^crit .*this host is x86_64 with musl/);
    expect(judge({ ...archive, version: '11.0.2' })).toMatch(/^crit .*Java 17 or later is required/);
  });

  it('is unknown without the archive', () => expect(judge({})).toMatch(/^unknown /));
});

it.each([
  [['debian'], '11', 'apt-get install openjdk-17-jre-headless'],
  [['debian'], '13', 'apt-get install default-jre-headless'],
  [['debian'], '', 'apt-get install default-jre-headless'],
  [['ubuntu', 'debian'], '22.04', 'apt-get install openjdk-17-jre-headless'],
  [['rocky', 'rhel', 'fedora'], '10.0', 'dnf install java-21-openjdk-headless'],
  [['centos', 'rhel', 'fedora'], '7', 'with its package manager'],
  [['nixos'], '25.05', 'with its package manager'],
])('the remedy for a missing Java on %s %s names java.bundle and "%s"', (ids, version, command) => {
  const { fix } = installJavaRemedy(freshHost('h', { os: { ids, version } }));
  expect([fix.includes(command), fix.includes('java.bundle')]).toEqual([true, true]);
});
