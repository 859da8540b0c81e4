// A second operator has Maven 4 and another JDK. Their software must have the same digests, and run together with the first operator's.
// @module-tag mvn
// @module-tag javac
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { extract } from 'tar';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { ZipReader } from '../../src/bundle/archive/zip-reader.js';
import { moduleSource } from '../../src/bundle/jobs-jar.js';
import { newestKafkaLock, resolveKafkaLockFile } from '../../src/bundle/maven/resolve-kafka.js';
import { runMaven } from '../../src/bundle/maven/maven.js';
import type { Bundle, ObtainBundleOptions } from '../../src/bundle/obtain.js';
import { condaForgeAvailable, condaJdk } from '../support/bed/conda-forge.js';
import { KAFKA_4_SOFTWARE } from '../support/clients/kafka-jars.js';

const MAVEN = '4.0.0-rc-5';
const JOBS = fileURLToPath(new URL('../../jobs/', import.meta.url));
const available = condaForgeAvailable();

describe.skipIf(!available.ok)(`Maven 4 with JDK 25${available.ok ? '' : `: ${available.reason}`}`, () => {
  let dir: string;
  let jdk: string;
  let trustStore: string;

  const optionsOf = (operator: string): ObtainBundleOptions => ({
    offline: false,
    cacheDir: join(dir, operator, 'cache'),
    progress: () => undefined,
  });

  beforeAll(async () => {
    dir = mkdtempSync(join(tmpdir(), 'fams-toolchains-'));
    jdk = await condaJdk(25);
    const runtime = /runtime: (.*)/.exec((await execa('mvn', ['-B', '--version'])).stdout)?.[1] ?? jdk;
    trustStore = join(runtime, 'lib/security/cacerts');
    const { plugin } = await newestKafkaLock();
    const args = ['-B', `${plugin}:copy`, `-Dartifact=org.apache.maven:apache-maven:${MAVEN}:tar.gz:bin`, `-DoutputDirectory=${dir}`];
    await runMaven(args, dir, { ...optionsOf('first'), purpose: 'fetch Maven 4', workaround: '' });
    await extract({ file: join(dir, `apache-maven-${MAVEN}-bin.tar.gz`), cwd: dir });
    for (const operator of ['first', 'second'])
      cpSync(JOBS, join(dir, operator, 'jobs'), { recursive: true, filter: (path) => !path.endsWith('/target') });
  });
  afterAll(() => rmSync(dir, { recursive: true, force: true }));

  function useSecondToolchain(): void {
    vi.stubEnv('PATH', [join(dir, `apache-maven-${MAVEN}`, 'bin'), process.env['PATH']].join(delimiter));
    vi.stubEnv('JAVA_HOME', jdk);
    // The downloaded JDK does not know the CA of a TLS proxy, which the machine's own JDK does.
    vi.stubEnv('MAVEN_OPTS', `-Djavax.net.ssl.trustStore=${trustStore} ${process.env['MAVEN_OPTS'] ?? ''}`);
  }

  async function classesIn(jar: string): Promise<readonly string[]> {
    const file = await open(jar);
    const { entries } = await ZipReader.open(file).finally(() => file.close());
    return [...entries.keys()].filter((name) => name.endsWith('.class')).map((name) => name.replace(/\.class$/, ''));
  }

  /** What Java serialization compares between a driver and its executors. A serializable lambda has a hash in its name. */
  async function serializedNamesIn(jar: string): Promise<readonly string[]> {
    const classes = await classesIn(jar);
    const { stdout } = await execa(join(jdk, 'bin/javap'), ['-p', '-constants', '-cp', jar, ...classes.toSorted()]);
    return stdout.split(/^Compiled from .*\n/m).flatMap((text) => {
      const [head = ''] = text.split('\n');
      const id = /serialVersionUID = .*/.exec(text)?.[0];
      // Without a declared id, Java derives one from members that differ between compilers.
      if (/Serializable|org\.apache\.spark\.api\.java\.function/.test(head)) expect(id, head).toBeDefined();
      return [...(id === undefined ? [] : [`${head} ${id}`]), ...(text.match(/lambda\$\w+\$[0-9a-f]+\$\d+\(.*/g) ?? []).toSorted()];
    });
  }

  it.each(['spark-1.3', 'spark-4', 'connect'] as const)('builds jobs/%s with the same digest and serialized names', async (module) => {
    const release = { name: module, version: '1', directory: module };
    const build = (operator: string): Promise<Bundle> =>
      moduleSource(module, release, join(dir, operator, 'jobs')).obtain(optionsOf(operator));
    const first = await build('first');
    useSecondToolchain();
    const second = await build('second');
    expect(second.digest).toBe(first.digest);
    expect((await classesIn(second.source)).filter((name) => !/^(fams|org\/apache\/spark)\//.test(name))).toEqual([]);
    const names = await serializedNamesIn(first.source);
    if (module !== 'connect') expect(names).toContainEqual(expect.stringContaining('fams.streaming.Sums'));
    expect(await serializedNamesIn(second.source)).toEqual(names);
  });

  it('resolves the same jars for a new lock file', async () => {
    const first = await resolveKafkaLockFile(KAFKA_4_SOFTWARE, optionsOf('first'));
    useSecondToolchain();
    expect(await resolveKafkaLockFile(KAFKA_4_SOFTWARE, optionsOf('second'))).toEqual(first);
  });
});
