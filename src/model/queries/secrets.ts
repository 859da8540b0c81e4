// Where the variables that an inventory names get their values.
import type { Cluster, Variables } from '../cluster.js';

export type SecretScope = Pick<Cluster, 'envFile'>;

/** Null if the inventory has none, or if it does not exist. */
export const activeEnvFileOf = ({ envFile }: SecretScope): string | null => (envFile?.variables ? envFile.path : null);

/** Never a mixture, so that a variable which the shell still has from another cluster cannot fill a gap in the file. */
export const secretsOf = ({ envFile }: SecretScope, env: Variables): Variables => envFile?.variables?.() ?? env;

/** Ends a phrase such as "X is not set". Empty if the environment is the only possible place. */
export const secretsPlaceOf = (cluster: SecretScope): string =>
  cluster.envFile === undefined ? '' : ` in ${activeEnvFileOf(cluster) ?? 'the environment'}`;

/** Starts a remedy. */
export function howToSetSecrets(cluster: SecretScope, names: string): string {
  const file = activeEnvFileOf(cluster);
  return file === null ? `Export ${names}` : `Add ${names} to ${file}`;
}
