// Carries the files of a plain program to the new primary. The failover translates the offsets of its groups like any others.
// Invariant: on the new primary it has the files that belong with those offsets, or is held, or the plan says so.
import type { StreamedFile } from '../../../backup/model/checkpoints.js';
import type { CarriedApplication } from '../../../mirror/flows/failover/participant.js';
import type { GroupWithOffsets } from '../../../../model/observed.js';
import type { ApplicationCheckpoint } from '../../model/checkpoint.js';
import { startOverHint } from '../../model/consequences.js';
import { classifyFiles, storesWithoutChangelog, type PlainProgram, type ProgramFiles } from '../../model/program-state.js';
import { AFTER_FAILOVER } from '../../model/stamp.js';
import {
  keepsOwnWarning,
  leftBehindProblem,
  outdate,
  reasonOf,
  runningWarnings,
  staysWarnings,
  type Carrier,
  type Handover,
} from './carrier.js';

type Plan =
  /** `start` is the id of the program's last start. */
  | { readonly kind: 'copy'; readonly program: PlainProgram; readonly files: ProgramFiles; readonly start: string | undefined }
  /** The program rebuilds its state, and must not do so on top of an earlier one. */
  | { readonly kind: 'clear' }
  /** It has no files, which outdates any that the new primary has. */
  | { readonly kind: 'none' }
  /** The new primary has the only current files, as in the failback after they have stayed behind. */
  | { readonly kind: 'keep' }
  | { readonly kind: 'stay'; readonly reason: string };

export class ProgramCarrier implements Carrier {
  readonly problems: string[] = [];
  private readonly name: string;
  private readonly source: ApplicationCheckpoint | undefined;
  private readonly target: ApplicationCheckpoint | undefined;
  private readonly handover: Handover;
  private planned: Plan = { kind: 'none' };
  private warnings: readonly string[] = [];

  constructor(name: string, source: ApplicationCheckpoint | undefined, target: ApplicationCheckpoint | undefined, handover: Handover) {
    this.name = name;
    this.source = source;
    this.target = target;
    this.handover = handover;
  }

  get report(): CarriedApplication {
    const { name, source, planned, handover } = this;
    const stays = planned.kind === 'stay' ? staysWarnings(name, planned.reason, this.target, handover) : this.warnings;
    return { name, isCarried: planned.kind === 'copy', warnings: [...runningWarnings(source, handover), ...stays] };
  }

  async plan(): Promise<void> {
    this.planned = await this.inspect().catch((error: unknown): Plan => ({ kind: 'stay', reason: reasonOf(error) }));
  }

  async copy(): Promise<readonly GroupWithOffsets[]> {
    const { target, planned } = this;
    if (target === undefined || planned.kind === 'keep') return [];
    await outdate(target);
    const next = target.program?.next;
    if (next === undefined || planned.kind === 'none') return [];
    await this.attempt(async () => {
      if (planned.kind === 'clear') {
        await next.stage(null);
        return next.install({ hasState: false });
      }
      await next.hold(AFTER_FAILOVER);
      if (planned.kind === 'copy') await next.stage(partsOf(planned.program, planned.files));
    });
    return [];
  }

  /** The offsets are final now, so the files fit them unless the program has run since the plan. */
  async setPositions(): Promise<void> {
    const { source, target, planned } = this;
    if (planned.kind !== 'copy') return;
    await this.attempt(async () => {
      if ((await source?.current.read())?.record['start'] === planned.start) await target?.program?.next.install({ hasState: true });
      else this.giveUp('it was started during the failover');
    });
  }

  async finish(): Promise<void> {
    const { source, planned } = this;
    if (source === undefined || planned.kind !== 'copy') return;
    // Files in the working directory alone have no stamp yet.
    await planned.program.current.hold(AFTER_FAILOVER).catch(reasonOf);
    await outdate(source).catch(reasonOf);
  }

  private async inspect(): Promise<Plan> {
    const { source, target, handover } = this;
    if ((source ?? target)?.isCache === true) return { kind: 'clear' };
    const own = await filesOf(source, handover);
    if (!source?.program || !own?.isCurrent) {
      const theirs = await filesOf(target, handover).catch((error: unknown) => void reasonOf(error));
      if (theirs?.isCurrent === true && theirs.files.hasState) {
        this.warnings = [keepsOwnWarning(handover)];
        return { kind: 'keep' };
      }
      return own?.hasRun === true ? { kind: 'stay', reason: `${source?.current.location ?? ''} is missing or outdated` } : { kind: 'none' };
    }
    const { files, start } = own;
    if (files.links.length > 0) return { kind: 'stay', reason: `${source.current.location}/${files.links[0] ?? ''} links to other files` };
    const [unlogged] = storesWithoutChangelog(files, (topic) => handover.primary.topicNames.includes(topic));
    if (unlogged !== undefined) return { kind: 'stay', reason: `its store ${unlogged} has no changelog topic` };
    const uncopied = source.program.elsewhere ?? source.program.besideCode;
    if (uncopied !== undefined)
      return { kind: 'stay', reason: `it has written ${uncopied}, outside FAMS_OPS_CHECKPOINT and its working directory` };
    if (!files.hasState) {
      // Without files on either side, nothing is outdated, although the new primary may remember earlier ones.
      const theirs = await filesOf(target, handover).catch((error: unknown) => void reasonOf(error));
      return { kind: files.caches.length > 0 || (theirs?.hasRun === true && !theirs.files.hasState) ? 'clear' : 'none' };
    }
    if (!target?.program)
      return {
        kind: 'stay',
        reason: `${handover.standby.member.cluster.file} does not declare ${source.id === source.name ? 'the program' : `an instance for the files on ${source.current.host}`}`,
      };
    if (source.isWorking) return { kind: 'stay', reason: 'its files follow only if it is stopped' };
    // The plan must tell of a host that cannot be reached.
    await target.next.read();
    this.warnings = [
      'The offsets of its consumer groups are translated. If it keeps offsets in its files, correct those before you launch it.',
    ];
    return { kind: 'copy', program: source.program, files, start };
  }

  private async attempt(step: () => Promise<void>): Promise<void> {
    await step().catch((error: unknown) => this.giveUp(reasonOf(error)));
  }

  private giveUp(reason: string): void {
    if (this.planned.kind !== 'copy') return;
    this.planned = { kind: 'stay', reason };
    this.problems.push(leftBehindProblem(this.name));
  }
}

async function filesOf(application: ApplicationCheckpoint | undefined, { primary }: Handover) {
  if (!application?.program) return null;
  const { record, hasRun, isOutdated } = await application.current.read();
  const files = classifyFiles(await application.program.current.list(), primary.topics.keys());
  return { files, hasRun, start: record['start'], isCurrent: !isOutdated && Object.keys(record).length > 0 };
}

async function* partsOf({ current }: PlainProgram, files: ProgramFiles): AsyncGenerator<StreamedFile> {
  const parts = current.copy(
    files,
    () => Promise.resolve(),
    () => false,
  );
  for await (const { content, ...part } of parts) if (content !== null) yield { ...part, content };
}

/** For --source-lost. */
export const programLossWarnings = ({ name, isCache }: ApplicationCheckpoint, oldPrimary: string): readonly string[] =>
  isCache
    ? []
    : [
        `Any files of its state stay on ${oldPrimary}, while its groups continue at their mirrored offsets. If it is held: ${startOverHint(name)}`,
      ];
