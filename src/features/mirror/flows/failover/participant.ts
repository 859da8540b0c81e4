// How the state of applications follows a failover. src/commands/failover.ts names the participant.
import type { AppError } from '../../../../errors/app-error.js';
import type { GroupWithOffsets } from '../../../../model/observed.js';
import type { Translation } from '../../live/translate.js';
import type { MirrorTopic, Pair } from '../../model/member.js';
import type { MemberContext } from '../member/host-state.js';

export interface CarriedApplication {
  readonly name: string;
  /** Whether its checkpoint goes to the new primary. */
  readonly isCarried: boolean;
  /** What it loses or repeats, and the way on. */
  readonly warnings: readonly string[];
}

/** No step throws because a checkpoint cannot follow. Each can be repeated, and none needs to be taken back by an abort. */
export interface ApplicationHandover {
  /** As planned, or as far as the steps have run. */
  readonly applications: () => readonly CarriedApplication[];
  /** Runs before writes are blocked. @returns the positions to translate, each as a group */
  readonly copy: () => Promise<readonly GroupWithOffsets[]>;
  /** Runs before the roles change. */
  readonly setPositions: (translations: readonly Translation[]) => Promise<void>;
  /** Runs once the new primary accepts writes. @returns what has gone worse than planned */
  readonly finish: () => Promise<readonly string[]>;
}

export interface FailoverParticipant {
  /** The reasons not to start a planned failover. */
  readonly refusalsOf: (pair: Pair) => readonly AppError[];
  readonly planHandover: (pair: Pair, topics: readonly MirrorTopic[]) => Promise<ApplicationHandover>;
  /** For --source-lost. `run` precedes the change of the role. */
  readonly planTakeover: (
    oldPrimary: string,
  ) => Promise<{ readonly applications: readonly CarriedApplication[]; readonly run: () => Promise<void> }>;
}

/** @param source null if the old primary cannot be read */
export type FailoverParticipantOf = (target: MemberContext, source: MemberContext | null) => FailoverParticipant;
