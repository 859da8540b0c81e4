// Applies the defaults of `applications` and `spark.storage`.
import type { FeatureBuildContext } from '../../../inventory/feature-context.js';
import { formatConfigValue, formatConfigValues } from '../../../inventory/text/config-values.js';
import type { Cluster } from '../../../model/cluster.js';
import { isObject } from '../../../util/json.js';
import { withApplicationRoles } from '../model/placement.js';
import { usesJvm, type Application, type SparkStorage } from '../model/settings.js';
import { APPLICATION_DEFAULTS, storageSchema, type ApplicationEntry } from './schema.js';
import { parseDurationMs } from '../../../util/units.js';

interface ApplicationKeys {
  readonly applications?: readonly ApplicationEntry[] | undefined;
  readonly spark?: unknown;
}

export function sparkStorageOf({ spark }: ApplicationKeys): SparkStorage | undefined {
  const storage = isObject(spark) ? storageSchema.safeParse(spark['storage']).data : undefined;
  if (storage === undefined) return undefined;
  if (typeof storage === 'string') {
    const directory = storage.replace(/(?<=.)\/+$/, '');
    return { kind: 'directory', url: `file:${directory}`, directory };
  }
  const { url, endpoint = null, pathStyle, region = APPLICATION_DEFAULTS.region, accessKeyEnv, secretKeyEnv } = storage;
  return {
    kind: 's3',
    url: url.replace(/\/$/, ''),
    endpoint,
    ...(pathStyle !== undefined && { pathStyle }),
    region,
    accessKeyEnv,
    secretKeyEnv,
  };
}

export function applicationSettingsOf(
  inventory: ApplicationKeys,
  context: FeatureBuildContext,
): Partial<Pick<Cluster, 'applications' | 'sparkStorage' | 'hosts'>> {
  const sparkStorage = sparkStorageOf(inventory);
  const applications = (inventory.applications ?? []).map((entry, i) => buildApplication(entry, i, context));
  const hosts = withApplicationRoles(context.hosts, applications);
  return { ...(sparkStorage !== undefined && { sparkStorage }), ...(applications.length > 0 && { applications, hosts }) };
}

function kindOf({ type = 'spark', file, module }: ApplicationEntry): Application['program']['kind'] {
  if (type !== 'spark') return type;
  return file.endsWith('.py') || module !== undefined ? 'pyspark' : 'spark-jar';
}

function buildApplication(entry: ApplicationEntry, i: number, { hosts, source, resolvePath }: FeatureBuildContext): Application {
  const { name, file, files = [], jars = [], requirements, packages = [], jvmOptions = [], secretsEnv = {}, user = null } = entry;
  const { cores, memory, executorMemory, python } = APPLICATION_DEFAULTS;
  const asWritten = (key: 'config' | 'env'): Readonly<Record<string, string>> =>
    formatConfigValues(entry[key], ['applications', i, key], source);
  const wordsOf = (key: 'args' | 'command' | 'before'): readonly string[] =>
    (entry[key] ?? []).map((value, j) => formatConfigValue(value, ['applications', i, key, j], source));
  const nameOf = (written: string): string => hosts.find((host) => [host.name, host.address].includes(written))?.name ?? written;
  const placed = (entry.hosts ?? [entry.host ?? hosts[0]?.name ?? '']).map(nameOf);
  return {
    name,
    program: {
      kind: kindOf(entry),
      main: { path: resolvePath(file) },
      module: entry.module ?? null,
      command: wordsOf('command'),
      mainClass: entry.class ?? null,
      files: files.map((path) => ({ path: resolvePath(path) })),
      requirements: requirements === undefined ? null : { path: resolvePath(requirements) },
      packages,
      jars: jars.map((path) => ({ path: resolvePath(path) })),
      python: entry.python ?? python,
    },
    args: wordsOf('args'),
    // A service that handles SIGTERM exits with 0, and would then stay down as finished.
    restart: entry.restart ?? ((entry.ready ?? entry.hosts) !== undefined && entry.every === undefined ? 'always' : 'on-failure'),
    ...(entry.restart === 'on-failure' && { isMeantToEnd: true }),
    everyMs: entry.every === undefined ? null : parseDurationMs(entry.every),
    ...(entry.state === 'cache' && { state: entry.state }),
    user,
    host: placed[0] ?? '',
    ...(placed.length > 1 && { hosts: placed }),
    ...(entry.ready !== undefined && { ready: entry.ready }),
    ...(entry.before !== undefined && { before: wordsOf('before') }),
    ...(entry.memory !== undefined && !usesJvm({ kind: kindOf(entry) }) && { memoryLimit: entry.memory }),
    cores: entry.cores ?? cores,
    memory: entry.memory ?? memory,
    executorMemory: entry.executorMemory ?? executorMemory,
    jvmOptions,
    config: asWritten('config'),
    env: asWritten('env'),
    secretsEnv,
  };
}
