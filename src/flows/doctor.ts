// doctor: checks that the local machine can run fams-ops. It contacts no host, changes nothing and downloads nothing.
import { homedir } from 'node:os';
import { componentSpecs } from '../registry/specs.js';
import { AppError, hasErrorCode } from '../errors/app-error.js';
import { loadInventory } from '../inventory/load.js';
import { parseInventory } from '../inventory/parse.js';
import type { HealthVerdict } from '../model/check.js';
import type { Cluster } from '../model/cluster.js';
import { checkCacheDirectory, describeNode } from './doctor/machine.js';
import { checkSshSetup } from './doctor/login.js';
import { checkMavenProxy, checkSoftwareAvailable } from './doctor/software.js';
import type { DoctorFinding } from './doctor/finding.js';
import { findMissingSoftware, pinnedBytesOfSoftware } from '../run/software.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { pluralize } from '../util/text.js';

export interface DoctorResult {
  readonly status: Exclude<HealthVerdict['status'], 'unknown'>;
  readonly checks: readonly DoctorFinding[];
  readonly next: string;
}

/** Assumed for a plugin or a jar of fams-ops, which have no lock file. */
const UNPINNED_BYTES = 30e6;

export async function doctor(options: FlowOptions): Promise<Outcome<DoctorResult>> {
  const { env, signal, inventory: file } = options;
  const { cluster, finding } = await inventoryOf(file);
  const wanted = cluster ?? defaultCluster();
  const missing = await findMissingSoftware(wanted, options);
  const downloads = await Promise.all(
    [...missing.keys()].map(async (name) => (await pinnedBytesOfSoftware(name, wanted)) ?? UNPINNED_BYTES),
  );
  const checks = [
    describeNode(),
    await checkCacheDirectory(env, downloads),
    finding,
    await checkSoftwareAvailable(missing, downloads, signal),
    await checkMavenProxy(env, missing),
    ...(await checkSshSetup(wanted, cluster !== null, options)),
  ];
  const status = (['crit', 'warn'] as const).find((bad) => checks.some((each) => each.status === bad)) ?? 'ok';
  const exitCode = { ok: 0, warn: 3, crit: 1 }[status];
  const next = cluster === null ? 'fams-ops init ADDRESS...' : 'fams-ops check';
  return { cluster: cluster?.name ?? null, ok: exitCode === 0, exitCode, result: { status, checks, next } };
}

/** Minimal cluster with the default versions and SSH login, used when there is no inventory yet. */
const defaultCluster = (): Cluster =>
  parseInventory('cluster: fams\nhosts: [127.0.0.1]\n', '', { home: homedir(), specs: componentSpecs }).cluster;

async function inventoryOf(file: string): Promise<{ readonly cluster: Cluster | null; readonly finding: DoctorFinding }> {
  const base = { id: 'inventory', status: 'ok', fix: '' } as const;
  try {
    const { cluster } = await loadInventory(file);
    const hosts = cluster.hosts.length;
    return { cluster, finding: { ...base, message: `${file}: cluster "${cluster.name}" on ${pluralize(hosts, 'host')}` } };
  } catch (error) {
    if (!(error instanceof AppError)) throw error;
    if (isFileNotFound(error))
      return { cluster: null, finding: { ...base, message: `${file} does not exist yet; create it with "fams-ops init ADDRESS..."` } };
    const { line, column } = error.where;
    const place = line === undefined ? file : `${file}:${line}:${String(column)}`;
    const fix = error.code === 'INVENTORY_INVALID' ? 'Run "fams-ops plan" to list all problems.' : error.todo.join(' ');
    return { cluster: null, finding: { ...base, status: 'crit', message: `${place}: ${error.message}`, fix } };
  }
}

const isFileNotFound = ({ cause }: AppError): boolean => hasErrorCode(cause, 'ENOENT');
