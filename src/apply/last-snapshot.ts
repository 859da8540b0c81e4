// Reads the Kafka metadata as the last run has recorded it, for a plan that cannot ask the cluster.
import { readSecretFiles } from '../hosts/session/read-secret.js';
import { newestSnapshot, parseMetadataSnapshot, type MetadataSnapshot } from '../kafka/index.js';
import type { LockHost } from './lock/host-lock.js';

const LIMITS = { deadlineMs: 10_000, maxOutput: 8 << 20 };

/** @returns null if no host has a snapshot that can be read */
export async function readLastSnapshot(places: readonly LockHost[]): Promise<MetadataSnapshot | null> {
  const texts = await Promise.all(
    places.map(({ session, base }) => readSecretFiles(session, [`${base}/history/seen.json`], LIMITS).catch(() => '')),
  );
  return newestSnapshot(texts.flatMap((text) => parseMetadataSnapshot(text) ?? []));
}
