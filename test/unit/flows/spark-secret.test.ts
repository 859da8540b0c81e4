// A host can hold the Spark secret in logs and status files that an earlier release wrote, or that an application writes.
// @module-tag linux
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { generatedSecret } from '../../../src/apply/new-secret.js';
import { logs } from '../../../src/flows/logs.js';
import { runSparkDriver } from '../../../src/features/applications/flows/submit/driver.js';
import { ParsedScriptOutput } from '../../../src/hosts/facts/records.js';
import { readSecretFiles } from '../../../src/hosts/session/read-secret.js';
import { loadRemoteScript, requireScriptSuccess } from '../../../src/hosts/session/scripts.js';
import { loadInventory } from '../../../src/inventory/load.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { createRedactor } from '../../../src/run/redaction.js';
import { TestHost } from '../../support/fakes/test-shells.js';
import { localCluster } from './local-cluster.js';

const SECRET = generatedSecret.text.trim();
const FAILURE = `java.io.IOException: HTTP 401 for URL: http://sparkHttpUser:${SECRET}@127.0.0.1:7100/jars/fams-jobs.jar [${SECRET}]`;
const MASKED = FAILURE.replaceAll(SECRET, '***');
const LIMITS = { deadlineMs: 60_000 };

function testHost(): TestHost {
  const host = new TestHost('bash');
  onTestFinished(() => host.remove());
  return host;
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, `${text}\n`);
}

describe('the Spark secret is masked in', { timeout: LIMITS.deadlineMs }, () => {
  it.each(['job-state', 'service-failure'])('the failure that %s.sh reports', async (script) => {
    const host = testHost();
    write(join(host.base, 'run', 'calculator.failed'), FAILURE);
    const { stdout } = await host.session().run(loadRemoteScript(script), [host.base, 'calculator'], LIMITS);
    expect(stdout).toContain(MASKED);
  });

  it('the error of a failed script', async () => {
    const session = testHost().session();
    const outcome = await session.run('echo "$1" >&2; exit 1', [FAILURE], LIMITS);
    expect(() => requireScriptSuccess(session, outcome, 'start the calculator')).toThrow(MASKED);
  });

  it('the facts and the history of a host, which arrive compressed', () => {
    const output = gzipSync(`fams-facts 1\nfailed ${FAILURE}\nend\n`).toString('latin1');
    expect(new ParsedScriptOutput('h1', output).text('failed')).toBe(MASKED);
  });

  it('the output of logs', async () => {
    const { options } = await localCluster();
    const { cluster } = await loadInventory(options.inventory);
    for (const { layout } of resolveClusterFromInventory(cluster).placed) for (const log of layout.service.logs) write(log, FAILURE);
    const { result } = await logs({ ...options, component: 'kafka', lines: 10, follow: false, onLine: () => undefined });
    expect(result.lines.map(({ line }) => line)).toEqual([MASKED, MASKED]);
  });

  it('the output of a submitted application', async () => {
    const host = testHost();
    const printed = { stdout: '', stderr: '' };
    await runSparkDriver(host.session(), {
      work: host.home,
      run: host.home,
      args: ['sh', '-c', 'echo "$0" >&2; printf %s "$1"', FAILURE, SECRET],
      environment: {},
      onOutput: ({ stream, bytes }) => {
        printed[stream] += Buffer.from(bytes).toString();
        return Promise.resolve();
      },
      signal: new AbortController().signal,
    });
    expect(printed).toEqual({ stdout: '***', stderr: `${MASKED}\n` });
  });

  it('the journal of an earlier release, when it enters a diagnostic archive', () => {
    expect(createRedactor([]).value({ error: `failed with [${SECRET}]` })).toEqual({ error: 'failed with [***]' });
  });
});

it('reads the Spark secret itself unmasked, to give it to a new host', { timeout: LIMITS.deadlineMs }, async () => {
  const host = testHost();
  const path = join(host.base, 'conf', 'spark.secret');
  write(path, SECRET);
  expect(await readSecretFiles(host.session(), [path], LIMITS)).toBe(generatedSecret.text);
});
