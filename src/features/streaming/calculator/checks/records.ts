import {
  changes,
  check,
  CLUSTER_FINDING_TARGET,
  conditional,
  facts,
  ok,
  okFindingWithAdvice,
  ops,
  reads,
  remedy,
  warn,
} from '../../../../model/checks/check.js';
import type { Finding } from '../../../../model/check.js';
import { HOT_LIST_JOB } from '../../../../model/queries/jobs.js';
import { sum } from '../../../../util/collections.js';
import { formatRecordCounts } from '../../hot-list/record-counts.js';
import { SPARK_MASTER, SPARK_WORKER } from '../../spark/paths.js';
import { activeCalculators, NO_ACTIVE_CALCULATOR, type ActiveCalculator } from '../active-calculators.js';

const LIMITS = { warnPercent: 50, minRecords: 20 };
const SAMPLE = /^page\d+\|/;
const OLD_SAMPLES =
  "These are the producer's samples. With streaming.producer.samples set to false, the warning ends as other records arrive.";
const NOTHING_COUNTS = remedy`Nothing was counted today. Check zone and pages in the inventory, with ${conditional(reads('fams-ops feed --plan FILE'))}.`;

export const calculatorRecords = check({
  id: 'calculator.records',
  title: 'The calculator can read its records',
  needs: { facts },
  of: HOT_LIST_JOB,
  dependsOn: [SPARK_MASTER, SPARK_WORKER, HOT_LIST_JOB],
  limits: LIMITS,
  impact: { warn: 'hot-list-malformed' },
  explain:
    'Warns if more than warnPercent of the last 1,000 records were malformed, and shows the beginning of one. Until a calculator has ' +
    "read minRecords since its start, it judges the day's records, if there are that many. Late and filtered records are not " +
    'malformed; "fams-ops status" counts them by reason.',
  judge: ({ facts }, { cluster }, placed, limits) => {
    const active = activeCalculators(placed, facts);
    if (active.length === 0) return [ok(CLUSTER_FINDING_TARGET, null, NO_ACTIVE_CALCULATOR)];
    const formats = cluster.streaming.calculator.rules?.formats ?? ['article'];
    return active.map((calculator) => judgeRecords(calculator, formats.join(', '), limits));
  },
});

function judgeRecords({ target, state }: ActiveCalculator, formats: string, limits: typeof LIMITS): Finding {
  const { records: counted = 0, malformed: malformedToday = 0, late = 0, filtered = {}, recent } = state;
  const isRecent = recent !== undefined && recent.records >= limits.minRecords;
  const today = { records: counted + malformedToday + late + sum(Object.values(filtered)), malformed: malformedToday };
  const { records, malformed } = isRecent ? recent : today;
  const percent = records === 0 ? 0 : Math.round((100 * malformed) / records);
  if (records < limits.minRecords || 100 * malformed <= limits.warnPercent * records) {
    const counts = `today: ${formatRecordCounts({ counted, late, filtered, malformed: malformedToday })}`;
    // A quiet site may have seen only crawlers since midnight, so this is no warning.
    return counted === 0 && today.records >= limits.minRecords
      ? okFindingWithAdvice(target, percent, counts, NOTHING_COUNTS)
      : ok(target, percent, counts);
  }
  const example = recent?.example === undefined ? '' : `, such as ${JSON.stringify(recent.example)}`;
  return warn(
    target,
    percent,
    `${malformed} of ${isRecent ? 'the last' : "today's"} ${records} records are malformed${example}`,
    SAMPLE.test(recent?.example ?? '') && !formats.includes('article')
      ? OLD_SAMPLES
      : remedy`Add their format to streaming.calculator.formats (now: ${formats}), set logFormat for an access log, or fix what writes them; ${conditional(reads('fams-ops feed --plan FILE'))} says what is wrong with a line. After ${conditional(ops.launch)}, ${conditional(changes('fams-ops hot reset --recount'))} counts today's records again.`,
  );
}
