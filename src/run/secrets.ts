// The secrets that the inventory names: passwords, passphrases and those of features. Child processes never inherit their variables.
import { realpath } from 'node:fs/promises';
import { readSuppliedPassword, spellingsOf } from '../kafka/live.js';
import type { Cluster } from '../model/cluster.js';
import { FEATURES } from '../registry/inventory.js';
import { suppliedPasswordsOf } from '../model/queries/users.js';
import { activeEnvFileOf, secretsOf } from '../model/queries/secrets.js';
import { formatList } from '../util/text.js';
import { quoteShellArg } from '../errors/shell-quote.js';

/** Variable names to strip from the environment of local processes such as Maven, which runs third-party plugins. */
export const secretEnvVarNames = (cluster: Cluster): readonly string[] => [
  ...new Set([
    ...FEATURES.flatMap((feature) => feature.secretVariablesOf?.(cluster) ?? []),
    ...suppliedPasswordsOf(cluster).flatMap(({ source }) => ('variable' in source ? [source.variable] : [])),
    ...(cluster.schemaRegistry?.passwordEnv === undefined ? [] : [cluster.schemaRegistry.passwordEnv]),
    ...cluster.hosts.flatMap(({ ssh, tls }) =>
      [ssh.passwordEnv, ssh.passphraseEnv, tls?.passphraseEnv ?? null].filter((name) => name !== null),
    ),
  ]),
];

/** The values to keep out of the history and of diagnostic archives: those of variables and files, and any that a config has in plain text. */
export const secretValuesOf = (cluster: Cluster, env: NodeJS.ProcessEnv): readonly string[] => [
  ...secretEnvVarNames(cluster).flatMap((name) => [...new Set([env[name], secretsOf(cluster, env)[name]])].flatMap((value) => value ?? [])),
  ...suppliedPasswordsOf(cluster)
    .map(({ source }) => readSuppliedPassword(source, cluster, env))
    .filter((password) => typeof password === 'string')
    .flatMap(spellingsOf),
  ...FEATURES.flatMap((feature) => feature.secretValuesOf?.(cluster) ?? []),
];

/** Explains a later "is not set" to somebody who has exported the variable. */
export function ignoredVariableWarnings(cluster: Cluster, env: NodeJS.ProcessEnv): readonly string[] {
  const [file, secrets] = [activeEnvFileOf(cluster), secretsOf(cluster, env)];
  const ignored = file === null ? [] : secretEnvVarNames(cluster).filter((name) => env[name] !== undefined && secrets[name] === undefined);
  return ignored.length === 0
    ? []
    : [`warning: ${file} lacks ${formatList(ignored, 10)}. While that file exists, the environment does not count.`];
}

/** Says where the secrets come from, if there is a choice. */
export async function envFileNotes(cluster: Cluster): Promise<readonly string[]> {
  if (cluster.envFile === undefined) return [];
  const { path } = cluster.envFile;
  if (activeEnvFileOf(cluster) === null) return [`Secrets come from the environment, because ${path} does not exist.`];
  // Loaded on demand, because it needs execa.
  const { gitStateOf } = await import('../hosts/git.js');
  const tracked = `warning: git tracks ${path}, which has secrets. Run "git rm --cached ${quoteShellArg(path)}", add it to .gitignore, and replace any secret that was pushed.`;
  return [
    `Secrets come from ${path}, and not from the environment.`,
    ...((await gitStateOf(await realpath(path))) === 'tracked' ? [tracked] : []),
  ];
}
