// Environment variables that the inventory names for passwords, passphrases and the secrets of connectors. Child processes never inherit them.
import { plainSecretsIn } from '../../connect/index.js';
import type { Cluster } from '../../model/cluster.js';

type Hosts = Pick<Cluster, 'hosts' | 'connect'>;

/** Variable names to strip from the environment of local processes such as Maven, which runs third-party plugins. */
export const secretEnvVarNames = ({ hosts, connect }: Hosts): readonly string[] => [
  ...new Set([
    ...(connect?.connectors ?? []).flatMap(({ secretsEnv }) => Object.values(secretsEnv)),
    ...hosts.flatMap(({ ssh, tls }) => [ssh.passwordEnv, ssh.passphraseEnv, tls?.passphraseEnv ?? null].filter((name) => name !== null)),
  ]),
];

/** The values to keep out of the history and of diagnostic archives: those of the variables, and any that a config has in plain text. */
export const secretValuesOf = (cluster: Hosts, env: NodeJS.ProcessEnv): readonly string[] => [
  ...secretEnvVarNames(cluster).flatMap((name) => env[name] ?? []),
  ...[...(cluster.connect?.connectors ?? []), ...cluster.hosts.flatMap(({ settings }) => settings.connect ?? [])].flatMap(({ config }) =>
    plainSecretsIn(config),
  ),
];
