// The scripts and licences of the Kafka 4 bundle. test/cluster/kraft-protocol.test.ts runs the bundle itself.
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { assembledBundleIdentity } from '../../../src/bundle/assembly.js';
import { readBundleLockFile, bundleTemplateDirOf } from '../../../src/bundle/lock.js';
import { kafkaProduct } from '../../../src/bundle/products/kafka.js';
import { renderSbom } from '../../../src/bundle/sbom.js';
import { lines, scriptsOf, SHELLS } from './script-helpers.js';

const SUBFOLDER = '4/';
const WANTED = { version: '4.4.0', scala: '2.13', sha256: null };

describe.each(SHELLS)('in %s', { tags: ['linux'] }, (...shell) => {
  it('passes arguments through unchanged, and uses separate log configs for tools and servers', () => {
    const { home, env } = scriptsOf(kafkaProduct, SUBFOLDER);
    const args = ['--topic', 'a b', '*', '', "it's $HOME"];
    expect(lines(shell, join(home, 'bin/kafka-topics.sh'), args, env)).toEqual([
      '-Xmx256M',
      '-XX:+UseSerialGC',
      '-XX:TieredStopAtLevel=1',
      `-Dlog4j2.configurationFile=${home}/config/tools-log4j2.properties`,
      '-cp',
      `${home}/libs/*`,
      'org.apache.kafka.tools.TopicCommand',
      ...args,
    ]);
    const set = { KAFKA_HEAP_OPTS: '-Xmx2G', KAFKA_OPTS: '-Da=1 -Db=*', CLASSPATH: '/more.jar' };
    expect(lines(shell, join(home, 'bin/kafka-server-start.sh'), ['my server.properties'], { ...env, ...set })).toEqual([
      '-Xmx2G',
      '-server',
      '-XX:+UseG1GC',
      '-Da=1',
      '-Db=*',
      `-Dlog4j2.configurationFile=${home}/config/log4j2.properties`,
      '-cp',
      `/more.jar:${home}/libs/*`,
      'kafka.Kafka',
      'my server.properties',
    ]);
  });
});

it('has executable scripts with a header comment and a usage message', () => {
  const folder = new URL(`${SUBFOLDER}bin/`, bundleTemplateDirOf(kafkaProduct));
  for (const name of readdirSync(folder)) {
    execFileSync('test', ['-x', new URL(name, folder).pathname]);
    expect(readFileSync(new URL(name, folder), 'utf8')).toMatch(/^#!\/bin\/sh\n# /);
  }
  const { home } = scriptsOf(kafkaProduct, SUBFOLDER);
  expect(spawnSync(join(home, 'bin/kafka-server-start.sh'), { encoding: 'utf8' }).stderr).toContain('usage: ');
});

it('lists the licence of each library in the archive and in the SBOM', async () => {
  const lock = await readBundleLockFile(kafkaProduct, WANTED);
  if (lock === undefined) throw new Error('no lock file');
  expect(assembledBundleIdentity(kafkaProduct, lock).files).toEqual(expect.arrayContaining(['LICENSES.txt', 'bin/kafka-storage.sh']));
  const text = renderSbom('fams', [{ name: 'kafka', version: '4.4.0', lock, sha256: '' }]);
  expect(text.match(/"expression"/g)).toHaveLength(lock.jars.length);
  expect(text).not.toMatch(/GPL|EPL/);
});
