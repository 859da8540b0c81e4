// Kafka Connect with MirrorMaker 2. It is not part of the Kafka bundle, because all its jars must be of one release.
import { jarsIn, UnrecognisedBundleError, type SoftwareProduct } from '../../../bundle/product.js';
import type { ResolvableProduct } from '../../../bundle/project-lock.js';

const directoryOf: SoftwareProduct['directoryOf'] = ({ version }) => `connect-${version}`;

export const connectProduct: ResolvableProduct = {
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
