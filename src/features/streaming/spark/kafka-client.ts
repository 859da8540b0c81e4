// The files and certificates that a job uses to authenticate to the brokers. There are none if the brokers do not authenticate clients.
import type { Layout, PlannedFile } from '../../../model/component.js';
import type { JobKafkaClientFiles } from '../../../model/spark-generation.js';

/** The CA certificates, which can change without a restart. */
export const clientCaFiles = (client: JobKafkaClientFiles | null): readonly PlannedFile[] => (client === null ? [] : [client.truststore]);

/** The job's Kafka client config file. Changing it requires a restart of the job. */
export const jobClientConfigFiles = (client: JobKafkaClientFiles | null): readonly PlannedFile[] =>
  client === null ? [] : [client.settings];

export const clientCertificates = (client: JobKafkaClientFiles | null): Pick<Layout, 'certificates'> =>
  client === null ? {} : { certificates: [client.certificate] };

export const clientConfigFlags = (client: JobKafkaClientFiles | null): readonly string[] =>
  client === null ? [] : [`-Dfams.client=${client.settings.path}`];
