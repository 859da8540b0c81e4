// Compares the connectors in the inventory with those on the workers.
import { AppError } from '../errors/app-error.js';
import { formatList } from '../errors/format.js';
import type { Cluster, HostName } from '../model/cluster.js';
import type { Connector, ConnectorTargetState, DeployedConnector } from '../model/connect.js';
import type { Action, ActionOfKind } from '../model/plan/action.js';
import type { Stage } from '../model/plan/stage.js';
import { abandonedResourceNotes, claimsOf, hasClaimOn } from './claims.js';
import { changedKeys, formatConfigDiff, isManagedConnector, renderConnectorConfig } from './connector-config.js';
import { isMirrorConnector } from './mirror/names.js';
import { CONNECT, sinkGroupOf } from './names.js';
import { isSink } from './principals.js';
import { planSecretFiles, secretFilesOf, type FilesByWorker, type SecretFile } from './secret-files.js';

export interface ConnectorPlanInputs {
  readonly cluster: Cluster;
  /** Null if no worker responds. */
  readonly deployed: readonly DeployedConnector[] | null;
  /** Has every reachable worker. */
  readonly workers: FilesByWorker;
  /** The worker that the actions on connectors are attributed to. */
  readonly host: HostName;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The names given with --remove-connector. */
  readonly toRemove: readonly string[];
}

export interface ConnectorPlan {
  /** Runs before a worker starts, because tasks move to it at once. */
  readonly secrets: Stage;
  readonly connectors: Stage;
  readonly notes: readonly string[];
  readonly blockers: readonly AppError[];
}

export function planConnectors(inputs: ConnectorPlanInputs): ConnectorPlan {
  const { cluster, deployed, workers, env } = inputs;
  const declared = (cluster.connect?.connectors ?? []).map((connector) => {
    const current = deployed?.find(({ name }) => name === connector.name);
    return { connector, current, secrets: planSecretFiles(connector, current?.config ?? {}, workers, env) };
  });
  const removal = planRemovals(inputs);
  const actions = declared.flatMap(({ connector, current, secrets }) => connectorActions(connector, current, secrets, inputs));
  return {
    secrets: {
      id: 'connector-secrets',
      title: 'Write the secrets of the connectors',
      actions: declared.flatMap(({ connector, secrets }) => secrets.flatMap((secret) => secretActions(connector, secret))),
      width: 'all',
      after: [],
    },
    connectors: {
      id: 'connectors',
      title: 'Apply the connectors',
      actions: [...removal.actions, ...actions],
      width: 'all',
      before: [{ component: CONNECT, hosts: [...workers.keys()] }],
      after: [],
    },
    notes: removal.notes,
    blockers: declared.flatMap(({ connector, secrets }) =>
      secrets.flatMap(({ key, source }) => (source === null ? missingVariableError(connector, key, cluster) : [])),
    ),
  };
}

const secretActions = ({ name }: Connector, { key, file, source, missingOn }: SecretFile): readonly Action[] =>
  source === null
    ? []
    : missingOn.map((host) => ({
        ...actionHead(host, 'connector-secret', file),
        summary: `connector ${name}: ${'host' in source ? `copy the secret ${key} from ${source.host}` : `write the secret ${key} from ${source.variable}`}`,
        file,
        source,
      }));

const actionHead = <K extends Action['kind']>(host: HostName, kind: K, subject: string) =>
  ({ id: `${host}/${CONNECT}/${kind}/${subject}`, host, component: CONNECT, kind, risks: [] }) as const;

function missingVariableError({ name, secretsEnv, position, positions }: Connector, key: string, { file }: Cluster): AppError {
  const variable = secretsEnv[key] ?? '';
  return new AppError(
    'USAGE',
    `The environment variable ${variable} is not set, and no reachable worker has the ${key} of connector ${name}.`,
    {
      where: { file, ...(positions[key] ?? position) },
      todo: [`Set ${variable}, then run the same command again. Later runs do not need it.`],
    },
  );
}

/** Connect does not report the target state. A failed or unassigned connector may have any; `setState` is idempotent. */
export const reportedTargetState = ({ state }: Pick<DeployedConnector, 'state'>): ConnectorTargetState =>
  state === 'PAUSED' ? 'paused' : state === 'STOPPED' ? 'stopped' : 'running';

const VERBS = { running: 'resume', paused: 'pause', stopped: 'stop' } as const;

function connectorActions(
  connector: Connector,
  current: DeployedConnector | undefined,
  secrets: readonly SecretFile[],
  { cluster, deployed, workers, host }: ConnectorPlanInputs,
): readonly ActionOfKind<'connector'>[] {
  const { name, state } = connector;
  const config = renderConnectorConfig(connector, new Map(secrets.map(({ key, file }) => [key, file])), cluster);
  const unusedSecrets = secretFilesOf(name, workers).filter((file) => !secrets.some((secret) => secret.file === file));
  const action = { ...actionHead(host, 'connector', name), name, config, state, unusedSecrets };
  if (deployed === null) return [{ ...action, summary: `create or update connector ${name}` }];
  if (current === undefined) return [{ ...action, summary: `create connector ${name}${state === 'running' ? '' : ` (${state})`}` }];
  const keys = changedKeys(current.config, config);
  const parts = [
    ...(keys.length === 0 ? [] : [`change ${formatList(keys)}${state === 'stopped' ? '' : ' and restart its tasks'}`]),
    ...(reportedTargetState(current) === state ? [] : [`${VERBS[state]} it`]),
    ...(keys.length === 0 && unusedSecrets.length > 0 ? ['remove unused secrets from the workers'] : []),
    ...(keys.length === 0 && secrets.some(({ source }) => source === null) ? ['restore its secrets'] : []),
  ];
  const diff = keys.length > 0 && { diff: formatConfigDiff(current.config, config) };
  return parts.length === 0 ? [] : [{ ...action, summary: `connector ${name}: ${parts.join('; ')}`, ...diff }];
}

/** Leftover files count as a connector too, so that an interrupted removal can be repeated. */
function planRemovals({
  cluster,
  deployed,
  workers,
  host,
  toRemove,
}: ConnectorPlanInputs): Pick<Stage, 'actions'> & Pick<ConnectorPlan, 'notes'> {
  const declared = new Set(cluster.connect?.connectors.map(({ name }) => name));
  const undeclared = (deployed ?? []).filter((one) => !declared.has(one.name) && !isMirrorConnector(one));
  const foreign = undeclared.filter((one) => !isManagedConnector(one)).map(({ name }) => name);
  const departed = undeclared.filter(isManagedConnector).map(({ name }) => name);
  const withFiles = [...workers.values()].flatMap(({ certificates }) => certificates);
  const removed = [...new Set([...departed, ...withFiles])].filter(
    (name) => toRemove.includes(name) && !declared.has(name) && !foreign.includes(name),
  );
  const reasonToKeep = (name: string): string =>
    declared.has(name)
      ? 'is not removed: delete it from the inventory first'
      : foreign.includes(name)
        ? 'is not removed: fams-ops did not create it'
        : 'does not exist';
  return {
    actions: removed.map((name) => ({
      ...actionHead(host, 'connector-remove', name),
      summary: `remove connector ${name} with its ACLs and secrets`,
      name,
    })),
    notes: [
      ...undeclared.flatMap((one) => {
        const heirs = cluster.connect?.connectors ?? [];
        if (removed.includes(one.name)) return [leftBehindNote(one), ...abandonedResourceNotes(one, heirs)];
        const heir = heirs.find((other) => claimsOf(one).some((claim) => hasClaimOn(other, claim)));
        return heir === undefined ? [] : [`connector ${heir.name} copies nothing while connector ${one.name} holds their replication slot`];
      }),
      ...departed
        .filter((name) => !removed.includes(name))
        .map(
          (name) =>
            `connector ${name} is no longer in the inventory and is left unchanged: run "fams-ops provision --remove-connector ${name}" to remove it`,
        ),
      ...(foreign.length === 0 ? [] : [`Connectors that fams-ops did not create are left unchanged: ${formatList(foreign)}`]),
      ...toRemove.filter((name) => !removed.includes(name)).map((name) => `connector ${name} ${reasonToKeep(name)}`),
    ],
  };
}

function leftBehindNote(connector: DeployedConnector): string {
  const offsets = isSink(connector) ? `its consumer group ${sinkGroupOf(connector)}` : 'its topics and its offsets';
  return `Removing connector ${connector.name} leaves ${offsets}, so a new connector of that name continues where it stopped`;
}
