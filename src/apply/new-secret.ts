// Generates a new cluster secret. It exists only in this process until it is written to the hosts.
import { randomBytes } from 'node:crypto';
import { sha256 } from '../util/sha256.js';

/** By its prefix, util/spark-secret.ts masks it in any output. */
const text = `v2-${randomBytes(32).toString('hex')}\n`;

export const generatedSecret = { text, sha256: sha256(text) } as const;
