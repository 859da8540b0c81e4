// Kafka 4 failure scenarios: a repeatedly killed first provision, a frozen controller, a replaced host that returns, losing the last
// in-sync replica or the controller majority, and a host that misses a CA rotation.
import { expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun } from '../support/bed/fams.js';
import { Faults } from '../support/faults/faults.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { clientCertificate } from '../support/clients/kafka-4-client.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const TOPIC = 'user-behavior-topic';
const inventory: TestInventory = { hosts: [1, 2, 3], access: 'closed', topics: [{ name: TOPIC, partitions: 3 }] };
/** Controllers and brokers start in one stage, so the run after the third kill finds all of them starting. */
const KILL_POINTS = [/write \S+cluster\.id/, /format \S+kafka-controller/, /start kafka/, /== Create and update topics/];
const records = (from: number, to: number): readonly string[] => Array.from({ length: to - from }, (_, i) => `record ${from + i}`);

/** The checks that see an election of the active controller, or a fenced broker. */
const FAIL_WHILE_FENCED = ['controller.quorum', 'kafka.registered', 'kafka.leader', 'kafka.isr', 'kafka.metadata'];
/** An election, a broker's session, its search for the new controller, and a run of verify that waits for the frozen one. */
const MAX_FENCED_MS = 60_000;

describeCluster('Kafka 4 failures', { hosts: 4, generation: KAFKA_4, inventory, deploy: 'nothing' }, ({ bed, fams, kcat, kcatOn }) => {
  const clusterIdsOn = async (host: number): Promise<string> =>
    (await bed.user(host, ['sh', '-c', 'cat /home/fams/kafka-*/meta.properties | grep ^cluster.id= | sort -u'])).stdout.trim();
  const expectFullQuorum = async (): Promise<void> => {
    const { result } = await fams.succeed('verify', '--fast');
    const quorum = result.checks.filter(({ id, target }) => id.startsWith('controller.') && target === 'cluster');
    expect(quorum.map(({ id, status, value }) => [id, status, value])).toEqual([
      ['controller.replaced', 'ok', 0],
      ['controller.quorum', 'ok', '3/3'],
      ['controller.departed', 'ok', 0],
    ]);
  };

  it('bootstraps with a single cluster id, wherever the first provision is killed', async () => {
    for (const killPoint of KILL_POINTS) await fams.killAt(killPoint, 'provision');
    await fams.succeed('provision');
    const ids = await Promise.all([1, 2, 3].map(clusterIdsOn));
    expect([new Set(ids).size, ids[0]]).toEqual([1, expect.stringMatching(/^cluster\.id=\S{22}$/)]);
    await expectFullQuorum();
    await clientCertificate(bed);
    await kcat.produce(TOPIC, records(0, 20_000));
  });

  const activeController = async (hosts: readonly number[] = [1, 2, 3]): Promise<number> => {
    const { checks } = (await fams.succeed('verify', '--fast')).result;
    const active = hosts.find((host) =>
      checks.some(
        ({ id, target, message }) => id === 'controller.quorum' && target === `${bed.address(host)}/controller` && message === 'leads',
      ),
    );
    return active ?? expect.fail('no controller is active');
  };

  // A broker looks for the new active controller among the bootstrap servers at random. If it picks the frozen one, it can be fenced briefly.
  it('serves from all brokers while the former active controller stays frozen', async () => {
    const active = await activeController();
    const faults = new Faults(bed);
    await faults.signal(active, 'controller', 'STOP');
    try {
      const frozenAt = performance.now();
      const failed = new Set<string>();
      let lastProblem = { at: frozenAt, detail: 'none' };
      await waitUntil('all brokers to stay registered for longer than a session', 120_000, async () => {
        const { checks } = (await fams.run('verify', '--fast')).result;
        const bad = checks.filter(({ id, status }) => status === 'crit' || (id === 'kafka.registered' && status !== 'ok'));
        if (bad.length > 0) lastProblem = { at: performance.now(), detail: JSON.stringify(bad) };
        for (const { id } of bad) failed.add(id);
        return performance.now() - lastProblem.at > 20_000 || lastProblem.detail;
      });
      expect([...failed].filter((id) => !FAIL_WHILE_FENCED.includes(id))).toEqual([]);
      expect(lastProblem.at - frozenAt, lastProblem.detail).toBeLessThan(MAX_FENCED_MS);
    } finally {
      await faults.signal(active, 'controller', 'CONT');
    }
    await fams.succeed('start');
    await fams.healthy(60_000);
  });

  it('reports a lost quorum as critical while all controllers respond', async () => {
    const next = (host: number): number => (host % 3) + 1;
    for (const host of [1, 2, 3]) await bed.part(host, next(host));
    try {
      await waitUntil('the lost quorum', 120_000, async () => {
        const { checks } = (await fams.run('verify', '--only', 'controller.quorum')).result;
        const isLost = checks.some(({ status, message }) => status === 'crit' && message.startsWith('no active controller'));
        return (isLost && !checks.some(({ message }) => message.includes('is not responding'))) || JSON.stringify(checks);
      });
    } finally {
      for (const host of [1, 2, 3]) await bed.join(host, next(host));
    }
    await fams.succeed('start');
    await fams.healthy(120_000);
  });

  it('lists the topics immediately after the host of the active controller loses power', async () => {
    const active = await activeController();
    await bed.kill(active);
    const { result } = await fams.exitWith(3, 'topics');
    // The sizes of the replicas on that host are unknown.
    expect(result.hosts.filter(({ reason }) => reason !== null).map(({ host }) => host)).toEqual([bed.address(active)]);
    expect(result.topics.map(({ name }) => name)).toContain(TOPIC);
    await bed.boot(active);
    await fams.succeed('start');
    await expectFullQuorum();
  });

  it('replaces a lost host with a new one that keeps the node ids', async () => {
    await bed.kill(3);
    await fams.succeed('replace', bed.address(3), '--with', bed.address(4));
    await expectFullQuorum();
    const { result } = await fams.succeed('status');
    const running = result.services.filter(({ host, state }) => host === bed.address(4) && state === 'running');
    expect(running.map(({ component }) => component)).toEqual(['controller', 'kafka']);
    const { brokers } = await kcatOn(1, 2, 4).metadata();
    expect(brokers.map(({ id }) => id).toSorted()).toEqual([0, 1, 2]);
  });

  it('reports the replaced host when it boots again, and is not affected by it', async () => {
    const onHost = async (host: number, script: string): Promise<string> =>
      (await bed.user(host, ['sh', '-c', `cd /home/fams; base=$PWD/.fams-ops/fams; ${script}`], { timeoutMs: 120_000 })).stdout;
    await bed.boot(3);
    await onHost(3, 'for name in controller kafka; do sh $base/bin/service.sh boot $base $name; done');
    await waitUntil('verify to report the replaced host', 180_000, async () => {
      const { checks } = (await fams.run('verify', '--fast')).result;
      return checks.some(({ id, value }) => id === 'controller.replaced' && value === bed.address(3)) || 'not yet';
    });
    await fams.succeed('stop', 'kafka', '--limit', bed.address(4));
    const tool = `kafka_2.13-4.4.0/bin/kafka-metadata-quorum.sh --bootstrap-server ${bed.address(1)}:9094`;
    const status = await onHost(1, `. $base/conf/tools.env; ${tool} --command-config $base/conf/tools.properties describe --status`);
    expect(status.match(/(?<=CONTROLLER:\/\/)[\d.]+/g)).toEqual([1, 2, 4].map((host) => bed.address(host)));
    expect((await kcatOn(1, 2).metadata()).brokers.map(({ id }) => id).toSorted()).toEqual([0, 1]);
    await fams.succeed('start', 'kafka');
    await bed.kill(3);
    await fams.healthy(180_000);
  });

  it('reports the host with the last in-sync replica, and replaces it only with --allow data-loss', async () => {
    const last = { name: 'last', partitions: 1, config: { 'min.insync.replicas': 1 } };
    await fams.writeInventory({ hosts: [1, 2, 4], topics: [{ name: TOPIC, partitions: 3 }, last] });
    await fams.succeed('provision');
    await kcatOn(1, 2, 4).produce('last', records(0, 100));
    await fams.succeed('stop', 'kafka', '--limit', bed.address(1));
    await fams.succeed('stop', 'kafka', '--limit', bed.address(2), '--allow', 'min-isr');
    await kcatOn(4).produce('last', records(100, 120));
    await bed.kill(4);
    await fams.run('start', 'kafka');
    const verified = await fams.run('verify', '--fast');
    const lost = verified.result.checks.find(({ id, target }) => id === 'kafka.leader' && target === 'last/0');
    expect(lost?.message).toContain(`Kafka waits for broker 2 on ${bed.address(4)}`);
    expect(lost?.fix).toContain('start --elect-leaders');
    await bed.reinstall(4);
    const refused = await fams.fail(5, 'RISK_REFUSED', 'replace', bed.address(4));
    expect(refused.what).toContain('last/0 from offset 100');
    await fams.succeed('replace', bed.address(4), '--allow', 'data-loss');
    expect(await kcatOn(1, 2, 4).consume('last')).toEqual(records(0, 100));
    await expectFullQuorum();
  });

  it('rebuilds the quorum from the only remaining controller after the active one is lost', async () => {
    // Replace the active controller first, while the remaining one still considers it the leader.
    const active = await activeController([1, 2, 4]);
    const [lost, left] = active === 2 ? [2, 1] : [1, 2];
    const [first, second] = active === 4 ? [4, lost] : [lost, 4];
    for (const host of [first, second]) await bed.kill(host);
    for (const host of [first, second]) {
      await bed.wipe(host);
      await bed.boot(host);
    }
    await fams.fail(5, 'RISK_REFUSED', 'replace', bed.address(first));
    const firstReplace = await fams.run('replace', bed.address(first), '--allow', 'quorum');
    expect([firstReplace.code, firstReplace.error], describeRun(firstReplace)).toEqual([1, undefined]);
    await fams.succeed('replace', bed.address(second));
    await expectFullQuorum();
    const stored = new Set(await kcatOn(left).consume(TOPIC));
    expect(records(0, 20_000).filter((line) => !stored.has(line))).toEqual([]);
    expect((await fams.succeed('status')).result.services.filter(({ restarts }) => restarts > 0)).toEqual([]);
    expect((await fams.succeed('provision')).result.changes).toBe(0);
  });

  it('reports a host that was down during a CA rotation, and repairs it without restarting the others', async () => {
    const downHost = bed.address(1);
    await bed.kill(1);
    const allowed = ['min-isr', 'quorum', 'downtime'].flatMap((risk) => ['--allow', risk]);
    await fams.exitWith(3, 'provision', '--new-certificates', '--without', downHost, ...allowed);
    await bed.boot(1);
    const verified = await fams.run('verify', '--fast');
    expect(verified.result.status, describeRun(verified)).toBe('warn');
    const refused = verified.result.checks.filter(({ id, status }) => id === 'kafka.certificates' && status === 'warn');
    expect(refused.map(({ target }) => target)).toEqual([`${downHost}/controller`, `${downHost}/kafka`]);
    const { actions } = (await fams.succeed('provision')).result;
    expect(actions.filter(({ host, kind }) => host !== downHost && ['file', 'service-restart'].includes(kind))).toEqual([]);
    await expectFullQuorum();
  });

  it('rebuilds the quorum if a second controller is lost before the replacement of the first has become a voter', async () => {
    // A replacement starts only after an election, so the survivor must not take its id for the leader's.
    const [observer, lost] = (await activeController([1, 2, 3, 4])) === 1 ? [2, 1] : [1, 2];
    await new Faults(bed).signal(observer, 'controller', 'STOP');
    await bed.kill(lost);
    await bed.wipe(lost);
    await bed.boot(lost);
    await fams.killAt(/format \S+kafka-controller/, 'replace', bed.address(lost));
    const restartAsReplacement = `base=~/.fams-ops/fams && sh $base/bin/service.sh stop $base controller 1 30 &&
      cd ~/kafka-controller && find . -mindepth 1 ! -name meta.properties ! -name fams-ops.json -delete &&
      sed -i 's/^directory.id=.*/directory.id=bm90LWEtdm90ZXIteWV0IQ/' meta.properties &&
      sh $base/bin/service.sh start $base controller 10`;
    expect(await bed.user(observer, ['sh', '-c', restartAsReplacement])).toMatchObject({ code: 0, stderr: '' });
    const formatted = '/home/fams/kafka-controller/meta.properties';
    expect(JSON.stringify(await fams.fail(5, 'DATA_REFUSED', 'replace', bed.address(lost)))).toContain(`Delete ${formatted}`);
    await bed.user(lost, ['rm', formatted]);
    await fams.fail(5, 'RISK_REFUSED', 'replace', bed.address(lost));
    await fams.succeed('replace', bed.address(lost), '--allow', 'quorum');
    await expectFullQuorum();
    await clientCertificate(bed);
    const stored = new Set(await kcatOn(observer).consume(TOPIC));
    expect(records(0, 20_000).filter((line) => !stored.has(line))).toEqual([]);
  });
});
