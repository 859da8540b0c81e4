// Compares the connectors in the inventory with those on the workers.
import { AppError } from '../../../errors/app-error.js';
import { secretReplacementConsequences, withConsequences } from '../../../plan/access-consequences.js';
import { describeEncryptedSecret } from '../../../util/encrypted-secrets.js';
import { formatList } from '../../../util/text.js';
import type { Cluster, HostName } from '../../../model/cluster.js';
import { reportedTargetState, type ConnectorFiles, type DeployedConnector } from '../model/admin.js';
import { actionHead, type Action, type ActionOfKind, type Stage } from '../../../model/plan/action.js';
import { abandonedResourceNotes } from '../model/claims.js';
import { changedKeys, formatConfigDiff, isManagedConnector, renderConnectorConfig } from '../model/connector-config.js';
import type { Connector } from '../model/settings.js';
import { CONNECT, sinkGroupOf } from '../model/names.js';
import { planSecretFiles, secretFilesOf, type FilesByWorker, type SecretFile } from '../model/secret-files.js';
import { featureConnectorOf } from '../model/feature-connectors.js';
import { isSink } from '../model/connector-type.js';
import { secretsPlaceOf } from '../../../model/queries/secrets.js';

export interface ConnectorPlanInputs {
  readonly cluster: Cluster;
  /** Null if no worker responds. */
  readonly deployed: readonly DeployedConnector[] | null;
  /** Has every reachable worker. */
  readonly workers: FilesByWorker;
  /** The reachable hosts that have lost the role. They may have the only copy of a secret. */
  readonly formerWorkers?: FilesByWorker;
  /** The worker that the actions on connectors are attributed to. */
  readonly host: HostName;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The SHA-256 of each file under `secretFiles` that exists, by path. */
  readonly localFiles?: ReadonlyMap<string, string>;
  /** The names given with --remove-connector. */
  readonly toRemove: readonly string[];
  /** Set for a command that is about something else. It uses a local secret only if no worker has one. */
  readonly keepsSecrets?: boolean;
}

export interface ConnectorPlan {
  /** Runs before a worker starts, because tasks move to it at once. */
  readonly secrets: Stage;
  readonly connectors: Stage;
  /** Runs last, when the workers have every secret. */
  readonly cleanup: Stage;
  readonly notes: readonly string[];
  readonly blockers: readonly AppError[];
}

export function planConnectors(inputs: ConnectorPlanInputs): ConnectorPlan {
  const { cluster, deployed, workers, env, localFiles, formerWorkers = new Map<HostName, ConnectorFiles>() } = inputs;
  const declared = (cluster.connect?.connectors ?? []).map((connector) => {
    const current = deployed?.find(({ name }) => name === connector.name);
    const hosts = new Map([...workers, ...formerWorkers]);
    const wanted = planSecretFiles(connector, current?.config ?? {}, hosts, env, localFiles);
    const kept = (inputs.keepsSecrets === true ? planSecretFiles(connector, current?.config ?? {}, hosts, {}) : []).filter(
      ({ file, source }) => source !== null && !wanted.some((one) => one.file === file),
    );
    const secrets = wanted.map((one) => kept.find(({ key }) => key === one.key) ?? one);
    return {
      connector,
      current,
      notes: [
        ...keptFileNotes(connector, wanted),
        ...kept.map(
          ({ key }) => `connector ${connector.name} keeps its deployed ${key}, because only "fams-ops provision" changes a secret`,
        ),
      ],
      secrets: secrets.map((one) => ({ ...one, missingOn: one.missingOn.filter((host) => workers.has(host)) })),
    };
  });
  const removal = planRemovals(inputs);
  const actions = declared.flatMap(({ connector, current, secrets }) => connectorActions(connector, current, secrets, inputs));
  return {
    secrets: {
      id: 'connector-secrets',
      title: 'Write the secrets of the connectors',
      actions: declared.flatMap(({ connector, secrets }) => secrets.flatMap((secret) => secretActions(connector, secret, cluster))),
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
    cleanup: {
      id: 'connector-cleanup',
      title: 'Remove the secrets from former workers',
      actions: [...formerWorkers].flatMap(([host, files]) => cleanupActions(host, files, inputs)),
      width: 'all',
      after: [],
    },
    notes: [...declared.flatMap(({ notes }) => notes), ...removal.notes],
    blockers: declared.flatMap(({ connector, secrets }) =>
      secrets
        .flatMap(({ key, source }) => (source === null ? missingSecretError(connector, key, cluster) : []))
        .concat(encryptedSecretErrors(connector, secrets, inputs)),
    ),
  };
}

const secretActions = (
  { name }: Connector,
  { key, file, source, missingOn, isReplacement }: SecretFile,
  cluster: Cluster,
): readonly Action[] =>
  source === null
    ? []
    : missingOn.map((host) => ({
        ...actionHead(host, CONNECT, 'connector-secret', file),
        summary: `connector ${name}: ${'host' in source ? `copy the secret ${key} from ${source.host}` : `write the secret ${key} from ${'path' in source ? source.path : source.variable}`}`,
        ...(isReplacement === true &&
          'variable' in source &&
          withConsequences(secretReplacementConsequences(`the secret ${key} of connector ${name}`, cluster))),
        file,
        source,
      }));

/** The secrets of a connector that runs outside the inventory are not copied to new workers, so they stay. */
function cleanupActions(host: HostName, files: ConnectorFiles, { cluster, deployed, toRemove }: ConnectorPlanInputs): readonly Action[] {
  const isDeclared = (name: string): boolean => cluster.connect?.connectors.some((one) => one.name === name) === true;
  const isGone = (name: string): boolean => toRemove.includes(name) || deployed?.every((one) => one.name !== name) === true;
  return files.certificates
    .filter((name) => isDeclared(name) || isGone(name))
    .map((name) => ({
      ...actionHead(host, CONNECT, 'connector-files-remove', name),
      summary: `remove the secrets and the certificate of connector ${name}: the host is no longer a worker`,
      name,
      secrets: secretFilesOf(name, new Map([[host, files]])),
    }));
}

function missingSecretError({ name, secretsEnv, secretFiles, position, positions }: Connector, key: string, cluster: Cluster): AppError {
  const [variable, path = ''] = [secretsEnv[key], secretFiles[key]];
  const [problem, remedy] =
    variable === undefined
      ? [`The file ${path} does not exist or is still encrypted`, 'Create the file or correct its path']
      : [`The environment variable ${variable} is not set${secretsPlaceOf(cluster)}`, `Set ${variable}${secretsPlaceOf(cluster)}`];
  return new AppError('USAGE', `${problem}, and no reachable worker has the ${key} of connector ${name}.`, {
    where: { file: cluster.file, ...(positions[key] ?? position) },
    todo: [`${remedy}, then run the same command again. Later runs do not need it.`],
  });
}

const encryptedSecretErrors = (
  { name, position, positions }: Connector,
  secrets: readonly SecretFile[],
  { cluster, env }: ConnectorPlanInputs,
): readonly AppError[] =>
  secrets.flatMap(({ key, source, missingOn }) => {
    if (source === null || !('variable' in source) || missingOn.length === 0) return [];
    const form = describeEncryptedSecret(env[source.variable] ?? '');
    if (form === null) return [];
    return new AppError('INVENTORY_INVALID', `Cannot use ${source.variable} as the ${key} of connector ${name}: it ${form}.`, {
      where: { file: cluster.file, ...(positions[key] ?? position) },
      todo: ['Set the variable to the decrypted secret, or unset it to keep the deployed one.'],
    });
  });

/** Without this note, a misspelled path of a new file would look like a successful change. */
const keptFileNotes = ({ name, secretFiles }: Connector, secrets: readonly SecretFile[]): readonly string[] =>
  secrets.flatMap(({ key, source }) => {
    const path = secretFiles[key];
    return path !== undefined && source !== null && 'host' in source
      ? [`connector ${name} keeps its deployed ${key}, because ${path} does not exist or is still encrypted`]
      : [];
  });

const VERBS = { running: 'resume', paused: 'pause', stopped: 'stop' } as const;

function connectorActions(
  connector: Connector,
  current: DeployedConnector | undefined,
  secrets: readonly SecretFile[],
  { cluster, deployed, workers, host, toRemove }: ConnectorPlanInputs,
): readonly ActionOfKind<'connector'>[] {
  const { name, state } = connector;
  const staying = deployed?.filter((one) => !toRemove.includes(one.name));
  const config = renderConnectorConfig(connector, new Map(secrets.map(({ key, file }) => [key, file])), cluster, staying);
  const unusedSecrets = secretFilesOf(name, workers).filter((file) => !secrets.some((secret) => secret.file === file));
  const action = { ...actionHead(host, CONNECT, 'connector', name), name, config, state, unusedSecrets };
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
  const undeclared = (deployed ?? []).filter((one) => !declared.has(one.name) && featureConnectorOf(one.name) === undefined);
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
      ...actionHead(host, CONNECT, 'connector-remove', name),
      summary: `remove connector ${name} with its ACLs and secrets`,
      name,
    })),
    notes: [
      ...undeclared
        .filter(({ name }) => removed.includes(name))
        .flatMap((one) => [leftBehindNote(one), ...abandonedResourceNotes(one, cluster.connect?.connectors ?? [])]),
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
