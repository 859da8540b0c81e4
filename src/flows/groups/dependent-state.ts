// A consumer that keeps its state and loses its offsets counts its input twice.
import { AppError } from '../../errors/app-error.js';
import type { ClusterMetadata, GroupWithOffsets } from '../../model/observed.js';
import { applicationComponentOf } from '../../model/queries/applications.js';
import { isStateTopicName, ownersOf } from '../../model/queries/state-topics.js';
import { FEATURES } from '../../registry/plan.js';
import type { ClusterObservation } from '../../run/observe.js';

export interface DependentState {
  /** Changelog and repartition topics, by their names. */
  readonly topics: readonly string[];
  /** Whether the application with the group's name has state in files. */
  readonly hasFiles: boolean;
  /** See FindKeptState. */
  readonly keptOn?: string | null | undefined;
}

export function dependentStateOf(
  group: GroupWithOffsets,
  metadata: Pick<ClusterMetadata, 'topics'>,
  { resolved, facts }: Pick<ClusterObservation, 'resolved' | 'facts'>,
): DependentState {
  const topics = metadata.topics.map(({ name }) => name).filter((name) => isStateTopicName(name) && ownersOf(name, [group]).length > 0);
  // A Spark query has its position in its checkpoint, and only reports it to the group.
  const instances = resolved.deploymentRecord.deployments.filter(
    ({ component }) => group.application === undefined && component === applicationComponentOf(group.name),
  );
  return { topics, hasFiles: instances.some((one) => FEATURES.some((feature) => feature.hasRoleState?.(one, resolved.cluster, facts))) };
}

/** The topics can be deleted only after the group, so they are no reason to refuse. */
export const stateTopicsNote = (topics: readonly string[]): string =>
  `By their names, ${topics.join(', ')} have its state. Delete them before it starts again, or what it reads again is counted twice.`;

export const stateFilesError = (name: string): AppError =>
  new AppError(
    'RISK_REFUSED',
    `Application ${name} has state in files, so without its offsets it could count its input twice (risk: data-loss). Nothing was changed.`,
    {
      todo: [
        `To start over, run "fams-ops applications reset ${name}" while it is stopped, then try again.`,
        'If it recognizes repeated records, add --allow data-loss.',
      ],
    },
  );

export const keptStateError = (name: string, host: string): AppError =>
  new AppError(
    'RISK_REFUSED',
    `The removed application ${name} has left its state on ${host}. If it is added again without its offsets, it could count its input twice (risk: data-loss). Nothing was changed.`,
    { todo: ['If it will not come back, add --allow data-loss.'] },
  );
