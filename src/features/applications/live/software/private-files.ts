// Recognizes what must stay on the operator's machine when a whole directory is uploaded.
import { existsSync, readFileSync, statSync, type BigIntStats } from 'node:fs';
import { basename, join } from 'node:path';
import type { Cluster } from '../../../../model/cluster.js';
import { isSameFile, reading, rejectedError, type CodeFile } from './code-tree.js';

const PRIVATE_NAME = /\.env$|\.lock\.json$/;
const PRIVATE_CONTENT = /^.{0,40}fams-ops(?: client-config: |\.client-config": ")user |^-----BEGIN OPENSSH PRIVATE KEY/s;
const MAX_CONFIG_BYTES = 64 << 10;

const privatePathsOf = ({
  file,
  includes,
  envFile,
  hosts,
  users,
  schemaRegistry,
  mirror,
  connect,
}: Cluster): readonly (string | null | undefined)[] => [
  file,
  ...(includes?.files ?? []),
  envFile?.path,
  mirror?.from,
  schemaRegistry?.certificate,
  ...hosts.flatMap(({ ssh, tls }) => [ssh.identityFile, ssh.knownHostsFile, tls?.key]),
  ...users.map(({ credential }) =>
    credential?.kind === 'supplied-password' && 'path' in credential.source ? credential.source.path : null,
  ),
  ...(connect?.connectors ?? []).flatMap(({ secretFiles }) => Object.values(secretFiles)),
];

/** A path that cannot be looked up cannot be uploaded either. */
const statsOf = (path: string | null | undefined): readonly BigIntStats[] =>
  typeof path === 'string' && existsSync(path) ? [statSync(path, { bigint: true })] : [];

/** @param head the start of a file, in Latin-1 */
export const hasPrivateContent = (head: string): boolean => PRIVATE_CONTENT.test(head);

/** Matches the inventory, the secrets that it names, lock files, client configs, backups and the cache, also through a link. */
export function privateFileTest(
  cluster: Cluster,
  cacheDir?: string,
  isKnownPublic?: (file: CodeFile) => boolean,
): (file: CodeFile) => boolean {
  const named = [...privatePathsOf(cluster), cacheDir].flatMap(statsOf);
  const keystores = cluster.users.map(({ name }) => `${name}.pem`);
  const textOf = (path: string): string => reading(path, () => readFileSync(path, 'latin1'));
  return (file) => {
    const { path, localPath, stats } = file;
    if (named.some((other) => isSameFile(other, stats))) return true;
    if (path.includes('node_modules/')) return false;
    const identity = join(localPath, 'backup.json');
    if (stats.isDirectory()) return existsSync(identity) && textOf(identity).includes('"clusterId"');
    if (PRIVATE_NAME.test(path) || keystores.includes(basename(path))) return true;
    return stats.isFile() && stats.size <= MAX_CONFIG_BYTES && isKnownPublic?.(file) !== true && hasPrivateContent(textOf(localPath));
  };
}

/** Unlike other private files, it is not uploaded even if `files` names it. @throws AppError */
export function refuseEnvFile(files: Iterable<CodeFile>, { envFile }: Cluster): void {
  for (const secrets of statsOf(envFile?.path))
    for (const { localPath, stats } of files)
      if (isSameFile(secrets, stats))
        throw rejectedError(
          'The envFile is never uploaded.',
          localPath,
          'Keep it out of "files", and pass the variables with "secretsEnv".',
        );
}
