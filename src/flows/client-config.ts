// client-config: prints the connection settings for applications. For a cluster without authentication it reads only the inventory.
import { resolve } from 'node:path';
import { bootstrapInfoOf, clientCaCertificates, deployedPki, missingCaWarnings, type BootstrapInfo } from '../kafka/index.js';
import { AppError } from '../errors/app-error.js';
import { loadInventory } from '../inventory/load.js';
import type { Cluster } from '../model/cluster.js';
import { legacyLibrdkafkaPropertiesOf, plaintextPropertiesOf } from '../model/queries/plaintext-client.js';
import {
  defaultClientConfigName,
  isGeneratedClientConfig,
  isJsonFormat,
  librdkafkaText,
  sparkOptionsText,
  type ClientFormat,
  type JsonFormat,
} from './client-config/formats.js';
import { stagePrivateFiles } from './client-config/private-files.js';
import { issueCredentials, type IssuedCredentials } from './client-config/credentials.js';
import { connectToCluster, requireReachableHosts, SKIP_UNREACHABLE } from '../run/connections.js';
import { withProgressMessage } from '../run/phase.js';
import { observeCluster } from '../run/observe.js';
import { successOutcome, type FlowOptions, type Outcome } from '../run/options.js';
import { isObject, tryParseJson } from '../util/json.js';

export interface ClientConfigResult extends BootstrapInfo {
  readonly topics: readonly { readonly name: string; readonly partitions: number; readonly replicationFactor: number }[];
}

export interface ClientConfigOutput extends ClientConfigResult {
  /** CA certificates (PEM) that clients need to verify the brokers; null without TLS. */
  readonly authorities: string | null;
  /** The user whose credentials were issued and the files that hold them; null without --user. */
  readonly login: IssuedCredentials | null;
  /** The absolute path of the file that was written without --user. */
  readonly file?: string;
  readonly format?: JsonFormat;
}

export interface ClientConfigOptions extends FlowOptions {
  /** The user to issue credentials for; null prints only the settings common to all applications. */
  readonly user: string | null;
  readonly format: ClientFormat;
  readonly output: string | null;
  readonly newPassword: boolean;
  readonly keepPassword?: boolean;
}

export async function clientConfig({ user, ...options }: ClientConfigOptions): Promise<Outcome<ClientConfigOutput>> {
  const { cluster } = await loadInventory(options.inventory);
  if (user === null && isJsonFormat(options.format)) {
    const file = await writeAnonymousConfig(cluster, options.format, options.output);
    return successOutcome(cluster.name, { ...clientConfigOf(cluster), authorities: null, login: null, file, format: options.format });
  }
  const login = user === null ? null : await issueCredentials({ ...options, user });
  const authorities = cluster.access === 'open' || login !== null ? null : await readCaCertificates(cluster, options);
  return successOutcome(cluster.name, { ...clientConfigOf(cluster), authorities, login });
}

/** @returns the path @throws AppError USAGE if the cluster requires a user, OUTPUT_FAILED */
async function writeAnonymousConfig(cluster: Cluster, format: JsonFormat, output: string | null): Promise<string> {
  if (cluster.access !== 'open')
    throw new AppError('USAGE', `This cluster authenticates its clients, so --format ${format} requires --user.`, {
      todo: ['Add --user NAME, with one of the "users" in the inventory.'],
    });
  const owner = { cluster: cluster.name, user: 'ANONYMOUS' };
  const path = resolve(output ?? defaultClientConfigName(format, cluster.name));
  const bootstrap = bootstrapInfoOf(cluster);
  const legacy = legacyLibrdkafkaPropertiesOf(cluster.software.kafka.version);
  const text =
    format === 'spark'
      ? sparkOptionsText(owner, Object.entries(plaintextPropertiesOf(bootstrap)))
      : librdkafkaText({ 'bootstrap.servers': bootstrap.brokers, ...(bootstrap.zookeeper !== null && legacy) });
  // This librdkafka config has no place for a header, so it is known by its keys.
  const hasOnlyOurKeys = (value: unknown): boolean =>
    isObject(value) && 'bootstrap.servers' in value && Object.keys(value).every((key) => key === 'bootstrap.servers' || key in legacy);
  const canReplace = (existing: string): boolean => isGeneratedClientConfig(existing, owner) || hasOnlyOurKeys(tryParseJson(existing));
  const staged = await stagePrivateFiles([{ path, text }], canReplace);
  await staged.commit().finally(staged.discard);
  return path;
}

/** @throws AppError if no host is reachable; NOT_READY if the cluster has not been provisioned */
async function readCaCertificates(cluster: Cluster, options: FlowOptions): Promise<string> {
  const connections = await connectToCluster(cluster, options);
  try {
    requireReachableHosts(connections, [], SKIP_UNREACHABLE);
    const { resolved, facts } = await withProgressMessage(options.sink, 'Inspecting hosts', () =>
      observeCluster(cluster, connections, null, options),
    );
    for (const text of missingCaWarnings(resolved.trust)) options.sink({ kind: 'note', text });
    if (resolved.trust !== null && deployedPki(resolved, facts).authority !== null)
      return clientCaCertificates(resolved.trust.authorities, resolved.trust);
    throw new AppError('NOT_READY', 'The brokers have no TLS certificates yet.', { todo: ['Run "fams-ops provision", then try again.'] });
  } finally {
    connections.close();
  }
}

export const clientConfigOf = (cluster: Cluster): ClientConfigResult => ({
  ...bootstrapInfoOf(cluster),
  topics: cluster.topics
    .filter((topic) => !topic.internal && topic.derived !== true)
    .map(({ name, partitions, replicationFactor }) => ({ name, partitions, replicationFactor })),
});
