// A host's record that the application has a checkpoint; see Checkpoint.java.

export interface Stamp {
  readonly location: string;
  /** The id of the last start, or `lost`, `none` or `failover` if no copy of the checkpoint is known to be current. */
  readonly start?: string | undefined;
  /** Whether the application has not run on this host since it was moved there. */
  readonly isMoved?: boolean;
}

export const AFTER_FAILOVER = 'failover';

/** Lets the application start without the files that the operator has agreed to leave on its previous host. */
export const formatFreshStamp = (location: string): string => `${location}\nfresh\n`;

export function parseStamp(text: string | null): Stamp | null {
  const [location, start, moved] = text?.trim().split('\n') ?? [];
  return location === undefined ? null : { location, start, isMoved: moved !== undefined };
}

/** @param start undefined accepts any copy */
export const formatStamp = (location: string, start: string | undefined): string =>
  start === undefined ? `${location}\n` : `${location}\n${start}\nmoved\n`;
