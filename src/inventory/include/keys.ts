// The merge rules of inventory keys. A key is written with dots, and `*` stands for every list entry or mapping key.
import { isArchivePath } from '../build/local-path.js';

/** A list whose entries merge by `name`. */
export interface NamedList {
  /** The key whose value an entry may be written as. */
  readonly shorthand?: string;
  /** For an entry without `name`, from the value of that key. */
  readonly defaultName?: (value: string) => string;
}

export interface MergeKeys {
  readonly namedLists: Readonly<Record<string, NamedList>>;
  /** The keys that may have a path on the local machine, each with the test of whether a value is one. */
  readonly localPaths: Readonly<Record<string, (value: string) => boolean>>;
}

export const pathKeys = (keys: readonly string[], isPath: (value: string) => boolean = () => true): MergeKeys['localPaths'] =>
  Object.fromEntries(keys.map((key) => [key, isPath]));

export const CORE_MERGE_KEYS: MergeKeys = {
  namedLists: { hosts: { shorthand: 'address', defaultName: (address) => address }, topics: {}, users: {} },
  localPaths: {
    ...pathKeys(['certificate', 'key', 'ca'].flatMap((key) => [`tls.${key}`, `hosts.*.tls.${key}`])),
    ...pathKeys(['envFile', 'tls.clientCa', 'users.*.passwordFile', 'oauth.ca', 'schemaRegistry.ca', 'schemaRegistry.certificate']),
    ...pathKeys(['kafka.bundle', 'spark.bundle', 'java.bundle', 'hosts.*.java.bundle'], isArchivePath),
  },
};
