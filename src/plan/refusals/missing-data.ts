// Refuses empty brokers when the metadata has topics (exit 5). After a destroy that kept the data, the hosts have no deployed config, so
// only the metadata can reveal that the inventory points to the wrong directories.
import { instanceHoldsData, placedInstancesOf } from '../../model/queries/instances.js';
import { refusal, type AppError } from '../../errors/app-error.js';
import type { FactsByHost } from '../../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { hasIdentityFile } from './identity-files.js';

/** @param hasTopics whether the metadata has any topic; null if it could not be read */
export function checkBrokersHaveTopicData(resolved: ResolvedCluster, facts: FactsByHost, hasTopics: boolean | null): readonly AppError[] {
  if (hasTopics === false) return [];
  return resolved.specs.flatMap(({ name, needs, deployedConfig }) => {
    const instances = placedInstancesOf(resolved, name);
    const [first] = instances;
    // A dependency counts only if a majority of its members has data: a minority started alone creates files but stores no metadata.
    const withData = needs.filter((dependency) => {
      const members = placedInstancesOf(resolved, dependency);
      return 2 * members.filter((placed) => instanceHoldsData(placed, facts)).length > members.length;
    });
    if (deployedConfig === null || first === undefined || withData.length === 0) return [];
    if (instances.some((placed) => hasAnyIdentityFile(placed, facts))) return [];
    const { instance, layout } = first;
    const problem =
      `${withData.join(' and ')} has cluster data, but no ${name} instance does: none of the directories in the inventory ` +
      `(${layout.dataDirs.map(({ path }) => path).join(', ')}) has an identity file.`;
    return refusal('DATA_REFUSED', problem, {
      where: { host: instance.host.name },
      todo: [
        `Point the inventory to the directories that contain the ${name} data, or mount their disks.`,
        `If there never was any data, start ${withData.join(' and ')} first, so that the metadata can be checked.`,
        'If you no longer need the data, run "fams-ops destroy --data" and provision again.',
      ],
    });
  });
}

const hasAnyIdentityFile = ({ instance, layout }: PlacedInstance, facts: FactsByHost): boolean =>
  layout.dataDirs.some(({ path }) => hasIdentityFile(facts.get(instance.host.name)?.dirs[path]));
