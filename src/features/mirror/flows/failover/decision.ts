// The request, plan, result and refusals of all three modes of `failover`.
import { AppError } from '../../../../errors/app-error.js';
import type { TopicTakeover, TranslatedGroup, MirrorRecord } from '../../model/state.js';
import type { RiskName } from '../../../../model/plan/action.js';
import type { PairMember, Pause, Wait } from '../../model/member.js';
import type { FailoverState } from '../../model/roles.js';
import type { ObservedPair } from '../../plan/plan.js';
import { formatRecordTime } from '../../../../util/local-time.js';
import type { CarriedApplication, FailoverParticipant } from './participant.js';

export type FailoverMode = 'planned' | 'source-lost' | 'abort';

export interface FailoverRequest {
  readonly allow: readonly RiskName[];
  readonly pause: Pause;
  readonly participant: FailoverParticipant;
  /** Called while a whole topic is compared. */
  readonly onProgress: (topic: string, fraction: number) => void;
}

export interface FailoverContext {
  readonly allow: readonly RiskName[];
  readonly wait: Wait;
  readonly pause: Pause;
  /** Reports the step, and throws instead of starting it after Ctrl-C or the loss of a lock. */
  readonly step: <T>(title: string, work: () => Promise<T>) => Promise<T>;
  /** Monotonic, in ms. */
  readonly now: () => number;
}

export interface TopicDifference {
  readonly topic: string;
  readonly description: string;
}

/** Where a group continues after --source-lost. */
export interface GroupResumption {
  readonly name: string;
  /** The offsets from there to the end, which include transaction markers. */
  readonly lag: number;
  /** The timestamp of the oldest record that it gets, in ISO 8601; null if it is at the end. */
  readonly from: string | null;
  /** The partitions of its topics for which it has no offset, so that its auto.offset.reset applies. */
  readonly withoutOffsets: number;
  /** Whether the mirror has kept its offsets current. Otherwise they are those of the last `provision` or failover. */
  readonly isCheckpointed: boolean;
}

export interface FailoverReport {
  readonly mode: FailoverMode;
  /** The roles and the epoch afterwards. */
  readonly primary: string;
  readonly standby: string;
  readonly epoch: number;
  /** `lastCopied` is set with --source-lost: the timestamp of the last copied record, in ISO 8601. */
  readonly topics: readonly { readonly name: string; readonly lastCopied: string | null }[];
  /** The records left to copy when the failover was planned; null if unknown. */
  readonly lag: number | null;
  readonly groups: readonly TranslatedGroup[];
  /** Empty if this run has only finished or aborted a failover. */
  readonly applications: readonly CarriedApplication[];
  /** The groups with offsets that the new primary has and the old one lacks; null if they were not compared. */
  readonly keptGroups: readonly string[] | null;
  /** The users whose supplied password is not on this machine, so that the new primary may have an earlier one. */
  readonly uncheckedPasswords?: readonly string[];
  /** Only with --source-lost: the users whose supplied password the new primary rejects. */
  readonly rejectedPasswords?: readonly string[];
  /** How the new primary differs, or may differ, from the old one apart from the lag. --allow data-loss accepts them. */
  readonly differences: readonly TopicDifference[];
  /** Only with --source-lost; null if the groups could not be read. */
  readonly resumes: readonly GroupResumption[] | null;
  /** For how long this run kept both clusters blocked; null if it blocked none. */
  readonly blockedMs: number | null;
  /** Problems that remain after the command. Any of them makes the exit code 3. */
  readonly problems: readonly string[];
}

export interface FailoverDecision {
  readonly plan: FailoverReport;
  /** Null if there is nothing to do. */
  readonly run: ((context: FailoverContext) => Promise<FailoverReport>) | null;
  /** Whether `run` changes the peer, and so needs its lock. */
  readonly changesPeer: boolean;
}

export const refuse = (problem: string, ...todo: readonly string[]): AppError =>
  new AppError('RISK_REFUSED', `${problem} Nothing was changed.`, { todo });

export const failoverCommand = ({ cluster }: PairMember, flag = ''): string => `"fams-ops failover -i ${cluster.file}${flag}"`;

export const topicsOf = (takeover: readonly TopicTakeover[]): FailoverReport['topics'] =>
  takeover.map(({ name, lastTime }) => ({ name, lastCopied: lastTime === null ? null : formatRecordTime(lastTime) }));

/** The state of both clusters from which `failover` decides. */
export interface FailoverSituation {
  readonly pair: ObservedPair;
  /** Of the cluster of the inventory. */
  readonly record: MirrorRecord;
  /** Null if the peer's hosts cannot be read, or it has left the pair. */
  readonly peerRecord: MirrorRecord | null;
  readonly state: FailoverState;
  /** The report of a run that has nothing to do. */
  readonly plan: FailoverReport;
  readonly request: FailoverRequest;
}
