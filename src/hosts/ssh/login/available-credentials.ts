// Determines which SSH credentials are available locally for a host, without connecting to it.
import type { Host } from '../../../model/cluster.js';
import type { Prompter } from '../../../model/prompter.js';
import { localHomeDir, localUser, abbreviateHomeDir } from '../../paths.js';
import { readSshConfig, type SshConfigLookup } from '../config/config.js';
import { HostKeyVerifier } from '../host-keys/host-keys.js';
import { identityFiles, loadSshIdentity } from '../keys/identities.js';
import { PrivateKeyCache, type PrivateKeyLoadResult } from '../keys/private-keys.js';
import { SshAgentClient } from '../keys/agent-client.js';
import type { SshHop } from '../hop.js';
import { resolveSshRoute } from '../route.js';

export interface SshKeyFileStatus {
  /** Display path, such as `~/.ssh/id_ed25519`. */
  readonly file: string;
  /** Result of loading the private key, or `signed` if ssh-agent holds the key and can sign with it. */
  readonly state: PrivateKeyLoadResult['kind'] | 'signed';
  /** The reason that the key is unusable; empty otherwise. */
  readonly why: string;
}

export interface AvailableCredentials {
  readonly user: string;
  /** True if the inventory or ssh_config sets the identity files explicitly. */
  readonly keysAreNamed: boolean;
  readonly keys: readonly SshKeyFileStatus[];
  /** Null if no agent is configured. */
  readonly agent: { readonly keys: number; readonly failure: string | null } | null;
  readonly password: { readonly variable: string; readonly isSet: boolean } | null;
  /** True if known_hosts has a key for the host, or new host keys are accepted automatically. */
  readonly keyIsKnown: boolean;
}

/** Returns a per-host lookup. Key files and the agent are read only once across hosts. */
export function createSshCredentialsLookup(
  env: NodeJS.ProcessEnv,
  questions: Prompter,
  secrets = env,
): (host: Host) => Promise<AvailableCredentials> {
  const home = localHomeDir(env);
  const keys = new PrivateKeyCache();
  const hostKeys = new HostKeyVerifier(questions, false);
  const agents = new Map<string, SshAgentClient>();
  let config: SshConfigLookup | undefined;
  return async (host) => {
    config ??= readSshConfig(home, env);
    const hop = (await resolveSshRoute(host, config, { home, user: localUser(env) })).at(-1);
    if (hop === undefined) throw new Error('a route has at least one hop');
    const agent = agentOf(hop, env, agents);
    const { user, passwordEnv, knownHosts } = hop;
    // A security key at a default path may be meant for other hosts.
    const candidates = identityFiles(hop, home).filter((file) => hop.identityFiles !== null || !file.endsWith('_sk'));
    const files = candidates.map(async (file): Promise<SshKeyFileStatus> => {
      const { opened, agentKey } = await loadSshIdentity(file, keys, agent, (path) => keys.open(path));
      const why = opened.kind === 'unusable' ? opened.why : '';
      return { file: abbreviateHomeDir(file, home), state: agentKey === null ? opened.kind : 'signed', why };
    });
    return {
      user,
      keysAreNamed: hop.identityFiles !== null,
      keys: await Promise.all(files),
      agent: agent && { keys: (await agent.keys()).length, failure: agent.failure ?? null },
      password: passwordEnv === null ? null : { variable: passwordEnv, isSet: secrets[passwordEnv] !== undefined },
      keyIsKnown: knownHosts === 'accept-new' || (await hostKeys.knownKeyTypes(hop)).length > 0,
    };
  };
}

function agentOf(hop: SshHop, env: NodeJS.ProcessEnv, agents: Map<string, SshAgentClient>): SshAgentClient | null {
  const path = hop.agent ?? env['SSH_AUTH_SOCK'];
  if (path === undefined || path === '' || path === 'none') return null;
  const agent = agents.get(path) ?? new SshAgentClient(path);
  agents.set(path, agent);
  return agent;
}
