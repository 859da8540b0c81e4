// provision --finalize: raises the feature levels to the defaults of the running release, which ends the option to roll back.
import { nodesRemovedFromInventory } from '../../model/queries/departed-nodes.js';
import { formatLevels, levelsAbove, runningKafkaVersions } from '../../model/queries/features.js';
import { AppError, refusal } from '../../errors/app-error.js';
import { formatList } from '../../util/text.js';
import { deployedVersions, plannerOf } from '../../kafka/index.js';
import type { RegisteredNode } from '../../model/observed.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { upgradeNotes } from '../../plan/upgrade.js';
import type { ClusterObservation } from '../../run/observe.js';
import type { Run } from '../../run/run.js';
import { placeStages } from '../../plan/provision-order.js';
import type { ProvisionDecision } from '../../run/participants.js';

const PROVISION_FIRST = 'Run "fams-ops provision" without --finalize first. Finalize once the applications work with the new release.';

/** Adds the finalization to the decision, or refuses it. */
export async function addFinalization(decision: ProvisionDecision, observed: ClusterObservation, run: Run): Promise<ProvisionDecision> {
  if (decision.refusals.length > 0) return decision;
  const { resolved, facts, metadata } = observed;
  const { version } = resolved.cluster.software.kafka;
  const pending = runningKafkaVersions(resolved, facts).filter((node) => node.version !== version);
  const features = metadata.ok ? metadata.value.features : undefined;
  const admin = run.dependencies.createAdmin(resolved, { ...run.connections.live, signal: run.options.signal });
  if (pending.length > 0 || features === undefined || admin.features === null) {
    const nodes = formatList(
      pending.map((node) => `${node.node} (${node.version ?? 'not running'})`),
      3,
    );
    const reason = pending.length > 0 ? `not every node runs Kafka ${version}: ${nodes}` : 'the feature levels cannot be read';
    return { ...decision, refusals: refusal('RISK_REFUSED', `Cannot finalize, because ${reason}.`, { todo: [PROVISION_FIRST] }) };
  }
  // An interrupted rollback leaves such a script, and --limit could exclude its host from this run.
  const stale = deployedVersions(resolved, facts).find((deployed) => deployed !== version);
  if (stale !== undefined) {
    const problem = `Cannot finalize, because a node's start script would start Kafka ${stale} at its next restart.`;
    return { ...decision, refusals: refusal('RISK_REFUSED', problem, { todo: [PROVISION_FIRST] }) };
  }
  const raised = levelsAbove(await admin.features.releaseDefaults(), features.finalized);
  const stages = placeStages('finalize', plannerOf(resolved).planFinalization(observed, raised));
  const notes = decision.notes.filter((note) => !upgradeNotes(observed).includes(note));
  if (Object.keys(raised).length === 0)
    return { ...decision, stages: [...decision.stages, ...stages], notes: [...notes, `Kafka ${version} is already finalized.`] };
  const reason = await admin.features.validate(raised);
  if (reason !== null) return { ...decision, refusals: [rejectionError(reason, resolved, await admin.registeredNodes())] };
  return {
    ...decision,
    stages: [...decision.stages.filter(({ id }) => id !== 'features'), ...stages],
    notes,
    confirmation: `${decision.confirmation === undefined ? '' : `${decision.confirmation} `}Finalize ${formatLevels(raised)}? There is no way back: earlier minor releases of Kafka can never run this cluster again.`,
  };
}

/** Kafka names the registration that does not support a level: `Broker 2 only supports versions 7-30`. */
function rejectionError(reason: string, resolved: ResolvedCluster, nodes: readonly RegisteredNode[]): AppError {
  const departed = nodesRemovedFromInventory(resolved, nodes);
  const names = departed.map(({ component, id, address }) => `${component} ${id}${address === null ? '' : ` at ${address}`}`);
  const stale = names.length === 0 ? '' : ` Still registered, but not in the inventory: ${formatList(names)}.`;
  const [, controller] = /\bcontroller (\d+) /i.exec(reason) ?? [];
  const isGhost = controller !== undefined && !nodes.some(({ id }) => id === Number(controller));
  const remedy = isGhost
    ? `Controller ${controller} was removed, but Kafka cannot unregister a controller before 4.4 is finalized. Add a host with controllerId: ${controller} and run "fams-ops provision", so that it registers with the new release.`
    : 'Run "fams-ops verify" and follow its advice to unregister or restart that node, then finalize again.';
  return new AppError('RISK_REFUSED', `Kafka refuses to finalize: ${reason.replace(/\.$/, '')}.${stale}`, { todo: [remedy] });
}
