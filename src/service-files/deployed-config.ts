// Reads a component's deployed config from a host's files. The inventory may differ, but these files say where the data is.
import { RUNNING_CONFIG_COPY_FILE } from './jvm-service.js';
import type { ComponentSpec, Layout, DeployedConfig } from '../model/component.js';
import type { HostFacts } from '../model/facts.js';

export interface DeployedConfigs {
  readonly onDisk: DeployedConfig | null;
  readonly running: DeployedConfig | null;
}

/** Paths of the config copies that each start saves in the data directories. */
export const configCopyPaths = ({ dataDirs }: Pick<Layout, 'dataDirs'>): readonly string[] =>
  dataDirs.map(({ path }) => `${path}/${RUNNING_CONFIG_COPY_FILE}`);

type ConfigLayout = Pick<Layout, 'config' | 'dataDirs'>;

const NOT_DEPLOYED: DeployedConfigs = { onDisk: null, running: null };

const cache = new WeakMap<HostFacts, Map<string, DeployedConfigs>>();

/**
 * Reads the config on disk and the copy saved when the process started. If the config file is gone (only the data was kept, or the home
 * changed), uses the copy in a data directory. A process without a saved copy is assumed to use the file on disk.
 */
export function deployedConfigsOf(facts: HostFacts | undefined, spec: ComponentSpec, layout: ConfigLayout): DeployedConfigs {
  if (facts === undefined || layout.config === null) return NOT_DEPLOYED;
  // A run calls this several times with the same facts, so cache the parsed configs.
  const hostCache = cache.get(facts) ?? new Map<string, DeployedConfigs>();
  cache.set(facts, hostCache);
  const key = [spec.name, layout.config.path, ...configCopyPaths(layout)].join(' ');
  const configs = hostCache.get(key) ?? readDeployedConfigs(facts, spec, layout);
  hostCache.set(key, configs);
  return configs;
}

function readDeployedConfigs(facts: HostFacts, spec: ComponentSpec, layout: ConfigLayout): DeployedConfigs {
  const { deployedConfig } = spec;
  const { config } = layout;
  if (config === null || deployedConfig === null) return NOT_DEPLOYED;
  const read = (path: string): DeployedConfig | null => {
    const file = facts.files[path];
    return file?.kind === 'file' && file.text !== null ? deployedConfig.read(file.text) : null;
  };
  const copies = configCopyPaths(layout).map(read);
  const onDisk = read(config.path) ?? copies.find((copy) => copy !== null) ?? null;
  const isRunning = facts.services[spec.name]?.state === 'running';
  return { onDisk, running: isRunning ? (read(config.started) ?? onDisk) : null };
}

export const deployedDataDirs = ({ onDisk, running }: DeployedConfigs): readonly string[] => [
  ...new Set([...(onDisk?.dataDirs ?? []), ...(running?.dataDirs ?? [])]),
];
