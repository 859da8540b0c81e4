// Commit settings of the calculator (the job that ranks pages) on Spark 4, where it commits in a Kafka transaction.
import { hotListJobGroupId } from '../../../model/queries/jobs.js';
import { quoteShellArg } from '../../../errors/shell-quote.js';
import type { Instance, ResolvedInstances } from '../../../model/component.js';
import type { SnapshotTopicSettings } from '../../../model/spark-generation.js';
import { instanceEndpoint, instancesOf } from '../../../model/queries/instances.js';
import { renderProperties } from '../../../service-files/formats/properties.js';
import { readTemplate } from '../../../service-files/formats/templates.js';
import { INTERNAL_LISTENER } from '../../../kafka/index.js';
import { planBundleInstall, hostDirsOf } from '../../../service-files/paths.js';

export const transactionalCommitConfig = (snapshots: SnapshotTopicSettings, _instance: Instance, resolved: ResolvedInstances): string => {
  const group = hotListJobGroupId(resolved.cluster);
  return renderProperties({
    template: readTemplate('jobs/4/commit.properties'),
    values: { ...snapshots, group, transactionalId: group, beginAnew: resetInstructions(snapshots.snapshots, resolved) },
  }).trimEnd();
};

/** Instructions for resetting the page ranking: after a `begin-anew` record in the snapshot topic, the ranking job starts from zero. */
function resetInstructions(topic: string, resolved: ResolvedInstances): string {
  const [broker] = instancesOf(resolved, 'kafka');
  if (broker === undefined) throw new Error('the calculator has no brokers');
  const { conf } = hostDirsOf(resolved.cluster, broker.host);
  const connectArgs = [
    '--bootstrap-server',
    instanceEndpoint(broker, INTERNAL_LISTENER.port),
    '--command-config',
    `${conf}/tools.properties`,
  ];
  const lines = [
    `. ${quoteShellArg(`${conf}/tools.env`)}`,
    `cd ${quoteShellArg(planBundleInstall('kafka', broker, resolved).dir)}`,
    `echo begin-anew | bin/kafka-console-producer.sh ${[...connectArgs, '--topic', topic].map(quoteShellArg).join(' ')}`,
  ];
  return `on ${broker.host.name} type \`${lines.join('; ')}\``;
}
