// mirror.records: both clusters hold the same records, up to the mirror's position.
import { formatList } from '../../../util/text.js';
import { check, conditional, crit, ok, ops, reads, remedy, warn } from '../../../model/checks/check.js';
import type { Finding } from '../../../model/check.js';
import type { MirrorFlow } from './status.js';
import { COMMON, judgeFault, judgeFlow, NOT_RUNNING, notComparedInTime } from './source.js';

type Comparison = NonNullable<MirrorFlow['comparisons']>[number];

function judgeTopic({ name, isWhole, difference, doubts, fix }: Comparison, shortfall: string | undefined): Finding {
  const target = `topic ${name}`;
  if (difference !== null && !(shortfall !== undefined && difference.isAtStart))
    return (difference.isOnlyExtra ? warn : crit)(target, null, difference.text, fix ?? '');
  if (shortfall !== undefined)
    return warn(
      target,
      null,
      [shortfall, ...(difference === null ? doubts : [difference.text])].join('; '),
      remedy`To keep the same records on both clusters, remove those keys and run ${conditional(ops.provision)}.`,
    );
  if (doubts.length > 0)
    return warn(
      target,
      null,
      `the logs may differ: ${formatList(doubts, 3)}`,
      remedy`Compare them whole with ${reads('fams-ops verify --compare', name)}.`,
    );
  return ok(
    target,
    0,
    isWhole
      ? 'both logs are equal up to the last copied record'
      : 'no difference in the records that were read, and no open incident; not compared whole',
  );
}

function judgeRecords({ comparisons, shortfalls, faults, late }: MirrorFlow): readonly Finding[] {
  return [
    ...(comparisons?.map((one) => judgeTopic(one, shortfalls.find(({ name }) => name === one.name)?.text)) ?? NOT_RUNNING),
    ...faults.records.map(judgeFault),
    ...late.topics.map((name) => notComparedInTime(`topic ${name}`)),
  ];
}

export const mirrorRecords = check({
  ...COMMON,
  id: 'mirror.records',
  title: 'The standby holds what the primary holds',
  subject: 'applications',
  impact: { crit: 'standby-incomplete' },
  explain:
    'Reads both clusters up to the last copied record: small topics whole, and both ends of each partition of larger ones. A compacted ' +
    'topic is compared by the latest record of each key, a large one only at its newest end. Records that the standby lacks or has twice, and records or keys that were ' +
    'truncated or deleted only on the primary, are critical. A warning is given for old records that were deleted only on the primary, ' +
    'for a standby whose inventory keeps less, and for evidence of trouble between the ends, such as an offset that moved backwards or ' +
    'an outage longer than delete.retention.ms. "fams-ops verify --compare TOPIC" reads it whole and settles that. Expired records do not count.',
  judge: ({ status }) => judgeFlow(status, judgeRecords, 'no topic is mirrored'),
});
