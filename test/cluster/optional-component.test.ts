// The life of a component that src/ does not know, on two local hosts with Kafka 4. Kafka's own tools confirm its topic, ACLs and records.
// @module-tag mvn
// @module-tag javac
import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { CliSandbox, parseDocument } from '../cli/cli-process.js';
import { buildCliWithHeartbeat } from '../support/heartbeat/build.js';

/** Loopback addresses that no other test uses. */
const NETWORK = `127.${200 + Math.floor(Math.random() * 50)}.${process.pid % 250}`;
const JVM = 'jvmOptions: [-XX:TieredStopAtLevel=1]';

const inventory = (dir: string, roles: { readonly n1: string; readonly n2: string }): string => `cluster: optional
connection: local
access: open
metrics: true
streaming: false
kafka: { version: 4.4.0, heap: 256m, ${JVM} }
controller: { heap: 128m, ${JVM} }
heartbeat: { ${JVM} }
hosts:
  - { name: n1, address: ${NETWORK}.1, roles: [${roles.n1}], paths: { home: ${dir}/n1 } }
  - { name: n2, address: ${NETWORK}.2, roles: [${roles.n2}], paths: { home: ${dir}/n2 } }
`;

const resultSchema = z.object({
  actions: z.array(z.object({ kind: z.string(), component: z.string(), host: z.string() })).default([]),
  services: z.array(z.object({ component: z.string(), host: z.string(), state: z.string(), restarts: z.number() })).default([]),
});

it.skipIf(process.platform !== 'linux')('is provisioned, shown, added to a host, taken off it and destroyed', async () => {
  const sandbox = new CliSandbox();
  mkdirSync(join(sandbox.dir, 'cli'));
  const program = await buildCliWithHeartbeat(join(sandbox.dir, 'cli'));
  const env = { XDG_CACHE_HOME: process.env['XDG_CACHE_HOME'] ?? `${process.env['HOME'] ?? ''}/.cache` };
  const run = (...args: readonly string[]) => sandbox.command([process.execPath, program, ...args, '-i', 'fams.yaml', '--json'], env).ended;
  const succeed = async (...args: readonly string[]) => {
    const ended = await run(...args);
    expect(ended.code, ended.stderr + ended.stdout).toBe(0);
    return resultSchema.parse(parseDocument(ended).result);
  };
  const serviceActions = async (...args: readonly string[]): Promise<readonly string[]> =>
    (await succeed(...args)).actions
      .filter(({ kind }) => kind.startsWith('service-'))
      .map((one) => `${one.kind} ${one.component} ${one.host}`);
  const tool = async (name: string, ...args: readonly string[]): Promise<string> =>
    (
      await sandbox.command([
        join(sandbox.dir, `n1/kafka_2.13-4.4.0/bin/kafka-${name}.sh`),
        '--bootstrap-server',
        `${NETWORK}.1:9092`,
        ...args,
      ]).ended
    ).stdout;
  const setRoles = (n1: string, n2: string): string => sandbox.write('fams.yaml', inventory(sandbox.dir, { n1, n2 }));
  onTestFinished(async () => {
    await run('destroy', '--data', '--confirm', 'optional');
    sandbox.remove();
  }, 300_000);

  setRoles('controller, kafka', 'heartbeat');
  await succeed('provision');
  // It would have crashed if it had been started before its ACLs existed.
  expect((await succeed('status')).services).toContainEqual({ component: 'heartbeat', host: 'n2', state: 'running', restarts: 0 });
  expect(await tool('console-consumer', '--topic', 'heartbeats', '--partition', '0', '--offset', '0', '--max-messages', '1')).toBe(
    'beat\n',
  );
  expect(await tool('acls', '--list', '--topic', 'heartbeats')).toMatch(/User:CN=heartbeat, host=\*, operation=WRITE/);
  expect(await (await fetch(`http://${NETWORK}.2:9499/metrics`)).text()).toContain('jvm_memory');
  expect((await succeed('provision')).actions).toEqual([]);

  setRoles('controller, kafka, heartbeat', 'heartbeat');
  expect(await serviceActions('provision')).toEqual(['service-start heartbeat n1']);

  setRoles('controller, kafka', 'heartbeat');
  expect(await serviceActions('provision')).toEqual(['service-stop heartbeat n1']);

  await succeed('destroy', '--data', '--confirm', 'optional');
  expect(readdirSync(join(sandbox.dir, 'n2')).filter((name) => name !== '.fams-ops')).toEqual([]);
  expect(['n1', 'n2'].filter((host) => existsSync(join(sandbox.dir, host, '.fams-ops/optional')))).toEqual([]);
  await expect(fetch(`http://${NETWORK}.2:8099/`)).rejects.toThrow();
});
