// Environment variables that the inventory names for SSH passwords and passphrases. Child processes never inherit them.
import type { Cluster } from '../../model/cluster.js';

type Hosts = Pick<Cluster, 'hosts'>;

/** Variable names to strip from the environment of local processes such as Maven, which runs third-party plugins. */
export const secretEnvVarNames = ({ hosts }: Hosts): readonly string[] => [
  ...new Set(
    hosts.flatMap(({ ssh, tls }) => [ssh.passwordEnv, ssh.passphraseEnv, tls?.passphraseEnv ?? null].filter((name) => name !== null)),
  ),
];

export const envSecretsOf = (cluster: Hosts, env: NodeJS.ProcessEnv): readonly string[] =>
  secretEnvVarNames(cluster).flatMap((name) => env[name] ?? []);
