// Records a run in the cluster history: the planned changes before the first action, and the actual changes at the end.
import { toMetadataSnapshot, type MetadataSnapshot } from '../../kafka/index.js';
import { AppError, toAppError } from '../../errors/app-error.js';
import { medianHostTime } from '../../model/checks/cluster-clock.js';
import type { ClusterChange } from '../../model/history.js';
import type { ClusterMetadata } from '../../model/observed.js';
import type { Action, ActionKind, ActionOfKind, Stage } from '../../model/plan/action.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { actionsToHistoryChanges } from '../../plan/changes.js';
import { createRedactor, type Redactor } from '../redaction.js';
import type { ClusterObservation } from '../observe.js';
import type { Outcome } from '../options.js';
import { commandLineOf } from './next-command.js';
import type { Run } from '../run.js';
import { secretValuesOf } from '../secrets.js';
import { lockHostsOf } from './locked-run.js';

interface PlannedRun {
  readonly stages: readonly Stage[];
  readonly observation: ClusterObservation;
}

/** Actions that affect only one host. Any other action may change the Kafka metadata. */
const HOST_LOCAL_ACTIONS: readonly ActionKind[] = [
  ...(['dir', 'file', 'bundle', 'secret', 'identity', 'remove'] as const),
  ...(['service-start', 'service-stop', 'service-restart', 'service-boot', 'service-supervisor', 'catch-up', 'exec'] as const),
];
const METADATA_TIMEOUT_MS = 5000;

/** `exec --rolling` ends at the host whose command has failed, so that host may not have rebooted. */
function withoutLastReboot(actions: readonly Action[]): readonly Action[] {
  const last = actions.findLast((action) => action.kind === 'exec');
  return actions.map((action) => (action === last ? { ...last, reboot: false } : action));
}

/** @param work applies the stages under the cluster lock and verifies the result */
export async function recordInHistory<R extends object>(
  run: Run,
  planned: PlannedRun,
  work: (run: Run) => Promise<Outcome<R>>,
): Promise<Outcome<R>> {
  const { command, cluster, connections, options, dependencies } = run;
  const { stages, observation } = planned;
  const { places } = lockHostsOf(cluster, connections);
  const redact = createRedactor(secretValuesOf(cluster, options.env));
  const clockOffsetMs = medianHostTime(observation.facts) - Date.now();
  const now = (): string => new Date(Date.now() + clockOffsetMs).toISOString();
  const toChanges = (actions: readonly Action[]): readonly ClusterChange[] =>
    actionsToHistoryChanges(actions, observation).map((change) => redactChange(change, redact));
  const metadataBefore = observation.metadata.ok ? toMetadataSnapshot(observation.metadata.value, cluster, now()) : null;
  const entry = await dependencies.recordRun(places, {
    holder: await dependencies.holder(command),
    command: commandLineOf(run),
    at: now(),
    changes: toChanges(stages.flatMap(({ actions }) => actions)),
    snapshot: metadataBefore,
  });
  const [failure] = entry.failures.values();
  if (failure !== undefined && entry.failures.size === places.length)
    options.sink({ kind: 'note', text: `could not record this run in the cluster history: ${failure}. Retrying at its end` });
  // Keep the actions in start order, because parallel actions finish in any order.
  const started: Action[] = [];
  const changedActions = new Set<Action>();
  const pendingDeletions: ActionOfKind<'topic-delete'>[] = [];
  const sink: typeof options.sink = (event) => {
    if (event.kind === 'action-begins') started.push(event.action);
    if (event.kind === 'action-ends' && event.result === 'changed') changedActions.add(event.action);
    if (event.kind === 'action-ends' && event.result === 'failed' && event.action.kind === 'topic-delete')
      pendingDeletions.push(event.action);
    options.sink(event);
  };
  const end = async (outcome: 'done' | 'failed' | 'interrupted', error: string | null, known?: ClusterMetadata): Promise<void> => {
    const done = started.filter((action) => changedActions.has(action));
    const changed =
      [...done, ...pendingDeletions].some(({ kind }) => !HOST_LOCAL_ACTIONS.includes(kind)) ||
      (metadataBefore === null && done.some(({ kind }) => kind === 'service-start'));
    const metadataAfter = changed ? await readMetadataSnapshot(run, observation.resolved, now(), known) : null;
    // Kafka deletes topics asynchronously, so record a pending deletion as this run's change if the topic is gone by now.
    const deleted = pendingDeletions.filter(({ topic }) => metadataAfter?.topics.every(({ name }) => name !== topic) === true);
    const changes = toChanges([...(outcome === 'done' ? done : withoutLastReboot(done)), ...deleted]);
    await entry.end({ at: now(), outcome, error: error === null ? null : redact.text(error), changes, snapshot: metadataAfter });
  };
  try {
    const outcome = await work({ ...run, options: { ...options, sink } });
    await end('done', verificationErrorOf(outcome), outcome.finalMetadata);
    return outcome;
  } catch (thrown) {
    const { signal } = options;
    // Another run may now hold the lock, and only the lock holder may write the history.
    const lost = signal.reason instanceof AppError && signal.reason.code === 'LOCK_LOST';
    if (!lost) await end(signal.aborted ? 'interrupted' : 'failed', toAppError(thrown).message);
    throw thrown;
  }
}

const verificationErrorOf = ({ exitCode }: Outcome<object>): string | null =>
  exitCode === 0 ? null : `Verification found problems (exit code ${exitCode}).`;

/** Redacts each value as `key=value`, because the key determines whether it is a secret. */
export function redactChange({ of, what, from, to, ...rest }: ClusterChange, redact: Redactor): ClusterChange {
  const value = (raw: string | null): string | null => {
    const head = `${what}=`;
    return raw === null ? null : redact.text(`${head}${raw}`).slice(head.length);
  };
  return { of, what, ...(from !== undefined && { from: value(from) }), ...(to !== undefined && { to: value(to) }), ...rest };
}

export async function readMetadataSnapshot(
  { cluster, connections, dependencies }: Run,
  resolved: ResolvedCluster,
  at: string,
  known?: ClusterMetadata,
): Promise<MetadataSnapshot | null> {
  try {
    const metadata = known ?? (await dependencies.createAdmin(resolved, connections.live, METADATA_TIMEOUT_MS).metadata());
    return toMetadataSnapshot(metadata, cluster, at);
  } catch {
    // The snapshot is optional: without it, the next run detects the metadata changes and their timestamps.
    return null;
  }
}
