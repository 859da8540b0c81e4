// demote.sh under the real supervisor, with a script in the place of Demote.java, which cluster/deleted-segments runs.
// @module-tag linux
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { serviceStartExecutor } from '../../../src/apply/executors/service.js';
import { actionHead } from '../../../src/model/plan/action.js';
import { readTemplate } from '../../../src/service-files/formats/templates.js';
import { TestService } from '../../support/fakes/test-service.js';
import { SHELLS, type ShellName } from '../../support/fakes/test-shells.js';

const POLL = { timeout: 60_000 };
const padded = (offset: number): string => String(offset).padStart(20, '0');

const FAKE_JAVA = `#!/bin/sh
cd "$HOME"
echo "$*" >arguments
cat >input && mv input markers
while [ -e hangs ]; do sleep 0.1; done
[ ! -e fails ] || exit 1
while IFS= read -r marker; do echo done >"$marker"; done <markers
for base; do :; done
rm "$base/run/kafka.waits"
`;

class Broker extends TestService {
  readonly logs = join(this.host.home, 'log dir');

  constructor(shell: ShellName) {
    super(shell);
    onTestFinished(() => this.remove());
    for (const dir of [join(this.base, 'conf'), join(this.host.home, 'bin')]) mkdirSync(dir);
    writeFileSync(join(this.host.home, 'bin/java'), FAKE_JAVA, { mode: 0o755 });
    const files = {
      'bin/demote.sh': readTemplate('service/demote.sh').replace(/^retry_pause=\d+/m, 'retry_pause=1'),
      'bin/kafka.demote': '/kafka/libs/*\n',
      'bin/kafka.needs': `dir ${this.logs}\n`,
      'conf/server.properties': 'node.id=1\n',
      'conf/tools.env': `JAVA_HOME=${this.host.home} KAFKA_JVM_PERFORMANCE_OPTS=''\n`,
    };
    for (const [path, text] of Object.entries(files)) writeFileSync(join(this.base, path), text);
    this.runs('echo ready; exec sleep 600');
  }

  /** @param logStart where its oldest leader epoch begins */
  holds(topic: string, logStart: number, ...files: readonly string[]): void {
    const dir = join(this.logs, `${topic}-0`);
    mkdirSync(dir, { recursive: true });
    writeFileSync(join(dir, 'leader-epoch-checkpoint'), `0\n2\n0 ${logStart}\n1 500\n`);
    for (const file of files) writeFileSync(join(dir, file), '');
  }

  java(behaviour: 'hangs' | 'fails'): void {
    writeFileSync(join(this.host.home, behaviour), '');
  }

  read(name: 'arguments' | 'markers'): string {
    const path = join(this.host.home, name);
    return existsSync(path) ? readFileSync(path, 'utf8') : '';
  }

  markers(): readonly string[] {
    return readdirSync(this.logs, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.lost'))
      .toSorted();
  }

  acceptLoss(marker: string): void {
    rmSync(join(this.logs, marker));
  }

  async start(): Promise<void> {
    const starts = this.out.split('ready').length;
    await this.call('start');
    await expect.poll(() => this.out.split('ready').length, POLL).toBe(starts + 1);
  }
}

describe.each(SHELLS)('a broker under %s', (shell) => {
  it('is checked for each deleted segment before every start, until the loss is accepted', async () => {
    const broker = new Broker(shell);
    broker.holds('cut', 9, `${padded(80)}.log`);
    broker.holds('gap.a-1', 0, `${padded(0)}.log`, `${padded(40)}.lost`);
    broker.holds('intact', 90, `${padded(80)}.log`);
    await broker.start();
    const markers = [`cut-0/${padded(9)}.lost`, `gap.a-1-0/${padded(40)}.lost`] as const;
    expect(broker.read('markers').split('\n')).toEqual([...markers.map((name) => join(broker.logs, name)), '']);
    expect(broker.read('arguments')).toMatch(/-cp \/kafka\/libs\/\* fams.broker.Demote \S+\n$/);

    await broker.call('stop', '5', '5');
    broker.acceptLoss(markers[0]);
    rmSync(join(broker.host.home, 'markers'));
    await broker.start();
    expect([broker.read('markers'), broker.markers()]).toEqual([`${join(broker.logs, markers[1])}\n`, [markers[1]]]);
  });

  it('finds a deleted segment by its index, or beside one that Kafka is deleting', async () => {
    const broker = new Broker(shell);
    const segment = (offset: number): readonly string[] => [`${padded(offset)}.log`, `${padded(offset)}.index`];
    broker.holds('middle', 0, ...segment(0), `${padded(20)}.index`, `${padded(40)}.index`, ...segment(80));
    broker.holds('cleaned', 0, ...segment(0).map((name) => `${name}.deleted`), `${padded(0)}.index`, ...segment(80));
    broker.holds('cut', 0, `${padded(40)}.log.deleted`, ...segment(80));
    await broker.start();
    const expected = [`cleaned-0/${padded(0)}`, `cut-0/${padded(0)}`, `middle-0/${padded(20)}`, `middle-0/${padded(40)}`];
    expect(broker.markers()).toEqual(expected.map((name) => `${name}.lost`));
  });

  it('marks nothing that Kafka or fams-ops has deleted, or that is back', async () => {
    const broker = new Broker(shell);
    broker.holds('expiring', 0, `${padded(80)}.log`, `${padded(80)}.index`, `${padded(0)}.log.deleted`, `${padded(0)}.index`);
    broker.holds('newest', 0, `${padded(0)}.log`, `${padded(0)}.index`, `${padded(80)}.index`);
    broker.holds('trimmed', 0, `${padded(80)}.log`);
    broker.holds('__cluster_metadata', 0, `${padded(80)}.log`);
    broker.holds('empty', 0);
    broker.holds('back', 0, `${padded(0)}.log`, `${padded(0)}.lost`);
    mkdirSync(join(broker.base, 'run'), { recursive: true });
    writeFileSync(join(broker.base, 'run/kafka.trimmed'), `trimmed-0 ${padded(80)}\n`);
    await broker.start();
    expect([broker.markers(), broker.pid('demote.pid')]).toEqual([[`back-0/${padded(0)}.lost`], undefined]);
  });

  it('waits while no other broker answers, and leaves no process after a stop', async () => {
    const broker = new Broker(shell);
    broker.holds('cut', 0, `${padded(80)}.log`);
    broker.java('hangs');
    await broker.call('start');
    await expect.poll(() => [broker.read('markers') !== '', broker.has('waits'), broker.out], POLL).toEqual([true, true, '']);
    expect(broker.pid('demote.pid')).toBeDefined();
    await broker.call('stop', '30', '5');
    expect([broker.pid('demote.pid'), broker.pid('child')]).toEqual([undefined, undefined]);
  });

  it('waits while the check fails, except in the one start whose loss the user has accepted', async () => {
    const broker = new Broker(shell);
    broker.holds('cut', 0, `${padded(80)}.log`);
    broker.java('fails');
    const startsAfterTwoChecks = async (): Promise<number> => {
      for (let check = 0; check < 2; check++) {
        rmSync(join(broker.host.home, 'markers'), { force: true });
        await expect.poll(() => broker.read('markers'), POLL).not.toBe('');
      }
      return broker.out.split('ready').length - 1;
    };
    await broker.call('start');
    expect(await startsAfterTwoChecks()).toBe(0);

    const { base } = broker;
    const service = {
      component: 'kafka' as const,
      base,
      run: '',
      watched: [],
      fingerprint: '',
      logs: [],
      stopMs: 5000,
    };
    const risks = [{ name: 'data-loss', detail: '', lasting: true }] as const;
    const action = { ...actionHead('h', 'kafka', 'service-start'), summary: '', service, risks };
    await serviceStartExecutor.run([action], { session: broker.host.session(), base, bundles: {} });
    await expect.poll(() => broker.out, POLL).toContain('ready');

    await broker.call('stop', '30', '5');
    await broker.call('start');
    expect(await startsAfterTwoChecks()).toBe(1);
  });
});
