// kafka.recreated: a topic that somebody has deleted and created again looks as declared, but is empty.
import { changes, check, CLUSTER_FINDING_TARGET, conditional, notCompared, ok, remedy, warn } from '../../model/checks/check.js';
import { featureResourcesOf } from '../../model/feature-resources.js';
import { lastSnapshotSource } from '../live/last-snapshot.js';
import { metadata } from '../live/sources.js';
import { recreatedTopics, toMetadataSnapshot } from '../metadata-diff.js';

export const kafkaRecreated = check({
  id: 'kafka.recreated',
  title: 'No declared topic was deleted and created again',
  needs: { metadata, last: lastSnapshotSource },
  of: 'kafka',
  subject: 'applications',
  needsExtraReads: true,
  disturbedBy: ['provision'],
  limits: { acceptedUntil: 0 },
  impact: { warn: 'topic-recreated' },
  explain:
    'Compares each topic of the inventory with the one that the last change by fams-ops has recorded. A topic that another tool has ' +
    'deleted and created again since then has lost its records, which is a warning. It ends with the next provision that changes ' +
    'something, or if that record is from before acceptedUntil, a Unix time in seconds.',
  judge: ({ metadata, last }, resolved, _placed, limits) => {
    const current = last && toMetadataSnapshot(metadata, resolved.cluster, last.at);
    if (last === null || current === null) return [notCompared(CLUSTER_FINDING_TARGET, 'no run has recorded the topics')];
    const recordedAt = Math.ceil(Date.parse(last.at) / 1000);
    // The mirror creates its copy again when that cannot be continued.
    const copies = new Set(featureResourcesOf(resolved).unconsumedTopics);
    const declared = new Set(
      resolved.cluster.topics.filter(({ name, internal }) => !internal && !copies.has(name)).map(({ name }) => name),
    );
    const names = recordedAt <= limits.acceptedUntil ? [] : recreatedTopics(last, current).filter((name) => declared.has(name));
    if (names.length === 0) return [ok(CLUSTER_FINDING_TARGET, 0, 'no declared topic has been created again')];
    return names.map((name) => {
      const restore = conditional(changes('fams-ops restore DIR --topics', name, '--as', `${name}-restored`, '--until', 'TIME'));
      const fix = remedy`To get them back, run ${restore} with a time before the deletion. To accept the loss, set kafka.recreated: { acceptedUntil: ${String(recordedAt)} } under verify: in the inventory.`;
      return warn(name, null, `was deleted and created again after ${last.at.replace(/\.\d+/, '')}, so its earlier records are gone`, fix);
    });
  },
});
