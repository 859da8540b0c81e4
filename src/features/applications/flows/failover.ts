// The applications' part in `failover`.
// Invariant: on the new primary, a query continues with the old primary's state at its first unread record, or is held, or the plan says so.
import { randomUUID } from 'node:crypto';
import type { StreamedFile } from '../../backup/model/checkpoints.js';
import { AppError } from '../../../errors/app-error.js';
import type { ApplicationHandover, CarriedApplication, FailoverParticipant } from '../../mirror/flows/failover/participant.js';
import type { Translation } from '../../mirror/live/translate.js';
import { offsetOf, partitionsOf, type Pair } from '../../mirror/model/member.js';
import type { GroupWithOffsets } from '../../../model/observed.js';
import { sumOf } from '../../../util/collections.js';
import { formatList, pluralize } from '../../../util/text.js';
import { afterMoves, type Install } from '../model/changes.js';
import { installOf, type ApplicationCheckpoint, type CheckpointDescription, type StoredCheckpoint } from '../model/checkpoint.js';
import {
  batchIdWarnings,
  EARLIER_LAUNCHER,
  ONLY_STRUCTURED_QUERIES,
  setPositionHint,
  sinksOf,
  startOverHint,
} from '../model/consequences.js';
import { inBucketOf, isInReach, isOnDisk } from '../model/places.js';
import {
  byApplication,
  keepsOwnWarning,
  leftBehindProblem,
  outdate,
  reasonOf,
  runningWarnings,
  staysWarnings,
  type Carrier,
  type Handover,
} from './failover/carrier.js';
import { isMirrored, movesOf, positionsOf } from './failover/positions.js';
import { ProgramCarrier, programLossWarnings } from './failover/program.js';

const READS_ABORTED =
  'Give its Kafka sources the option kafka.isolation.level=read_committed before you launch it. Without that, it reads a record twice if the mirror had to repeat its copy.';

class QueryCarrier implements Carrier {
  readonly problems: string[] = [];
  private readonly name: string;
  private readonly source: ApplicationCheckpoint | undefined;
  private readonly target: ApplicationCheckpoint | undefined;
  private readonly handover: Handover;
  private warnings: string[] = [];
  /** On the old primary, and after `copy` on the new one; null if it is not carried. */
  private checkpoint: CheckpointDescription | null = null;
  /** Whether the application may have worked on the old primary, which outdates an earlier checkpoint on the new one. */
  private mayHaveRun = true;
  /** Whether the new primary has the only current checkpoint, as in the failback after one has stayed behind. */
  private keepsOwn = false;
  private install: Install | null = null;
  private positions: readonly GroupWithOffsets[] = [];

  constructor(name: string, source: ApplicationCheckpoint | undefined, target: ApplicationCheckpoint | undefined, handover: Handover) {
    this.name = name;
    this.source = source;
    this.target = target;
    this.handover = handover;
  }

  get report(): CarriedApplication {
    return {
      name: this.name,
      isCarried: this.checkpoint !== null,
      warnings: [...runningWarnings(this.source, this.handover), ...this.warnings],
    };
  }

  async plan(): Promise<void> {
    const obstacle = await this.inspect().catch(reasonOf);
    if (obstacle !== null) this.giveUp(obstacle);
  }

  async copy(): Promise<readonly GroupWithOffsets[]> {
    const { source, target, checkpoint } = this;
    if (this.keepsOwn) return [];
    // An aborted failover leaves its copy, which a reset on the old primary has outdated too.
    const mayHaveCopy = async (): Promise<boolean> => {
      const stored = await target?.next.read().catch(reasonOf);
      return typeof stored === 'string' || stored?.install !== null;
    };
    if (target !== undefined && (this.mayHaveRun || (await mayHaveCopy()))) await outdate(target);
    await this.attempt(async () => {
      if (source === undefined || target === undefined || checkpoint === null) return;
      this.checkpoint = await target.next.stage(checkpoint, async function* (): AsyncGenerator<StreamedFile> {
        for await (const { content, ...file } of source.current.copy(checkpoint, () => false).files)
          if (content !== null) yield { ...file, content };
      });
      this.install = installOf(this.checkpoint, {
        id: randomUUID(),
        chosen: await target.next.chosen(),
        origin: `from ${this.handover.primary.member.name}`,
      });
      this.positions = positionsOf(this.name, this.checkpoint, this.handover.topics);
    });
    return this.positions;
  }

  async setPositions(all: readonly Translation[]): Promise<void> {
    const { target, checkpoint, install, handover } = this;
    if (target === undefined || install === null || checkpoint === null) return;
    const translations = all.filter(({ group }) => this.positions.includes(group));
    const missing = sumOf(translations, (one) => one.missing);
    const reread = sumOf(translations, (one) => one.reread);
    if (missing > 0) this.warnings.push(`It misses ${pluralize(missing, 'unread record')} that ${handover.standby.member.name} lacks.`);
    if (reread > 0)
      this.warnings.push(
        `The two logs differ after its position, as after compaction, so it gets up to ${pluralize(reread, 'record')} more.`,
      );
    await this.attempt(() =>
      target.next.request(handover.standby.member.clusterId, [install, ...checkpoint.moves, ...movesOf(translations, handover)]),
    );
  }

  /** The next failover marks the copy too, so a failure here leaves nothing to do. */
  async finish(): Promise<void> {
    if (this.checkpoint !== null && this.source !== undefined) await outdate(this.source).catch(reasonOf);
  }

  /** @returns why the state cannot follow; null if it does, or if there is none */
  private async inspect(): Promise<string | null> {
    const stored = await this.source?.current.read();
    if (this.source?.mayHaveQueries === true && stored?.isOfEarlierLauncher === true && stored.queries.length === 0)
      return EARLIER_LAUNCHER;
    this.mayHaveRun = stored?.hasRun === true;
    if (stored === undefined || (!stored.hasRun && (stored.isOutdated || stored.queries.length === 0))) return null;
    const own = stored.isOutdated ? await this.target?.current.read() : undefined;
    this.keepsOwn = own !== undefined && !own.isOutdated && own.queries.length > 0;
    if (this.keepsOwn) {
      this.warnings = [keepsOwnWarning(this.handover)];
      return null;
    }
    this.warnings = await this.warningsFor(stored);
    this.checkpoint = { ...stored, queries: stored.queries.map((query) => ({ ...query, location: this.sourceOf(query.location) })) };
    return this.obstacleTo(stored);
  }

  /** Where the new primary's launcher will find a query's files. No host has the credentials of two buckets. */
  private sourceOf(location: string): string {
    const site = this.target?.next;
    if (site === undefined || isOnDisk(location) || isOnDisk(site.location)) return location;
    const copy = inBucketOf(site.location, location);
    if (copy !== location || site.endpoint !== this.source?.current.endpoint)
      this.warnings.push(
        `The two clusters have different S3 storage, so it is held until you have mirrored ${location} to ${copy} at ${site.endpoint ?? ''}. Do that before you launch it.`,
      );
    return copy;
  }

  private async attempt(step: () => Promise<void>): Promise<void> {
    await step().catch((error: unknown) => {
      const reason = reasonOf(error);
      if (this.checkpoint === null) return;
      this.giveUp(reason);
      this.problems.push(leftBehindProblem(this.name));
    });
  }

  private giveUp(reason: string): void {
    this.checkpoint = null;
    this.warnings = [...staysWarnings(this.name, reason, this.target, this.handover)];
  }

  private async obstacleTo({ queries, lost, isOutdated, location }: StoredCheckpoint): Promise<string | null> {
    const { source, target } = this;
    if (target === undefined) return `${this.handover.standby.member.cluster.file} does not declare the application`;
    if (isOutdated || lost.length > 0) return `${lost[0] ?? location} is missing or outdated`;
    if (queries.length === 0 || !target.mayHaveQueries) return ONLY_STRUCTURED_QUERIES;
    const remote = queries.map((query) => query.location).filter((one) => !isOnDisk(one));
    const foreign = queries.find(({ place }) => place.includes('://') && !isInReach(place, target.next.location));
    if (foreign !== undefined) return `${foreign.location} is not in the bucket of the new primary's spark.storage`;
    if (remote.length > 0 && isOnDisk(target.next.location)) return 'a checkpoint on S3 follows only to a spark.storage on S3';
    if (remote.length > 0 && source?.isWorking === true) return 'a checkpoint on S3 follows only if the application is stopped';
    // The plan must tell of a host that cannot be reached.
    await target.next.read();
    return null;
  }

  private async warningsFor(stored: StoredCheckpoint): Promise<string[]> {
    const { primary, topics } = this.handover;
    const queries = afterMoves(stored);
    const unmirrored = new Set(
      queries.flatMap(({ topicIds }) => Object.keys(topicIds).filter((topic) => !isMirrored(topic, topicIds, topics))),
    );
    const offsets = positionsOf(this.name, stored, topics).flatMap(({ partitions }) => partitions);
    const first = await primary.member.offsets(partitionsOf(topics), 'first');
    const deleted = sumOf(offsets, (one) => Math.max(0, offsetOf(first, one) - (one.committed ?? 0)));
    const repeating = queries.filter(({ planned }) => this.source?.isWorking === true || planned.length > 0);
    const outputs = queries.flatMap(({ output }) => (output !== null && isOnDisk(output) ? [output] : []));
    return [
      ...[...unmirrored].map(
        (topic) => `The topic ${topic} that it has read is not mirrored, so it will be held. ${setPositionHint(this.name, topic)}`,
      ),
      ...(!stored.isOfEarlierLauncher || stored.install !== null
        ? []
        : [`Only the checkpoints in ${stored.location} follow: ${EARLIER_LAUNCHER}.`]),
      ...(queries.every(({ readsCommitted }) => readsCommitted) ? [] : [READS_ABORTED]),
      ...(deleted === 0 ? [] : [`It skips up to ${pluralize(deleted, 'record')} that Kafka has deleted before it read them.`]),
      ...(repeating.length === 0 ? [] : [`The output of its last batches may repeat in ${sinksOf(repeating)}.`]),
      ...batchIdWarnings(repeating),
      ...(outputs.length === 0 ? [] : [`Its earlier output in ${formatList(outputs)} is not copied.`]),
    ];
  }
}

/** Between two runs its consumer group has no members, so the check of the groups misses it. */
function scheduledErrors(sources: readonly ApplicationCheckpoint[], { primary: { member } }: Pair): readonly AppError[] {
  const unobserved = sources.find(({ isScheduled, isHostReachable }) => isScheduled && !isHostReachable);
  if (unobserved !== undefined)
    return [
      new AppError('RISK_REFUSED', `Application ${unobserved.name} may go on running on ${unobserved.next.host}, which is unreachable.`, {
        todo: [
          'Make that host reachable, and stop the application. If the host is lost, give the application another one in the inventory.',
        ],
      }),
    ];
  const names = sources.filter(({ isScheduled, isWorking }) => isScheduled && isWorking).map(({ name }) => name);
  if (names.length === 0) return [];
  return [
    new AppError('RISK_REFUSED', `These scheduled applications would go on running on ${member.name}: ${formatList(names, 20)}.`, {
      todo: [`Run "fams-ops stop ${names.join(' ')} -i ${member.cluster.file}", then the same command again.`],
    }),
  ];
}

/** A program need not be a member of its group, and would go on past the copy of its files. */
function runningProgramErrors(sources: readonly ApplicationCheckpoint[], { primary: { member } }: Pair): readonly AppError[] {
  const running = sources
    .filter(({ program, isCache, isWorking, isScheduled }) => program?.hasWritten === true && !isCache && isWorking && !isScheduled)
    .map(({ name }) => name);
  const names = [...new Set(running)];
  if (names.length === 0) return [];
  return [
    new AppError('RISK_REFUSED', `The files of these applications follow only if they are stopped: ${formatList(names, 20)}.`, {
      todo: [`Run "fams-ops stop ${names.join(' ')} -i ${member.cluster.file}", then the same command again.`],
    }),
  ];
}

async function planHandover(
  sources: readonly ApplicationCheckpoint[],
  targets: readonly ApplicationCheckpoint[],
  handover: Handover,
): Promise<ApplicationHandover> {
  const carriers = [...new Map([...sources, ...targets].map(({ id, name }) => [id, name]))].map(([id, name]): Carrier => {
    const [source, target] = [sources, targets].map((all) => all.find((one) => one.id === id));
    return new ((source ?? target)?.program === null ? QueryCarrier : ProgramCarrier)(name, source, target, handover);
  });
  for (const carrier of carriers) await carrier.plan();
  return {
    applications: () => byApplication(carriers.map(({ report }) => report)),
    copy: async () => {
      const positions: GroupWithOffsets[] = [];
      for (const carrier of carriers) positions.push(...(await carrier.copy()));
      return positions;
    },
    setPositions: async (translations) => {
      await Promise.all(carriers.map((carrier) => carrier.setPositions(translations)));
    },
    finish: async () => {
      for (const carrier of carriers) await carrier.finish();
      return carriers.flatMap(({ problems }) => problems);
    },
  };
}

async function describeLoss(application: ApplicationCheckpoint, oldPrimary: string): Promise<CarriedApplication> {
  const { name, current, program } = application;
  const stopThere = `If ${oldPrimary} returns, stop the application there at once.`;
  if (program !== null) return { name, isCarried: false, warnings: [...programLossWarnings(application, oldPrimary), stopThere] };
  const stored = await current.read().catch(reasonOf);
  const hasCopy = typeof stored !== 'string' && stored.install === null && stored.queries.length > 0;
  const warnings = [
    `Its state and position stay on ${oldPrimary}, and it does not continue at the offsets of its group. ${startOverHint(name)}`,
    ...(hasCopy
      ? [
          `This cluster has an earlier checkpoint. "fams-ops groups reset ${name} --to +0" continues from that, and repeats the output since.`,
        ]
      : []),
    stopThere,
  ];
  return { name, isCarried: false, warnings };
}

/** @param targets the applications of the new primary @param sources those of the old one */
export const failoverParticipantOf = (
  targets: readonly ApplicationCheckpoint[],
  sources: readonly ApplicationCheckpoint[],
): FailoverParticipant => ({
  refusalsOf: (pair) => [...scheduledErrors(sources, pair), ...runningProgramErrors(sources, pair)],
  planHandover: (pair, topics) => planHandover(sources, targets, { ...pair, topics }),
  planTakeover: async (oldPrimary) => ({
    applications: byApplication(await Promise.all(targets.map((one) => describeLoss(one, oldPrimary)))),
    run: async () => {
      for (const target of targets) await outdate(target);
    },
  }),
});
