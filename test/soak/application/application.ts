// The PySpark application of --applications and --standby: its script, Python on its host, and the observation of its output topic.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { adminKcatFlags } from '../../support/clients/kafka-4-client.js';
import { Kcat } from '../../support/clients/kcat.js';
import { waitUntil } from '../../support/runner/wait-until.js';
import type { NumberedRecord } from '../checker.js';
import type { Site } from '../site.js';
import { APPLICATION, SCRIPT_FILE, TOTALS_TOPIC, type DesiredApplication } from './inventory.js';
import { compareTotals, lastTotals, type Totals } from './totals.js';

const SCRIPT = new URL('totals.py', import.meta.url);
const ROOTFS_BUILDER = fileURLToPath(new URL('../../testbed/rootfs.sh', import.meta.url));
const PYTHON_FILES = 'usr/bin/python3* usr/lib/python3* etc/python3*';
const INSTALL_MS = 600_000;
const CATCH_UP_MS = 300_000;

/** The `python` root file system starts no service at boot, so its Python is copied to a host that does. Both are Debian 12. */
export async function installPython({ bed }: Site, host: number): Promise<void> {
  const { stdout: cwd } = await execa(ROOTFS_BUILDER, ['python'], { timeout: INSTALL_MS });
  const archive = await execa('sh', ['-c', `tar -c ${PYTHON_FILES}`], {
    cwd,
    encoding: 'buffer',
    stripFinalNewline: false,
    timeout: INSTALL_MS,
  });
  // A power cut must not undo it.
  const unpack = ['sh', '-c', 'tar -x -C / && sync -f /'];
  const { code, stderr } = await bed.exec(host, unpack, { input: archive.stdout, timeoutMs: INSTALL_MS });
  if (code !== 0) throw new Error(`installing Python on host ${host}: ${stderr}`);
}

export function writeScript({ bed }: Site, { version, isBroken }: DesiredApplication): void {
  const file = join(bed.home, SCRIPT_FILE);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `VERSION, IS_BROKEN = ${version}, ${isBroken ? 'True' : 'False'}\n${readFileSync(SCRIPT, 'utf8')}`);
}

async function readTotals({ bed, name, hostNumbers: [host = 1] }: Site): Promise<Totals> {
  // A CA rotation replaces the admin certificate, so it is copied for each read.
  return lastTotals(await new Kcat(bed, [host], 9094, await adminKcatFlags(bed, name, host)).records(TOTALS_TOPIC));
}

/** Waits until this version has raised the count of every partition. A batch that is only repeated raises none. */
export async function expectNewTotals(site: Site, { version }: DesiredApplication, partitions: number): Promise<void> {
  const before = await readTotals(site);
  await waitUntil(`version ${version} of the application to count new records`, CATCH_UP_MS, async () => {
    const totals = [...(await readTotals(site))];
    const raised = totals.filter(([partition, total]) => total.version === version && total.count > (before.get(partition)?.count ?? 0));
    return raised.length === partitions || `${raised.length} of ${partitions} partitions have new totals: ${JSON.stringify(totals)}`;
  });
}

export async function lastBatchOn({ hosts, base }: Site, { host }: DesiredApplication): Promise<number> {
  const names = await hosts.run(host, ['ls', `${base}/checkpoints/${APPLICATION}/commits`]);
  return Math.max(-1, ...(names.match(/^\d+$/gm) ?? []).map(Number));
}

/** To be called once the producer has stopped. @returns the problems */
export function checkTotals(site: Site, log: readonly NumberedRecord[]): Promise<readonly string[]> {
  const compare = async (): Promise<true | string> => compareTotals(log, await readTotals(site)).join('; ') || true;
  return waitUntil("the application's totals to equal the log's", CATCH_UP_MS, compare).then(
    () => [],
    (error: unknown) => [String(error)],
  );
}
