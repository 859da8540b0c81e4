// What a copy of a Quix Streams changelog must change. Each record has the offsets of its input in a header, and recovery skips a record
// whose offsets are not below the group's committed ones. A restore and the mirror give the input other offsets, so they drop that header:
// Quix Streams applies a record without it.

export const QUIX_CHANGELOG_PREFIX = 'changelog__';

/** Quix Streams 3.28 writes the first, and 3.4 the second. */
export const QUIX_OFFSET_HEADERS: readonly string[] = ['__processed_tp_offsets__', '__processed_tp_offset__'];

export const isQuixChangelog = (topic: string): boolean => topic.startsWith(QUIX_CHANGELOG_PREFIX);

/** The name is changelog__GROUP--STORE, or changelog__GROUP--INPUT--STORE. */
export const isQuixChangelogOf = (topic: string, group: string): boolean => topic.startsWith(`${QUIX_CHANGELOG_PREFIX}${group}--`);
