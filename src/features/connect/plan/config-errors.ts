// Errors in a connector's config, each at its line in the inventory.
import { AppError, type InventoryProblem } from '../../../errors/app-error.js';
import { formatList } from '../../../util/text.js';
import { nearestName } from '../../../errors/nearest.js';
import type { Cluster } from '../../../model/cluster.js';
import type { ConfigValidation, DeployedConnector } from '../model/admin.js';
import { hideSecretsOf } from '../model/plain-secrets.js';
import { BUILT_IN_CONNECTORS, isNameOf } from '../model/plugins/registry.js';
import type { Connector, ConnectorConfig } from '../model/settings.js';
import { FEATURE_CONNECTORS } from '../model/feature-connectors.js';

/** The keys whose values are plugin classes. */
const CLASS_KEY = /^(connector\.class|(key|value|header)\.converter|(transforms|predicates)\.[^.]+\.type)$/;

/** Every worker has these, without a plugin. */
const BUILT_IN_PACKAGE = /^(org\.apache\.kafka|fams\.connect)\./;

/** The keys that name a class of which it is certain that neither Connect nor a plugin has it. */
const keysWithUnknownClass = (config: ConnectorConfig, classes: readonly string[]): readonly string[] =>
  Object.entries(config).flatMap(([key, value]) => {
    const mayBeBuiltIn = key !== 'connector.class' && (!value.includes('.') || BUILT_IN_PACKAGE.test(value));
    const isKnown = [...BUILT_IN_CONNECTORS, ...FEATURE_CONNECTORS.flatMap(({ className }) => className ?? []), ...classes].some((name) =>
      isNameOf(value, name),
    );
    return CLASS_KEY.test(key) && !mayBeBuiltIn && !isKnown ? [key] : [];
  });

const connectorClassesIn = (classes: readonly string[]): readonly string[] => classes.filter((name) => name.endsWith('Connector'));

/** @param classes those of all plugins in the inventory */
export function unknownClassErrors(
  cluster: Cluster,
  deployed: readonly DeployedConnector[],
  classes: readonly string[],
): readonly AppError[] {
  const declared = cluster.connect?.connectors ?? [];
  const unknown = declared.flatMap((connector) =>
    keysWithUnknownClass(connector.config, classes).map((key) => {
      const name = connector.config[key] ?? '';
      const isInUse = deployed.some((other) => other.name === connector.name && other.config[key] === name && other.type !== 'unknown');
      const guess = nearestName(name, classes);
      const available =
        key !== 'connector.class' || connectorClassesIn(classes).length === 0
          ? ''
          : ` The plugins have ${formatList(connectorClassesIn(classes))}.`;
      return new AppError('INVENTORY_INVALID', `Connector ${connector.name} needs ${name}, which no plugin in the inventory has.`, {
        where: { file: cluster.file, ...(connector.positions[key] ?? connector.position) },
        todo: [
          isInUse
            ? `Keep its plugin under connect.plugins. Remove a connector first, and its plugin in a later run.`
            : guess === undefined
              ? `Add its plugin to connect.plugins.${available}`
              : `Did you mean "${guess}"?`,
        ],
      });
    }),
  );
  // A connector of unknown type has lost its plugin already.
  const others = deployed.filter(({ name, type }) => type !== 'unknown' && !declared.some((connector) => connector.name === name));
  const inUse = others.flatMap(({ name, config }) =>
    keysWithUnknownClass(config, classes).map(
      (key) =>
        new AppError('DATA_REFUSED', `Refusing to remove the plugin with ${config[key] ?? ''}, which connector ${name} uses.`, {
          where: { file: cluster.file },
          todo: ['Keep the plugin under connect.plugins until that connector has been removed.'],
        }),
    ),
  );
  return [...unknown, ...inUse];
}

/** Null if the worker has accepted the config. */
export function validationError(
  { name, config, position, positions }: Connector,
  { errors }: ConfigValidation,
  file: string,
): AppError | null {
  const problems = errors.map(({ key, message }): InventoryProblem => {
    const path = `connector ${name}${key === null ? '' : `: ${key}`}`;
    return {
      file,
      ...((key === null ? undefined : positions[key]) ?? position),
      path,
      message: hideSecretsOf(config, message),
      severity: 'error',
    };
  });
  const [first] = problems;
  if (first === undefined) return null;
  return new AppError('INVENTORY_INVALID', `The worker rejects the config of connector ${name}, so it was not applied.`, {
    where: { file: first.file, line: first.line, column: first.column },
    todo: ['Correct the config or the secret, or the system that the connector connects to. Then run the same command again.'],
    problems,
  });
}

/** Plugins accept any key, so a misspelled one is silently ignored. */
export const misspelledKeyNotes = ({ name, config }: Connector, { knownKeys }: ConfigValidation): readonly string[] =>
  Object.keys(config).flatMap((key) => {
    const sameDepth = knownKeys.filter((known) => known.split('.').length === key.split('.').length && !Object.hasOwn(config, known));
    const guess = knownKeys.includes(key) ? undefined : nearestName(key, sameDepth);
    return guess === undefined ? [] : [`connector ${name}: its plugin does not declare ${key}. Did you mean ${guess}?`];
  });
