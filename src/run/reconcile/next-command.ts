// Pure: suggests the next command after plan, provision or launch.
import type { Remedy } from '../../model/check.js';
import { isLaunch } from '../../verify/tier.js';
import { HOT_LIST_JOB } from '../../model/queries/jobs.js';
import { componentSpecs } from '../../registry/specs.js';
import type { Cluster } from '../../model/cluster.js';
import type { DeploymentTier } from '../../model/component.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { componentTierFilter } from '../../plan/component-filter.js';
import type { FlowOptions } from '../options.js';
import type { Run } from '../run.js';

export const LAUNCH_COMMAND = 'fams-ops launch';

/**
 * Suggests "launch" after "provision", "client-config" if no host has a streaming role, and "hot" only if a calculator job exists.
 * @param otherTierProblem problem in the tier (Kafka or streaming) that this command did not deploy
 */
export function suggestNextCommand(
  tier: DeploymentTier,
  { hosts }: Pick<Cluster, 'hosts'>,
  { components }: Pick<ResolvedCluster, 'components'>,
  otherTierProblem: Remedy | null,
): string {
  const streaming = componentTierFilter(componentSpecs, 'streaming');
  const roles = hosts.flatMap((host) => host.roles);
  if (!roles.some(streaming)) return 'fams-ops client-config';
  const isLaunched = components.some(streaming) && otherTierProblem?.commands.some(isLaunch) !== true;
  if (tier === 'storage' && !isLaunched) return LAUNCH_COMMAND;
  return roles.includes(HOT_LIST_JOB) ? 'fams-ops hot' : 'fams-ops status';
}

type Invocation = Pick<Run, 'command' | 'subject'> & {
  readonly options: Pick<FlowOptions, 'limit' | 'newSecret' | 'caRotation' | 'newClientCa'>;
};

/** The command line without the program name: `restart kafka --limit n1`. */
export const commandLineOf = ({ command, subject, options: { limit } }: Invocation): string =>
  [command, ...subject, ...(limit.length === 0 ? [] : ['--limit', limit.join()])].join(' ');

/** The command that applies exactly what the plan shows. */
export function commandToApplyPlan(run: Invocation): string {
  const { newSecret, caRotation, newClientCa } = run.options;
  const flags = Object.entries({ '--new-secret': newSecret, '--new-certificates': caRotation === 'new', '--new-client-ca': newClientCa });
  return ['fams-ops', commandLineOf(run), ...flags.flatMap(([flag, isSet]) => (isSet === true ? [flag] : []))].join(' ');
}
