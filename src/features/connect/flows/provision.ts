// Adds the connectors and their secrets to the plan of provision.
import { placedInstancesOf } from '../../../model/queries/instances.js';
import { activeTopics } from '../../../model/queries/topics.js';
import { AppError } from '../../../errors/app-error.js';
import type { Host, Cluster } from '../../../model/cluster.js';
import type { ConnectAdmin, DeployedConnector } from '../model/admin.js';
import type { Action } from '../../../model/plan/action.js';
import { runsPlannedFiles } from '../../../service-files/fingerprint.js';
import type { ClusterObservation } from '../../../run/observe.js';
import type { Run } from '../../../run/run.js';
import { readSecretFileChecksums } from './secret-files.js';
import { CONNECT } from '../model/names.js';
import { misspelledKeyNotes, unknownClassErrors, validationError } from '../plan/config-errors.js';
import { planConnectors } from '../plan/connectors.js';
import { pluginVersionNotes } from '../plan/workers.js';
import { reviewConnectors } from '../plan/rules/review.js';
import { createConnectAdmin, READ_MS } from '../live/admin.js';
import type { ProvisionRequest, ProvisionParticipant, ProvisionDecision } from '../../../run/participants.js';
import { connectorExecutors } from './executors.js';
import { placeStages } from '../../../plan/provision-order.js';
import { protectWorkers } from './workers.js';
import { lostStateOf } from '../plan/rules/topics.js';
import type { RuleInputs } from '../plan/rules/rule.js';
import { reviewChanges } from '../plan/changes.js';
import { readStateTopicOffsets } from '../live/sources.js';
import { secretsOf } from '../../../model/queries/secrets.js';

interface ConnectorRequest extends Pick<RuleInputs, 'isCreatedByFeature'> {
  /** Whether to let a worker validate the changed configs now. They are validated again when they are applied. */
  readonly validates: boolean;
  /** The names given with --remove-connector. */
  readonly toRemove: readonly string[];
  readonly allowsDataLoss: boolean;
}

const LAST_WORKER_NOTE =
  'Without a Connect worker, all connectors stop. Their configs, offsets and secrets stay, and a replication slot keeps the log of its ' +
  'database until the disk is full. To remove a connector, keep a worker and run "fams-ops provision --remove-connector NAME" first';

declare module '../../../run/participants.js' {
  interface ProvisionRequest {
    /** Connectors to delete after they were removed from the inventory. */
    readonly removeConnectors?: readonly string[];
  }
}

/** @throws AppError USAGE */
export function requireConnectFlags({ connect }: Cluster, { removeConnectors = [] }: ProvisionRequest): void {
  if (removeConnectors.length > 0 && connect === undefined)
    throw new AppError('USAGE', '--remove-connector needs a Connect worker, but no host has the connect role.', {
      todo: ['Remove the connectors first, and the role in a later run.'],
    });
}

export const connectParticipant = (
  { removeConnectors = [], allow = [] }: ProvisionRequest,
  isCreatedByFeature: RuleInputs['isCreatedByFeature'],
): ProvisionParticipant => ({
  executors: connectorExecutors(createConnectAdmin),
  plan: async (decision, observed, run, probing) =>
    protectWorkers(
      await addConnectors(decision, observed, run, {
        validates: probing,
        toRemove: removeConnectors,
        allowsDataLoss: allow.includes('data-loss'),
        isCreatedByFeature,
      }),
      observed,
    ),
});

async function addConnectors(
  decision: ProvisionDecision,
  observed: ClusterObservation,
  run: Run,
  { validates, toRemove, allowsDataLoss, isCreatedByFeature }: ConnectorRequest,
): Promise<ProvisionDecision> {
  const { resolved, facts } = observed;
  const { cluster, connections, options, bundles } = run;
  if (cluster.connect === undefined) {
    const hasWorker = [...facts.values()].some(({ services }) => services[CONNECT]?.state === 'running');
    return hasWorker ? { ...decision, notes: [...decision.notes, LAST_WORKER_NOTE] } : decision;
  }
  const reachable = placedInstancesOf(resolved, CONNECT).flatMap((worker) => {
    const host = facts.get(worker.instance.host.name);
    if (host === undefined) return [];
    return [{ name: host.host, isRunning: host.services[CONNECT]?.state === 'running', isCurrent: runsPlannedFiles(worker, host) }];
  });
  // A connector needs its files on every worker, so --limit skips it unless it includes them all.
  const host = (reachable.find(({ name }) => options.limit.length > 0 && !options.limit.includes(name)) ?? reachable[0])?.name;
  if (host === undefined)
    return { ...decision, notes: [...decision.notes, 'No Connect worker is reachable, so the connectors are not compared.'] };
  const admin = createConnectAdmin(resolved, { ...connections.live, signal: options.signal });
  const [deployed, files] = await Promise.all([
    reachable.some(({ isRunning }) => isRunning) ? admin.connectors().catch(() => null) : null,
    readConnectorFiles(cluster, facts, admin),
  ]);
  const env = secretsOf(cluster, options.env);
  const plan = planConnectors({ cluster, deployed, ...files, host, env, toRemove, keepsSecrets: run.command === 'replace' });
  const installed = [...files.workers.values(), ...files.formerWorkers.values()].flatMap(({ certificates }) => certificates);
  const topicState = await readTopicState(observed, run, deployed, admin);
  const review = reviewConnectors({ cluster, deployed, toRemove, installed, isCreatedByFeature, ...topicState });
  const changes = reviewChanges(cluster, deployed ?? []);
  const classes = Object.values(bundles).flatMap((bundle) => bundle.classes ?? []);
  const versionNotes = pluginVersionNotes(cluster, deployed ?? [], Object.values(bundles));
  const unknown = unknownClassErrors(cluster, deployed ?? [], classes);
  // A worker with other plugins, or without a new secret, could reject a valid config.
  const canValidate =
    reachable.every(({ isRunning, isCurrent }) => isCurrent || !isRunning) &&
    plan.secrets.actions.length + plan.blockers.length + unknown.length + review.refusals.length === 0;
  const validated = validates && canValidate && deployed !== null ? await validate(plan.connectors.actions, deployed, admin, cluster) : [];
  return {
    ...decision,
    stages: [
      ...decision.stages,
      ...placeStages('secrets', [plan.secrets]),
      ...placeStages('connectors', [plan.connectors, ...(options.limit.length === 0 ? [plan.cleanup] : [])]),
    ],
    notes: [
      ...decision.notes,
      ...changes.warnings,
      ...review.notes,
      ...plan.notes,
      ...versionNotes,
      ...validated.flatMap(({ notes }) => notes),
    ],
    refusals: [...decision.refusals, ...unknown, ...review.refusals, ...validated.flatMap(({ error }) => error ?? [])],
    warnings: [...(decision.warnings ?? []), ...changes.warnings],
    blockers: [...(decision.blockers ?? []), ...plan.blockers, ...(allowsDataLoss ? [] : changes.detaching)],
  };
}

async function readTopicState(
  { resolved, metadata }: ClusterObservation,
  { cluster, connections, dependencies }: Run,
  deployed: readonly DeployedConnector[] | null,
  admin: ConnectAdmin,
): Promise<Pick<RuleInputs, 'topics' | 'purgedTopics' | 'withOffsets'>> {
  if (!metadata.ok) return { topics: null };
  const open = () =>
    Promise.resolve([dependencies.createAdmin(resolved, connections.live, READ_MS, metadata.value), metadata.value] as const);
  const stateTopics = await readStateTopicOffsets(deployed ?? [], open);
  const state = {
    topics: activeTopics(metadata.value).map(({ name }) => name),
    purgedTopics: [...stateTopics].flatMap(([topic, range]) =>
      range !== null && range.start > 0 && range.start === range.end ? [topic] : [],
    ),
  };
  const affected = (cluster.connect?.connectors ?? []).filter((one) => lostStateOf(one, { deployed, ...state }).length > 0);
  const offsets = await Promise.all(affected.map(({ name }) => admin.offsets(name).catch(() => null)));
  return { ...state, withOffsets: affected.filter((_, i) => offsets[i]?.length !== 0).map(({ name }) => name) };
}

/** The secrets and certificates on the reachable hosts that are or were workers, and the secret files on the local machine. */
async function readConnectorFiles(cluster: Run['cluster'], facts: ClusterObservation['facts'], admin: ConnectAdmin) {
  const filesOn = async (hosts: readonly Host[]) =>
    new Map(await Promise.all(hosts.map(async ({ name }) => [name, await admin.files(name)] as const)));
  const isWorker = ({ roles }: Host): boolean => roles.includes(CONNECT);
  const hasRunWorker = ({ name }: Host): boolean => (facts.get(name)?.services[CONNECT]?.state ?? 'absent') !== 'absent';
  const [workers, formerWorkers, localFiles] = await Promise.all([
    filesOn(cluster.hosts.filter((host) => isWorker(host) && facts.has(host.name))),
    filesOn(cluster.hosts.filter((host) => !isWorker(host) && hasRunWorker(host))),
    readSecretFileChecksums(cluster),
  ]);
  return { workers, formerWorkers, localFiles };
}

async function validate(
  actions: readonly Action[],
  deployed: readonly DeployedConnector[],
  admin: ConnectAdmin,
  { connect, file }: Run['cluster'],
): Promise<readonly { readonly error: AppError | null; readonly notes: readonly string[] }[]> {
  const results = (connect?.connectors ?? []).map(async (connector) => {
    const action = actions.find((one) => one.kind === 'connector' && one.name === connector.name);
    const isNew = !deployed.some(({ name }) => name === connector.name);
    if (action?.kind !== 'connector' || (!isNew && action.diff === undefined)) return [];
    const validation = await admin.validate(action.config);
    return [{ error: validationError(connector, validation, file), notes: misspelledKeyNotes(connector, validation) }];
  });
  return (await Promise.all(results)).flat();
}
