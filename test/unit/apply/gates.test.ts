// Gates, safe-to-stop waits and restart hooks report how they really ended.
import { describe, expect, it } from 'vitest';
import type { ApplyContext } from '../../../src/apply/context.js';
import { applyStages } from '../../../src/apply/apply-stages.js';
import { allExecutors } from '../../../src/apply/executors/executors.js';
import { prepareRestartGate, waitForReadinessGate, waitUntilSafeToStop } from '../../../src/apply/gates.js';
import { waitUntil } from '../../../src/apply/wait.js';
import type { AppError } from '../../../src/errors/app-error.js';
import type { Action, Risk, Stage } from '../../../src/model/plan/action.js';
import type { RunEvent } from '../../../src/model/event.js';
import type { ComponentRuntime } from '../../../src/model/component-runtime.js';
import type { LiveCluster, GatePollResult } from '../../../src/model/live.js';
import { restartAction } from '../../../src/service-files/restart.js';
import { instantClock } from '../../support/fakes/instant-clock.js';
import { resolvedCluster } from '../../support/fixtures/evidence.js';
import { contextOf } from '../../support/fakes/apply-context.js';

const { signal } = new AbortController();

const outcomesOf = (events: readonly RunEvent[]): readonly string[] =>
  events.flatMap((event) => (event.kind === 'reached' || event.kind === 'not-reached' ? [`${event.kind}: ${event.saw}`] : []));

describe('a gate', () => {
  const pass = async (polls: readonly GatePollResult[]): Promise<readonly string[]> => {
    let i = 0;
    const poll = () => Promise.resolve(polls[i++] ?? { done: false, detail: 'polled too often' });
    const { context, events } = contextOf({ ready: () => ({ waitsFor: 'the brokers', deadlineMs: 5000, poll }) });
    await waitForReadinessGate({ component: 'kafka', hosts: ['n1'] }, context);
    return outcomesOf(events);
  };

  it('reports "reached" when its condition holds', async () => {
    expect(
      await pass([
        { done: false, detail: 'one' },
        { done: true, detail: 'all' },
      ]),
    ).toEqual(['reached: all']);
  });

  it('reports "not-reached" when it gives up and lets the run continue', async () => {
    expect(await pass([{ done: false, giveUp: true, detail: 'a replica still catching up' }])).toEqual([
      'not-reached: a replica still catching up',
    ]);
  });

  it('times out with the last status', async () => {
    const pollOnce = () => Promise.resolve({ done: false, detail: 'two of three' });
    const wait = waitUntil({
      waitsFor: 'three',
      deadlineMs: 10,
      signal,
      sink: () => undefined,
      clock: instantClock(),
      todo: [],
      poll: pollOnce,
    });
    await expect(wait).rejects.toMatchObject({
      code: 'GATE_TIMEOUT',
      message: expect.stringContaining('Last status: two of three') as string,
    });
  });

  it('polls faster once the status changes, but always pauses between polls', async () => {
    const clock = instantClock();
    const pollTimes: number[] = [];
    const pollOnce = () => {
      pollTimes.push(clock.now());
      const minutes = Math.floor(clock.now() / 60_000);
      return Promise.resolve({ done: minutes === 2, detail: minutes === 0 ? 'nobody' : `${clock.now()} records` });
    };
    await waitUntil({ waitsFor: 'records', deadlineMs: 600_000, signal, sink: () => undefined, clock, todo: [], poll: pollOnce });
    const pauses = pollTimes.slice(1).map((at, i) => at - (pollTimes[i] ?? 0));
    const moving = pollTimes.findIndex((at) => at >= 60_000);
    expect([pauses[0], pauses[moving - 1], Math.round(pauses[moving] ?? 0)]).toEqual([50, 2000, Math.round((pollTimes[moving] ?? 0) / 64)]);
    expect(pollTimes.length).toBeLessThan(150);
  });
});

describe('the wait until an instance is safe to stop', () => {
  const service = resolvedCluster().placed.find(({ instance }) => instance.component === 'kafka')?.layout.service;
  if (service === undefined) throw new Error('no broker');
  const head = { id: 'stop n1 kafka', host: 'n1', component: 'kafka', summary: 'stop kafka', risks: [] } as const;
  const action: Action = { ...head, kind: 'service-stop', service, kill: false };
  const risk: Risk = { name: 'min-isr', detail: 't/0 would be below min.insync.replicas', lasting: false };

  it('ends when the other instances have recovered', async () => {
    const { context, events } = contextOf({});
    await waitUntilSafeToStop(action, context);
    expect(outcomesOf(events)).toEqual(['reached: all in sync']);
  });

  it('continues through an election that starts while it waits for something else', async () => {
    const electing: Risk = { name: 'quorum', detail: 'leader election in progress', lasting: false, passesMs: 30_000 };
    const clock = instantClock();
    const began = clock.now();
    const risks = (): readonly Risk[] => {
      const seconds = (clock.now() - began) / 1000;
      return seconds < 40 ? [risk] : seconds < 50 ? [electing] : [];
    };
    const { context, events } = contextOf({ stopRisks: () => Promise.resolve({ risks: risks(), detail: 'all in sync' }) });
    await waitUntilSafeToStop(action, { ...context, clock });
    expect(outcomesOf(events)).toEqual(['reached: all in sync']);
    expect(clock.now() - began).toBeGreaterThanOrEqual(50_000);
  });

  it('ends after the grace period if an election never finishes', async () => {
    const electing: Risk = { name: 'quorum', detail: 'leader election in progress', lasting: false, passesMs: 30_000 };
    const clock = instantClock();
    const began = clock.now();
    const { context } = contextOf({ stopRisks: () => Promise.resolve({ risks: [electing], detail: 'no leader' }) });
    await waitUntilSafeToStop(action, { ...context, clock });
    expect(clock.now() - began).toBeGreaterThanOrEqual(30_000);
  });

  it('reports a risk that was accepted with --allow', async () => {
    const { context, events } = contextOf({ stopRisks: () => Promise.resolve({ risks: [risk], detail: 'x' }) }, ['min-isr']);
    await waitUntilSafeToStop(action, context);
    expect(outcomesOf(events)).toEqual(['not-reached: allowed: t/0 would be below min.insync.replicas']);
  });
});

describe('the hooks around a restart', () => {
  const { service } = resolvedCluster().placed.find(({ instance }) => instance.component === 'kafka')?.layout ?? {};
  if (service === undefined) throw new Error('no broker');
  const action: Action = {
    id: 'restart n1 kafka',
    host: 'n1',
    component: 'kafka',
    summary: 'restart kafka',
    risks: [],
    kind: 'service-restart',
    service,
  };
  const stage: Stage = { id: 'roll:kafka', title: 'Restart kafka', actions: [action], width: 'one', after: [] };

  const script = (host: string): Action => ({ ...action, id: host, host, kind: 'file', path: service.run, text: '', mode: 0o700 });
  const twoHosts = [script('n1'), action, script('n2'), { ...action, id: 'restart n2 kafka', host: 'n2' }];

  async function applyRestart(
    kafka: Partial<ComponentRuntime>,
    change: (context: ApplyContext) => Partial<ApplyContext> = () => ({}),
    actions = stage.actions,
  ) {
    const calls: string[] = [];
    const note = (call: string): Promise<boolean> => Promise.resolve(calls.push(call) > 0);
    const { context } = contextOf(kafka);
    const pacing = {
      before: () => note('before'),
      after: () => note('after').then(() => undefined),
      onAborted: (_: unknown, error: AppError) => error.withTodo('bring it back'),
    };
    const restart = { run: () => note('restart').then(() => [{ result: 'changed' }] as const) };
    const file = {
      run: ([first]: readonly Action[]) => note(`write on ${first?.host ?? ''}`).then(() => [{ result: 'changed' }] as const),
    };
    const changed = { ...context, pacing, executors: { ...allExecutors, 'service-restart': restart, file } };
    const ended = await applyStages([{ ...stage, actions }], { ...changed, ...change(changed) }).catch((error: unknown) => error);
    return { calls, ended };
  }

  it("enclose the write of the host's start script, which happens only once the restart is safe", async () => {
    const risks = [[], [{ name: 'min-isr', detail: '', lasting: true } as const]];
    const kafka = { lastToStop: () => Promise.resolve('n1'), stopRisks: () => Promise.resolve({ risks: risks.shift() ?? [], detail: '' }) };
    const { calls, ended } = await applyRestart(kafka, undefined, twoHosts);
    expect(calls).toEqual(['before', 'write on n2', 'restart', 'after', 'before', 'after']);
    expect(ended).toMatchObject({ code: 'RISK_REFUSED' });
  });

  it('include the after hook if the start script cannot be written, because the service keeps running', async () => {
    const file = { run: () => Promise.reject(new Error('no space left')) };
    const failing = ({ executors }: ApplyContext): Partial<ApplyContext> => ({ executors: { ...executors, file } });
    expect((await applyRestart({}, failing, [script('n1'), action])).calls).toEqual(['before', 'after']);
  });

  it('begin with a node that hangs, because no other node is safe to stop until it is restarted', async () => {
    const recovered = { is: false };
    const stopRisks: ComponentRuntime['stopRisks'] = ({ host }) => {
      recovered.is ||= host.name === 'n2';
      return Promise.resolve({ risks: recovered.is ? [] : [{ name: 'min-isr', detail: '', lasting: false }], detail: '' });
    };
    const { calls } = await applyRestart({ stopRisks }, undefined, twoHosts);
    expect(calls.filter((call) => call.startsWith('write'))).toEqual(['write on n2', 'write on n1']);
  });

  it('include the after hook if the restart is refused, because the host is still available', async () => {
    const refused = { stopRisks: () => Promise.resolve({ risks: [{ name: 'min-isr', detail: '', lasting: true } as const], detail: '' }) };
    const { calls, ended } = await applyRestart(refused);
    expect(calls).toEqual(['before', 'after']);
    expect(ended).toMatchObject({ code: 'RISK_REFUSED' });
  });

  it('include the after hook if the user interrupts before the host is changed', async () => {
    const interruption = new AbortController();
    const mayStop = () => {
      interruption.abort();
      return Promise.resolve({ risks: [], detail: '' });
    };
    const { calls, ended } = await applyRestart({ stopRisks: mayStop }, () => ({ signal: interruption.signal }));
    expect(calls).toEqual(['before', 'after']);
    expect(ended).toMatchObject({ code: 'INTERRUPTED' });
  });

  it('add their remedy if the after hook fails following a refused restart', async () => {
    const refused = { stopRisks: () => Promise.resolve({ risks: [{ name: 'min-isr', detail: '', lasting: true } as const], detail: '' }) };
    const after = () => Promise.reject(new Error('no balancer'));
    const { ended } = await applyRestart(refused, ({ pacing }) => ({ pacing: { ...pacing, after } }));
    expect(ended).toMatchObject({ code: 'RISK_REFUSED', todo: expect.arrayContaining(['bring it back']) as string[] });
  });

  it('skip the after hook and add their remedy if the outcome of the restart is unknown', async () => {
    const restart = { run: () => Promise.reject(new Error('the connection is gone')) };
    const { calls, ended } = await applyRestart({}, ({ executors }) => ({ executors: { ...executors, 'service-restart': restart } }));
    expect(calls).toEqual(['before']);
    expect((ended as AppError).todo.at(-1)).toBe('bring it back');
  });
});

it('ends a rolling restart at the first broker that clients cannot use, and probes no other', async () => {
  const [restarted, probed] = [new Array<string>(), new Set<string>()];
  const clientProblem = (host: string): Promise<string | null> => {
    probed.add(host);
    return Promise.resolve(restarted.length === 2 ? 'the TLS handshake failed' : null);
  };
  const { context } = contextOf({ clientProblem });
  const brokers = context.resolved.placed.filter(({ instance }) => instance.component === 'kafka');
  const actions = brokers.map((broker) => restartAction(broker, new Map()));
  const run = (batch: readonly Action[]): Promise<readonly { result: 'changed' }[]> => {
    restarted.push(...batch.map(({ host }) => host));
    return Promise.resolve([{ result: 'changed' }]);
  };
  const hosts = actions.map(({ host }) => host);
  const stage: Stage = { id: 'roll:kafka', title: '', actions, width: 'one', after: [{ component: 'kafka', hosts }] };
  const executors = { ...allExecutors, 'service-restart': { run } };
  await expect(applyStages([stage], { ...context, executors })).rejects.toThrow(/to accept clients.*the TLS handshake failed/);
  expect([hosts.length, restarted, [...probed]]).toEqual([3, hosts.slice(0, 2), hosts.slice(0, 2)]);
});

it('compares the state of a broker that was restarted with free space only once it is ready', async () => {
  let isReady = false;
  const poll = (_live: LiveCluster, waitedMs: number): Promise<GatePollResult> => {
    isReady = waitedMs > 60_000;
    return Promise.resolve({ done: isReady, detail: 'recovering' });
  };
  const { context } = contextOf({
    ready: () => ({ waitsFor: 'the broker', deadlineMs: 600_000, poll }),
    watchRestart: () => Promise.resolve(() => Promise.resolve(isReady ? null : 'it is not registered')),
  });
  const head = { id: 'restart', host: '192.168.1.1', component: 'kafka', summary: 'restart kafka', risks: [] } as const;
  const gate = await prepareRestartGate({ ...head, kind: 'segments-restart', stopMs: 1000, deletions: [], unwritable: [] }, context);
  await expect(gate()).resolves.toBeUndefined();
});
