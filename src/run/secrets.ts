// The secrets that the inventory names: passwords, passphrases and those of features. Child processes never inherit their variables.
import { readSuppliedPassword, spellingsOf } from '../kafka/live.js';
import type { Cluster } from '../model/cluster.js';
import { featureSecretsOf } from '../registry/plan.js';
import { suppliedPasswordsOf } from '../model/queries/users.js';

/** Variable names to strip from the environment of local processes such as Maven, which runs third-party plugins. */
export const secretEnvVarNames = (cluster: Cluster): readonly string[] => [
  ...new Set([
    ...featureSecretsOf(cluster).variables,
    ...suppliedPasswordsOf(cluster).flatMap(({ source }) => ('variable' in source ? [source.variable] : [])),
    ...cluster.hosts.flatMap(({ ssh, tls }) =>
      [ssh.passwordEnv, ssh.passphraseEnv, tls?.passphraseEnv ?? null].filter((name) => name !== null),
    ),
  ]),
];

/** The values to keep out of the history and of diagnostic archives: those of variables and files, and any that a config has in plain text. */
export const secretValuesOf = (cluster: Cluster, env: NodeJS.ProcessEnv): readonly string[] => [
  ...secretEnvVarNames(cluster).flatMap((name) => env[name] ?? []),
  ...suppliedPasswordsOf(cluster)
    .map(({ source }) => readSuppliedPassword(source, env))
    .filter((password) => typeof password === 'string')
    .flatMap(spellingsOf),
  ...featureSecretsOf(cluster).values,
];
