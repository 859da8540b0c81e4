// Kafka bundles (including ZooKeeper for 0.8), in the Apache layout: libs/ with one jar per library, bin/ and config/.
import { OFFICIAL_CHECKSUMS } from '../../model/official-archives.js';
import { jarsIn, requireExecutableScript, UnrecognisedBundleError, type SoftwareProduct } from '../product.js';

const TOP_DIRECTORY = /^kafka_(?<scala>\d+\.\d+)-(?<version>\d+(?:\.\d+)+)$/;

const directoryOf: SoftwareProduct['directoryOf'] = ({ scala = '', version }) => `kafka_${scala}-${version}`;

export const kafkaProduct: SoftwareProduct = {
  name: 'kafka',
  foldersOf: () => ({ jars: 'libs', templates: { bin: 0o755, config: 0o644 } }),
  directoryOf,
  officialArchiveName: (wanted) => `${directoryOf(wanted)}.tgz`,
  officialChecksums: OFFICIAL_CHECKSUMS.kafka,
  isResolvable: ({ version }) => version.startsWith('4.'),

  recognise(top, files) {
    const { scala, version } = TOP_DIRECTORY.exec(top)?.groups ?? {};
    if (scala === undefined || version === undefined)
      throw new UnrecognisedBundleError(`its top-level directory is ${JSON.stringify(top)}, not kafka_<scala>-<version>`);
    requireExecutableScript('bin/kafka-run-class.sh', top, files);
    const jars = jarsIn('libs', files);
    if (jars.length === 0) throw new UnrecognisedBundleError(`${top}/libs is missing or contains no jars`);
    if (!jars.includes(`${top}.jar`)) {
      const other = jars.find((jar) => /^kafka_[\d.]+-[\d.]+\.jar$/.test(jar));
      throw new UnrecognisedBundleError(`${top}/libs/${top}.jar is missing${other === undefined ? '' : ` (found ${other} instead)`}`);
    }
    return { directory: top, scala, version };
  },

  mismatch(actual, wanted) {
    const directory = directoryOf(wanted);
    if (actual.directory === directory) return null;
    return { wanted: directory, keys: `kafka.version: ${actual.version} and kafka.scala: "${actual.scala ?? ''}"` };
  },
};
