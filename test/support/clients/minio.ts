// An S3 server in the operator's network of a test bed. Debian has none, so MinIO comes from conda-forge.
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { findInPath } from '../../../scripts/tools.mjs';
import type { Bed } from '../bed/bed.js';
import { waitUntil } from '../runner/wait-until.js';

const PREFIX = join(homedir(), '.cache', 'fams-ops-test', 'minio');
const PROGRAM = join(PREFIX, 'bin', 'minio');
const ADDRESS = '192.168.1.250:9000';

export const S3 = { url: `http://${ADDRESS}`, accessKey: 'test-access-key', secretKey: 'test-secret-key' } as const;

export const isMinioAvailable = (): boolean => existsSync(PROGRAM) || findInPath('micromamba') !== undefined;

/** Stops with the test bed. @returns the directory that holds the objects */
export async function startMinio(bed: Bed): Promise<string> {
  if (!existsSync(PROGRAM)) await execa('micromamba', ['create', '-y', '-q', '-p', PREFIX, '-c', 'conda-forge', 'minio-server']);
  const dir = join(bed.home, 'minio');
  const env = { MINIO_ROOT_USER: S3.accessKey, MINIO_ROOT_PASSWORD: S3.secretKey, MINIO_BROWSER: 'off', MINIO_UPDATE: 'off' };
  const server = bed.spawnOperator([PROGRAM, 'server', '--address', ADDRESS, dir], { env });
  server.stdout.resume();
  server.stderr.resume();
  const probe = ['curl', '-sSf', '--noproxy', '*', `${S3.url}/minio/health/cluster`];
  await waitUntil('MinIO', 120_000, async () => (await bed.operator(probe)).code === 0 || 'not ready');
  return dir;
}
