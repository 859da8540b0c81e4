// Asks before a stopped program resumes from an offset that retention has passed. Its client would then follow auto.offset.reset, which by
// default also skips the records that Kafka still has. A query needs no such guard, because its launcher holds it.
import { errorReasonOf } from '../../../errors/app-error.js';
import { groupNameArgs, readGroupsWithOffsets } from '../../../kafka/live.js';
import { conditional, destroys } from '../../../model/checks/remedy.js';
import type { ConsumerGroup } from '../../../model/observed.js';
import type { Stage } from '../../../model/plan/action.js';
import type { Consequence } from '../../../model/plan/consequence.js';
import type { ClusterObservation } from '../../../run/observe.js';
import type { Run } from '../../../run/run.js';
import { groupBy, sumOf } from '../../../util/collections.js';
import { escapeInvisibleChars, pluralize } from '../../../util/text.js';
import { groupAccessOf, programGroupsOf } from '../model/program-groups.js';
import { usesSpark } from '../model/settings.js';
import { deployedApplicationsOf } from '../plan/deployed.js';

export async function skippedRecordsOf(
  stages: readonly Stage[],
  { resolved, facts, metadata }: ClusterObservation,
  { connections, dependencies, options }: Run,
): Promise<readonly Consequence[]> {
  const starts = stages.flatMap(({ actions }) => actions).filter(({ kind }) => kind === 'service-start' || kind === 'service-restart');
  const resuming = deployedApplicationsOf(resolved, facts).filter(
    ({ application, placed: { instance }, service }) =>
      !usesSpark(application) &&
      service?.state !== 'running' &&
      starts.some(({ component, host }) => component === instance.component && host === instance.host.name),
  );
  if (resuming.length === 0 || !metadata.ok) return [];
  const admin = dependencies.createAdmin(resolved, { ...connections.live, signal: options.signal }, undefined, metadata.value);
  const read = await readGroupsWithOffsets(admin, metadata.value, 'all').catch(errorReasonOf);
  options.signal.throwIfAborted();
  // The same run may be the one that starts the missing brokers, so it goes on.
  if (typeof read === 'string') return [{ kind: 'affects-clients', text: `Cannot tell whether an application will skip records: ${read}` }];
  const { groups } = read;
  const topicIds = new Map(metadata.value.topics.map(({ name }) => [name, '']));
  return resuming.flatMap(({ application, placed }) => {
    const access = groupAccessOf(application, resolved.cluster, placed.instance.host, facts);
    const own = programGroupsOf(access, groups, topicIds, []).filter(({ claim }) => claim === 'own');
    return groups
      .filter((group) => own.some(({ name }) => name === group.name))
      .flatMap((group) => consequencesOf(application.name, group));
  });
}

function consequencesOf(application: string, { name, partitions }: ConsumerGroup): readonly Consequence[] {
  const passed = partitions.flatMap(({ topic, committed, earliest, latest }) =>
    committed === null || earliest === null || latest === null || committed >= earliest
      ? []
      : [{ topic, deleted: earliest - committed, kept: latest - earliest }],
  );
  return [...groupBy(passed, ({ topic }) => topic)].map(([topic, all]) => {
    const [deleted, kept] = [sumOf(all, (one) => one.deleted), sumOf(all, (one) => one.kept)];
    const reset = conditional(destroys('fams-ops groups reset', '--topic', topic, '--to', '+0', ...groupNameArgs(name)));
    return {
      kind: 'skips-records',
      key: `${name} ${topic}`,
      text: escapeInvisibleChars(
        `application ${application}: ${topic} has lost ${pluralize(deleted, 'record')} that its group ${name} had not read. By default, its client then also skips the ${pluralize(kept, 'record')} that Kafka still has. To avoid that, first run ${reset.fix}`,
      ),
    };
  });
}
