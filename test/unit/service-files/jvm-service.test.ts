// The start script and the fingerprint, tested with real shells.
// @module-tag linux
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { quoteShellArg } from '../../../src/errors/shell-quote.js';
import { withoutComments } from '../../../src/service-files/formats/comments.js';
import { fingerprintFiles } from '../../../src/service-files/fingerprint.js';
import { fileUrl } from '../../../src/service-files/jvm-service.js';
import type { Layout } from '../../../src/model/component.js';
import { JAVA_17, KAFKA_BUNDLE, layoutOf, resolvedFor } from '../../support/fixtures/cluster.js';

const root = mkdtempSync(join(tmpdir(), 'fams-ops-service-'));
afterAll(() => {
  rmSync(root, { recursive: true });
});

const SHELLS: readonly (readonly [string, ...string[]])[] = [['dash'], ['bash', '--posix'], ['busybox', 'sh']];
const isInstalled = ([shell]: readonly [string, ...string[]]): boolean => {
  try {
    execFileSync(shell, shell === 'busybox' ? ['true'] : ['-c', ':'], { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
};

/** Writes the files of a layout to disk. */
function write({ dirs, files, bundles, dataDirs }: Layout): void {
  for (const { path } of [...dirs, ...dataDirs]) mkdirSync(path, { recursive: true });
  for (const { path, text, mode } of files) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text, { mode });
  }
  for (const { path, record } of dataDirs) writeFileSync(join(path, 'fams-ops.json'), `${JSON.stringify(record)}\n`);
  for (const { digestFile, bundle } of bundles) writeFileSync(digestFile, `${bundle.digest}\n`);
}

const FAKE_JAVA = `#!/bin/sh
printf '%s\\0' "$PWD" "$(ulimit -n)" "$(ulimit -H -n)" "\${JAVA_TOOL_OPTIONS-unset}" "$@"
`;

describe('start script', () => {
  const home = join(root, `ho me'$(touch broken)"\`;*\\`);
  const java = { home: join(home, 'ja va'), version: '17.0.15', major: 17 };
  const layout = layoutOf(resolvedFor({ hosts: [{ address: '127.0.0.1', home, java }] }), 'kafka', '127.0.0.1');
  write(layout);
  mkdirSync(join(java.home, 'bin'), { recursive: true });
  writeFileSync(join(java.home, 'bin/java'), FAKE_JAVA, { mode: 0o755 });
  const base = join(home, '.fams-ops/fams');

  it.each(SHELLS.filter(isInstalled))('passes every argument unchanged (%s)', (shell, ...args) => {
    const env = { ...process.env, JAVA_TOOL_OPTIONS: '-Xint' };
    const output = execFileSync(shell, [...args, layout.service.run], { encoding: 'utf8', cwd: '/', env }).split('\0');
    const [cwd, soft, hard, options, ...javaArgs] = output.slice(0, -1);
    expect(cwd).toBe(join(base, 'log'));
    expect(options).toBe('unset');
    expect(soft).toBe(hard === 'unlimited' ? '100000' : String(Math.min(100_000, Number(hard))));
    expect(javaArgs.slice(-4)).toEqual([
      '-cp',
      join(home, 'kafka_2.10-0.8.2.1/libs/*'),
      'kafka.Kafka',
      join(base, 'conf/server.properties'),
    ]);
    expect(javaArgs).toContain('-Xmx512m');
    expect(javaArgs).toContain('-Xlog:gc*:file=kafka-gc.log:time:filecount=5,filesize=10M');
  });

  it.each(SHELLS.filter(isInstalled))('uses the hard limit for open files if it is lower (%s)', (shell, ...args) => {
    const script = 'ulimit -n 1234; exec "$@"';
    const output = execFileSync('sh', ['-c', script, 'sh', shell, ...args, layout.service.run], { encoding: 'utf8' }).split('\0');
    expect(output.slice(1, 3)).toEqual(['1234', '1234']);
  });

  it('comes with the list of watched files for the supervisor', () => {
    const list = layout.files.find(({ path }) => path === join(base, 'bin/kafka.watched'));
    expect(list?.text.trimEnd().split('\n')).toEqual(layout.service.watched);
  });
});

describe('start script of a component with data', () => {
  const home = join(root, 'da ta');
  const java = { home: join(home, 'java'), version: '17.0.15', major: 17 };
  const [first, second] = [join(home, 'disk 1'), join(home, 'disk2')];
  const settings = { kafka: { dirs: { 'log.dirs': [first, second] } } };
  const layout = layoutOf(resolvedFor({ hosts: [{ address: '127.0.0.1', home, java }], settings }), 'kafka', '127.0.0.1');
  write(layout);
  mkdirSync(join(java.home, 'bin'), { recursive: true });
  writeFileSync(join(java.home, 'bin/java'), FAKE_JAVA, { mode: 0o755 });
  const record = join(second, 'fams-ops.json');
  const started = join(home, '.fams-ops/fams/run/kafka.started');

  describe.each(SHELLS.filter(isInstalled))('%s', (shell, ...args) => {
    const start = (): readonly [number | null, string] => {
      const { status, stderr } = spawnSync(shell, [...args, layout.service.run], { encoding: 'utf8' });
      return [status, stderr];
    };
    const refusal = [4, `${second} lacks the identity file (fams-ops.json) of kafka 0 of the cluster fams: is the right disk mounted?\n`];
    /** Runs the start script with this identity file, then restores the original. */
    const withRecord = (text: string): readonly [number | null, string] => {
      const original = readFileSync(record, 'utf8');
      writeFileSync(record, text);
      try {
        return start();
      } finally {
        writeFileSync(record, original);
      }
    };

    it('starts on its own data directories and saves a copy of its config', () => {
      const copies = [started, join(first, 'fams-ops.started'), join(second, 'fams-ops.started')];
      for (const copy of copies) rmSync(copy, { force: true });
      expect(start()).toEqual([0, '']);
      const given = layout.files.find(({ path }) => path === layout.config?.path)?.text;
      expect(copies.map((copy) => readFileSync(copy, 'utf8'))).toEqual(copies.map(() => given));
      expect(readdirSync(second).toSorted()).toEqual(['fams-ops.json', 'fams-ops.started']);
      expect(layout.config?.started).toBe(started);
    });

    it.each(['blank', 'missing'])('refuses to start if a disk is not mounted and its mount point is %s', (how) => {
      renameSync(second, `${second}.away`);
      if (how === 'blank') mkdirSync(second);
      rmSync(started, { force: true });
      try {
        expect(start()).toEqual(refusal);
        expect(() => readFileSync(started)).toThrow(/ENOENT/);
      } finally {
        rmSync(second, { recursive: true, force: true });
        renameSync(`${second}.away`, second);
      }
      expect(start()).toEqual([0, '']);
    });

    it("refuses to start on another instance's disk, and accepts any whitespace in the identity file", () => {
      const text = (changes: object): string =>
        JSON.stringify({ schemaVersion: 1, cluster: 'fams', component: 'kafka', id: 0, ...changes });
      for (const other of [{ id: 10 }, { id: 1 }, { cluster: 'fams2' }, { component: 'zookeeper' }])
        expect(withRecord(text(other))).toEqual(refusal);
      expect(withRecord('')).toEqual(refusal);
      expect(withRecord('{ "id": 0,\n  "component": "kafka",\n "cluster": "fams", "schemaVersion": 1 }')).toEqual([0, '']);
    });
  });
});

describe('tools.env', () => {
  it('can be read by any shell', () => {
    const home = join(root, "to ol's");
    const java = { ...JAVA_17, home: join(home, 'jdk') };
    mkdirSync(join(java.home, 'bin'), { recursive: true });
    writeFileSync(join(java.home, 'bin', 'java'), '', { mode: 0o755 });
    const layout = layoutOf(resolvedFor({ hosts: [{ address: '127.0.0.1', home }], java }), 'kafka', '127.0.0.1');
    write(layout);
    const script = '. "$1" && printf "%s\\n" "$JAVA_HOME" "$LOG_DIR" "$KAFKA_LOG4J_OPTS"';
    for (const [shell, ...args] of SHELLS.filter(isInstalled)) {
      const output = execFileSync(shell, [...args, '-c', script, 'sh', join(home, '.fams-ops/fams/conf/tools.env')], { encoding: 'utf8' });
      expect(output.split('\n')).toEqual([
        java.home,
        join(home, '.fams-ops/fams/log'),
        `-Dlog4j.configuration=${fileUrl(join(home, '.fams-ops/fams/conf/tools-log4j.properties'))}`,
        '',
      ]);
    }
  });
});

describe('fingerprint', () => {
  const resolved = resolvedFor({ hosts: [{ address: '127.0.0.1', home: join(root, 'plain') }] });

  it.each(['zookeeper', 'kafka'] as const)('of %s matches the output of sha256sum on the host', (component) => {
    const layout = layoutOf(resolved, component, '127.0.0.1');
    write(layout);
    const output = execFileSync('sh', ['-c', 'sha256sum "$@" | sha256sum', 'sh', ...layout.service.watched], { encoding: 'utf8' });
    expect(layout.service.fingerprint).toBe(output.split(' ')[0]);
  });

  it('changes with the software, the heap and the configuration, and with nothing else', () => {
    const of = (change: Parameters<typeof resolvedFor>[0]['settings'], digest = KAFKA_BUNDLE.digest): string => {
      const changed = resolvedFor({ hosts: ['h'], ...(change && { settings: change }) });
      return layoutOf({ ...changed, bundles: { kafka: { ...KAFKA_BUNDLE, digest } } }, 'kafka', 'h').service.fingerprint;
    };
    const now = of({});
    const others = [of({}, '00'), of({ kafka: { heap: '1g' } }), of({ kafka: { config: { 'num.io.threads': '4' } } })];
    expect(new Set([now, ...others]).size).toBe(4);
    expect(of({ zookeeper: { heap: '1g', config: { initLimit: '9' } } })).toBe(now);
  });

  it('is the hash of the lines of sha256sum', () => {
    const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
    expect(fingerprintFiles([{ path: '/a', text: 'x' }])).toBe(sha256(`${sha256('x')}  /a\n`));
  });

  // A changed fingerprint restarts ZooKeeper or Kafka in every existing cluster. If that is intended, explain why in the changelog.
  it('is unchanged since the last release, apart from comments', () => {
    const article = resolvedFor({ hosts: ['192.168.1.1', '192.168.1.2', '192.168.1.3'], java: JAVA_17 });
    const of = (component: 'zookeeper' | 'kafka'): string => {
      const { files, service } = layoutOf(article, component, '192.168.1.1');
      const watched = files.filter(({ path }) => service.watched.includes(path));
      const asReleased = (text: string): string =>
        text
          // Another way to name the same Java restarts nothing; see java-home.test.ts.
          .replace(/^JAVA_HOME=.*\nexport JAVA_HOME\n/m, '')
          .replace('"$JAVA_HOME/bin/java"', `${JAVA_17.home}/bin/java`)
          // Neither does the logging of replica fetchers; see the row of 0.9.0 in cluster/upgrade.test.ts.
          .replace(/^# Replica fetchers\.[^]*?\n\n/m, '');
      return fingerprintFiles(watched.map(({ path, text }) => ({ path, text: withoutComments(path, asReleased(text)) })));
    };
    expect(of('zookeeper')).toBe('31cb22a760aea0f34f56569185f6380f5b456fbd540446fd792dbf40e0399fd0');
    // The brokers of 0.10.0 restart once, to flush each batch.
    expect(of('kafka')).toBe('7ca2a578c56d828a39f61ad1de6785e0d099a876828377b38646cd456c2d04fb');
  });
});

it('quotes shell arguments only where necessary', () => {
  expect(quoteShellArg('-Xmx512m')).toBe('-Xmx512m');
  expect(quoteShellArg('/a b')).toBe("'/a b'");
  expect(quoteShellArg('')).toBe("''");
  expect(quoteShellArg('~/x')).toBe("'~/x'");
});

it('encodes a path as a file URL for log4j', () => {
  expect(fileUrl('/home/ü 1%/#a')).toBe('file:/home/%C3%BC%201%25/%23a');
});
