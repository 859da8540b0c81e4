// The steps of a planned failover for one application, and what those of queries and of plain programs have in common.
import { AppError } from '../../../../errors/app-error.js';
import type { CarriedApplication } from '../../../mirror/flows/failover/participant.js';
import type { Translation } from '../../../mirror/live/translate.js';
import type { MirrorTopic, Pair } from '../../../mirror/model/member.js';
import type { GroupWithOffsets } from '../../../../model/observed.js';
import { groupBy } from '../../../../util/collections.js';
import type { ApplicationCheckpoint } from '../../model/checkpoint.js';

export interface Handover extends Pair {
  readonly topics: readonly MirrorTopic[];
}

/** See `ApplicationHandover`. */
export interface Carrier {
  readonly report: CarriedApplication;
  readonly problems: readonly string[];
  plan(): Promise<void>;
  copy(): Promise<readonly GroupWithOffsets[]>;
  setPositions(translations: readonly Translation[]): Promise<void>;
  finish(): Promise<void>;
}

/** A checkpoint that cannot follow never stops a failover. */
export function reasonOf(error: unknown): string {
  if (!(error instanceof AppError) || error.code === 'INTERRUPTED') throw error;
  return error.message.replace(/\.$/, '');
}

/** Has every host refuse its checkpoint, also one that cannot be reached now. @throws AppError if the cluster cannot record that */
export async function outdate(application: ApplicationCheckpoint): Promise<void> {
  if ((await application.markOutdated().catch(reasonOf)) !== true) await application.countFailover();
}

export const runningWarnings = (source: ApplicationCheckpoint | undefined, { primary: { member } }: Pair): readonly string[] =>
  source?.isWorking === true
    ? [`It is still running on ${member.name}. Run "fams-ops stop ${source.name} -i ${member.cluster.file}".`]
    : [];

/** The reset names the inventory, because on the old primary it would delete the only copy of the state. */
export const staysWarnings = (
  name: string,
  reason: string,
  target: ApplicationCheckpoint | undefined,
  { primary, standby }: Pair,
): readonly string[] => [
  `Its state stays on ${primary.member.name}: ${reason}.`,
  ...(target === undefined
    ? []
    : [`To start over without its state, run "fams-ops applications reset ${name} -i ${standby.member.cluster.file}" after the failover.`]),
];

export const keepsOwnWarning = ({ primary, standby }: Pair): string =>
  `It has no current checkpoint on ${primary.member.name}, and continues from the one on ${standby.member.name}. Any output since then repeats.`;

export const leftBehindProblem = (name: string): string =>
  `The checkpoint of application ${name} has stayed behind. To keep its state, fix the cause, fail back without launching it, and fail over again.`;

/** Combines the reports of an application's instances. The warnings name any whose files stay behind. */
export const byApplication = (reports: readonly CarriedApplication[]): readonly CarriedApplication[] =>
  [...groupBy(reports, ({ name }) => name)].map(([name, own]) => ({
    name,
    isCarried: own.some(({ isCarried }) => isCarried),
    warnings: [...new Set(own.flatMap(({ warnings }) => warnings))],
  }));
