// The software of a worker: Kafka Connect, the fams-ops extension and the plugins.
import { dirname } from 'node:path';
import { moduleSource } from '../../../../bundle/jobs-jar.js';
import { productSource, type SoftwareSource } from '../../../../bundle/obtain.js';
import type { Cluster } from '../../../../model/cluster.js';
import { CONNECT_EXTENSION, pluginBundleName } from '../../model/names.js';
import { findLockFile, type ResolvableProduct } from '../../../../bundle/project-lock.js';
import type { BundleLockFile } from '../../../../bundle/lock.js';
import { jarsIn, UnrecognisedBundleError, type SoftwareProduct } from '../../../../bundle/product.js';

const directoryOf: SoftwareProduct['directoryOf'] = ({ version }) => `connect-${version}`;

/** Kafka Connect with MirrorMaker 2. It is not part of the Kafka bundle, because all its jars must be of one release. */
const connectProduct: ResolvableProduct = {
  name: 'connect',
  title: 'Kafka Connect',
  foldersOf: () => ({ jars: 'libs', templates: {} }),
  directoryOf,
  officialArchiveName: directoryOf,
  officialChecksums: {},
  downloadWorkaround: 'Or run "fams-ops bundle" on a machine with Maven and network access, and copy its cache.',
  isResolvable: () => true,
  resolveLockFile: async (version, options) => (await import('./resolve-release.js')).resolveConnectLockFile(version, options),

  recognise(top, files) {
    const version = top.slice('connect-'.length);
    if (!jarsIn('libs', files).includes(`connect-runtime-${version}.jar`))
      throw new UnrecognisedBundleError(`${top}/libs/connect-runtime-${version}.jar is missing`);
    return { directory: top, version };
  },

  mismatch: (actual, wanted) =>
    actual.version === wanted.version ? null : { wanted: directoryOf(wanted), keys: `connect.version: ${actual.version}` },
};

export function connectSoftware({ connect, file }: Cluster): readonly SoftwareSource[] {
  if (connect === undefined) return [];
  return [
    productSource(connectProduct, { version: connect.version, bundle: 'auto', sha256: null }),
    moduleSource('connect', { name: CONNECT_EXTENSION, version: '1', directory: CONNECT_EXTENSION }),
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
