// The stages that provision, launch, start, restart and stop plan from host facts.
import { describe, expect, it } from 'vitest';
import type { HostFacts } from '../../../src/model/facts.js';
import type { ReadResult, ClusterMetadata } from '../../../src/model/observed.js';
import type { Stage } from '../../../src/model/plan/action.js';
import { planLaunch, planProvision } from '../../../src/plan/plan.js';
import { planRestart, planStart, planStop } from '../../../src/plan/services.js';
import { filterComponents, componentTierFilter } from '../../../src/plan/component-filter.js';
import { specs } from '../../support/fixtures/specs.js';
import { clusterFor, fileOf, fresh, provisioned, runningService } from '../../support/fixtures/facts.js';

const THREE = clusterFor({ hosts: ['10.0.0.1', '10.0.0.2', '10.0.0.3'] });
const EMPTY_METADATA: ReadResult<ClusterMetadata> = {
  ok: true,
  value: { brokers: [], controller: null, controllerEpoch: null, topics: [], deleting: [], reassigning: [], electing: [] },
};
const UNREADABLE_METADATA: ReadResult<ClusterMetadata> = { ok: false, reason: 'no ZooKeeper server is running' };

const ids = (stages: readonly Stage[]): string[] => stages.map((stage) => stage.id);
const kinds = (stage: Stage | undefined): string[] => (stage?.actions ?? []).map((action) => action.kind);

/** Facts of the provisioned cluster, with a change on one host. */
function changed(host: string, change: (facts: HostFacts) => Partial<HostFacts>): ReadonlyMap<string, HostFacts> {
  return new Map([...provisioned(THREE)].map(([name, facts]) => [name, name === host ? { ...facts, ...change(facts) } : facts]));
}

describe('planProvision', () => {
  it('prepares fresh hosts in a safe order, then starts all ZooKeeper servers, then all brokers', () => {
    const { stages } = planProvision(THREE, fresh(THREE), EMPTY_METADATA);
    expect(ids(stages)).toEqual(['prepare', 'start:zookeeper', 'start:kafka']);
    const order = stages[0]?.actions.filter((action) => action.host === '10.0.0.1').map((action) => action.kind) ?? [];
    expect([...new Set(order)]).toEqual(['dir', 'identity', 'bundle', 'file']);
    expect(kinds(stages[1])).toEqual(['service-start', 'service-start', 'service-start']);
    expect(stages[1]).toMatchObject({ width: 'all', after: [{ component: 'zookeeper', hosts: ['10.0.0.1', '10.0.0.2', '10.0.0.3'] }] });
  });

  it('plans actions shared by both components only once', () => {
    const [prepare] = planProvision(THREE, fresh(THREE), EMPTY_METADATA).stages;
    const all = prepare?.actions.map((action) => action.id) ?? [];
    expect(new Set(all).size).toBe(all.length);
    expect(prepare?.actions.filter((action) => action.kind === 'bundle')).toHaveLength(3);
  });

  it('plans nothing for an up-to-date cluster', () => {
    expect(planProvision(THREE, provisioned(THREE), EMPTY_METADATA)).toEqual({ stages: [], notes: [], needsAnotherRound: false });
  });

  it('restores a modified file with a diff, and restarts only the affected service', () => {
    const path = '/home/fams/.fams-ops/fams/conf/server.properties';
    const facts = changed('10.0.0.2', (before) => ({
      files: { ...before.files, [path]: fileOf('broker.id=7\n', 0o644) },
      services: { ...before.services, kafka: runningService('another') },
    }));
    const { stages } = planProvision(THREE, facts, EMPTY_METADATA);
    expect(ids(stages)).toEqual(['prepare', 'roll:kafka', 'leaders']);
    expect(stages[0]?.actions).toMatchObject([{ host: '10.0.0.2', kind: 'file', path, summary: `update ${path}` }]);
    expect(stages[0]?.actions[0]?.diff).toMatch(/^-broker\.id=7$/m);
    const summary = 'restart kafka: to load the new server.properties';
    expect(stages[1]).toMatchObject({ width: 'one', actions: [{ host: '10.0.0.2', kind: 'service-restart', summary }] });
  });

  it('explains a restart by new software, or by files that an interrupted run has already written', () => {
    const summaries = (change: (facts: HostFacts) => Partial<HostFacts>): readonly string[] => {
      const facts = changed('10.0.0.2', (before) => ({
        ...change(before),
        services: { ...before.services, kafka: runningService('another') },
      }));
      const { stages } = planProvision(THREE, facts, EMPTY_METADATA);
      return stages.flatMap(({ actions }) => actions.flatMap(({ kind, summary }) => (kind === 'service-restart' ? [summary] : [])));
    };
    const other = ({ bundles }: HostFacts): Partial<HostFacts> => ({
      bundles: Object.fromEntries(Object.entries(bundles).map(([dir, one]) => [dir, one.kind === 'ours' ? { ...one, digest: '0' } : one])),
    });
    expect(summaries(other)).toEqual(['restart kafka: to load the new kafka_2.10-0.8.2.1']);
    expect(summaries(() => ({}))).toEqual(['restart kafka: its files have changed since it started']);
  });

  it.each([
    ['a running node just before its restart', {}, ['roll:kafka file file service-restart']],
    ['a stopped node before its start', { state: 'stopped' }, ['prepare file file', 'start:kafka service-start']],
    ['a node that keeps crashing at once', { restarts: 3, startedAt: null }, ['prepare file file', 'roll:kafka service-restart']],
  ] as const)('switches the release of %s', (_, service, expected) => {
    const facts = changed('10.0.0.2', ({ files, services }) => ({
      files: Object.fromEntries(
        Object.entries(files).map(([path, file]) => [
          path,
          /kafka\.(?:run|before)$/.test(path) && file.kind === 'file'
            ? fileOf(file.text?.replaceAll('0.8.2.1', '0.8.2.0') ?? '', file.mode)
            : file,
        ]),
      ),
      services: { ...services, kafka: runningService('another', service) },
    }));
    const { stages } = planProvision(THREE, facts, EMPTY_METADATA);
    expect(stages.map((stage) => [stage.id, ...kinds(stage)].join(' '))).toEqual([...expected, 'leaders elect']);
  });

  it('fixes a file mode without reporting a content change', () => {
    const path = '/home/fams/.fams-ops/fams/bin/supervise.sh';
    const facts = changed('10.0.0.1', (before) => {
      const file = before.files[path];
      return { files: { ...before.files, ...(file?.kind === 'file' && { [path]: { ...file, mode: 0o600 } }) } };
    });
    const [prepare] = planProvision(THREE, facts, EMPTY_METADATA).stages;
    expect(prepare?.actions.map((action) => action.summary)).toEqual([`set the mode of ${path} to 755`]);
    expect(prepare?.actions[0]?.diff).toBeUndefined();
  });

  it('starts stopped, failed and absent services, and restarts unsupervised ones', () => {
    for (const state of ['stopped', 'failed', 'absent'] as const) {
      const facts = changed('10.0.0.3', (before) => ({
        services: { ...before.services, zookeeper: runningService('', { state, pid: null }) },
      }));
      expect(ids(planProvision(THREE, facts, EMPTY_METADATA).stages)).toEqual(['start:zookeeper']);
    }
    const partition = changed('10.0.0.3', ({ services }) => ({
      services: { ...services, kafka: runningService(services.kafka?.fingerprint ?? '', { supervisorPid: null }) },
    }));
    expect(ids(planProvision(THREE, partition, EMPTY_METADATA).stages)).toEqual(['roll:kafka', 'leaders']);
  });

  describe('a service that is waiting to start', () => {
    const [, second = ''] = THREE.cluster.hosts.map(({ name }) => name);
    const starting = (fingerprint: string | null) =>
      changed(second, ({ services }) => ({
        services: { ...services, kafka: { ...runningService('', { state: 'starting', pid: null }), fingerprint } },
      }));
    const current = provisioned(THREE).get(second)?.services.kafka?.fingerprint ?? '';

    it('is started by provision, or restarted if its start script has outdated files', () => {
      expect(ids(planProvision(THREE, starting(null), EMPTY_METADATA).stages)).toEqual(['start:kafka', 'leaders']);
      expect(ids(planProvision(THREE, starting(current), EMPTY_METADATA).stages)).toEqual(['start:kafka', 'leaders']);
      expect(ids(planProvision(THREE, starting('old'), EMPTY_METADATA).stages)).toEqual(['roll:kafka', 'leaders']);
    });

    it('can be started immediately, restarted and stopped', () => {
      const kafka = (one: { component: string; host: { name: string } }) => one.component === 'kafka' && one.host.name === second;
      const actions = (stages: readonly Stage[]) => stages.flatMap((stage) => stage.actions.map(({ id }) => id));
      expect(actions(planStart(THREE, starting(null), kafka))).toEqual([`${second}/kafka/service-start`]);
      expect(actions(planRestart(THREE, starting(null), kafka, []))).toEqual([`${second}/kafka/service-restart`]);
      expect(actions(planStop(THREE, starting(null), kafka))).toEqual([`${second}/kafka/service-stop`]);
    });
  });

  it('starts a stopped service on restart only if its component is named', () => {
    const off = changed('10.0.0.3', ({ services }) => ({
      services: { ...services, kafka: runningService('', { state: 'stopped', pid: null }) },
    }));
    const restarted = (named: readonly string[]) =>
      planRestart(THREE, off, ({ component }) => named.length === 0 || named.includes(component), named)
        .flatMap(({ actions }) => actions)
        .filter(({ host, component }) => host === '10.0.0.3' && component === 'kafka')
        .map(({ kind }) => kind);
    expect(restarted(['kafka'])).toEqual(['service-start']);
    expect(restarted([])).toEqual([]);
  });

  it('starts the stopped instances of a named component together, before the rolling restart', () => {
    const kafka = ({ component }: { readonly component: string }) => component === 'kafka';
    const off = (...hosts: readonly string[]) =>
      new Map(
        [...provisioned(THREE)].map(([host, facts]) => {
          const kafka = hosts.includes(host) ? runningService('', { state: 'stopped', pid: null }) : facts.services.kafka;
          return [host, { ...facts, services: { ...facts.services, ...(kafka !== undefined && { kafka }) } }];
        }),
      );
    const restart = (...hosts: readonly string[]) =>
      planRestart(THREE, off(...hosts), kafka, ['kafka']).map(({ id, width, actions, after }) => [
        id,
        width,
        actions.map(({ host }) => host),
        after.flatMap((gate) => gate.hosts),
      ]);
    const all = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
    expect(restart(...all)).toEqual([['start:kafka', 'all', all, all]]);
    expect(restart('10.0.0.1')).toEqual([
      ['start:kafka', 'all', ['10.0.0.1'], ['10.0.0.1']],
      ['roll:kafka', 'one', ['10.0.0.2', '10.0.0.3'], all],
    ]);
  });

  it('unpacks software again if it was modified on the host', () => {
    const dir = '/home/fams/kafka_2.10-0.8.2.1';
    const facts = changed('10.0.0.1', () => ({ bundles: { [dir]: { kind: 'ours', digest: '5f'.repeat(32), intact: false } } }));
    expect(planProvision(THREE, facts, EMPTY_METADATA).stages[0]?.actions[0]?.summary).toBe(
      'upload and unpack kafka_2.10-0.8.2.1 again: its files were modified',
    );
  });

  it('notes that topics are deferred while ZooKeeper cannot be read', () => {
    const plan = planProvision(THREE, provisioned(THREE), UNREADABLE_METADATA);
    expect([plan.stages.length, plan.notes.length]).toEqual([0, 1]);
  });

  it('defers topics to a late stage if services must start first', () => {
    const stage = planProvision(THREE, fresh(THREE), UNREADABLE_METADATA).stages.at(-1);
    expect(stage).toMatchObject({ id: 'topics', actions: [], late: 'no ZooKeeper server is running' });
  });
});

describe('an orphaned service', () => {
  const ROLES = ['zookeeper', 'kafka', 'spark-master', 'spark-worker'] as const;
  const moved = clusterFor({
    hosts: [
      { address: 'a', roles: ROLES },
      { address: 'b', roles: ['zookeeper', 'calculator'] },
      { address: 'c', roles: ['zookeeper'] },
    ],
  });
  const facts = new Map(
    [...provisioned(moved)].map(([name, host]) => [
      name,
      {
        ...host,
        services: {
          ...host.services,
          ...(name === 'a' && { calculator: runningService('x') }),
          ...(name === 'c' && {
            'spark-worker': runningService('x'),
            kafka: runningService('x'),
            producer: runningService('x', { state: 'stopped' }),
          }),
        },
      },
    ]),
  );
  const streaming = filterComponents(moved, componentTierFilter(specs, 'streaming'));

  it('is stopped by launch: after its successor has started, or first if it has none', () => {
    const { stages } = planLaunch(streaming, new Map([...facts, ['b', { ...facts.get('b'), services: {} } as HostFacts]]));
    expect(ids(stages)).toEqual(['retire:spark-worker', 'start:calculator', 'retire:calculator']);
    expect(stages.flatMap(({ actions }) => actions).map(({ host, summary }) => `${host} ${summary}`)).toEqual([
      'c stop spark-worker: the host no longer has this role',
      'b start calculator',
      'a stop calculator: the host no longer has this role',
    ]);
    // The new calculator stays on standby until the old one has stopped.
    expect(stages.map(({ after }) => after.length)).toEqual([0, 0, 1]);
    expect(stages[2]?.actions[0]).toMatchObject({
      kind: 'service-stop',
      kill: false,
      service: { base: '/home/fams/.fams-ops/fams', component: 'calculator' },
    });
  });

  it('is left running by provision, with a note', () => {
    const { stages, notes } = planProvision(filterComponents(moved, componentTierFilter(specs, 'storage')), facts, EMPTY_METADATA);
    expect(stages).toEqual([]);
    expect(notes).toEqual([
      '1 running service has lost its role and will not be stopped: kafka on c. To keep it, set roles: [zookeeper, kafka] for c',
    ]);
  });

  it('is stopped along with the other instances of its component', () => {
    const stopped = (component: string): readonly string[] =>
      planStop(moved, facts, (one) => one.component === component).flatMap(({ actions }) => actions.map(({ id }) => id));
    expect(stopped('calculator')).toEqual(['b/calculator/service-stop', 'a/calculator/service-stop']);
    expect(stopped('kafka')).toContain('c/kafka/service-stop');
  });
});
