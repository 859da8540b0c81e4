// A change of comments restarts nothing, and any other change does, wherever a run is interrupted.
import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Layout } from '../../../src/model/component.js';
import type { HostFacts } from '../../../src/model/facts.js';
import type { Action } from '../../../src/model/plan/action.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { planProvision } from '../../../src/plan/plan.js';
import { withoutComments } from '../../../src/service-files/formats/comments.js';
import { readTemplate } from '../../../src/service-files/formats/templates.js';
import { digestFileOf, fingerprintFiles } from '../../../src/service-files/fingerprint.js';
import { clusterFor, fileOf, provisioned, runningService } from '../../support/fixtures/facts.js';
import { releaseAvailable } from '../../support/bed/previous-release.js';

describe('withoutComments', () => {
  it.each([
    ['a.properties', '# old\na=1\n', '\n  # new\n#more\na=1\n'],
    ['a.properties', '# Its certificate holds from 1 until 2, signed by CA.', '# Client certificate: from 1 until 2, signed by CA.'],
    ['a.run', "#!/bin/sh\n# it's old\nx='1'\n  # old\ny\n", "# \"new\n\nx='1'\ny\n"],
    ['a.yaml', '# old\na: 1\n', 'a: 1\n'],
  ])('ignores the comments of %s', (path, before, after) => {
    expect(withoutComments(path, before)).toBe(withoutComments(path, after));
  });

  it.each([
    ['a certificate', 'a.properties', '# Certificate of this node: from 1 until @, signed by CA.\n'],
    ['a value', 'a.properties', 'a=b #@\n'],
    ['a continued value', 'a.properties', 'a=b\\\n#@\n'],
    ['a quoted argument', 'a.run', "x 'it'\\''s\n#@\n'\n"],
    ['a double-quoted argument', 'a.run', 'x "\\"\n#@\n"\n'],
    ['a here-document', 'a.before', 'x <<END >y\n#@\nEND\n'],
    ['a block scalar', 'a.yaml', 'a: |\n  #@\n'],
    ['a file of an unknown type', 'a.crt', '#@\n'],
  ])('keeps %s', (_, path, text) => {
    expect(withoutComments(path, text.replace('@', '1'))).not.toBe(withoutComments(path, text.replace('@', '2')));
  });

  it('keeps a comment that ends a continued command', () => {
    expect(withoutComments('a.run', 'x \\\n# end\ny\n')).not.toBe(withoutComments('a.run', 'x \\\ny\n'));
  });

  // A difference restarts services in every existing cluster. If that is intended, explain why in the changelog.
  const RELEASE = '6872b38e';
  it.skipIf(!releaseAvailable(RELEASE).ok)('finds no difference between the watched templates and those of 0.5.0', () => {
    const git = (...args: readonly string[]): string => execFileSync('git', args, { encoding: 'utf8' });
    const paths = git('ls-tree', '-r', '--name-only', `${RELEASE}:templates`)
      .split('\n')
      .filter((path) => !path.startsWith('bundle/') && /\.(properties|run|before)$|visitors$/.test(path));
    expect(paths).toContain('kafka/4/entry.properties');
    // These have lost the keys for a reset by hand. The calculator restarts for its new jar anyway.
    // The start script of a Kafka 0.8 broker has other messages. 0.11.0 restarts that broker anyway.
    for (const path of paths.filter((one) => !one.endsWith('/commit.properties') && one !== 'kafka/kafka.before')) {
      const name = path.replace('/visitors', '.visitors');
      // That placeholder is empty unless a user has a certificate, which no earlier release allows. The golden files show it.
      const template = readTemplate(path)
        .replace('${moreProtocols}', '')
        // 0.9.0 restarts the brokers of Kafka 4 once, for these timeouts and for their log of failed logins.
        .replace('controller.quorum.request.timeout.ms=1000\nbroker.heartbeat.interval.ms=1000\n', '')
        // 0.11.0 restarts the brokers of both generations once, for the retention of offsets, for flushing and for logins.
        .replace('connections.max.reauth.ms=3600000\n', '')
        .replace('offsets.retention.minutes=525600\n${flush}', '')
        .replace(/^\$\{watermarks\}[^]*/m, '')
        // Another way to name the same Java restarts nothing; see java-home.test.ts.
        .replace('JAVA_HOME=${javaHome} || exit 1\nexport JAVA_HOME\n', '')
        .replace('"$JAVA_HOME/bin/java"', '${java}')
        // Neither does class data sharing; see cds.test.ts.
        .replace('${cds}', '')
        // Nor the logging of a shutdown and of replica fetchers; see the row of 0.9.0 in cluster/upgrade.test.ts.
        .replace('shutdownHook=disable\n', '')
        .replace(/^# Replica fetchers\.[^]*?\n\n/m, '');
      expect(withoutComments(name, template), path).toBe(withoutComments(name, git('show', `${RELEASE}:templates/${path}`)));
    }
  });
});

const HOST = '10.0.0.1';
const CLUSTER = clusterFor({ hosts: [HOST] });

interface Edition {
  readonly comment: number;
  readonly setting: number;
}

const fingerprintOf = ({ service, bundles }: Layout, textOf: (path: string) => string | null | undefined): string =>
  fingerprintFiles(
    service.watched.map((path) => ({
      path,
      text: textOf(path) ?? bundles.map(digestFileOf).find((file) => file.path === path)?.text ?? '',
    })),
  );

/** The cluster with a comment and a setting added to every watched file. */
function clusterIn({ comment, setting }: Edition): ResolvedCluster {
  const placed = CLUSTER.placed.map((placement) => {
    const { layout } = placement;
    const files = layout.files.map((file) =>
      layout.service.watched.includes(file.path) ? { ...file, text: `${file.text}# ${comment}\nsetting=${setting}\n` } : file,
    );
    const fingerprint = fingerprintOf(layout, (path) => files.find((file) => file.path === path)?.text);
    return { ...placement, layout: { ...layout, files, service: { ...layout.service, fingerprint } } };
  });
  return { ...CLUSTER, placed };
}

/** One host. It knows the settings that each process has loaded, independently of any fingerprint. */
class Host {
  readonly loaded = new Map<string, string>();
  private facts: HostFacts;

  constructor() {
    const facts = provisioned(clusterIn({ comment: 0, setting: 0 })).get(HOST);
    if (facts === undefined) throw new Error('no facts');
    this.facts = facts;
    for (const { instance } of CLUSTER.placed) this.restart(instance.component);
  }

  plan(edition: Edition): readonly Action[] {
    const { stages } = planProvision(clusterIn(edition), new Map([[HOST, this.facts]]), { ok: false, reason: 'not queried' });
    return stages.flatMap(({ actions }) => actions).filter(({ kind }) => kind === 'file' || kind === 'service-restart');
  }

  apply(action: Action): void {
    if (action.kind === 'file')
      this.facts = { ...this.facts, files: { ...this.facts.files, [action.path]: fileOf(action.text, action.mode) } };
    else this.restart(action.component);
  }

  restart(component: string): void {
    const textOf = (path: string): string | null => {
      const file = this.facts.files[path];
      return file?.kind === 'file' ? file.text : null;
    };
    for (const { layout } of CLUSTER.placed.filter(({ instance }) => instance.component === component)) {
      const settings = layout.service.watched.flatMap((path) => /^setting=(\d)$/m.exec(textOf(path) ?? '')?.[1] ?? []);
      this.loaded.set(component, [...new Set(settings)].join());
      this.facts = { ...this.facts, services: { ...this.facts.services, [component]: runningService(fingerprintOf(layout, textOf)) } };
    }
  }
}

/** Runs that are each killed after some of their actions, and may be followed by a crash of a service. */
const histories = (settings: number) =>
  fc.array(
    fc.record({
      comment: fc.nat(2),
      setting: fc.nat(settings - 1),
      actions: fc.nat(14),
      crash: fc.constantFrom(null, null, 'zookeeper', 'kafka'),
    }),
    { minLength: 1, maxLength: 6 },
  );

describe('provision', () => {
  it.each([
    ['never restarts a service for comments', 1],
    ['ends with every service on the planned settings', 3],
  ])('%s', async (_, settings) => {
    await fc.assert(
      fc.property(histories(settings), (runs) => {
        const host = new Host();
        for (const run of runs) {
          const actions = host.plan(run);
          if (settings === 1) expect(actions.filter(({ kind }) => kind === 'service-restart')).toEqual([]);
          for (const action of actions.slice(0, run.actions)) host.apply(action);
          if (run.crash !== null) host.restart(run.crash);
        }
        const last = runs.at(-1) ?? { comment: 0, setting: 0 };
        for (const action of host.plan(last)) host.apply(action);
        expect([[...host.loaded.values()], host.plan(last)]).toEqual([Array(2).fill(String(last.setting)), []]);
      }),
      { numRuns: 100 },
    );
  });
});
