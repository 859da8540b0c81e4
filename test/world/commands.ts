// The commands as run in the simulation: the real planning code, with a simulated final verification.
import { decideDestroy } from '../../src/flows/destroy.js';
import { decideLaunch } from '../../src/features/streaming/flows/launch.js';
import { decideProvision } from '../../src/flows/provision.js';
import { decideHostReplacement } from '../../src/flows/replace/decision.js';
import { decideReassignments } from '../../src/flows/reassign/reassignment.js';
import { reconcile, type ApplyResult, type Reconciler } from '../../src/run/reconcile/reconcile.js';
import { decideServiceActions } from '../../src/flows/services.js';
import { decideTopicDelete } from '../../src/flows/topics/delete.js';
import type { Cluster } from '../../src/model/cluster.js';
import type { Request } from './action-monitor.js';
import { Operator, type OperatorOptions } from './operator.js';
import { verifyRun, type Verified } from './verification.js';
import { simulatedRun } from './simulated-run.js';
import type { World } from './world.js';

/** Small batches, so that there are several. */
const PACE = { maxBytes: 10_000, pauseAboveMs: null };

type Decide = (...given: Parameters<Reconciler<Verified>['decide']>) => ReturnType<Reconciler<Verified>['decide']>;

const requestWith = (request: Partial<Request> & Pick<Request, 'verb'>): Request => ({
  components: [],
  limit: [],
  withData: false,
  accepts: false,
  replaced: [],
  without: [],
  topic: null,
  ...request,
});

/** A topic that an application created and that is not in the inventory. */
export const OLD_TOPIC = 'clicks-of-2014';

/** The available requests, keyed by their command line. */
export const REQUESTS = {
  provision: requestWith({ verb: 'provision' }),
  launch: requestWith({ verb: 'launch' }),
  restart: requestWith({ verb: 'restart' }),
  'restart kafka': requestWith({ verb: 'restart', components: ['kafka'] }),
  'restart zookeeper': requestWith({ verb: 'restart', components: ['zookeeper'] }),
  'restart controller': requestWith({ verb: 'restart', components: ['controller'] }),
  start: requestWith({ verb: 'start' }),
  stop: requestWith({ verb: 'stop' }),
  'stop kafka': requestWith({ verb: 'stop', components: ['kafka'] }),
  'launch --stop': requestWith({ verb: 'stop', components: ['spark-master', 'spark-worker', 'producer', 'calculator'] }),
  destroy: requestWith({ verb: 'destroy' }),
  'destroy --data': requestWith({ verb: 'destroy', withData: true }),
  rebalance: requestWith({ verb: 'rebalance' }),
  drain: requestWith({ verb: 'drain' }),
  replace: requestWith({ verb: 'replace' }),
  'topics delete': requestWith({ verb: 'topics delete', topic: OLD_TOPIC }),
} as const satisfies Readonly<Record<string, Request>>;

export type RequestName = keyof typeof REQUESTS;

export const requested = (name: RequestName, more: Partial<Request> = {}): Request => ({ ...REQUESTS[name], ...more });

function plannerFor({ verb, limit, components, withData, replaced, topic }: Request): Decide {
  switch (verb) {
    case 'provision':
      return (observation, run) => decideProvision(observation, run, replaced);
    case 'launch':
      return decideLaunch;
    case 'rebalance':
      return decideReassignments({ isTarget: () => true, balance: true, notes: [] }, PACE);
    case 'drain':
      return decideReassignments({ isTarget: ({ instance }) => !replaced.includes(instance.host.name), balance: false, notes: [] }, PACE);
    case 'replace':
      return decideHostReplacement(replaced[0] ?? '', []);
    case 'destroy':
      return decideDestroy({ limit, withData });
    case 'topics delete':
      return (observation) => decideTopicDelete(topic ?? '', observation);
    default:
      return decideServiceActions({ verb, limit, components });
  }
}

export interface Attempt {
  readonly operator: Operator;
  readonly result: Promise<RunResult>;
}

export interface RunResult extends Verified {
  /** Whether the final verification passed. */
  readonly ok: boolean;
}

export function attempt(world: World, cluster: Cluster, request: Request, options: OperatorOptions): Attempt {
  const operator = new Operator(world, cluster, request, options);
  const allow = request.allow ?? (request.accepts ? (['downtime', 'min-isr', 'quorum', 'older-release'] as const) : []);
  const finish = (applied: ApplyResult) => verifyRun(operator, applied);
  const work = async (): Promise<RunResult> => {
    try {
      const { ok, result } = await reconcile(simulatedRun(operator), { decide: plannerFor(request), finish }, { allow, planOnly: false });
      return { ...result, ok };
    } finally {
      operator.ends();
    }
  };
  const result = work();
  // Avoids an unhandled rejection: the result may be awaited only after other runs have finished.
  result.catch(() => undefined);
  return { operator, result };
}
