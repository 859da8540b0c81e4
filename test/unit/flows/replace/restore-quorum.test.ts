// Replacing a host without a quorum never bootstraps a new cluster, and a majority that may have lost metadata needs --allow quorum.
import { describe, expect, it } from 'vitest';
import { lostVoterIdentityOf, parseOnDiskQuorumState } from '../../../../src/kafka/kraft/quorum/live/lost-majority.js';
import { decideHostReplacement } from '../../../../src/flows/replace/decision.js';
import { decideQuorumRestore } from '../../../../src/flows/replace/restore-quorum.js';
import type { ObservationWithReadCache } from '../../../../src/run/observe.js';
import type { Run } from '../../../../src/run/run.js';
import type { LiveCluster } from '../../../../src/model/live.js';
import type { ResolvedCluster } from '../../../../src/model/resolved.js';
import type { HostSession } from '../../../../src/model/session.js';
import { clusterFor, dirOf, fileOf, freshHost, provisioned } from '../../../support/fixtures/facts.js';

const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;
const ZK_CLUSTER = clusterFor({ hosts: HOSTS });
const KRAFT_CLUSTER = clusterFor({ hosts: HOSTS, kafka: '4.4.0', access: 'closed' });

/** Output of last-voters.sh. */
const lastVotersOutput = (epoch: number, hosts: readonly string[] = HOSTS): string => {
  const voters = hosts.map((host, i) => ({
    voterId: 3001 + i,
    voterDirectoryId: `dir${i + 1}`,
    endpoints: [{ name: 'CONTROLLER', host, port: 9095 }],
  }));
  return `${JSON.stringify({ leaderId: 3002, leaderEpoch: epoch })}\n${JSON.stringify({ version: 0, voters })}\n`;
};

const JOINER_ID = 'n'.repeat(22);
const JOINER_FILES = {
  '/home/fams/kafka-controller/meta.properties': fileOf(
    `version=1\ncluster.id=${'c'.repeat(22)}\nnode.id=3003\ndirectory.id=${JOINER_ID}\n`,
    0o640,
  ),
};

interface Earlier {
  /** The host whose controller has JOINER_ID. */
  readonly formatted?: string;
  /** The cluster whose files its hosts still have. */
  readonly deployed?: ResolvedCluster;
}

/** Plans the replacement of the second host, with the given hosts empty. */
async function planRestore(
  resolved: ResolvedCluster,
  empty: readonly string[],
  stdout = lastVotersOutput(7),
  { formatted, deployed = resolved }: Earlier = {},
) {
  const started = { '/home/fams/kafka-controller': dirOf(['meta.properties', '.lock'], { identity: '{}' }) };
  const facts = new Map(
    [...provisioned(resolved), ...provisioned(deployed)].map(([host, stored]) => {
      const one = empty.includes(host) ? freshHost(host) : { ...stored, dirs: { ...stored.dirs, ...started } };
      return [host, { ...one, files: { ...one.files, ...(host === formatted && JOINER_FILES) } }];
    }),
  );
  const asked: string[] = [];
  const session = (host: string): HostSession => ({
    host,
    label: host,
    lost: undefined,
    close: () => undefined,
    put: () => expect.fail('no upload'),
    follow: () => expect.fail('nothing to follow'),
    dial: () => expect.fail('no connection'),
    run: () => {
      asked.push(host);
      return Promise.resolve({ kind: 'exit', code: 0, stdout, stderr: '', truncated: false });
    },
  });
  const live: LiveCluster = {
    signal: new AbortController().signal,
    isReachable: () => true,
    dial: () => expect.fail('no connection'),
    session,
  };
  const observation = { resolved, facts, factErrors: new Map(), metadata: { ok: false, reason: 'no quorum' } } as const;
  const { stages, refusals } = await decideQuorumRestore(HOSTS[1], observation, live);
  const actions = stages.flatMap((stage) => stage.actions);
  return {
    asked,
    stages,
    refusals: refusals.map(({ message }) => message),
    risks: actions.flatMap(({ host, risks }) => risks.map(({ name }) => `${name} on ${host}`)),
    foundings: actions.flatMap((action) => (action.kind === 'format' ? [action.format.initialQuorum] : [])),
  };
}

describe.each([
  ['ZooKeeper', ZK_CLUSTER],
  ['controllers', KRAFT_CLUSTER],
])('%s', (_, cluster) => {
  it('reports a quorum risk if the majority would include an empty member', async () => {
    expect(await planRestore(cluster, HOSTS.slice(1))).toMatchObject({ refusals: [], risks: ['quorum on 10.0.0.2'] });
  });

  it('reports no risk if the empty member can wait for a majority that has data', async () => {
    const { risks, stages, asked, foundings } = await planRestore(cluster, [HOSTS[1]]);
    expect([risks, asked, foundings.filter((initialQuorum) => initialQuorum !== null)]).toEqual([[], [], []]);
    expect(stages.find(({ id }) => id.startsWith('refill:'))?.before).toMatchObject([{ hosts: [HOSTS[0], HOSTS[2]] }]);
  });
});

describe('a controller that restores the majority', () => {
  it('gets the directory id that the surviving controller has stored, and a higher epoch', async () => {
    const { asked, foundings } = await planRestore(KRAFT_CLUSTER, HOSTS.slice(1));
    const voters = '3001@10.0.0.1:9095:dir1,3002@10.0.0.2:9095:dir2,3003@10.0.0.3:9095:dir3';
    expect([asked, foundings]).toMatchObject([[HOSTS[0]], [{ voters, epoch: 1007 }]]);
  });

  it.each([
    ['the surviving controller has no metadata either', '', /would lose every topic/],
    [
      'the lost controller had another address',
      lastVotersOutput(7, [HOSTS[0], '10.0.0.9', HOSTS[2]]),
      /Controller 3002 is registered in the quorum at 10\.0\.0\.9:9095/,
    ],
    ['the lost controller was not a voter', lastVotersOutput(7, [HOSTS[0]]), /was not a voter/],
  ])('is refused if %s', async (_, stdout, refusal) => {
    expect((await planRestore(KRAFT_CLUSTER, HOSTS.slice(1), stdout)).refusals).toEqual([expect.stringMatching(refusal)]);
  });

  it('is refused if an earlier run has formatted it with another directory id than that of the lost voter', async () => {
    const refusalsWith = async (stdout: string) =>
      (await planRestore(KRAFT_CLUSTER, HOSTS.slice(1), stdout, { formatted: HOSTS[1] })).refusals;
    expect(await refusalsWith(lastVotersOutput(7))).toEqual([expect.stringContaining('cannot take over the lost voter')]);
    expect(await refusalsWith(lastVotersOutput(7).replace('dir2', JOINER_ID))).toEqual([]);
  });

  it('needs --allow quorum also while the quorum is growing', async () => {
    const deployed = clusterFor({ hosts: [HOSTS[0]], kafka: '4.4.0', access: 'closed' });
    expect((await planRestore(KRAFT_CLUSTER, HOSTS.slice(1), lastVotersOutput(7), { deployed })).risks).toContain('quorum on 10.0.0.2');
  });

  it('fails if the metadata log lists no voters', async () => {
    await expect(planRestore(KRAFT_CLUSTER, HOSTS.slice(1), '{"leaderEpoch":7}\n')).rejects.toThrow('lists no voters');
  });

  it('uses the highest epoch among the surviving controllers', () => {
    const [empty] = KRAFT_CLUSTER.placed;
    const stored = [lastVotersOutput(3, ['10.0.0.9']), lastVotersOutput(9)].flatMap((text) => parseOnDiskQuorumState(text) ?? []);
    expect(empty && lostVoterIdentityOf(empty, stored)).toMatchObject({ ok: true, value: { epoch: 1009 } });
  });
});

describe('a surviving controller that has replaced a voter', () => {
  const planWith = (stdout: string) => planRestore(KRAFT_CLUSTER, [HOSTS[1]], stdout, { formatted: HOSTS[2] });

  it('does not count towards the majority before it has joined', async () => {
    expect(await planWith(lastVotersOutput(7))).toMatchObject({
      refusals: [],
      risks: ['quorum on 10.0.0.2'],
      foundings: [{ epoch: 1007 }],
    });
  });

  it.each([
    ['a metadata log cannot be read', '{}'],
    ['it has joined', lastVotersOutput(7).replace('dir3', JOINER_ID)],
    ['the other survivor is the only voter, and will add it', lastVotersOutput(7, [HOSTS[0]])],
  ])('counts if %s', async (_, stdout) => {
    expect(await planWith(stdout)).toMatchObject({ refusals: [], risks: [], foundings: [null] });
  });
});

it.each([
  ['zookeeper', '0.8.2.1'],
  ['controller', '4.4.0'],
] as const)('refuses a replacement if every %s is empty while a broker has data', async (component, kafka) => {
  const resolved = clusterFor({
    kafka,
    hosts: [...HOSTS.map((address) => ({ address, roles: [component] })), { address: '10.0.0.4', roles: ['kafka'] }],
  });
  const facts = new Map([...provisioned(resolved), ...HOSTS.map((host) => [host, freshHost(host)] as const)]);
  // The refusal comes before any read or command, so a partial observation is enough.
  const observation = {
    resolved,
    facts,
    metadata: { ok: false, reason: 'no quorum member is running' },
  } as unknown as ObservationWithReadCache;
  const { refusals } = await decideHostReplacement(HOSTS[1], [])(observation, {} as Run, true);
  expect(refusals.map(({ message }) => message)).toEqual([expect.stringContaining(`${component} has none on ${HOSTS.join(', ')}`)]);
});
