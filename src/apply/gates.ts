// Gates: wait until a component is ready, or until one of its instances can be stopped safely.
import { placedInstancesOf } from '../model/queries/instances.js';
import { AppError, errorMessageOf } from '../errors/app-error.js';
import { formatList } from '../util/text.js';
import { componentsRestartedBy, type Action, type Risk, type ReadinessGateRef } from '../model/plan/action.js';
import type { HostName } from '../model/cluster.js';
import type { GatePollResult } from '../model/live.js';
import type { ApplyContext } from './context.js';
import { waitUntil } from './wait.js';
import { poll as pollUntil } from '../util/poll.js';

/** While waiting for readiness, how often to check whether a service keeps exiting. */
const WATCH_EVERY_MS = 3000;
/** How long to wait until an instance is safe to stop. The timer restarts whenever another replica rejoins the ISR. */
const SAFE_TO_STOP_MS = 300_000;
/** A broker opens all listeners together, so this only allows for slow handshakes. */
const CLIENT_LISTENER_MS = 30_000;
/** Allows for a change that has reached only some of the instances yet. */
const LOST_STATE_MS = 15_000;

export type GateContext = Pick<ApplyContext, 'runtimeOf' | 'serviceFailure' | 'clock' | 'resolved' | 'live' | 'sink' | 'signal'>;

/** @throws AppError GATE_TIMEOUT, or SERVICE_FAILED with the cause if a service keeps exiting */
export async function waitForReadinessGate(ref: ReadinessGateRef, context: GateContext): Promise<void> {
  const gate = context.runtimeOf(ref.component).ready(context.resolved, ref.hosts, ref.truncating);
  const began = context.clock.now();
  let lastCheck = began;
  await waitUntil({
    ...context,
    ...gate,
    isStartup: true,
    todo: [
      `Check the log with "fams-ops logs ${ref.component}".`,
      'Run the same command again to resume. "fams-ops verify" shows what is not ready.',
    ],
    ...ref.timeout,
    poll: async () => {
      const poll = await gate.poll(context.live, context.clock.now() - began);
      if (!poll.done && poll.giveUp !== true && context.clock.now() - lastCheck > WATCH_EVERY_MS) {
        await throwIfServiceFailed(ref.component, ref.hosts, context);
        lastCheck = context.clock.now();
      }
      return poll;
    },
  });
}

/**
 * Waits until clients can use the instances that these actions started. Other instances are not probed: a later restart may repair them.
 * @throws AppError GATE_TIMEOUT
 */
export async function waitForClientListeners(
  actions: readonly Action[],
  gates: readonly ReadinessGateRef[],
  context: GateContext,
): Promise<void> {
  for (const { component, hosts } of gates) {
    const { clientProblem } = context.runtimeOf(component);
    const starts = (action: Action): boolean =>
      (action.kind === 'service-start' ? [action.component] : componentsRestartedBy(action)).includes(component);
    const started = hosts.filter((host) => actions.some((action) => action.host === host && starts(action)));
    if (clientProblem === undefined || started.length === 0) continue;
    const problemOn = async (host: HostName): Promise<readonly string[]> => {
      const problem = await clientProblem(host, context.resolved, context.live).catch(errorMessageOf);
      return problem === null ? [] : [`${host}: ${problem}`];
    };
    await waitUntil({
      ...context,
      waitsFor: `${component} on ${formatList(started)} to accept clients`,
      deadlineMs: CLIENT_LISTENER_MS,
      isStartup: true,
      todo: [
        'Run "fams-ops verify --only kafka.client-listener" for the remedy. If an inventory edit caused this, revert it and run "fams-ops provision".',
      ],
      poll: async () => {
        const problems = (await Promise.all(started.map(problemOn))).flat();
        return { done: problems.length === 0, detail: problems.join('; ') || 'the client listeners respond' };
      },
    });
  }
}

/**
 * Call it before the action.
 * @returns a gate for after the action, which throws AppError SERVICE_FAILED if a restarted instance has lost state
 */
export async function prepareRestartGate(action: Action, context: GateContext): Promise<() => Promise<void>> {
  const { host } = action;
  const { resolved, live, clock, signal } = context;
  const components = action.kind === 'segments-restart' ? [action.component] : componentsRestartedBy(action);
  const watches = await Promise.all(
    components.map(async (component) => ({ component, loss: await context.runtimeOf(component).watchRestart?.(host, resolved, live) })),
  );
  return async () => {
    for (const { component, loss } of watches) {
      if (loss === undefined || loss === null) continue;
      // The readiness gate of this action belongs to the next stage, and a start can take much longer than LOST_STATE_MS.
      if (action.kind === 'segments-restart') await waitForReadinessGate({ component, hosts: [host] }, context);
      const options = { timeoutMs: LOST_STATE_MS, intervalMs: 500, clock, signal };
      const problem = await pollUntil(
        () => loss().catch(errorMessageOf),
        (found) => found === null,
        options,
      );
      if (problem === null) continue;
      throw new AppError('SERVICE_FAILED', `${component} on ${host} has restarted, but ${problem}. Nothing else was restarted after it.`, {
        where: { host },
        todo: ['Run "fams-ops verify --only kafka.users" and follow its remedy before you restart another broker.'],
      });
    }
  };
}

async function throwIfServiceFailed(component: string, hosts: readonly HostName[], context: GateContext): Promise<void> {
  const services = placedInstancesOf(context.resolved, component).filter(({ instance }) => hosts.includes(instance.host.name));
  const failures = await Promise.all(
    services.map(({ instance, layout }) => context.serviceFailure(context.live, instance.host.name, layout.service)),
  );
  const failed = failures.find((failure) => failure !== null);
  if (failed) throw failed;
}

/**
 * Waits until stopping this instance has no risks other than those accepted with --allow.
 * @throws AppError RISK_REFUSED, immediately if waiting cannot clear the risk, otherwise at the deadline
 */
export async function waitUntilSafeToStop(action: Action, context: ApplyContext): Promise<void> {
  const placed = placedInstancesOf(context.resolved, action.component).find(({ instance }) => instance.host.name === action.host);
  if (placed === undefined) throw new Error(`no instance for ${action.id}`);
  const runtime = context.runtimeOf(action.component);
  /** Since when every poll has reported a transient risk, such as a leader election; null if the last poll reported none. */
  let transientSince: number | null = null;
  const ignored = action.kind === 'segments-restart' ? action.unwritable : [];
  let refused: readonly Risk[] = [];
  const poll = async (): Promise<GatePollResult> => {
    const { risks, detail, left } = await runtime.stopRisks(placed.instance, context.resolved, context.live, [], [], ignored);
    const now = context.clock.now();
    transientSince = risks.some(({ passesMs }) => passesMs !== undefined) ? (transientSince ?? now) : null;
    const observedMs = now - (transientSince ?? now);
    const present = risks.filter(({ passesMs = Infinity }) => observedMs < passesMs);
    refused = present.filter((risk) => !context.allow.has(risk.name));
    if (refused.some((risk) => risk.lasting)) throw unacceptedRiskError(action, refused);
    if (refused.length > 0)
      return { done: false, detail: refused.map((risk) => risk.detail).join('; '), ...(left !== undefined && { left }) };
    // The user accepted the risk with --allow, so stop waiting, but report that the other instances have not recovered.
    if (present.length > 0) return { done: false, giveUp: true, detail: `allowed: ${present.map((risk) => risk.detail).join('; ')}` };
    return { done: true, detail };
  };
  try {
    const waitsFor = `the other ${action.component} instances to recover before stopping ${action.host}`;
    await waitUntil({ ...context, waitsFor, deadlineMs: SAFE_TO_STOP_MS, todo: [], poll });
  } catch (error) {
    throw error instanceof AppError && error.code === 'GATE_TIMEOUT' ? unacceptedRiskError(action, refused) : error;
  }
}

export function unacceptedRiskError(action: Pick<Action, 'host' | 'component' | 'summary'>, risks: readonly Risk[]): AppError {
  const names = [...new Set(risks.map((risk) => risk.name))];
  const details = risks.map((risk) => risk.detail).join('; ');
  return new AppError('RISK_REFUSED', `Refusing "${action.summary}" on ${action.host} (risk: ${names.join(' and ')}): ${details}.`, {
    where: { host: action.host },
    todo: [
      ...new Set(risks.map(({ remedy }) => remedy ?? 'Run "fams-ops verify" to see what has not recovered yet.')),
      `To accept the risk, add ${names.map((name) => `--allow ${name}`).join(' ')}.`,
    ],
  });
}
