// Decides how each damaged node is repaired.
//
// Invariant: a quorum member gives up its copy of the metadata only if another member has an intact one, and the members that have given
// theirs up never form a majority. Unless the user accepts the risk `quorum`, the others first have a quorum without it.
import { refusal, type AppError } from '../../errors/app-error.js';
import { findDamagedKraftFiles, kafkaGenerationOf, type RepairMethod } from '../../kafka/index.js';
import type { ComponentName } from '../../model/cluster.js';
import type { FactsByHost, HostFacts } from '../../model/facts.js';
import { instanceHoldsData, instancesOf, majorityOf, placedInstancesOf, quorumComponent } from '../../model/queries/instances.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { allDamagedFiles, damagedDataFiles, describeDamage, isListening } from './damage.js';

export interface NodeRepair {
  readonly node: PlacedInstance;
  /** Null if no other member has the metadata, so that the node must be left as it is. */
  readonly method: RepairMethod | null;
  readonly losesMetadata: boolean;
  /** Whether the broker has lost its high watermarks, and drops acknowledged records when it becomes a follower. */
  readonly truncates: boolean;
  /** Whether the node still works, so that it is stopped only as in a rolling restart. */
  readonly isServing: boolean;
}

/** A broker reads the log cleaner's checkpoint only after it has opened its ports, so a crash loop can include a short time of service. */
const CRASH_LOOP_MS = 60_000;

function isServing(node: PlacedInstance, host: HostFacts | undefined): boolean {
  if (host === undefined || !isListening(node, host)) return false;
  const service = host.services[node.instance.component];
  const hasJustCrashed = service?.lastExit !== undefined && host.clockMs - Date.parse(service.startedAt ?? '') < CRASH_LOOP_MS;
  return !hasJustCrashed && node.layout.dataDirs.some(({ path }) => host.scans?.[path]?.isLoaded !== false);
}

export function chooseRepairs(resolved: ResolvedCluster, component: ComponentName, facts: FactsByHost): readonly NodeRepair[] {
  const hostOf = ({ instance }: PlacedInstance): HostFacts | undefined => facts.get(instance.host.name);
  const nodes = placedInstancesOf(resolved, component).filter((node) => hostOf(node) !== undefined);
  const damaged = nodes.filter((node) => allDamagedFiles(node, hostOf(node)).length > 0);
  if (damaged.length === 0) return [];
  const size = instancesOf(resolved, component).length;
  const lost = damaged.filter((node) => damagedDataFiles(node, hostOf(node)).some(({ losesMetadata }) => losesMetadata));
  const intact = nodes.filter((node) => instanceHoldsData(node, facts) && !lost.includes(node));
  const canVote = (node: PlacedInstance): boolean => !lost.includes(node) && findDamagedKraftFiles(node.layout, hostOf(node)).length === 0;
  const voters = nodes.filter((node) => instanceHoldsData(node, facts) && (canVote(node) || isServing(node, hostOf(node))));
  const missingVotes = majorityOf(size) - (nodes.length - lost.length);
  const methodOf = (node: PlacedInstance): RepairMethod | null => {
    if (component !== quorumComponent(resolved.specs) || !instanceHoldsData(node, facts) || canVote(node)) return 'rewrite';
    if (lost.includes(node) && intact.length === 0) return null;
    if (voters.filter((other) => other !== node).length >= majorityOf(size)) return 'rejoin';
    // Only as many members start empty as a majority needs, so the leader that they elect has the metadata.
    if (lost.includes(node) && lost.indexOf(node) >= missingVotes) return 'rejoin';
    return size === 1 ? 'recover' : 'recover-unproven';
  };
  const { epochTruncation } = kafkaGenerationOf(resolved.cluster.software.kafka.version).supports;
  return damaged.map((node) => ({
    node,
    method: methodOf(node),
    losesMetadata: lost.includes(node),
    truncates: !epochTruncation && damagedDataFiles(node, hostOf(node)).some(({ name }) => name === 'replication-offset-checkpoint'),
    isServing: isServing(node, hostOf(node)),
  }));
}

export const quorumRepairsOf = (resolved: ResolvedCluster, facts: FactsByHost): readonly NodeRepair[] =>
  resolved.specs.filter(({ formsQuorum }) => formsQuorum).flatMap(({ name }) => chooseRepairs(resolved, name, facts));

export const LAST_COPY_ADVICE =
  'If another member is offline with an intact disk, bring it back. Otherwise restore the data directories from a cold copy, or ' +
  'rebuild the cluster from a backup.';

export const lastMetadataCopyRefusals = (resolved: ResolvedCluster, facts: FactsByHost): readonly AppError[] =>
  quorumRepairsOf(resolved, facts).flatMap(({ node, method }) => {
    if (method !== null) return [];
    const { component, host } = node.instance;
    const files = damagedDataFiles(node, facts.get(host.name)).filter(({ losesMetadata }) => losesMetadata);
    const problem = `No reachable ${component} has an intact copy of the metadata. On ${host.name}, ${describeDamage(files)}.`;
    return refusal('DATA_REFUSED', problem, { where: { host: host.name }, todo: [LAST_COPY_ADVICE] });
  });
