// A machine with an empty cache and no working Maven can plan and provision, as long as the hosts have the software.
// @module-tag mvn
// @module-tag linux
import { chmodSync, existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CliSandbox, parseDocument, type JsonDocument } from '../cli/cli-process.js';

const JVM = 'heap: 256m, jvmOptions: [-XX:TieredStopAtLevel=1]';

describe.each([
  { version: '0.8.2.1', roles: 'zookeeper, kafka', directory: 'kafka_2.10-0.8.2.1', more: '' },
  { version: '4.4.0', roles: 'controller, kafka, connect', directory: 'kafka_2.13-4.4.0', more: `metrics: true\nconnect: { ${JVM} }` },
])('a fresh runner for Kafka $version', ({ version, roles, directory, more }) => {
  const address = `127.${100 + Math.floor(Math.random() * 100)}.${process.pid % 250}.2`;
  const warm = { XDG_CACHE_HOME: process.env['XDG_CACHE_HOME'] ?? `${process.env['HOME'] ?? ''}/.cache` };
  let sandbox: CliSandbox;
  let fresh: NodeJS.ProcessEnv;

  const writeInventory = (brokerRetention: string, topicRetention: string): string =>
    sandbox.write(
      'fresh.yaml',
      `cluster: fresh
connection: local
streaming: false
kafka: { version: ${version}, ${JVM}, config: { log.retention.hours: ${brokerRetention} } }
hosts: [{ name: n1, address: ${address}, roles: [${roles}], paths: { home: ${sandbox.dir}/n1 } }]
topics: [{ name: orders, partitions: 1, config: { retention.ms: ${topicRetention} } }]
${more}`,
    );
  const fams = async (env: NodeJS.ProcessEnv, ...args: readonly string[]): Promise<JsonDocument> =>
    parseDocument(await sandbox.start([...args, '-i', 'fresh.yaml', '--json'], env).ended);
  const ranMaven = (): boolean => existsSync(join(sandbox.dir, 'bin/mvn.ran'));

  beforeAll(async () => {
    sandbox = new CliSandbox();
    mkdirSync(join(sandbox.dir, 'bin'));
    chmodSync(join(sandbox.dir, sandbox.write('bin/mvn', '#!/bin/sh\n: >"$0.ran"\nexit 1\n')), 0o755);
    fresh = { XDG_CACHE_HOME: join(sandbox.dir, 'empty'), PATH: `${sandbox.dir}/bin:${process.env['PATH'] ?? ''}` };
    writeInventory('336', '2592000000');
    // Maven's settings are in the real home directory.
    await fams({ ...warm, HOME: process.env['HOME'] }, 'bundle');
    // On a busy machine, the checks of the first run may time out.
    await fams(warm, 'provision');
    const provisioned = await fams(warm, 'provision');
    expect(provisioned.error, JSON.stringify(provisioned)).toBeUndefined();
  });
  afterAll(async () => {
    await fams(warm, 'destroy', '--data', '--confirm', 'fresh');
    sandbox.remove();
  });

  it('finds no changes, also when numbers are rewritten with units', async () => {
    writeInventory('2w', '30d');
    expect(await fams(fresh, 'plan')).toMatchObject({ ok: true, result: { changes: 0 } });
    expect(await fams(fresh, 'provision')).toMatchObject({ result: { changes: 0 } });
    expect(ranMaven()).toBe(false);
  });

  it('plans a broker setting and changes a topic', async () => {
    writeInventory('3w', '30d');
    const { stdout } = await sandbox.start(['plan', '-i', 'fresh.yaml'], fresh).ended;
    expect(stdout).toContain('+log.retention.hours=504 (21 d)');
    writeInventory('2w', '60d');
    expect(await fams(fresh, 'provision')).toMatchObject({ result: { changes: 1 } });
    expect(ranMaven()).toBe(false);
  });

  it('needs the archive once the software on a host is modified', async () => {
    rmSync(join(sandbox.dir, 'n1', directory, 'bin/kafka-topics.sh'));
    expect([(await fams(fresh, 'provision')).error?.code, ranMaven()]).toEqual(['BUNDLE_MISSING', true]);
  });
});
