// Kafka Connect with MirrorMaker 2. It is not part of the Kafka bundle, because all its jars must be of one release.
import { jarsIn, UnrecognisedBundleError, type SoftwareProduct } from '../product.js';

const directoryOf: SoftwareProduct['directoryOf'] = ({ version }) => `connect-${version}`;

export const connectProduct: SoftwareProduct = {
  name: 'connect',
  foldersOf: () => ({ jars: 'libs', templates: {} }),
  directoryOf,
  officialArchiveName: directoryOf,
  officialChecksums: {},
  downloadWorkaround: 'Or run "fams-ops bundle" on a machine with Maven and network access, and copy its cache.',
  isResolvable: () => true,

  recognise(top, files) {
    const version = top.slice('connect-'.length);
    if (!jarsIn('libs', files).includes(`connect-runtime-${version}.jar`))
      throw new UnrecognisedBundleError(`${top}/libs/connect-runtime-${version}.jar is missing`);
    return { directory: top, version };
  },

  mismatch: (actual, wanted) =>
    actual.version === wanted.version ? null : { wanted: directoryOf(wanted), keys: `connect.version: ${actual.version}` },
};
