// Environment variables that the inventory names for passwords, passphrases and the secrets of connectors. Child processes never inherit them.
import type { Cluster } from '../../model/cluster.js';

type Hosts = Pick<Cluster, 'hosts' | 'connect'>;

/** Variable names to strip from the environment of local processes such as Maven, which runs third-party plugins. */
export const secretEnvVarNames = ({ hosts, connect }: Hosts): readonly string[] => [
  ...new Set([
    ...(connect?.connectors ?? []).flatMap(({ secretsEnv }) => Object.values(secretsEnv)),
    ...hosts.flatMap(({ ssh, tls }) => [ssh.passwordEnv, ssh.passphraseEnv, tls?.passphraseEnv ?? null].filter((name) => name !== null)),
  ]),
];

export const envSecretsOf = (cluster: Hosts, env: NodeJS.ProcessEnv): readonly string[] =>
  secretEnvVarNames(cluster).flatMap((name) => env[name] ?? []);
