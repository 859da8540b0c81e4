// Has `launch` ask before a stale checkout undoes a deployment, and record where the code that it installs comes from.
import { basename, dirname, join } from 'node:path';
import { readCodeCheckout } from '../../../hosts/git-commit.js';
import type { Cluster } from '../../../model/cluster.js';
import type { SoftwareInstallPaths } from '../../../model/component.js';
import type { ObservedCluster } from '../../../model/resolved.js';
import { checkoutIdOf, chosenBranch } from '../../../run/checkout.js';
import type { ReconcileDecision } from '../../../run/reconcile/reconcile.js';
import type { Run } from '../../../run/run.js';
import { applyHostLimit } from '../../../run/scope.js';
import { sha256 } from '../../../util/sha256.js';
import { lockFileOf } from '../live/software/lock-files.js';
import { codeRecordPath, deployedCodeOf, formatCodeRecord, type CodeOrigin, type DeployedCode } from '../model/code-record.js';
import { deployedApplicationsOf, type DeployedApplication } from '../plan/deployed.js';
import {
  changesVersion,
  codeStandingOf,
  removedFromOtherInventory,
  revertedByInventory,
  reverting,
  type CodeStanding,
} from '../plan/stale-checkout.js';

interface Operator extends Pick<Run, 'only'> {
  readonly options: Pick<Run['options'], 'env' | 'limit'>;
  readonly dependencies: { readonly holder: (command: string) => Promise<{ readonly user: string; readonly machine: string }> };
}

export const hashOf = (...parts: readonly string[]): string => sha256(parts.join('\n')).slice(0, 16);

export const ownBundlesOf = ({ placed, paths }: DeployedApplication): readonly SoftwareInstallPaths[] =>
  placed.layout.bundles.filter(({ dir }) => dir.startsWith(`${paths.bundles}.`));

export const digestOf = (deployed: DeployedApplication): string => hashOf(...ownBundlesOf(deployed).map(({ bundle }) => bundle.digest));

export async function guardAgainstStaleCheckout(
  decision: ReconcileDecision,
  { resolved, facts }: Pick<ObservedCluster, 'resolved' | 'facts'>,
  operator: Operator,
): Promise<ReconcileDecision> {
  const { cluster } = resolved;
  const planned = decision.stages.flatMap((stage) => stage.actions);
  const actions = applyHostLimit(decision.stages, operator.options.limit).stages.flatMap((stage) => stage.actions);
  if (actions.length === 0) return decision;
  const recorded = deployedCodeOf(cluster, facts);
  const needsEntry = (one: DeployedApplication): boolean => {
    if (operator.only?.includes(one.placed.instance.component) === false) return false;
    const last = recorded.get(one.application.name);
    if (changesVersion(one, actions)) return last?.digest !== digestOf(one);
    // Release 0.9.0 has installed this very code, without a record.
    return last === undefined && one.host !== undefined && !changesVersion(one, planned);
  };
  const updates = await Promise.all(
    deployedApplicationsOf(resolved, facts)
      .filter(needsEntry)
      .map((one) => judgeCode(one, recorded.get(one.application.name), cluster, operator)),
  );
  const older = updates.flatMap(({ origin: { name }, standing }) =>
    standing.kind === 'stale'
      ? [reverting(name, `may get older code: ${standing.reason}. Update your checkout and rebuild any jar, unless you mean to go back.`)]
      : [],
  );
  const unchecked = updates.flatMap(({ origin: { name }, standing }) =>
    standing.kind === 'unknown' ? [`cannot tell whether application ${name} gets older code: ${standing.reason}`] : [],
  );
  const origins = updates.map(({ origin }) => origin);
  return {
    ...decision,
    consequences: [...(decision.consequences ?? []), ...older, ...removedFromOtherInventory(actions, cluster, recorded)],
    consequencesIfStale: [...(decision.consequencesIfStale ?? []), ...revertedByInventory(actions, { resolved, facts }, recorded)],
    warnings: [...(decision.warnings ?? []), ...unchecked],
    originRecord: { pathOf: codeRecordPath, text: formatCodeRecord(recorded, origins) },
  };
}

async function judgeCode(
  deployed: DeployedApplication,
  last: DeployedCode | undefined,
  cluster: Cluster,
  { options, dependencies }: Operator,
): Promise<{ readonly origin: CodeOrigin; readonly standing: CodeStanding }> {
  const { name, program } = deployed.application;
  const read = await readCodeCheckout(program.main.path, await sourcePathsOf(deployed, cluster), last?.git?.commit);
  const git = read === null || 'failure' in read ? null : read;
  const { user, machine } = await dependencies.holder('launch');
  const origin = {
    name,
    digest: digestOf(deployed),
    by: `${user}@${machine}`,
    inventory: basename(cluster.file),
    checkout: hashOf(await checkoutIdOf(cluster.file), git?.top ?? ''),
    git: git && { commit: git.commit, branch: chosenBranch(git.branch, options.env), hasEdits: git.hasEdits },
  };
  if (last === undefined) {
    const replacesCode = ownBundlesOf(deployed).some(({ dir, bundle }) => {
      const installed = deployed.host?.bundles[dir];
      return installed?.kind === 'ours' && installed.digest !== bundle.digest;
    });
    return { origin, standing: replacesCode ? { kind: 'unknown', reason: 'its last launch recorded no commit' } : { kind: 'current' } };
  }
  if (read !== null && 'failure' in read)
    return { origin, standing: { kind: 'stale', reason: `git cannot read the history of ${program.main.path} (${read.failure})` } };
  return { origin, standing: codeStandingOf(origin, git, last) };
}

/** Names a directory instead of its files, so that the commit that has deleted one counts too. */
async function sourcePathsOf(deployed: DeployedApplication, cluster: Cluster): Promise<readonly string[]> {
  const { program } = deployed.application;
  const { codeFilesOf, isDirectoryProgram } = await import('../live/software/code-files.js');
  const root = dirname(program.main.path);
  const beside = isDirectoryProgram(program) ? [] : codeFilesOf(program).filter(({ path, localPath }) => localPath === join(root, path));
  return [
    ...new Set(beside.map(({ path }) => join(root, path.replace(/\/.*/, '')))),
    ...[...program.files, ...program.jars, program.requirements].flatMap((one) => one?.path ?? []),
    ...ownBundlesOf(deployed).map(({ bundle }) => lockFileOf(bundle.name, cluster)),
  ];
}
