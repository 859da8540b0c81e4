// Restores the calculator's snapshot, which refers to source offsets.
import { AppError } from '../../../../errors/app-error.js';
import { isServiceActive } from '../../../../service-files/actions.js';
import { isDeployed } from '../../../../model/deployments.js';
import { placedInstancesOf } from '../../../../model/queries/instances.js';
import { HOT_LIST_JOB, PRODUCER_JOB } from '../../../../model/queries/jobs.js';
import { HOT_LIST_SNAPSHOT_TOPIC } from '../../../../model/queries/internal-topics.js';
import { countedRangesOf, isSendingSamples, withCountedRanges, type CountedRange } from '../../../streaming/index.js';
import { discardOwnSnapshot, hasOwnSnapshot, installSnapshot } from '../../../streaming/live.js';
import { recordsToWrite, translateOffsets, type TopicRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';

export interface HotListOutcome {
  /** `failed`: the calculator would count the restored records again. */
  readonly outcome: 'restored' | 'skipped' | 'failed';
  readonly note: string;
}

export interface HotListPlan {
  readonly notes: readonly string[];
  /** Call it before any record is written, so that a run that is interrupted leaves no offsets of the earlier topic. */
  readonly discardTotals: () => Promise<void>;
}

const hasSnapshotTopic = ({ metadata }: RestoreTarget): boolean => metadata.topics.some(({ name }) => name === HOT_LIST_SNAPSHOT_TOPIC);

/** A calculator that only this machine cannot reach would commit its old totals over the restored ones. */
function requireReachableCalculators({ resolved, facts }: RestoreTarget): void {
  const launched = { deployments: resolved.deploymentRecord.deployments.filter(({ isCarried }) => isCarried !== true) };
  const lost = placedInstancesOf(resolved, HOT_LIST_JOB)
    .map(({ instance }) => instance.host.name)
    .find((host) => !facts.has(host) && isDeployed(launched, HOT_LIST_JOB, host));
  if (lost === undefined) return;
  throw new AppError('NOT_READY', `${lost} cannot be reached, and its calculator may still be counting. Nothing was changed.`, {
    where: { host: lost },
    todo: [
      `Once it is back, run "fams-ops stop ${HOT_LIST_JOB}", and then the same command again.`,
      `If the host is lost, give its ${HOT_LIST_JOB} role to another one in the inventory.`,
    ],
  });
}

/**
 * If the calculator's input is restored from its beginning, its offsets would skip new records or count restored ones twice.
 * @throws AppError NOT_READY if the producer or the calculator runs or may run, and would disturb the restore
 */
export async function planHotList(topics: readonly TopicRestore[], target: RestoreTarget): Promise<HotListPlan> {
  const { resolved, facts } = target;
  const { calculator, producer } = resolved.cluster.streaming;
  const input = topics.find(
    ({ name, isFinished, partitions }) => name === calculator.topic && !isFinished && partitions.every(({ first, from }) => from === first),
  );
  const isWritten = (name: string): boolean => topics.some((topic) => topic.name === name && recordsToWrite(topic) > 0);
  const isCalculatorActive = [...facts.values()].some(({ services }) => isServiceActive(services[HOT_LIST_JOB]));
  const disturbsCalculator = input !== undefined || isWritten(calculator.output);
  if (disturbsCalculator) requireReachableCalculators(target);
  const running = [
    ...(isWritten(producer.topic) && isSendingSamples(resolved, facts) ? [PRODUCER_JOB] : []),
    ...(isCalculatorActive && disturbsCalculator ? [HOT_LIST_JOB] : []),
  ];
  if (running.length > 0)
    throw new AppError('NOT_READY', `Topics of this restore are in use by the ${running.join(' and the ')}. Nothing was changed.`, {
      todo: [`Run "fams-ops stop ${running.join(' ')}", then the same command again, and then "fams-ops launch".`],
    });
  if (input === undefined || !hasSnapshotTopic(target) || !(await hasOwnSnapshot(target)))
    return { notes: [], discardTotals: () => Promise.resolve() };
  const bounds = input.partitions.map(({ partition, first }) => ({ partition, first, end: first }));
  const instead = input.copy.hotList === null ? 'it counts the restored records instead' : 'those of the backup replace them';
  return {
    notes: [`The calculator's totals belong to the earlier records of ${input.name}, so ${instead}.`],
    discardTotals: () => target.retrier.run(() => discardOwnSnapshot(target, bounds)),
  };
}

/** @returns null if no restored topic has a hot list, or it is restored under another name */
export async function restoreHotList(topics: readonly TopicRestore[], target: RestoreTarget): Promise<HotListOutcome | null> {
  const input = target.resolved.cluster.streaming.calculator.topic;
  const topic = topics.find(({ name, copy }) => copy.hotList !== null && (name === input || name === copy.topic));
  if (typeof topic?.copy.hotList !== 'string') return null;
  const skip = (reason: string, outcome: HotListOutcome['outcome'] = 'skipped'): HotListOutcome => ({
    outcome,
    note: `The hot list was not restored, because ${reason}.`,
  });
  if (!hasSnapshotTopic(target)) return skip('this cluster has no calculator');
  if (await hasOwnSnapshot(target)) return skip("this cluster's calculator has its own totals");
  if (topic.name !== input)
    return skip(
      `it counts ${topic.name}, but streaming.calculator.topic is ${input}. Change the inventory and run the same command again`,
      'failed',
    );
  const snapshot = Buffer.from(topic.copy.hotList, 'base64');
  const ranges: CountedRange[] = [];
  for (const { partition, from, next } of countedRangesOf(snapshot)) {
    const restored = topic.partitions[partition];
    const offsets = restored && (await translateOffsets(restored, [from, next]));
    ranges.push({ partition, from: offsets?.get(from) ?? 0, next: offsets?.get(next) ?? 0 });
  }
  const translated = withCountedRanges(snapshot, ranges);
  if (translated === null)
    return skip('some of the records that it counted were not restored; the calculator will count the restored ones again', 'failed');
  await target.retrier.run(() => installSnapshot(target, translated));
  return { outcome: 'restored', note: 'The hot list was restored. "fams-ops launch" continues with its totals.' };
}
