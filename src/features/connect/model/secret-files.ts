// Decides which file holds each secret of a connector. A changed secret gets a new file, CONNECTOR@KEY@VERSION, so the running config keeps
// its secret until the new one has been validated, and the config change that follows restarts the tasks. The copy of a local
// file also has an extension, by which some plugins tell its format.
import { extname } from 'node:path';
import type { HostName } from '../../../model/cluster.js';
import { mostFrequent } from '../../../util/collections.js';
import type { ConnectorFiles } from './admin.js';
import { sha256 } from '../../../util/sha256.js';
import { referencedSecret } from './connector-config.js';
import type { Connector, ConnectorConfig } from './settings.js';

export type FilesByWorker = ReadonlyMap<HostName, ConnectorFiles>;

export interface SecretFile {
  readonly key: string;
  readonly file: string;
  /** Where the value is; null if it is neither on the local machine nor on a worker. */
  readonly source: { readonly variable: string } | { readonly path: string } | { readonly host: HostName } | null;
  /** The workers that lack the file, or have other content in it. */
  readonly missingOn: readonly HostName[];
  /** Whether the connector has another value now. */
  readonly isReplacement?: boolean;
}

export const secretFilesOf = (connector: string, workers: FilesByWorker): readonly string[] =>
  [...new Set([...workers.values()].flatMap(({ secrets }) => [...secrets.keys()]))].filter((file) => file.startsWith(`${connector}@`));

const versionOf = (file: string): number => Number(/@(\d{1,9})(\.\w+)?$/.exec(file)?.[1] ?? 0);

const extensionOf = (path: string): string => (/^\.\w{1,10}$/.test(extname(path)) ? extname(path) : '.file');

/**
 * A variable that is not set, or a file that does not exist, keeps the deployed secret.
 * @param deployed empty if the connector is new or cannot be read
 * @param localFiles the SHA-256 of each local file, by path
 */
export function planSecretFiles(
  { name, secretsEnv, secretFiles }: Connector,
  deployed: ConnectorConfig,
  workers: FilesByWorker,
  env: Readonly<Record<string, string | undefined>>,
  localFiles: ReadonlyMap<string, string> = new Map(),
): readonly SecretFile[] {
  const hashesOf = (file: string): readonly string[] => [...workers.values()].flatMap(({ secrets }) => secrets.get(file) ?? []);
  const hostsWhere = (matches: (hash: string | undefined) => boolean, file: string): readonly HostName[] =>
    [...workers].filter(([, { secrets }]) => matches(secrets.get(file))).map(([host]) => host);
  const locals = [
    ...Object.entries(secretsEnv).map(([key, variable]) => {
      const value = env[variable] ?? '';
      return { key, source: { variable }, extension: '', wanted: value === '' ? undefined : sha256(value) };
    }),
    ...Object.entries(secretFiles).map(([key, path]) => ({
      key,
      source: { path },
      extension: extensionOf(path),
      wanted: localFiles.get(path),
    })),
  ];
  return locals.map(({ key, source, extension, wanted }): SecretFile => {
    const prefix = `${name}@${key}@`;
    const versions = [
      referencedSecret(deployed[key]) ?? '',
      ...secretFilesOf(name, workers).toSorted((a, b) => versionOf(b) - versionOf(a)),
    ].filter((file) => file.startsWith(prefix));
    const candidates = versions.filter((file) => file === `${prefix}${versionOf(file)}${extension}`);
    const next = `${prefix}${Math.max(0, ...versions.map(versionOf)) + 1}${extension}`;
    if (wanted !== undefined) {
      const file = candidates.find((one) => hashesOf(one).includes(wanted)) ?? next;
      return { key, file, source, missingOn: hostsWhere((hash) => hash !== wanted, file), isReplacement: (versions[0] ?? file) !== file };
    }
    // An older or newer file is no substitute for the one in use, which may be on a worker that is down.
    const [file = next] = candidates;
    const kept = mostFrequent(hashesOf(file));
    const [host] = hostsWhere((hash) => hash === kept, file);
    return { key, file, source: host === undefined ? null : { host }, missingOn: hostsWhere((hash) => hash !== kept, file) };
  });
}
