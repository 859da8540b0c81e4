// demo: runs a complete cluster on the local machine, using the same code that provisions remote hosts over SSH.
import { readdir, rm, rmdir, stat, writeFile, lstat, mkdir } from 'node:fs/promises';
import { createServer } from 'node:net';
import { platform, homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { hasErrorCode, AppError } from '../errors/app-error.js';
import { resolveKafkaVersion } from '../kafka/index.js';
import { componentSpecsFor } from '../registry/specs.js';
import { INVENTORY_DEFAULTS } from '../inventory/build/defaults.js';
import { loadInventory } from '../inventory/load.js';
import { renderDemoInventory, DEMO_NODE_COUNT } from '../inventory/local.js';
import type { ComponentSpec } from '../model/component.js';
import { requireDemoCanRun } from './demo/preflight.js';
import { destroy } from './destroy.js';
import { stateDirOf } from '../apply/journal.js';
import { forgetLastSeen } from '../run/last-seen.js';
import { successOutcome, type FlowOptions, type Outcome } from '../run/options.js';
import type { DeployResult } from './provision/result.js';
import { applicationsParticipant, launch } from '../registry/hot-list.js';
import { provision } from './provision.js';
import { validateHostPath, quoteForMessage } from '../inventory/schema/fields.js';

const CLUSTER = 'demo';

export interface DemoResult extends Partial<DeployResult> {
  readonly inventory: string;
  readonly removed: boolean;
}

interface DemoOptions extends FlowOptions {
  readonly down: boolean;
  /** Kafka version or version prefix. Null means the version of the existing demo, or else the default (0.8.2.1). */
  readonly kafka: string | null;
}

export async function demo(options: DemoOptions): Promise<Outcome<DemoResult>> {
  if (platform() !== 'linux')
    throw new AppError('HOST_UNFIT', 'The demo requires Linux, because it runs its three nodes on this machine.', {
      todo: ['Run the demo on Linux. From this machine you can still provision Linux hosts over SSH.'],
    });
  const place = demoDirectory(options.env);
  const { root } = place;
  const inventory = inventoryIn(place);
  if (options.down) return destroyDemo(place, inventory, options);
  await createDemoDirectory(place);
  if (place.note !== null) options.sink({ kind: 'note', text: place.note });
  const release = options.kafka === null ? null : resolveKafkaVersion(options.kafka);
  const isNew = !(await exists(inventory));
  if (isNew) {
    const specs = componentSpecsFor({ kafka: { version: release ?? INVENTORY_DEFAULTS.kafka.version } });
    const addresses = await loopbackAddresses(specs);
    await writeFile(inventory, renderDemoInventory({ name: CLUSTER, root, addresses, ...(release !== null && { kafka: release }) }));
  }
  const { cluster } = await loadInventory(inventory);
  // An earlier demo whose directory was deleted by hand is no lost cluster.
  if (isNew) await forgetLastSeen(cluster, stateDirOf(CLUSTER, options.env));
  const { version } = cluster.software.kafka;
  if (release !== null && release !== version)
    throw new AppError('USAGE', `The existing demo cluster runs Kafka ${version}.`, {
      where: { file: inventory },
      todo: ['Remove it and its data first: "fams-ops demo --down".'],
    });
  const provisionOptions = { ...options, inventory, limit: [], allow: [], planOnly: false, without: [] };
  await requireDemoCanRun(cluster, provisionOptions);
  const provisioned = await provision(provisionOptions);
  if (provisioned.exitCode !== 0) return resultOf(provisioned, inventory, []);
  return resultOf(await launch(provisionOptions, applicationsParticipant(provisionOptions.env)), inventory, provisioned.result.actions);
}

const inventoryIn = ({ root }: DemoDirectory): string => join(root, 'inventory.yaml');

/** Null if there is no demo cluster. */
export async function findDemoInventory(env: NodeJS.ProcessEnv): Promise<string | null> {
  const inventory = inventoryIn(demoDirectory(env));
  return (await exists(inventory)) ? inventory : null;
}

function resultOf(last: Outcome<DeployResult>, inventory: string, earlierActions: DeployResult['actions']): Outcome<DemoResult> {
  const actions = [...earlierActions, ...last.result.actions];
  const changes = actions.filter((action) => action.outcome === 'changed').length;
  return { ...last, result: { ...last.result, actions, changes, inventory, removed: false } };
}

async function destroyDemo(place: DemoDirectory, inventory: string, options: FlowOptions): Promise<Outcome<DemoResult>> {
  const { root } = place;
  if ((await exists(inventory)) && (await ownsDemoDirectory(place))) {
    await destroy({ ...options, inventory, limit: [], allow: ['programs'], withData: true, confirm: CLUSTER });
    await rm(inventory);
    await removeEmptyDirs(root);
    if (await exists(root)) options.sink({ kind: 'note', text: `kept ${root}: it contains files that fams-ops did not create` });
  }
  return successOutcome(CLUSTER, { inventory, removed: true });
}

/** Removes only empty directories: any remaining file was not created by fams-ops. */
async function removeEmptyDirs(dir: string): Promise<void> {
  const entries = await readdir(dir, { withFileTypes: true });
  for (const entry of entries) if (entry.isDirectory()) await removeEmptyDirs(join(dir, entry.name));
  await rmdir(dir).catch((error: unknown) => {
    if (!hasErrorCode(error, 'ENOTEMPTY', 'EEXIST')) throw error;
  });
}

const exists = (path: string): Promise<boolean> =>
  stat(path).then(
    () => true,
    () => false,
  );

/** Linux normally routes all of 127.0.0.0/8 to loopback. If binding fails, fall back to one address with separate ports per node. */
async function loopbackAddresses(specs: readonly ComponentSpec[]): Promise<readonly string[]> {
  const loopbacks = ['127.0.0.1', '127.0.0.2', '127.0.0.3'];
  const ports = specs.flatMap(({ section }) => Object.entries(section.ports));
  const isWebUi = ([name]: (typeof ports)[number]): boolean => name.endsWith('Web');
  const servicePorts = loopbacks.flatMap((address) => ports.filter((port) => !isWebUi(port)).map(([, port]) => canBind(address, port)));
  // Spark binds its web UIs to all interfaces.
  const webUiPorts = ports.filter(isWebUi).map(([, port]) => canBind('0.0.0.0', port));
  return (await Promise.all([...servicePorts, ...webUiPorts])).every(Boolean) ? loopbacks : ['127.0.0.1'];
}

function canBind(address: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen(port, address, () => server.close(() => resolve(true)));
  });
}

// Chooses the demo directory: under XDG_DATA_HOME, or /var/tmp if the Kafka and Spark start scripts cannot handle that path.

export interface DemoDirectory {
  readonly root: string;
  /** Explains why the fallback directory is used; null for the default directory. */
  readonly note: string | null;
}

/** /var/tmp exists on every Linux system and, unlike /tmp, survives a reboot. */
const FALLBACK_PARENT = '/var/tmp';

/** Only computes the path; creates nothing. @param fallbackParent a world-writable directory for the fallback */
export function demoDirectory(env: NodeJS.ProcessEnv, fallbackParent = FALLBACK_PARENT): DemoDirectory {
  const home = nonEmpty(env['HOME']) ?? homedir();
  const dataHome = nonEmpty(env['XDG_DATA_HOME']) ?? join(home, '.local', 'share');
  const root = join(dataHome, 'fams-ops', 'demo');
  const problem = validateHostPath(`${root}/n${DEMO_NODE_COUNT}`);
  if (problem === undefined) return { root, note: null };
  const fallback = join(fallbackParent, `fams-ops-demo-${userInfo().uid}`);
  const reason = `${quoteForMessage(root)} ${problem.message}, which the Kafka and Spark start scripts do not support`;
  return { root: fallback, note: `Using ${fallback} for the demo: ${reason}. Set XDG_DATA_HOME to use another directory.` };
}

const nonEmpty = (value: string | undefined): string | undefined => (value === '' ? undefined : value);

/** @throws AppError HOST_UNFIT if another user can write to the directory, and so could replace the programs that the demo runs */
export async function createDemoDirectory({ root, note }: DemoDirectory): Promise<void> {
  if (note === null) {
    await mkdir(root, { recursive: true });
    return;
  }
  await mkdir(root, { mode: 0o700 }).catch((error: unknown) => {
    if (!hasErrorCode(error, 'EEXIST')) throw error;
  });
  if (await ownsDemoDirectory({ root, note })) return;
  throw new AppError('HOST_UNFIT', `Cannot use ${root} for the demo: it must be a directory that only you can write to.`, {
    where: { file: root },
    todo: ['Set XDG_DATA_HOME to a directory that you own. Its path may contain only letters, digits and . _ - + @ (no spaces).'],
  });
}

/** Anyone can create the fallback directory, so check its owner and mode instead of trusting its name. */
export async function ownsDemoDirectory({ root, note }: DemoDirectory): Promise<boolean> {
  if (note === null) return true;
  const stats = await lstat(root).catch(() => null);
  return stats !== null && stats.isDirectory() && stats.uid === userInfo().uid && (stats.mode & 0o022) === 0;
}
