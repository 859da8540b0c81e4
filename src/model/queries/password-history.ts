// Where the controller hosts keep the credentials that users have had.
import type { HostName } from '../cluster.js';
import type { ResolvedCluster } from '../resolved.js';

export interface PasswordHistoryFile {
  readonly host: HostName;
  readonly path: string;
  /** The data directory with the metadata log. */
  readonly dataDir: string;
}

/** Empty for a Kafka generation without passwords. */
export const passwordHistoryFilesOf = ({ placed }: Pick<ResolvedCluster, 'placed'>): readonly PasswordHistoryFile[] =>
  placed.flatMap(({ instance, layout: { membership, dataDirs } }) => {
    const path = membership?.passwordHistory;
    return path === undefined ? [] : dataDirs.slice(0, 1).map((dir) => ({ host: instance.host.name, path, dataDir: dir.path }));
  });
