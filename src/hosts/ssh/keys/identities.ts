// SSH identities: the keys available for authentication, from identity files and ssh-agent.
import { access } from 'node:fs/promises';
import { join } from 'node:path';
import type { ParsedKey } from 'ssh2';
import type { SshHop } from '../hop.js';
import type { PrivateKeyLoadResult, PrivateKeyCache } from './private-keys.js';
import type { SshAgentClient } from './agent-client.js';

/** The security keys cannot be used, but an error can then name them. */
const DEFAULT_KEYS = ['id_ed25519', 'id_ecdsa', 'id_rsa', 'id_ed25519_sk', 'id_ecdsa_sk'];

export interface SshIdentity {
  readonly file: string;
  readonly opened: PrivateKeyLoadResult;
  /** The matching ssh-agent key, if the file alone cannot be used for signing. */
  readonly agentKey: ParsedKey | null;
}

export function identityFiles(hop: SshHop, home: string): readonly string[] {
  return hop.identityFiles ?? DEFAULT_KEYS.map((name) => join(home, '.ssh', name));
}

/** @param open loads the private key without prompting for a passphrase */
export async function loadSshIdentity(
  file: string,
  keys: PrivateKeyCache,
  agent: SshAgentClient | null,
  open: (file: string) => Promise<PrivateKeyLoadResult>,
): Promise<SshIdentity> {
  const opened = await open(file);
  if (opened.kind === 'open' || agent === null) return { file, opened, agentKey: null };
  const publicKey = await keys.publicKey(file);
  const agentKey = publicKey === null ? undefined : (await agent.keys()).find((key) => key.getPublicSSH().equals(publicKey));
  return { file, opened, agentKey: agentKey ?? null };
}

/** Returns the agent's keys that have not been offered yet; none if IdentitiesOnly is set. */
export async function untriedSshAgentKeys(hop: SshHop, agent: SshAgentClient, offered: readonly Buffer[]): Promise<readonly ParsedKey[]> {
  if (hop.identitiesOnly) return [];
  return (await agent.keys()).filter((key) => !offered.some((blob) => blob.equals(key.getPublicSSH())));
}

/** Returns the existing certificates that ssh would offer: CertificateFile values and the `-cert.pub` file next to each identity. */
export async function findCertificateFiles(hop: SshHop, home: string): Promise<readonly string[]> {
  const adjacent = identityFiles(hop, home).map((file) => `${file.replace(/\.pub$/, '')}-cert.pub`);
  const candidates = [...new Set([...hop.certificateFiles, ...adjacent])];
  const results = await Promise.allSettled(candidates.map((file) => access(file)));
  return candidates.filter((_, i) => results[i]?.status === 'fulfilled');
}
