// Generates a new cluster secret. It exists only in this process until it is written to the hosts.
import { randomBytes } from 'node:crypto';
import { sha256 } from '../util/sha256.js';

/** The `v2-` prefix selects Spark 4's key exchange protocol: see jobs/spark-4/src/main/java/fams/security/Agent.java. */
const text = `v2-${randomBytes(32).toString('hex')}\n`;

export const generatedSecret = { text, sha256: sha256(text) } as const;
