// mTLS client config for components that are clients of the brokers. Like nodes they use a certificate, but with limited ACLs.
import type { Instance, ResolvedInstances } from '../../../model/component.js';
import type { CertificateName } from '../../../model/pki.js';
import type { JobKafkaClientFiles } from '../../../model/spark-generation.js';
import { renderProperties } from '../../../service-files/formats/properties.js';
import { readTemplate } from '../../../service-files/formats/templates.js';
import { hostDirsOf } from '../../../service-files/paths.js';
import { plannedCertValidity } from '../node-layout.js';

export function mtlsClientConfig(name: CertificateName, { host }: Instance, { cluster, trust }: ResolvedInstances): JobKafkaClientFiles {
  const { conf } = hostDirsOf(cluster, host);
  const validity = plannedCertValidity(trust, host, name);
  const [keystore, truststore] = [`${conf}/${name}.pem`, `${conf}/programs.crt`];
  return {
    settings: {
      path: `${conf}/${name}-client.properties`,
      text: renderProperties({
        template: readTemplate('kafka/4/program.properties'),
        values: { name, ...validity, authority: trust?.authority.name ?? '', keystore, truststore },
      }),
      mode: 0o644,
    },
    truststore: { path: truststore, text: trust?.authorities ?? '', mode: 0o644 },
    certificate: { path: keystore, publicPath: `${conf}/${name}.crt`, name, address: null, ...validity },
  };
}
