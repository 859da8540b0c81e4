// The saved checkpoints of applications. docs/reference/backup-format.md describes their files; their content is the business of src/features/applications.
import { z } from 'zod';

const count = z.int().min(0);
const checksum = z.string().regex(/^[0-9a-f]{64}$/);

/** The entry in the manifest, which gives the name of the index. */
export const checkpointEntrySchema = z.object({
  application: z.string().regex(/^\w[\w-]*$/),
  at: count,
  sha256: checksum,
  /** On the newest entry: when a run first found that the cluster no longer has the application. */
  removedAt: count.optional(),
});

const dataFileSchema = z.object({ sha256: checksum, bytes: count });

export const checkpointIndexSchema = z.object({ description: z.unknown(), listing: dataFileSchema, packs: z.array(dataFileSchema) });

/** The path is unpacked on a host, so no part of it may start with a dot. */
export const listingSchema = z.array(
  z.object({ path: z.string().regex(/^\w[\w.=+-]*(\/\w[\w.=+-]*)*$/), size: count, version: z.string(), pack: checksum, offset: count }),
);

export type CheckpointEntry = z.output<typeof checkpointEntrySchema>;
export type CheckpointIndex = z.output<typeof checkpointIndexSchema>;
export type DataFile = z.output<typeof dataFileSchema>;
export type ListedFile = z.output<typeof listingSchema>[number];

export interface StreamedFile {
  readonly path: string;
  readonly size: number;
  readonly content: AsyncIterable<Buffer>;
}

export interface FileToSave extends Omit<StreamedFile, 'content'> {
  /** A file with the same path, size and version has the same content. */
  readonly version: string;
  /** Null if the reader has said that it knows the file. */
  readonly content: StreamedFile['content'] | null;
}
