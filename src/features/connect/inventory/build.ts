// Applies the defaults of `connect.plugins` and `connect.connectors`.
import { basename } from 'node:path';
import type { TextPosition, Cluster } from '../../../model/cluster.js';
import type { ConnectSection } from './schema.js';
import { pathKeys, type MergeKeys } from '../../../inventory/include/keys.js';
import type { KeyPath } from '../../../inventory/text/path.js';
import { DEFAULT_CONNECT_VERSION, CONNECT } from '../model/names.js';
import { packagingOf } from '../model/plugins/registry.js';
import { withoutOwnConnections } from '../model/plugin-clients.js';
import type { Connector, ConnectSettings, PluginSource } from '../model/settings.js';
import type { FeatureBuildContext } from '../../../inventory/feature-context.js';
import { formatConfigValues } from '../../../inventory/text/config-values.js';

type SourceEntry = string | { readonly source: string; readonly sha256?: string | undefined };

const MAVEN_COORDINATES = /^\w[\w.-]*(:\w[\w.-]*){2,4}$/;

const sourceKindOf = (source: string): PluginSource['kind'] =>
  /^https?:/i.test(source) ? 'url' : MAVEN_COORDINATES.test(source) ? 'maven' : 'path';

export const CONNECT_MERGE_KEYS: MergeKeys = {
  namedLists: {
    'connect.connectors': {},
    'connect.plugins': { shorthand: 'source', defaultName: (location) => pluginNameOf({ kind: sourceKindOf(location), location }) },
  },
  localPaths: {
    ...pathKeys(['connect.connectors.*.secretFiles.*']),
    ...pathKeys(
      ['connect.plugins.*', 'connect.plugins.*.extra.*'].flatMap((key) => [key, `${key}.source`]),
      (source) => sourceKindOf(source) === 'path',
    ),
  },
};

export const connectSettingsOf = (
  inventory: { readonly connect?: ConnectSection },
  context: FeatureBuildContext,
): Pick<Cluster, 'connect'> =>
  context.hosts.some(({ roles }) => roles.includes(CONNECT)) ? { connect: buildConnect(inventory.connect ?? {}, context) } : {};

function buildConnect(section: ConnectSection, { source: yaml, hosts, resolvePath }: FeatureBuildContext): ConnectSettings {
  const positionOf = (...path: KeyPath): TextPosition => yaml.position(['connect', ...path]);
  const sourceOf = (entry: SourceEntry): PluginSource => {
    const { source, sha256 } = typeof entry === 'string' ? { source: entry, sha256: undefined } : entry;
    const kind = sourceKindOf(source);
    const [group = '', artifact = ''] = source.split(':');
    const packaging = kind === 'maven' ? packagingOf(group, artifact) : undefined;
    const location = kind === 'path' ? resolvePath(source) : source;
    return { kind, location, sha256: sha256?.toLowerCase() ?? null, ...(packaging && { packaging }) };
  };
  return {
    version: section.version ?? DEFAULT_CONNECT_VERSION,
    plugins: (section.plugins ?? []).map((entry, i) => {
      const { name, extra = [] } = typeof entry === 'string' ? {} : entry;
      return { name: name ?? pluginNameOf(sourceOf(entry)), sources: [entry, ...extra].map(sourceOf), position: positionOf('plugins', i) };
    }),
    connectors: (section.connectors ?? []).map((entry, i) => {
      const { name, user = null, state = 'running', secretsEnv = {}, secretFiles = {}, kafkaClients = [], config } = entry;
      const keysOf = (field: string, of: object) => Object.keys(of).map((key) => [key, positionOf('connectors', i, field, key)] as const);
      const connector: Connector = {
        name,
        user,
        state,
        secretsEnv,
        secretFiles: Object.fromEntries(Object.entries(secretFiles).map(([key, path]) => [key, resolvePath(path)])),
        kafkaClients,
        replacedKeys: [],
        config: formatConfigValues(config, ['connect', 'connectors', i, 'config'], yaml),
        position: positionOf('connectors', i),
        positions: Object.fromEntries([
          ...keysOf('config', config),
          ...keysOf('secretsEnv', secretsEnv),
          ...keysOf('secretFiles', secretFiles),
        ]),
      };
      return withoutOwnConnections(connector, hosts);
    }),
  };
}

/** Without the version, so that a new version replaces the old one. */
function pluginNameOf({ kind, location }: Pick<PluginSource, 'kind' | 'location'>): string {
  const file = kind === 'maven' ? (location.split(':')[1] ?? '') : basename(kind === 'url' ? location.replace(/[?#].*/, '') : location);
  const name = file.replace(/[-_]v?\d+\.\d.*$|\.(jar|zip|tgz|tar|tar\.gz)$/i, '').toLowerCase();
  return (
    name
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-|-$/g, '')
      .slice(0, 64) || 'plugin'
  );
}
