// Operations that begin with an incident. The step's fault then strikes the repair.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { damageFiles } from '../support/faults/files.js';
import { corruptReplica } from '../support/faults/replica.js';
import { waitUntil } from '../support/runner/wait-until.js';
import { isAboutApplication } from './application/inventory.js';
import { describeResult } from './cli.js';
import type { SoakCluster } from './cluster.js';
import { SERVICE_PATTERNS, signal } from './faults.js';
import { hostsOf, TOPIC, type DesiredState } from './inventory.js';
import { deleteTopic, provision, type Command, type Operation } from './operations.js';

const LOG_DIR = '/home/fams/kafka-logs';
const DIAGNOSIS_MS = 180_000;
const REPAIR_LINES = 14;

const expectCause = ({ cli }: SoakCluster, checkId: string): Promise<void> =>
  waitUntil(`verify to name ${checkId} first`, DIAGNOSIS_MS, async () => {
    const run = await cli.run('verify', '--fast');
    return run.findings[0]?.id === checkId || describeResult(run);
  });

async function hostsWithReplica({ bed }: SoakCluster, state: DesiredState, replica: string): Promise<readonly number[]> {
  const tests = await Promise.all(hostsOf(state).map((host) => bed.user(host, ['test', '-d', `${LOG_DIR}/${replica}`])));
  return hostsOf(state).filter((_, i) => tests[i]?.code === 0);
}

/** The spare topic gets 40 MB, and another file takes the rest of the disks until the repair has ended. */
const fullDisks: Operation = (state, random, step) => {
  const count = random.pick([1, 3]);
  const deletes = random.chance(0.5);
  const next = deletes ? { ...state, spareTopic: `topic-${step}` } : state;
  const fill = async (cluster: SoakCluster): Promise<void> => {
    const file = join(cluster.bed.home, 'filler.txt');
    await writeFile(file, `${'x'.repeat(9999)}\n`.repeat(4000));
    await cluster.cli.succeed('topics', 'produce', state.spareTopic, file);
    // The repair deletes these records, which the next backup would report as lost.
    await cluster.cli.succeed('backup', cluster.backupDir);
    const hosts = await hostsWithReplica(cluster, state, `${state.spareTopic}-0`);
    await Promise.all(hosts.slice(0, count).map((host) => cluster.bed.fill(host)));
    await expectCause(cluster, 'host.disk');
  };
  const lowerRetention: Command = {
    ...provision({ ...state, spareRetentionMs: 1000 }, REPAIR_LINES, '--yes'),
    // The other file still leaves too little space for host.disk to pass, and for the application to work.
    isDone: ({ code, error, findings }) =>
      code !== null && error === null && findings.every((finding) => finding.id === 'host.disk' || isAboutApplication(finding)),
  };
  const repair: Command = { ...(deletes ? deleteTopic(next, state.spareTopic) : lowerRetention), lines: REPAIR_LINES, prepare: fill };
  const drain = async ({ bed }: SoakCluster): Promise<void> => {
    await Promise.all(hostsOf(state).map(bed.drain));
  };
  return {
    title: `${deletes ? 'delete a topic' : 'lower a retention'} with ${count === 1 ? 'one full disk' : 'three full disks'}`,
    commands: [repair, { ...provision(next, 2, '--yes'), prepare: drain }],
  };
};

const damagedFiles: Operation = (state, random) => {
  const hosts = random.chance(0.5) ? hostsOf(state) : [random.pick(hostsOf(state))];
  const name = random.pick(['*-offset-checkpoint', '*/leader-epoch-checkpoint', '*/partition.metadata']);
  const prepare = async (cluster: SoakCluster): Promise<void> => {
    const { bed } = cluster;
    // The services start at boot, so the files are damaged first, while the broker cannot rewrite them.
    await Promise.all(hosts.map((host) => signal(cluster, host, 'STOP', SERVICE_PATTERNS.broker)));
    await Promise.all(hosts.map((host) => damageFiles(bed, host, 'zeroed', [`kafka-logs/${name}`])));
    await Promise.all(hosts.map(bed.kill));
    await Promise.all(hosts.map((host) => bed.boot(host)));
    await expectCause(cluster, 'host.files');
  };
  return {
    title: `repair ${name} after a power cut of host ${hosts.join(', ')}`,
    commands: [{ ...provision(state, REPAIR_LINES), prepare }],
  };
};

/** The consumer has long passed the damaged batch, but the checker reads it. */
const corruptedReplica: Operation = (state, random) => {
  const replica = `${TOPIC}-${random.between(0, 3)}`;
  const index = random.between(0, 2);
  let host = 0;
  let intact = '';
  const firstBytes = ({ hosts }: SoakCluster): Promise<string> =>
    hosts.run(host, ['od', '-N', '100', `${LOG_DIR}/${replica}/00000000000000000000.log`]);
  const prepare = async (cluster: SoakCluster): Promise<void> => {
    host = (await hostsWithReplica(cluster, state, replica))[index] ?? 0;
    intact = await firstBytes(cluster);
    await corruptReplica(cluster.bed, host, replica, 'byte');
  };
  const confirm = async (cluster: SoakCluster): Promise<void> => {
    if ((await firstBytes(cluster)) !== intact) throw new Error(`${replica} on host ${host} is still corrupt`);
  };
  return {
    title: `replace a corrupt replica of ${replica}`,
    commands: [{ args: ({ bed }) => ['replace', bed.address(host), '--replica', replica], state, lines: 8, prepare, confirm }],
  };
};

export const INCIDENTS = {
  'full-disks': fullDisks,
  'damaged-files': damagedFiles,
  'corrupt-replica': corruptedReplica,
} as const satisfies Record<string, Operation>;
