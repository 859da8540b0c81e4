// The software of a worker: Kafka Connect, the fams-ops extension and the plugins.
import { dirname } from 'node:path';
import { moduleSource } from '../../../bundle/jobs-jar.js';
import { productSource, type SoftwareSource } from '../../../bundle/obtain.js';
import { connectProduct } from './product.js';
import type { Cluster } from '../../../model/cluster.js';
import { CONNECT_EXTENSION, pluginBundleName } from '../../model/names.js';
import { findLockFile } from '../../../bundle/project-lock.js';
import type { BundleLockFile } from '../../../bundle/lock.js';

export function connectSoftware({ connect, file }: Cluster): readonly SoftwareSource[] {
  if (connect === undefined) return [];
  return [
    productSource(connectProduct, { version: connect.version, bundle: 'auto', sha256: null }),
    moduleSource('connect', CONNECT_EXTENSION),
    ...connect.plugins.map((plugin): SoftwareSource => {
      const name = pluginBundleName(plugin.name);
      const release = {
        name,
        version: /^[^:/]+:[^:/]+:([^:/]+)/.exec(plugin.sources[0]?.location ?? '')?.[1] ?? 'unversioned',
        directory: name,
      };
      return {
        release,
        obtain: async (options) => (await import('./plugin.js')).obtainPlugin(plugin, release, file, options),
      };
    }),
  ];
}

export const connectLockFilesOf = async ({ connect, file }: Cluster): Promise<Readonly<Record<string, BundleLockFile | undefined>>> => ({
  connect: connect && (await findLockFile(connectProduct, { version: connect.version, sha256: null }, dirname(file))),
});
