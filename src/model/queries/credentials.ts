// The SCRAM credentials that fams-ops creates.
import type { CredentialsAndAcls, ScramCredential } from '../acls.js';

/** The only mechanism that the SASL listener enables. Kafka's own tools default to 4096 iterations. */
export const SCRAM_SETTINGS = { mechanism: 'SCRAM-SHA-512', iterations: 8192 } as const;

export const hasOurScramSettings = ({ mechanism, iterations }: ScramCredential): boolean =>
  mechanism === SCRAM_SETTINGS.mechanism && iterations === SCRAM_SETTINGS.iterations;

/** A credential for another mechanism does not count: no listener accepts it. */
export const hasPassword = (name: string, { credentials }: CredentialsAndAcls): boolean =>
  credentials.some(({ user, mechanism }) => user === name && mechanism === SCRAM_SETTINGS.mechanism);
