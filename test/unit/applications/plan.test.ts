import { expect, it } from 'vitest';
import { applicationPathsOf } from '../../../src/features/applications/model/paths.js';
import {
  localCheckpointWarnings,
  planCheckpointMove,
  renameWarnings,
  writtenFileWarnings,
} from '../../../src/features/applications/plan/moves.js';
import { firstLaunchNotes } from '../../../src/features/applications/plan/upgrade-notes.js';
import { pendingApplicationNotes } from '../../../src/plan/pending-applications.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { clusterWith, HOSTS, totalsOf } from '../../support/applications/fixtures.js';
import { fileOf, freshHost, provisioned, runningService } from '../../support/fixtures/facts.js';
import { decideReset } from '../../../src/features/applications/flows/reset.js';
import { decideServiceActions } from '../../../src/flows/services.js';

const resolvedWith = (keys: object) => resolveClusterFromInventory(clusterWith(keys));

it('makes every Java client of an application read committed records, except a share consumer', () => {
  const { files } = totalsOf(resolvedWith({})).placed.layout;
  const isolationIn = (suffix: string) =>
    files
      .find(({ path }) => path.endsWith(suffix))
      ?.text.split('\n')
      .filter((line) => line.includes('isolation'));
  expect(['.kafka.json', '.kafka.properties', '.spring.properties', '.kafka-share.properties'].map(isolationIn)).toEqual([
    ['  "kafka.isolation.level": "read_committed"'],
    ['isolation.level=read_committed'],
    ['consumer', 'streams'].map((scope) => `spring.kafka.${scope}.properties.isolation.level=read_committed`),
    [],
  ]);
});

it("overrides the security protocol in a Spring Boot jar's own settings", () => {
  const text = totalsOf(resolvedWith({})).placed.layout.files.find(({ path }) => path.endsWith('.spring.properties'))?.text;
  for (const scope of ['', 'consumer.', 'producer.', 'streams.', 'admin.'])
    expect(text).toContain(`spring.kafka.${scope}security.protocol=SSL`);
});

it('makes both producers of Kafka 0.8 wait for all in-sync replicas', () => {
  const { files } = totalsOf(resolveClusterFromInventory(clusterWith({}, { kafka: '0.8.2.1' }))).placed.layout;
  expect(files.find(({ path }) => path.endsWith('.kafka.properties'))?.text).toContain('\nrequest.required.acks=-1\nacks=all\n');
});

it.each([
  ['4.4.0', /^isolation.*\n/m, [/only committed records.*SHARE_PROPERTIES/, /moves its checkpoint \/tmp\/q/, /one last time/]],
  ['0.8.2.1', /^acks.*\n/m, [/wait for all in-sync replicas/]],
] as const)('launch says once what an application of 0.10.0 will feel on Kafka %s', (kafka, added, expected) => {
  const resolved = resolveClusterFromInventory(clusterWith({}, { kafka }));
  const { paths, placed } = totalsOf(resolved);
  const path = `${paths.conf}.kafka.properties`;
  const planned = placed.layout.files.find((file) => file.path === path)?.text ?? '';
  const queries = [{ checkpoint: '/tmp/q' }, { hasTemporaryCheckpoint: true }].map((one) => ({
    name: 'q',
    batchId: 1,
    intervalMs: 0,
    ...one,
  }));
  const notesWith = (text: string) => {
    const state = fileOf(JSON.stringify({ state: 'running', pid: 1, at: '', queries }), 0o600);
    const services = { 'app-totals': runningService('', { pid: 1 }) };
    const host = freshHost(HOSTS[0], { services, files: { [path]: fileOf(text, 0o644), [paths.state]: state } });
    return firstLaunchNotes(totalsOf(resolved, new Map([[host.host, host]])));
  };
  expect(notesWith(planned.replace(added, ''))).toEqual(expected.map((pattern): unknown => expect.stringMatching(pattern)));
  expect(notesWith(planned)).toEqual([]);
});

it('provision names the applications that launch would change', () => {
  const facts = provisioned(resolvedWith({}));
  expect(pendingApplicationNotes({ resolved: resolvedWith({}), facts })).toEqual([]);
  expect(pendingApplicationNotes({ resolved: resolvedWith({ memory: '2g' }), facts })).toEqual([
    expect.stringMatching(/launch.*: totals$/),
  ]);
});

it.each([true, false])('a new application beside a removed one is a possible rename if that has a checkpoint: %s', (hasCheckpoint) => {
  const resolved = resolvedWith({});
  const { stamp } = applicationPathsOf('sums', resolved.cluster, totalsOf(resolved).placed.instance.host);
  const host = freshHost(HOSTS[0], {
    applications: ['app-sums'],
    services: { 'app-totals': runningService('', { state: 'absent' }) },
    files: hasCheckpoint ? { [stamp]: fileOf('/mnt/sums\n', 0o600) } : {},
  });
  const facts = new Map([[host.host, host]]);
  const expected = hasCheckpoint ? [expect.stringMatching(/totals is new.*\/mnt\/sums/)] : [];
  expect(renameWarnings([totalsOf(resolved, facts)], resolved.cluster, facts)).toEqual(expected);
  const moved = new Map([...facts, [HOSTS[1], freshHost(HOSTS[1], { applications: ['app-totals'] })]]);
  expect(renameWarnings([totalsOf(resolved, moved)], resolved.cluster, moved)).toEqual([]);
});

it.each([
  ['totals', HOSTS[1], { work: 'a.db' }, /has written a\.db on 10\.0\.0\.2.*applications\/totals on 10\.0\.0\.1/],
  ['totals', HOSTS[1], { code: 'data/t' }, /data\/t.*app-totals\.current\/code.*app-totals\.kept\/current\/code on 10\.0\.0\.1/],
  ['sums', HOSTS[0], { work: 'a.db' }, /sums has written a\.db.*If it was renamed to totals/],
  ['totals', HOSTS[1], { work: 'a.db, chk' }, /has written a\.db on/],
  ['totals', HOSTS[1], { work: 'chk' }, undefined],
  ['sums', HOSTS[0], { work: 'chk' }, /sums has written chk/],
  ['totals', HOSTS[1], {}, undefined],
  ['totals', HOSTS[0], { work: 'a.db' }, undefined],
])('totals on 10.0.0.1 asks before it leaves behind what %s on %s has written: %j', (name, last, written, expected) => {
  const resolved = resolvedWith({ host: HOSTS[0] });
  const { state, work } = applicationPathsOf(name, resolved.cluster, totalsOf(resolved).placed.instance.host);
  const queries = [{ name: 'query', batchId: 1, intervalMs: 0, checkpoint: `${work}/chk` }];
  const files = { [state]: fileOf(JSON.stringify({ state: 'running', pid: 1, at: '', written, queries }), 0o600) };
  const facts = new Map(HOSTS.map((host) => [host, freshHost(host, host === last ? { applications: [`app-${name}`], files } : {})]));
  expect(writtenFileWarnings([totalsOf(resolved, facts)], resolved.cluster, facts)).toEqual(
    expected === undefined ? [] : [expect.stringMatching(expected)],
  );
});

it.each([
  [{}, false],
  [{ pathStyle: true }, true],
  [{ endpoint: 'https://s3.example.com' }, true],
  [{ endpoint: 'https://s3.example.com', pathStyle: false }, false],
])('S3 storage with %j uses path-style requests: %s', (keys, expected) => {
  const storage = { url: 's3a://bucket/spark', accessKeyEnv: 'A', secretKeyEnv: 'S', ...keys };
  const { files } = totalsOf(resolveClusterFromInventory(clusterWith({}, { storage }))).placed.layout;
  expect(files.some(({ text }) => text.includes('s3.path.style.access=true'))).toBe(expected);
});

it('an application that never ran on its new host can return to the host that was lost', () => {
  const resolved = resolvedWith({ host: HOSTS[0] });
  const stamps = ['id\n', 'lost\nmoved\n'];
  const hosts = resolved.cluster.hosts.slice(0, 2).map((host, i) => {
    const text = `${totalsOf(resolved).checkpoint}\n${stamps[i] ?? ''}`;
    const files = { [applicationPathsOf('totals', resolved.cluster, host).stamp]: fileOf(text, 0o600) };
    return freshHost(host.name, { services: { 'app-totals': runningService('') }, files });
  });
  const facts = new Map(hosts.map((host) => [host.host, host]));
  const deployed = totalsOf(resolved, facts);
  const assigned = { reachable: [HOSTS[1]], includesLostHost: false };
  expect(planCheckpointMove(deployed, resolved, facts, assigned)).toEqual({ actions: [], refusals: [] });
  expect(deployed.activeElsewhere).toEqual([]);
});

it.each([
  [{}, true],
  [{ type: 'java', file: 'counts.jar' }, false],
])('a reset of %j deletes its offsets: %s', (keys, deletesOffsets) => {
  const resolved = resolvedWith(keys);
  const { stages } = decideReset(['totals'], { resolved, facts: provisioned(resolved) });
  expect(stages.flatMap(({ actions }) => actions).filter(({ kind }) => kind === 'application-reset')).toMatchObject([{ deletesOffsets }]);
});

it.each([
  ['code:/ck/', 1],
  ['file:/data/ck/', 1],
  ['file:/mnt/shared/ck/', 0],
  ['work:/ck/', 0],
  ['/', 0],
])('with spark.storage, a checkpoint at the place %s gets %i warnings', (place, count) => {
  const resolved = resolveClusterFromInventory(clusterWith({}, { storage: '/mnt/shared' }));
  const progress = { location: '', id: 'q', batchId: 0, isStateful: true, positions: [], planned: [] };
  const report = JSON.stringify({ format: 1, record: { [`query.${place}:id`]: 'q' }, queries: { [place]: progress } });
  const host = freshHost(HOSTS[0], { files: { [totalsOf(resolved).paths.queries]: fileOf(report, 0o600) } });
  expect(localCheckpointWarnings(totalsOf(resolved, new Map([[host.host, host]])), resolved.cluster)).toHaveLength(count);
});

it.each([
  ['held', [{ actions: [{ kind: 'service-restart' }], after: [{ component: 'app-totals' }] }]],
  ['running', []],
])('start NAME of a %s application', (state, stages) => {
  const resolved = resolvedWith({});
  const report = { [totalsOf(resolved).paths.state]: fileOf(JSON.stringify({ state, pid: 101, at: '' }), 0o600) };
  const facts = new Map([...provisioned(resolved)].map(([name, host]) => [name, { ...host, files: { ...host.files, ...report } }]));
  const decide = decideServiceActions({ verb: 'start', limit: [], components: ['app-totals'] });
  expect(decide({ resolved, facts, factErrors: new Map(), metadata: { ok: false, reason: '' } }).stages).toMatchObject(stages);
});

it('expects the checkpoint of an application of an earlier release whose host is now empty', () => {
  const base = resolvedWith({});
  const { host } = totalsOf(base).placed.instance;
  const facts = new Map([[host.name, freshHost(host.name)]]);
  const actionsFor = (entry: { readonly isAdopted?: true }) => {
    const deployments = [{ component: 'app-totals', host: host.name, ...entry } as const];
    const resolved = { ...base, deploymentRecord: { sequence: 1, deployments, damaged: [] } };
    return planCheckpointMove(totalsOf(resolved, facts), resolved, facts, { reachable: [host.name], includesLostHost: false }).actions;
  };
  expect([actionsFor({ isAdopted: true }).length, actionsFor({}).length]).toEqual([1, 0]);
});
