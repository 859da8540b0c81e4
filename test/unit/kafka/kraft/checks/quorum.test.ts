// KRaft quorum status and stop risks, derived from the active controller's DescribeQuorum response.
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  pollControllersViaLeader,
  pollAllControllers,
  queryController,
  type ControllerQueries,
  type ControllerReply,
} from '../../../../../src/kafka/kraft/quorum/live/controllers.js';
import { voterHealthProblem, CONTROLLER_LABELS, toQuorumMembers } from '../../../../../src/kafka/kraft/quorum/live/voters.js';
import { isCaughtUpVoter, type Quorum, type QuorumNode } from '../../../../../src/kafka/kraft/admin/quorum.js';
import { quorumStatus, quorumStopRisks, countVoters } from '../../../../../src/model/queries/quorum.js';
import type { LiveCluster } from '../../../../../src/model/live.js';
import { createControllerRuntime } from '../../../../../src/kafka/kraft/quorum/live.js';
import { placedInstancesOf } from '../../../../../src/model/queries/instances.js';
import { startFakeServer } from '../../../../support/fakes/fake-server.js';
import { answerVersions } from '../../../../support/fakes/versions-only.js';
import { clusterFor } from '../../../../support/fixtures/facts.js';

const NOW = 1_798_000_000_000;
const node = (id: number, change: Partial<QuorumNode> = {}): QuorumNode => ({
  id,
  directoryId: `dir-${id}`,
  logEndOffset: 500,
  fetchedAt: NOW,
  caughtUpAt: NOW,
  ...change,
});
const quorum = (change: Partial<Quorum> = {}): Quorum => ({
  leader: 3001,
  epoch: 4,
  highWatermark: 500,
  voters: [node(3001), node(3002), node(3003)],
  observers: [node(0)],
  endpoints: new Map(),
  ...change,
});
const STALE = { fetchedAt: NOW - 60_000 };

const replies = (active: Quorum | null, unresponsive: readonly number[] = []): readonly ControllerReply[] =>
  [3001, 3002, 3003].map((id, i) => ({
    host: `n${i + 1}`,
    id,
    reached: true,
    responded: !unresponsive.includes(id),
    quorum: id === active?.leader ? active : null,
    reason: unresponsive.includes(id) ? 'refused' : '',
  }));

describe('a controller', () => {
  it.each([
    ['is healthy', quorum(), null],
    ['has failed', quorum({ voters: [node(3001), node(3002, STALE), node(3003)] }), 'is not fetching from the active controller'],
    [
      'came back with a new disk while its old directory id is still a voter',
      quorum({ voters: [node(3001), node(3002, STALE), node(3003)], observers: [node(3002, { directoryId: 'new' })] }),
      'has a new disk and is not a voter yet',
    ],
    ['has joined as an observer', quorum({ voters: [node(3001), node(3003)], observers: [node(3002)] }), 'is not a voter yet'],
    [
      'is catching up',
      quorum({ highWatermark: 90_000, voters: [node(3001, { logEndOffset: 90_000 }), node(3002)] }),
      'is lagging behind the active controller',
    ],
  ])('%s', (_, observed, problem) => {
    expect(voterHealthProblem(3002, observed)).toBe(problem);
  });

  it.each([
    ['is a caught-up voter when it has all the metadata', [node(3001), node(3002)], true],
    ['is not a caught-up voter while it lags', [node(3001), node(3002, { caughtUpAt: NOW - 5000 })], false],
    ['is not a caught-up voter as an observer', [node(3001)], false],
  ])('%s', (_, voters, expected) => {
    const endpoints = new Map([3001, 3002].map((id) => [id, [{ listener: 'CONTROLLER', host: `host-${id}`, port: 9095 }]]));
    expect(isCaughtUpVoter('host-3002', { voters, endpoints })).toBe(expected);
  });
});

describe('the controllers', () => {
  const stopRisks = (all: readonly ControllerReply[], host: string) =>
    quorumStopRisks(toQuorumMembers(all), host, { named: CONTROLLER_LABELS, behind: null }).risks.map(({ detail }) => detail);

  it('are available with an active controller, and a follower can be stopped', () => {
    expect(quorumStatus(toQuorumMembers(replies(quorum())), ['n1', 'n2', 'n3'])).toEqual({
      done: true,
      detail: 'n1 leads, n2 follows, n3 follows',
    });
    expect(stopRisks(replies(quorum()), 'n2')).toEqual([]);
  });

  it('cannot lose a second member while one is down', () => {
    const away = quorum({ voters: [node(3001), node(3002, STALE), node(3003)] });
    expect(stopRisks(replies(away, [3002]), 'n3')).toEqual([
      'without n3, only 1 of 3 members are available, 2 needed: n2 is not responding (refused)',
    ]);
    // Restarting the unavailable controller may fix it.
    expect(stopRisks(replies(away), 'n2')).toEqual([]);
  });

  it('may be electing a leader when all respond and none is active', () => {
    expect(quorumStatus(toQuorumMembers(replies(null)), ['n1']).done).toBe(false);
    expect(stopRisks(replies(null), 'n1')[0]).toMatch(/^the controllers may be electing a leader/);
  });

  it('count a voter that has left the inventory until it is removed', () => {
    const departed = quorum({ voters: [...quorum().voters, node(3004, STALE)] });
    expect(quorumStatus(toQuorumMembers(replies(departed)), []).detail).toContain(
      'controller 3004 has left the inventory but is still a voter',
    );
    expect(countVoters(toQuorumMembers(replies(departed)))).toBe(4);
    expect(stopRisks(replies(departed), 'n2')).toEqual([
      'without n2, only 2 of 4 members are available, 3 needed: controller 3004 has left the inventory but is still a voter',
    ]);
  });

  it('do not count an observer as a voter', () => {
    const joining = quorum({ voters: [node(3001), node(3003)], observers: [node(3002)] });
    expect(countVoters(toQuorumMembers(replies(joining)))).toBe(2);
  });
});

const resolved = clusterFor({ kafka: '4.4.0', hosts: ['n1', 'n2', 'n3'] });
const live: LiveCluster = {
  signal: new AbortController().signal,
  isReachable: () => true,
  session: () => expect.fail('no session is needed'),
  dial: () => Promise.reject(new Error('unexpected dial')),
};

describe('polling through the active controller', () => {
  const pollViaLeader = async (active: Quorum | null) => {
    const queried: string[] = [];
    const replies = await pollControllersViaLeader(resolved, live, 1000, {
      controller: ({ instance: { id, host } }) => {
        queried.push(host.name);
        return Promise.resolve({ host: host.name, id, reached: true, responded: false, quorum: null, reason: 'refused' });
      },
      active: () => Promise.resolve(active),
    });
    return { asked: queried, seen: quorumStatus(toQuorumMembers(replies), []).detail };
  };

  it('queries no other controller while all are fetching', async () => {
    expect(await pollViaLeader(quorum())).toEqual({ asked: [], seen: 'n1 leads, n2 follows, n3 follows' });
  });

  it('queries a controller that has just stopped fetching, and all of them if none is active', async () => {
    const stopped = quorum({ voters: [node(3001), node(3002), node(3003, { fetchedAt: NOW - 1500 })] });
    expect(await pollViaLeader(stopped)).toEqual({ asked: ['n3'], seen: 'n1 leads, n2 follows, n3 is not responding (refused)' });
    expect((await pollViaLeader(null)).asked).toEqual(['n1', 'n2', 'n3']);
  });
});

describe('polling all controllers', () => {
  const pollAll = (active: number, elsewhere: Quorum | null) => {
    return pollAllControllers(resolved, live, 1000, {
      controller: ({ instance: { id, host } }) => {
        const leads = id === active;
        return Promise.resolve({ host: host.name, id, reached: true, responded: id !== 3003, quorum: leads ? quorum() : null, reason: '' });
      },
      active: () => Promise.resolve(elsewhere),
    });
  };
  const observed = async (...given: Parameters<typeof pollAll>) => quorumStatus(toQuorumMembers(await pollAll(...given)), ['n1', 'n2']);

  it('finds the active controller on a host that has left the inventory', async () => {
    const elsewhere = quorum({ leader: 3009, voters: [node(3001), node(3002), node(3009)] });
    expect(await observed(3009, elsewhere)).toEqual({
      done: true,
      detail: expect.stringContaining('n1 follows, n2 follows, controller 3009 leads') as string,
    });
    expect(await observed(3009, null)).toMatchObject({
      done: false,
      detail: expect.stringContaining('n1 has no active controller to follow') as string,
    });
  });

  it('queries no broker when one of the controllers is active', async () => {
    expect((await pollAll(3001, quorum({ leader: 3009 }))).map(({ quorum }) => quorum?.leader)).toEqual([3001, undefined, undefined]);
  });
});

describe('a controller that accepts the connection and then times out', () => {
  const first = placedInstancesOf(resolved, 'controller')[0] ?? expect.fail('there is no controller');
  const UNKNOWN = 'the controller on n1 is running, but did not describe the quorum in time';
  const queriesOf = (all: readonly ControllerReply[]): ControllerQueries => ({
    controller: ({ instance }) => {
      const reply = all.find(({ host }) => host === instance.host.name) ?? expect.fail('there is no reply');
      return Promise.resolve(reply.host === 'n1' ? { ...reply, timedOut: true } : reply);
    },
    active: () => Promise.resolve(null),
  });

  it.each([
    { answers: false, deadlineMs: 2000, timedOut: true },
    { answers: true, deadlineMs: 60_000, timedOut: undefined },
  ])('is told from one whose request fails (answers: $answers)', { tags: ['mvn'] }, async ({ answers, deadlineMs, timedOut }) => {
    const server = await startFakeServer((socket) => answerVersions(socket, () => answers));
    onTestFinished(() => server.stop());
    const context = { resolved, live: { ...live, dial: server.dial }, deadlineMs, access: () => Promise.resolve({ tls: null }) };
    const reply = await queryController(first, context);
    expect([reply.responded, reply.quorum, reply.timedOut]).toEqual([true, null, timedOut]);
  });

  it('includes one that never finishes the TLS handshake', async () => {
    const server = await startFakeServer((socket) => socket.resume());
    onTestFinished(() => server.stop());
    const context = { resolved, live: { ...live, dial: server.dial }, deadlineMs: 300, access: () => Promise.resolve({ tls: {} }) };
    expect(await queryController(first, context)).toMatchObject({ responded: false, timedOut: true });
  });

  it('leaves the quorum unknown to the checks', async () => {
    await expect(pollControllersViaLeader(resolved, live, 1000, queriesOf(replies(null)))).rejects.toThrow(UNKNOWN);
  });

  it.each([
    ['a lost majority', replies(null, [3002, 3003])],
    ['another active controller', replies(quorum({ leader: 3002 }))],
  ])('does not hide %s', async (_, all) => {
    expect(await pollControllersViaLeader(resolved, live, 1000, queriesOf(all))).toMatchObject(all);
  });

  it('is a risk for a stop that does not expire like an election', async () => {
    const runtime = createControllerRuntime(queriesOf(replies(null, [3003])));
    expect((await runtime.stopRisks(first.instance, resolved, live)).risks).toEqual([{ name: 'quorum', detail: UNKNOWN, lasting: false }]);
  });
});
