// The `diag` archive: its contents, missing items and redaction.
// @module-tag linux
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { diag, type DiagOptions } from '../../../src/flows/diag.js';
import { DiagArchiveBuilder } from '../../../src/flows/diag/collection.js';
import { parseHostDiagOutput } from '../../../src/flows/diag/collect-host.js';
import { secretsTextOf } from '../../../src/features/applications/plan/secrets.js';
import { loadInventory } from '../../../src/inventory/load.js';
import { baseDirOf } from '../../../src/service-files/paths.js';
import { createRedactor } from '../../../src/run/redaction.js';
import { formatDiagnosticsResult } from '../../../src/views/diag.js';
import { localCluster } from './local-cluster.js';

const TIMEOUT_MS = 60_000;
const SECRET = 'correct horse';

/** Extracts the archive. Returns a function that reads a file by its path below the top directory. */
function unpack(archive: string, into: string): (path: string) => string {
  mkdirSync(into);
  execFileSync('tar', ['-xzf', archive, '-C', into]);
  const top = execFileSync('ls', [into], { encoding: 'utf8' }).trim();
  return (path) => readFileSync(join(into, top, path), 'utf8');
}

describe('diag', () => {
  it(
    'collects what it can from an unprovisioned cluster, lists the rest with reasons, and redacts secrets',
    { timeout: TIMEOUT_MS },
    async () => {
      const { dir, options } = await localCluster({ FAMS_PASSWORD: SECRET });
      const runs = join(dir, 'state', 'fams-ops', 'here', 'runs');
      mkdirSync(runs, { recursive: true });
      const events = [
        { kind: 'note', text: `tried ${SECRET}` },
        { kind: 'run-ends', exitCode: 1, error: 'token=abc' },
      ];
      writeFileSync(join(runs, '2026-1.jsonl'), `${events.map((event) => JSON.stringify(event)).join('\n')}\n{"cut":"password`);
      const output = join(dir, 'out.tar.gz');
      const diagOptions: DiagOptions = { ...options, output, threads: true, program: 'fams-ops/1' };
      const { ok, exitCode, result } = await diag(diagOptions);
      expect([ok, exitCode, result.path, result.hosts]).toEqual([true, 0, output, ['127.0.0.1', '127.0.0.2']]);
      expect([result.bytes, statSync(output).mode & 0o777]).toEqual([statSync(output).size, 0o600]);
      const gaps = result.missing.map(({ host, what }) => `${host ?? '-'} ${what}`);
      expect(gaps).toEqual([
        '- registry',
        ...['127.0.0.1', '127.0.0.2'].flatMap((host) =>
          ['files', 'kafka', 'log', 'process/kafka', 'process/zookeeper', 'zookeeper'].map((what) => `${host} ${what}`),
        ),
      ]);
      const read = unpack(output, join(dir, 'un'));
      expect(JSON.parse(read('inventory.json'))).toMatchObject({ name: 'here' });
      expect(JSON.parse(read('verdict.json'))).toMatchObject({ status: expect.any(String) as string });
      expect(JSON.parse(read('hosts/127.0.0.1/facts.json'))).toMatchObject({ host: '127.0.0.1', homeWritable: true });
      expect(read('hosts/127.0.0.2/system/meminfo')).toMatch(/MemTotal/);
      expect(
        read('runs/2026-1.jsonl')
          .split('\n')
          .slice(0, 2)
          .map((line) => JSON.parse(line) as unknown),
      ).toEqual([
        { kind: 'note', text: 'tried ***' },
        { kind: 'run-ends', exitCode: 1, error: 'token=***' },
      ]);
      const readme = read('README.txt');
      for (const { what } of result.missing) expect(readme).toContain(`: ${what}: `);
      expect(readme).toContain('Passwords, tokens, keys and credentials in URLs were replaced with ***');
      expect(execFileSync('tar', ['-xzOf', output], { encoding: 'utf8' })).not.toContain(SECRET);
      await expect(diag(diagOptions)).rejects.toThrow(/already exists/);
      expect(formatDiagnosticsResult(result)).toMatch(/^Created .*out\.tar\.gz .*\n {2}not collected: /);
    },
  );

  it("contains none of an application's secrets, also on a machine that does not have them", { timeout: TIMEOUT_MS }, async () => {
    const { dir, options } = await localCluster();
    const { cluster } = await loadInventory(options.inventory);
    const base = baseDirOf(cluster, cluster.hosts[0] ?? expect.unreachable());
    const secretsOf = (value: string): string => secretsTextOf({ PATH: 'VALUE' }, { VALUE: value });
    const files = {
      'conf/app-job.secrets': secretsOf("it's $(new)\nsecond-line"),
      'run/app-job.versions/1/secrets': secretsOf('previous-value'),
      'run/app-job.failed': "crashed with it's $(new), second-line and previous-value",
      'log/app-job.out': 'forgotten-value',
      'log/app-job.out.1': 'forgotten-value',
    };
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(base, path)), { recursive: true });
      writeFileSync(join(base, path), text);
    }
    const output = join(dir, 'out.tar.gz');
    const { result } = await diag({ ...options, output, threads: false, program: 'x' });
    const content = execFileSync('tar', ['-xzOf', output], { encoding: 'utf8' });
    expect(content).toContain('crashed with ***, *** and ***');
    expect(content).not.toMatch(/\$\(new\)|second-line|previous-value|forgotten-value/);
    expect(result.missing.map(({ what }) => what)).toContain('log/app-job.out');
  });

  it('reports that the archive cannot be written', { timeout: TIMEOUT_MS }, async () => {
    const { dir, options } = await localCluster();
    const failed = diag({ ...options, output: join(dir, 'no', 'where.tgz'), threads: false, program: 'x' });
    await expect(failed).rejects.toThrow(/Cannot write the archive/);
  });
});

describe('collected data', () => {
  it('stays inside the archive directory, whatever the host and file names', () => {
    const into = new DiagArchiveBuilder(createRedactor([]));
    for (const path of ['hosts/../../etc/passwd', 'hosts/fe80::1/a b', 'hosts/./x', '热点/x']) into.addText(path, '');
    expect(into.entries.map((one) => one.path)).toEqual(['hosts/_/_/etc/passwd', 'hosts/fe80__1/a_b', 'hosts/_/x', '__/x']);
  });

  it('is redacted in text, JSON, JSON lines and error reasons', () => {
    const into = new DiagArchiveBuilder(createRedactor([SECRET]));
    into.addText('a', `${SECRET} password=x`);
    into.addJson('b', { note: SECRET, password: 'x' });
    into.addJsonLines('c', `{"password":"x","note":"${SECRET}"}\nno json password=x ${SECRET}\n`);
    into.addMissing('n1', 'd', `refused ${SECRET}`);
    const all = JSON.stringify([into.entries, into.missing]);
    expect(all).not.toContain(SECRET);
    expect(into.entries[2]?.text).toBe('{"password":"***","note":"***"}\nno json password=***\n');
  });

  it("includes only the complete blocks of a host's truncated output", () => {
    const truncated = `:a/b\n${Buffer.from('one\n').toString('base64')}\n.\nmissing c it does not exist\n:d\nb25l\nb25`;
    expect(parseHostDiagOutput(truncated)).toEqual({
      blocks: new Map([['a/b', 'one\n']]),
      missing: [{ name: 'c', reason: 'it does not exist' }],
      complete: false,
    });
  });
});
