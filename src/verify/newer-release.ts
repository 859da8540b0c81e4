// A newer fams-ops may have made the changes that this release reports as drift, so remedies must not revert them.
import type { CheckEvidence, CheckReport, RemedyCommand } from '../model/check.js';
import { facts, toRemedy } from '../model/checks/check.js';
import type { Cluster } from '../model/cluster.js';
import { newerFamsOpsRelease } from '../plan/release.js';

const deploys = ({ argv: [program, command] }: RemedyCommand): boolean =>
  program === 'fams-ops' && (command === 'provision' || command === 'launch');

/** Replaces the remedies that deploy the inventory or delete access. Others, such as starting a service, stay. */
export function deferToNewerRelease(
  reports: readonly CheckReport[],
  version: string,
  cluster: Cluster,
  evidence: Pick<CheckEvidence, 'hosts'>,
): readonly CheckReport[] {
  const byHost = new Map([...evidence.hosts(facts)].flatMap(([host, read]) => (read.ok ? [[host, read.value] as const] : [])));
  const newer = newerFamsOpsRelease(version, cluster, byHost);
  if (newer === undefined) return reports;
  const upgrade = toRemedy(
    `fams-ops ${newer.release} has changed this cluster, and is newer than this version (${version}). Check again with that release or a later one.`,
  );
  const undoesWork = ({ id, commands }: CheckReport): boolean =>
    commands.some((command) => deploys(command) || (id === 'kafka.users' && command.effect === 'destroys'));
  return reports.map((report) => (undoesWork(report) ? { ...report, ...upgrade } : report));
}
