// demote.sh under the real supervisor, with a script in the place of Kafka's tools. cluster/incidents-guards has the real ones.
// @module-tag linux
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readTemplate } from '../../../src/service-files/formats/templates.js';
import { TestService } from '../../support/fakes/test-service.js';
import { SHELLS, type ShellName } from '../../support/fakes/test-shells.js';

const POLL = { timeout: 60_000 };
const padded = (offset: number): string => String(offset).padStart(20, '0');
const row = (topic: string, replicas: string, more = ''): string =>
  `\tTopic: ${topic}\tPartition: 0\tLeader: 11\tReplicas: ${replicas}\tIsr: 11${more}\tElr: \tLastKnownElr: \n`;

const FAKE_JAVA = `#!/bin/sh
cd "$HOME"
echo "$*" >>calls
case $* in *--describe*) exec cat topics ;; esac
[ ! -e refuses ] || { echo 'java.lang.IllegalStateException: Unknown broker id 1'; exit 1; }
while [ "$1" != --reassignment-json-file ]; do shift; done
cat "$2" >input && mv input executed
`;

class Broker extends TestService {
  private readonly logs = join(this.host.home, 'log dir');

  constructor(shell: ShellName) {
    super(shell);
    onTestFinished(() => this.remove());
    for (const dir of [join(this.base, 'conf'), join(this.host.home, 'bin')]) mkdirSync(dir);
    writeFileSync(join(this.host.home, 'bin/java'), FAKE_JAVA, { mode: 0o755 });
    const files = {
      'bin/demote.sh': readTemplate('service/demote.sh').replace(/^retry=\d+/m, 'retry=1'),
      'bin/kafka.demote': '/kafka/libs/*\n',
      'bin/kafka.needs': `dir ${this.logs}\n`,
      'conf/server.properties': 'node.id=1\n',
      'conf/tools.properties': 'bootstrap.servers=h:9093\n',
      'conf/tools.env': `JAVA_HOME=${this.host.home} KAFKA_JVM_PERFORMANCE_OPTS=''\n`,
    };
    for (const [path, text] of Object.entries(files)) writeFileSync(join(this.base, path), text);
    this.runs(`echo ready; while [ -e ${this.host.home}/recovers ]; do sleep 0.1; done
      echo 'Kafka Server started' >>${this.base}/log/kafka.log; exec sleep 600`);
  }

  /** @param logStart where its oldest leader epoch begins */
  holds(topic: string, logStart: number, ...files: readonly string[]): void {
    const dir = join(this.logs, `${topic}-0`);
    mkdirSync(dir, { recursive: true });
    writeFileSync(join(dir, 'leader-epoch-checkpoint'), `0\n2\n0 ${logStart}\n1 500\n`);
    for (const file of files) writeFileSync(join(dir, file), '');
  }

  write(name: 'topics' | 'refuses' | 'recovers', text: string): void {
    writeFileSync(join(this.host.home, name), text);
  }

  read(name: 'calls' | 'executed'): string {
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

  async moves(): Promise<unknown> {
    await expect.poll(() => this.out, POLL).toContain('is now the last replica');
    await expect.poll(() => this.pid('demote.pid'), POLL).toBeUndefined();
    return JSON.parse(this.read('executed'));
  }
}

const reassignmentOf = (moves: Readonly<Record<string, readonly number[]>>): unknown => ({
  version: 1,
  partitions: Object.entries(moves).map(([topic, replicas]) => ({ topic, partition: 0, replicas })),
});

describe.each(SHELLS)('a broker under %s', (shell) => {
  it('becomes the last replica of the partitions from which somebody has deleted segments, once', async () => {
    const broker = new Broker(shell);
    broker.holds('cut', 9, `${padded(80)}.log`);
    broker.holds('gap.a-1', 0, `${padded(0)}.log`, `${padded(40)}.lost`);
    for (const topic of ['last', 'single']) broker.holds(topic, 0, `${padded(80)}.log`);
    broker.holds('intact', 90, `${padded(80)}.log`);
    const replicas = { cut: '1,11,21', 'gap.a-1': '11,1,21', last: '11,1', single: '1', intact: '1,11' };
    const rows = Object.entries(replicas).map(([topic, order]) => row(topic, order));
    broker.write('topics', `Topic: cut\tTopicId: x\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: \n${rows.join('')}`);
    await broker.start();
    expect(await broker.moves()).toEqual(reassignmentOf({ cut: [11, 21, 1], 'gap.a-1': [11, 21, 1] }));
    expect(broker.markers()).toContain(`cut-0/${padded(9)}.lost`);

    await broker.call('stop', '5', '5');
    const calls = broker.read('calls');
    broker.acceptLoss(`cut-0/${padded(9)}.lost`);
    await broker.start();
    expect([broker.pid('demote.pid'), broker.read('calls'), broker.markers().join()]).toEqual([
      undefined,
      calls,
      expect.not.stringContaining('cut-0'),
    ]);
  });

  it('has the tool running before the broker can be elected', async () => {
    const broker = new Broker(shell);
    broker.holds('cut', 0, `${padded(80)}.log`);
    broker.write('topics', row('cut', '1,21'));
    broker.write('recovers', '');
    await broker.start();
    await expect.poll(() => broker.read('calls'), POLL).toContain('--execute');
    expect(broker.read('executed')).toBe('');
    rmSync(join(broker.host.home, 'recovers'));
    expect(await broker.moves()).toEqual(reassignmentOf({ cut: [21, 1] }));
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

  it('waits for a reassignment and for a refusal to end, also across a stop', async () => {
    const broker = new Broker(shell);
    broker.holds('cut', 0, `${padded(80)}.log`);
    broker.write('topics', row('cut', '1,11,21', '\tAdding Replicas: 21\tRemoving Replicas: 11'));
    await broker.start();
    await expect.poll(() => broker.out, POLL).toContain('could not make this broker the last replica');
    await broker.call('stop', '5', '5');
    expect([broker.pid('demote.pid'), broker.read('executed')]).toEqual([undefined, '']);

    broker.write('topics', row('cut', '1,21'));
    broker.write('refuses', '');
    await broker.start();
    await expect.poll(() => broker.out, POLL).toContain('Unknown broker id');
    rmSync(join(broker.host.home, 'refuses'));
    expect(await broker.moves()).toEqual(reassignmentOf({ cut: [21, 1] }));
  });
});
