// How start scripts find Java after an update, and which changes of their Java restart a service.
// @module-tag linux
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { quoteShellArg, splitShellWords } from '../../../src/errors/shell-quote.js';
import type { Host } from '../../../src/model/cluster.js';
import type { HostFacts, JavaFacts, ServiceFacts } from '../../../src/model/facts.js';
import type { Action } from '../../../src/model/plan/action.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { planProvision } from '../../../src/plan/plan.js';
import { resolveCluster } from '../../../src/plan/resolve/resolve.js';
import { digestFileOf, fingerprintFiles } from '../../../src/service-files/fingerprint.js';
import { readTemplate } from '../../../src/service-files/formats/templates.js';
import { scriptedJavaOf } from '../../../src/model/queries/scripted-java.js';
import { SHELLS, TestHost } from '../../support/fakes/test-shells.js';
import { clusterFor, fileOf, freshHost, provisioned, runningService } from '../../support/fixtures/facts.js';
import { tryJava } from '../../../src/hosts/java-trial.js';
import { guardAgainstBrokenJava } from '../../../src/run/reconcile/java-guard.js';
import type { LiveCluster } from '../../../src/model/live.js';

describe.each(SHELLS)('java-home.sh in %s', (shell) => {
  /** The versions are far above those of the machine's own Java, which the script finds too. */
  function find(installed: Readonly<Record<string, string>>, home: string, major: number): readonly [number | null, string] {
    const host = new TestHost(shell);
    onTestFinished(() => host.remove());
    for (const [name, version] of Object.entries(installed)) {
      mkdirSync(join(host.home, name, 'bin'), { recursive: true });
      writeFileSync(join(host.home, name, 'bin', 'java'), `#!/bin/sh\necho 'openjdk version "${version}"' >&2\n`, { mode: 0o755 });
      if (name === 'half') mkdirSync(join(host.home, name, 'lib'));
      if (name !== 'bare') writeFileSync(join(host.home, name, 'release'), `JAVA_VERSION="${version}"\n`);
    }
    const args = ['-c', readTemplate('service/java-home.sh'), 'sh', join(host.home, home), String(major)];
    const { status, stdout } = spawnSync(join(host.tools, 'sh'), args, { env: host.env, encoding: 'utf8' });
    return [status, stdout.trim().replace(`${host.home}/`, '')];
  }

  it('keeps a Java that exists', () => expect(find({ a: '91.0.1', b: '91.0.2' }, 'b', 91)).toEqual([0, 'b']));
  it('prefers the same major version', () => expect(find({ a: '92', 'b c': '91.0.2', d: '90' }, 'gone', 91)).toEqual([0, 'b c']));
  it('else takes the next newer one', () => expect(find({ a: '95', bare: '93.0.1', d: '90' }, 'gone', 91)).toEqual([0, 'bare']));
  it('passes over a half-installed one', () => expect(find({ half: '91', b: '92' }, 'half', 91)).toEqual([0, 'b']));
  it('takes no older one', () => expect(find({ d: '90' }, 'gone', 91)).toEqual([1, '']));
  it('takes no newer one for a Java with the old GC options', () => expect(find({ a: '11.0.2' }, 'gone', 6)).toEqual([1, '']));
  it('reads the version of Java 8 and earlier', () => expect(find({ a: '1.6.0_45' }, 'gone', 6)).toEqual([0, 'a']));
});

it('a trial fails for a Java that starts but is too old', async () => {
  const host = new TestHost(SHELLS[0] ?? 'dash');
  onTestFinished(() => host.remove());
  mkdirSync(join(host.home, 'bin'));
  writeFileSync(join(host.home, 'bin', 'java'), `#!/bin/sh\necho 'openjdk version "11.0.2"' >&2\n`, { mode: 0o755 });
  const session = host.session();
  onTestFinished(() => session.close());
  const trial = (minMajor: number): Promise<string | null> => tryJava(session, { home: host.home, options: [], minMajor });
  expect([await trial(8), await trial(17)]).toEqual([null, 'it is Java 11.0.2, but Java 17 or later is required']);
});

it('splits any quoted command line into its arguments', async () => {
  const words = fc.array(fc.string({ unit: fc.constantFrom('a', ' ', "'", '\\', '\n', '$', '"', '/') }));
  await fc.assert(
    fc.property(words, (args) => {
      expect(splitShellWords(args.map(quoteShellArg).join(' \\\n  '))).toEqual(args);
    }),
    { seed: 1 },
  );
});

const HOST = '10.0.0.1';
const BASE = clusterFor({ hosts: [HOST] });
const OLD: JavaFacts = { home: "/usr/lib/jvm/it's 21.0.8", version: '21.0.8', major: 21 };
const NEW: JavaFacts = { home: '/usr/lib/jvm/java-21.0.9', version: '21.0.9', major: 21 };

function resolvedWith(java: JavaFacts, setting: Host['java'] = { home: null }): ResolvedCluster {
  const cluster = { ...BASE.cluster, hosts: BASE.cluster.hosts.map((host) => ({ ...host, java: setting })) };
  return resolveCluster(cluster, BASE.bundles, new Map([[HOST, freshHost(HOST, { java })]]));
}

/** The scripts as 0.7.0 wrote them. */
const asReleased = (text: string): string =>
  text.replace(/^JAVA_HOME=.*\|\| exit 1\nexport JAVA_HOME\n/m, '').replace('"$JAVA_HOME/bin/java"', quoteShellArg(`${OLD.home}/bin/java`));

/** A host whose services were started from the files for the old Java. */
function hostWith(edit: (text: string) => string, service: Partial<ServiceFacts>): HostFacts {
  const resolved = resolvedWith(OLD);
  const files = resolved.placed.flatMap(({ layout }) => layout.files).map((file) => ({ ...file, text: edit(file.text) }));
  const services = resolved.placed.map(({ instance, layout }): readonly [string, ServiceFacts] => {
    const all = [...files, ...layout.bundles.map(digestFileOf)];
    const watched = layout.service.watched.flatMap((path) => all.find((file) => file.path === path) ?? []);
    return [instance.component, runningService(fingerprintFiles(watched), { runtime: null, ...service })];
  });
  return freshHost(HOST, {
    ...provisioned(resolved).get(HOST),
    files: Object.fromEntries(files.map(({ path, text, mode }) => [path, fileOf(text, mode)])),
    services: Object.fromEntries(services),
  });
}

const planOf = (resolved: ResolvedCluster, host: HostFacts): readonly Action[] =>
  planProvision(resolved, new Map([[HOST, host]]), { ok: false, reason: 'not queried' })
    .stages.flatMap(({ actions }) => actions)
    .filter(({ kind }) => kind === 'file' || kind === 'service-restart');

const afterWriting = (host: HostFacts, actions: readonly Action[]): HostFacts => ({
  ...host,
  files: {
    ...host.files,
    ...Object.fromEntries(actions.flatMap((one) => (one.kind === 'file' ? [[one.path, fileOf(one.text, one.mode)]] : []))),
  },
});

const restartsOf = (actions: readonly Action[]): readonly string[] =>
  actions.flatMap(({ kind, component }) => (kind === 'service-restart' ? [component] : []));

describe.each([
  ['0.7.0', asReleased],
  ['this release', (text: string): string => text],
])('with the scripts of %s, provision', (_, edit) => {
  const running = (java: JavaFacts): Partial<ServiceFacts> => ({ runtime: { ...java, replaced: false } });
  const linked = { ...OLD, link: '/usr/lib/jvm/jre-21' };

  it('reads their Java back', () => {
    const { layout } = resolvedWith(OLD).placed[0] ?? expect.fail('no service');
    const java = scriptedJavaOf(hostWith(edit, {}).files[layout.service.run]);
    expect([java?.home, java?.options.includes('-XX:+UseG1GC'), java?.options.includes('-cp')]).toEqual([OLD.home, true, false]);
  });

  it.each([
    ['the same Java', running(OLD), resolvedWith(OLD)],
    ['a stable link to it', running(OLD), resolvedWith(linked)],
    ['the successor of a removed Java', { removedJava: OLD.home }, resolvedWith(NEW)],
    ['the successor on which the service has restarted', running(NEW), resolvedWith(NEW, { home: NEW.home })],
  ])('restarts nothing for %s, wherever it is killed', (_name, service, resolved) => {
    const host = hostWith(edit, service);
    const actions = planOf(resolved, host);
    for (let done = 0; done <= actions.length; done++)
      expect(restartsOf(planOf(resolved, afterWriting(host, actions.slice(0, done)))), `after ${done} actions`).toEqual([]);
    expect(planOf(resolved, afterWriting(host, actions))).toEqual([]);
  });

  it('restarts nothing after two updates in a row', () => {
    const host = hostWith(edit, { removedJava: OLD.home });
    const updated = afterWriting(host, planOf(resolvedWith(NEW), host));
    expect(restartsOf(planOf(resolvedWith({ ...NEW, home: '/usr/lib/jvm/java-21.0.10' }), updated))).toEqual([]);
  });

  it.each([
    ['another java.home', running(OLD), resolvedWith(NEW, { home: NEW.home })],
    ['a java.home that replaces a removed Java', { removedJava: OLD.home }, resolvedWith(NEW, { home: NEW.home })],
    ['a successor that needs other options', { removedJava: OLD.home }, resolvedWith({ ...NEW, version: '25', major: 25 })],
  ])('restarts the services for %s, wherever it is killed', (_name, service, resolved) => {
    const host = hostWith(edit, service);
    const writes = planOf(resolved, host).filter(({ kind }) => kind === 'file');
    for (let done = 0; done <= writes.length; done++)
      expect(restartsOf(planOf(resolved, afterWriting(host, writes.slice(0, done)))), `after ${done} actions`).toEqual([
        'zookeeper',
        'kafka',
      ]);
  });
});

it('the trial before a restart omits only an agent that the same plan installs', async () => {
  const dir = BASE.placed[0]?.layout.bundles[0]?.dir ?? '';
  const jvmOptions = [`-javaagent:${dir}/ours.jar`, '-javaagent:/opt/theirs.jar'];
  const resolved = clusterFor({ hosts: [HOST], settings: { kafka: { jvmOptions } } });
  const facts = new Map(
    [...provisioned(resolved)].map(([name, before]) => [
      name,
      { ...before, bundles: {}, services: { ...before.services, kafka: runningService('outdated') } },
    ]),
  );
  const host = new TestHost(SHELLS[0] ?? 'dash');
  onTestFinished(() => host.remove());
  const session = host.session();
  onTestFinished(() => session.close());
  const live: LiveCluster = {
    signal: new AbortController().signal,
    isReachable: () => true,
    session: () => session,
    dial: () => Promise.reject(new Error('unused')),
  };
  const tried: string[] = [];
  const record: typeof tryJava = (_session, { options }) => {
    tried.push(...options);
    return Promise.resolve(null);
  };
  const { stages } = planProvision(resolved, facts, { ok: false, reason: 'not read' });
  await guardAgainstBrokenJava(stages, false, { resolved, facts }, { live, tryJava: record });
  expect(tried.filter((option) => option.startsWith('-javaagent'))).toEqual(['-javaagent:/opt/theirs.jar']);
});
