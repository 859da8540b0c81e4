// The Prometheus JMX exporter. It is a separate bundle, so that enabling metrics does not change the digest of the Kafka bundle.
import { JMX_EXPORTER, jmxExporterJarPath } from '../../model/queries/metrics.js';
import type { SoftwareArchiveIdentity } from '../../model/component.js';
import { assembledBundleIdentity } from '../assembly.js';
import { readBundleLockFile, type BundleLockFile } from '../lock.js';
import type { BundleRequest } from '../obtain.js';
import { UnrecognisedBundleError, type SoftwareProduct } from '../product.js';

export const JMX_EXPORTER_RELEASE: BundleRequest = { version: '1.0.1', bundle: 'auto', sha256: null };

const directoryOf: SoftwareProduct['directoryOf'] = ({ version }) => `${JMX_EXPORTER}-${version}`;

export const jmxExporterProduct: SoftwareProduct = {
  name: JMX_EXPORTER,
  foldersOf: () => ({ jars: 'lib', templates: {} }),
  directoryOf,
  officialArchiveName: ({ version }) => `jmx_prometheus_javaagent-${version}.jar`,
  officialChecksums: {},
  downloadWorkaround: 'Or remove the metrics key from the inventory.',

  recognise(top, files) {
    const version = top.slice(JMX_EXPORTER.length + 1);
    if (top !== directoryOf({ version }))
      throw new UnrecognisedBundleError(`its top-level directory is ${JSON.stringify(top)}, not ${JMX_EXPORTER}-<version>`);
    const jar = jmxExporterJarPath(version);
    if (!files.some(({ path }) => path === jar)) throw new UnrecognisedBundleError(`${top}/${jar} is missing`);
    return { directory: top, version };
  },

  mismatch: (actual, wanted) => (actual.version === wanted.version ? null : { wanted: directoryOf(wanted), keys: 'metrics: false' }),
};

export async function readJmxExporterLockFile(): Promise<BundleLockFile> {
  const lock = await readBundleLockFile(jmxExporterProduct, JMX_EXPORTER_RELEASE);
  if (lock === undefined) throw new Error(`no lock file for ${directoryOf(JMX_EXPORTER_RELEASE)}`);
  return lock;
}

/** Computes the digest from the lock file, so that `plan` and `verify` need no download. */
export const identifyJmxExporterBundle = async (): Promise<SoftwareArchiveIdentity> =>
  assembledBundleIdentity(jmxExporterProduct, await readJmxExporterLockFile());
