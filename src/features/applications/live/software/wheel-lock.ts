// The lock file of a program's wheels.
import { z } from 'zod';
import { pythonTargetSchema } from './host-python.js';
import { lockedFileSchema, lockedName, readLockFile } from './lock-files.js';

const wheelSchema = lockedFileSchema.extend({ name: lockedName, version: lockedName });
/** `requirements` is their fingerprint. */
const lockSchema = z.object({ requirements: z.string(), target: pythonTargetSchema, wheels: z.array(wheelSchema) });

export type LockedWheel = z.output<typeof wheelSchema>;
export type WheelLock = z.output<typeof lockSchema>;

/** Undefined if the file does not exist. @throws AppError BUNDLE_REFUSED if it is invalid */
export const readWheelLock = (file: string): Promise<WheelLock | undefined> => readLockFile(file, lockSchema);
