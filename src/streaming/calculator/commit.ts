// Commit settings of the calculator (the job that ranks pages) on Spark 1.3.1, where ZooKeeper tracks the committed state snapshot.
import { quoteShellArg } from '../../errors/shell-quote.js';
import { AppError } from '../../errors/app-error.js';
import type { Cluster } from '../../model/cluster.js';
import type { Instance, ResolvedInstances } from '../../model/component.js';
import type { SnapshotTopicSettings } from '../../model/spark-generation.js';
import { instanceEndpoint, instancesOf } from '../../model/queries/instances.js';
import { renderProperties } from '../../service-files/formats/properties.js';
import { readTemplate } from '../../service-files/formats/templates.js';
import { planBundleInstall, hostDirsOf } from '../../service-files/paths.js';

/** The parent znode for the calculators' leader election. */
export const calculatorZnodePath = ({ name }: Pick<Cluster, 'name'>): string => `/fams-ops/${name}/calculator`;

export const zookeeperCommitConfig = (snapshots: SnapshotTopicSettings, _instance: Instance, resolved: ResolvedInstances): string =>
  renderProperties({
    template: readTemplate('jobs/1.3/commit.properties'),
    values: {
      ...snapshots,
      zookeeperConnect: instancesOf(resolved, 'zookeeper')
        .map((server) => instanceEndpoint(server, 'client'))
        .join(','),
      root: calculatorZnodePath(resolved.cluster),
      ...zookeeperShellValues(resolved),
    },
  }).trimEnd();

/** Template values for running zookeeper-shell.sh on a broker host. */
function zookeeperShellValues(resolved: ResolvedInstances): Readonly<Record<'toolsHost' | 'toolsEnv' | 'toolsShell', string>> {
  const [broker] = instancesOf(resolved, 'kafka');
  if (broker === undefined) throw new AppError('BUG', 'The calculator has no brokers.', { todo: ['Report this as a bug.'] });
  return {
    toolsHost: broker.host.name,
    toolsEnv: quoteShellArg(`${hostDirsOf(resolved.cluster, broker.host).conf}/tools.env`),
    toolsShell: quoteShellArg(`${planBundleInstall('kafka', broker, resolved).dir}/bin/zookeeper-shell.sh`),
  };
}
