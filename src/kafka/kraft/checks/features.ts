// kafka.features: is the last upgrade finalized?
import { KAFKA_COMPONENT } from '../../../model/queries/instances.js';
import { describeUnfinalized, isUnfinalized, METADATA_VERSION } from '../../../model/queries/features.js';
import { CLUSTER_FINDING_TARGET, unknown, ok, okFindingWithAdvice, remedy, reads, check, facts } from '../../../model/checks/check.js';
import { metadata } from '../../live/sources.js';
import { recordedFeatureFloor } from '../releases/feature-floor.js';

export const kafkaFeatures = check({
  id: 'kafka.features',
  title: 'The feature levels match the release',
  needs: { metadata, facts },
  of: KAFKA_COMPONENT,
  explain:
    'After an upgrade to a new minor release, the cluster keeps its metadata.version until the upgrade is finalized. That keeps a rollback ' +
    'possible, but some features of the new release stay off. This is a note and does not change the exit code.',
  judge: ({ metadata: { features }, facts }, resolved) => {
    if (features === undefined)
      return [
        unknown(CLUSTER_FINDING_TARGET, 'the broker did not report its feature levels', remedy`Run ${reads('fams-ops verify')} again.`),
      ];
    const level = features.finalized[METADATA_VERSION] ?? 0;
    if (!isUnfinalized(features)) return [ok(CLUSTER_FINDING_TARGET, level, `${METADATA_VERSION} ${level} is finalized`)];
    const { message, advice } = describeUnfinalized(features, recordedFeatureFloor(resolved, facts)?.levels);
    return [okFindingWithAdvice(CLUSTER_FINDING_TARGET, level, message, advice)];
  },
});
