// Output of `client-config`.
import { describe, expect, it } from 'vitest';
import { readProperties } from '../../../src/service-files/formats/properties-parser.js';
import type { ClientConfigOutput } from '../../../src/flows/client-config.js';
import { clientConfigText } from '../../../src/views/client-config.js';

const PEM = '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n';
const KAFKA_4_CONFIG: ClientConfigOutput = {
  brokers: '10.0.0.1:9093',
  zookeeper: null,
  kafkaVersion: '4.4.0',
  topics: [{ name: 'orders', partitions: 3, replicationFactor: 3 }],
  authorities: PEM,
  login: null,
};

describe('the client config for Kafka 4', () => {
  it('is a properties file that includes the CA certificate', () => {
    const properties = readProperties(clientConfigText(KAFKA_4_CONFIG));
    expect([properties.get('bootstrap.servers'), properties.get('security.protocol')]).toEqual(['10.0.0.1:9093', 'SASL_SSL']);
    expect(properties.get('ssl.truststore.certificates')).toBe(PEM.trimEnd());
  });

  it('has no security settings for a plaintext listener', () => {
    expect([...readProperties(clientConfigText({ ...KAFKA_4_CONFIG, authorities: null }))]).toEqual([
      ['bootstrap.servers', '10.0.0.1:9093'],
      ['isolation.level', 'read_committed'],
    ]);
  });

  it('names the generated file, and warns that the previous password no longer works', () => {
    const login = {
      name: 'shop',
      format: 'kcat',
      files: ['/x/shop.kcat.ca.pem', '/x/shop.kcat'],
      replaced: true,
      kind: 'generated-password',
      todo: null,
    } as const;
    const text = clientConfigText({ ...KAFKA_4_CONFIG, authorities: null, login });
    expect(text).toMatch(/^Wrote the client config for shop to \/x\/shop\.kcat\./);
    expect(text).toContain('The previous password of shop no longer works');
  });
});
