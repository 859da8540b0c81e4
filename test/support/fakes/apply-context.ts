// The context of an apply run, with a stub for Kafka's runtime.
import type { ApplyContext } from '../../../src/apply/context.js';
import { allExecutors } from '../../../src/apply/executors/executors.js';
import { isLockHolderDead, currentProcessAsLockHolder } from '../../../src/apply/lock/holder.js';
import { recordRun } from '../../../src/apply/history.js';
import { openJournal } from '../../../src/apply/journal.js';
import { ArchiveDistributor } from '../../../src/apply/relay.js';
import type { AppError } from '../../../src/errors/app-error.js';
import type { ComponentName } from '../../../src/model/cluster.js';
import type { Risk, Stage } from '../../../src/model/plan/action.js';
import type { RunEvent } from '../../../src/model/event.js';
import type { ComponentRuntime } from '../../../src/model/component-runtime.js';
import type { LiveCluster } from '../../../src/model/live.js';
import type { HostSession } from '../../../src/model/session.js';
import { instantClock } from './instant-clock.js';
import { createAdmin } from '../../../src/kafka/live/generations.js';
import { runtimeOf } from '../../../src/registry/live.js';
import { resolvedCluster } from '../fixtures/evidence.js';

const { signal } = new AbortController();
const live: LiveCluster = {
  signal,
  isReachable: () => true,
  // The executors are stubs, which never use the session.
  session: (host) => ({ host }) as HostSession,
  dial: () => Promise.reject(new Error('no connection')),
};

export function contextOf(
  kafka: Partial<ComponentRuntime>,
  allow: readonly Risk['name'][] = [],
): { context: ApplyContext; events: RunEvent[] } {
  const events: RunEvent[] = [];
  const stub: ComponentRuntime = {
    name: 'kafka',
    ready: () => ({ waitsFor: 'the brokers', deadlineMs: 5000, poll: () => Promise.resolve({ done: true, detail: '' }) }),
    stopRisks: () => Promise.resolve({ risks: [], detail: 'all in sync' }),
    lastToStop: () => Promise.resolve(null),
    checks: [],
  };
  const sink = (event: RunEvent) => events.push(event);
  const dependencies = {
    pacing: { before: () => Promise.resolve(true), after: () => Promise.resolve(), onAborted: (_: unknown, error: AppError) => error },
    relay: new ArchiveDistributor(instantClock()),
    executors: allExecutors,
    createAdmin,
    runtimeOf: (component: ComponentName) => (component === 'kafka' ? { ...stub, ...kafka } : runtimeOf(component)),
    serviceFailure: () => Promise.resolve(null),
    tryJava: () => Promise.resolve(null),
    probeWrite: () => Promise.resolve(null),
    clock: instantClock(),
    holder: currentProcessAsLockHolder,
    isDead: isLockHolderDead,
    journal: openJournal,
    recordRun: recordRun,
    lastSnapshot: () => Promise.resolve(null),
    readCheckout: () => Promise.resolve({ id: '', git: null }),
    release: '1.0.0',
  };
  const planUnchanged = (stage: Stage): Promise<Stage> => Promise.resolve(stage);
  return {
    events,
    context: {
      ...dependencies,
      admin: createAdmin(resolvedCluster(), live),
      resolved: resolvedCluster(),
      live,
      bundles: {},
      allow: new Set(allow),
      sink,
      signal,
      planLate: planUnchanged,
    },
  };
}
