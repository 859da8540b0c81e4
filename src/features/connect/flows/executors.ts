// Applies connectors through the workers' REST API. Every step compares first, so an interrupted action can be repeated.
import { readFile } from 'node:fs/promises';
import { instanceOnHost, instancesOf } from '../../../model/queries/instances.js';
import { AppError } from '../../../errors/app-error.js';
import { destroys } from '../../../model/checks/remedy.js';
import type { HostName } from '../../../model/cluster.js';
import { reportedTargetState, type ConnectAdmin, type ConnectAdminFactory } from '../model/admin.js';
import type { ActionOfKind } from '../../../model/plan/action.js';
import { setConnectorState, stopConnectorTasks } from './connector-state.js';
import {
  catchAsFailedResult,
  runUntilFirstFailure,
  type ActionExecutor,
  type ClusterActionContext,
  type ClusterExecutorContext,
  type ExecutorResult,
  type ExecutorsByKind,
} from '../../../apply/executors/executor.js';
import { changedKeys } from '../model/connector-config.js';
import { CONNECT, secretsDirOf } from '../model/names.js';
import { misspelledKeyNotes, validationError } from '../plan/config-errors.js';
import { principalOf } from '../model/principals.js';
import { secretFilesOf } from '../model/secret-files.js';
import { pauseWithoutWorker } from '../live/config-topic.js';
import type { ConnectorConfig } from '../model/settings.js';
import { writeFiles } from '../../../apply/executors/script-results.js';
import { secretsOf } from '../../../model/queries/secrets.js';

type Kind = 'connector-secret' | 'connector' | 'connector-remove' | 'connector-files-remove' | 'connector-halt';

export function connectorExecutors(createAdmin: ConnectAdminFactory): Pick<ExecutorsByKind, Kind> {
  const executorOf = <K extends Kind>(
    execute: (action: ActionOfKind<K>, admin: ConnectAdmin, context: ClusterExecutorContext) => Promise<ExecutorResult>,
  ): ActionExecutor<K, ClusterExecutorContext> => ({
    run: (actions, context) => {
      const admin = createAdmin(context.cluster.resolved, context.cluster.live);
      return runUntilFirstFailure(actions, (action) => catchAsFailedResult(() => execute(action, admin, context)));
    },
  });
  return {
    'connector-secret': executorOf<'connector-secret'>(writeSecret),
    connector: executorOf<'connector'>((action, admin, { cluster }) => applyConnector(action, admin, cluster)),
    'connector-files-remove': executorOf<'connector-files-remove'>(async ({ host, name, secrets }, admin) => {
      await admin.removeFiles(host, secrets, name);
      return { result: 'changed' };
    }),
    'connector-remove': executorOf<'connector-remove'>(({ name }, admin, { cluster }) => removeConnector(name, admin, cluster)),
    'connector-halt': executorOf<'connector-halt'>(async ({ name }, _admin, { cluster }) => {
      await pauseWithoutWorker(name, cluster.admin.log);
      return { result: 'changed' };
    }),
  };
}

const reachableWorkers = ({ resolved, live }: ClusterActionContext): readonly HostName[] =>
  instancesOf(resolved, CONNECT).flatMap(({ host }) => (live.isReachable(host.name) ? [host.name] : []));

async function writeSecret(
  { host, file, source }: ActionOfKind<'connector-secret'>,
  admin: ConnectAdmin,
  context: ClusterExecutorContext,
): Promise<ExecutorResult> {
  const { resolved } = context.cluster;
  const text =
    'host' in source
      ? await admin.readSecret(source.host, file)
      : 'path' in source
        ? await readFile(source.path)
        : (secretsOf(resolved.cluster, process.env)[source.variable] ?? '');
  const dir = secretsDirOf(resolved.cluster, instanceOnHost(host, CONNECT, resolved).host);
  return writeFiles(context, [{ path: `${dir}/${file}`, mode: '600', text }]);
}

async function applyConnector(
  action: ActionOfKind<'connector'>,
  admin: ConnectAdmin,
  context: ClusterActionContext,
): Promise<ExecutorResult> {
  const { name, config, state, unusedSecrets } = action;
  const current = await admin.config(name);
  const differs = current === null || changedKeys(current, config).length > 0;
  if (differs) await requireValid(action, admin, context);
  if (current === null) await admin.create(name, config);
  else if (differs) await replaceConfig(name, config, admin, context);
  if (current === null && (await admin.offsets(name)).length > 0) {
    const text = `Connector ${name} continues from the offsets of an earlier connector of that name. To start again, run ${destroys('fams-ops connectors reset', name).fix}.`;
    context.sink({ kind: 'note', text });
  }
  const hasMoved = await setConnectorState(name, state, admin, context);
  if (unusedSecrets.length > 0) await Promise.all(reachableWorkers(context).map((host) => admin.removeFiles(host, unusedSecrets, null)));
  return { result: differs || hasMoved || unusedSecrets.length > 0 ? 'changed' : 'ok' };
}

/** Stops the connector first. Otherwise its tasks would go on with the old config until after the next rebalance, also when they resume. */
async function replaceConfig(name: string, config: ConnectorConfig, admin: ConnectAdmin, context: ClusterActionContext): Promise<void> {
  const before = (await admin.connectors()).find((one) => one.name === name);
  try {
    await stopConnectorTasks(name, admin, context);
    await admin.update(name, config);
  } catch (error) {
    // The error that matters is the first one. If this fails too, verify reports the stopped connector.
    if (before !== undefined) await admin.setState(name, reportedTargetState(before)).catch(() => undefined);
    throw error;
  }
}

async function requireValid(
  { name, config }: ActionOfKind<'connector'>,
  admin: ConnectAdmin,
  { resolved, sink }: ClusterActionContext,
): Promise<void> {
  const connector = resolved.cluster.connect?.connectors.find((one) => one.name === name);
  if (connector === undefined) throw new Error(`connector ${name} is not in the inventory`);
  const validation = await admin.validate(config);
  for (const text of misspelledKeyNotes(connector, validation)) sink({ kind: 'note', text });
  const error = validationError(connector, validation, resolved.cluster.file);
  // Exit code 2 would claim that nothing was touched.
  if (error !== null) throw new AppError('COMMAND_FAILED', error.message, error);
}

/** The certificate goes last: it is what names the connector to a later run. */
async function removeConnector(name: string, admin: ConnectAdmin, context: ClusterActionContext): Promise<ExecutorResult> {
  // A task needs its ACLs to commit its last offsets.
  if ((await admin.config(name)) !== null) await stopConnectorTasks(name, admin, context);
  await admin.delete(name);
  await context.admin.users?.remove(principalOf(name));
  for (const host of reachableWorkers(context))
    await admin.removeFiles(host, secretFilesOf(name, new Map([[host, await admin.files(host)]])), name);
  return { result: 'changed' };
}
