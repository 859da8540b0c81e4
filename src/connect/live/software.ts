// The software of a worker: Kafka Connect, the fams-ops extension and the plugins.
import { connectExtensionSource } from '../../bundle/jobs-jar.js';
import { productSource, type SoftwareSource } from '../../bundle/obtain.js';
import { connectProduct } from '../../bundle/products/connect.js';
import type { Cluster } from '../../model/cluster.js';
import { CONNECT_EXTENSION, pluginBundleName } from '../names.js';

export function connectSoftware({ connect, file }: Cluster): readonly SoftwareSource[] {
  if (connect === undefined) return [];
  return [
    productSource(connectProduct, { version: connect.version, bundle: 'auto', sha256: null }),
    connectExtensionSource(CONNECT_EXTENSION),
    ...connect.plugins.map((plugin): SoftwareSource => {
      const name = pluginBundleName(plugin.name);
      const release = {
        name,
        version: /^[^:/]+:[^:/]+:([^:/]+)/.exec(plugin.sources[0]?.location ?? '')?.[1] ?? 'unversioned',
        directory: name,
      };
      return {
        release,
        obtain: async (options) => (await import('../../bundle/plugins/obtain.js')).obtainPlugin(plugin, release, file, options),
      };
    }),
  ];
}
