// The demo refuses before it starts Kafka if `launch` could not work, and a failure names the command that removes the demo.
// @module-tag linux
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { freePort } from '../support/runner/ports.js';
import { archiveOf, GOOD } from '../unit/bundle/archives.js';
import { CliSandbox, parseDocument, type JsonDocument } from './cli-process.js';

const ADDRESS = '127.0.79.1';

describe.skipIf(process.platform !== 'linux')('the demo', { tags: ['javac'] }, () => {
  let sandbox: CliSandbox;
  let root: string;

  beforeEach(() => {
    sandbox = new CliSandbox();
    root = join(sandbox.dir, '.local/share/fams-ops/demo');
    mkdirSync(root, { recursive: true });
  });
  afterEach(async () => {
    await sandbox.run('demo', '--down');
    sandbox.remove();
  });

  /** Runs the demo offline with one node and these inventory keys. */
  async function refusal(keys: string): Promise<JsonDocument['error']> {
    const roles = 'zookeeper, kafka, spark-master, spark-worker';
    const host = `{ name: n1, address: ${ADDRESS}, roles: [${roles}], paths: { home: ${root}/n1 } }`;
    writeFileSync(join(root, 'inventory.yaml'), `cluster: demo\nconnection: local\nhosts: [${host}]\n${keys}\n`);
    const { error } = parseDocument(await sandbox.run('demo', '--offline', '--json'));
    expect(existsSync(join(root, 'n1/.fams-ops'))).toBe(false);
    expect(error?.todo.at(-1)).toMatch(/run "node bin\/run\.js demo --down"\.$/);
    return error;
  }

  /** Spark binds its web UIs to all interfaces, where another test may have the default ports. */
  const sparkKeys = async (master: number, more = ''): Promise<string> =>
    `spark: { ports: { master: ${master}, masterWeb: ${await freePort(ADDRESS)}, workerWeb: ${await freePort(ADDRESS)} }${more} }`;

  it('is refused if Spark does not fit in memory', async () => {
    const error = await refusal(await sparkKeys(await freePort(ADDRESS), ', workerMemory: 9999g'));
    expect([error?.code, error?.what]).toEqual(['HOST_UNFIT', expect.stringContaining('the JVM heaps total')]);
  });

  it('is refused if a port of Spark is in use', async () => {
    const port = await freePort(ADDRESS);
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(port, ADDRESS, resolve));
    onTestFinished(() => void server.close());
    const error = await refusal(await sparkKeys(port));
    expect([error?.code, error?.what]).toEqual(['HOST_UNFIT', expect.stringContaining(String(port))]);
  });

  it('is refused if it has Kafka but cannot obtain Spark', async () => {
    const kafka = `kafka: { bundle: ${archiveOf(GOOD)} }`;
    const error = await refusal(`${kafka}\n${await sparkKeys(await freePort(ADDRESS))}`);
    expect([error?.code, error?.what]).toEqual(['BUNDLE_MISSING', expect.stringContaining('spark-1.3.1 is not in the cache')]);
  });
});
