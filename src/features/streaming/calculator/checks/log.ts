import type { Finding } from '../../../../model/check.js';
import { changes, check, CLUSTER_FINDING_TARGET, conditional, facts, ok, reads, remedy, warn } from '../../../../model/checks/check.js';
import { HOT_LIST_JOB } from '../../../../model/queries/jobs.js';
import { sum } from '../../../../util/collections.js';
import { formatFilterReasons } from '../../hot-list/record-counts.js';
import { ageByHostClockMs } from '../../job-state.js';
import { SPARK_MASTER, SPARK_WORKER } from '../../spark/paths.js';
import { activeCalculators, NO_ACTIVE_CALCULATOR, type ActiveCalculator } from '../active-calculators.js';

const LIMITS = { silentMinutes: 5, pauseFactor: 3, filteredPercent: 98, oneAddressPercent: 90, minRequests: 50 };
/** A quiet site can see only crawlers for hours, so a day with page views needs more evidence. */
const MORE_REQUESTS_FACTOR = 10;
const PREVIEW = conditional(reads('fams-ops feed --plan FILE'));

type Judge = (calculator: ActiveCalculator, limits: typeof LIMITS) => Finding | null;

const silence: Judge = ({ target, host, state: { log } }, { silentMinutes, pauseFactor }) => {
  if (log === undefined) return null;
  const minutes = ageByHostClockMs(log.lastAt, host) / 60_000;
  if (minutes <= Math.max(silentMinutes, (pauseFactor * log.usualPauseMs) / 60_000)) return null;
  return warn(
    target,
    'stopped',
    `the access log has stopped: no line has arrived for ${Math.round(minutes)} min, since ${log.lastAt}`,
    remedy`Check the log shipper on the web server, such as rsyslog, and its certificate. If the site is only quiet, raise this check's silentMinutes. If the log has ended for good, ${conditional(changes('fams-ops hot reset'))} discards today's totals and this warning.`,
  );
};

const filtering: Judge = ({ target, state: { requests, records } }, { filteredPercent, minRequests }) => {
  if (requests === undefined) return null;
  const hasViews = (records ?? 0) >= minRequests;
  // Health checks, polling and other virtual hosts can outnumber the page views of a healthy site.
  const reasons = Object.fromEntries(
    Object.entries(requests.filtered).filter(([reason]) => !hasViews || !['method', 'host'].includes(reason)),
  );
  const filtered = sum(Object.values(reasons));
  const total = filtered + requests.counted;
  if (total < minRequests * (hasViews ? MORE_REQUESTS_FACTOR : 1) || 100 * filtered <= filteredPercent * total) return null;
  return warn(
    target,
    'filtered',
    `${filtered} of the last ${total} requests for pages were filtered (${formatFilterReasons(reasons)})`,
    2 * (requests.filtered['crawler'] ?? 0) > filtered
      ? remedy`A CDN such as CloudFront replaces the User-Agent header: let it forward the header, or set pages.countCrawlers. ${PREVIEW} shows an example.`
      : remedy`Check pages and logFormat in the inventory. ${PREVIEW} shows how a line is read, and an example for each reason.`,
  );
};

const oneAddress: Judge = ({ target, state: { requests } }, { oneAddressPercent, minRequests }) => {
  if (requests === undefined) return null;
  const { sampled, fromOneAddress, withoutAddress } = requests;
  if (sampled < minRequests || 100 * fromOneAddress <= oneAddressPercent * sampled) return null;
  const origin = withoutAddress === fromOneAddress ? 'have no address' : 'come from one address, as behind a proxy';
  return warn(
    target,
    'one-address',
    `${fromOneAddress} of the last ${sampled} page views ${origin}, so visitors cannot be told apart`,
    remedy`Log the visitor's address, such as $http_x_forwarded_for, and set streaming.calculator.logFormat. ${PREVIEW} shows the address that is read.`,
  );
};

export const calculatorLog = check({
  id: 'calculator.log',
  title: 'The access log arrives, and its page views count',
  needs: { facts },
  of: HOT_LIST_JOB,
  subject: 'applications',
  dependsOn: [SPARK_MASTER, SPARK_WORKER, HOT_LIST_JOB],
  limits: LIMITS,
  impact: ({ value }) => (value === 'stopped' || value === 'filtered' ? 'hot-list-input' : null),
  explain:
    'Warns if an access log that arrived in at least three batches has been silent for silentMinutes, and for pauseFactor times its ' +
    'usual pause: the median of the longest pauses of seven days. It also warns if more than filteredPercent of the last 1,000 ' +
    'requests were filtered, static files aside, and with count: visitors if more than oneAddressPercent of the last 1,000 page views ' +
    'came from one address. Both shares need minRequests since the calculator started, and the first ten times as many once the day ' +
    'has that many page views.',
  judge: ({ facts }, _wanted, placed, limits) => {
    const active = activeCalculators(placed, facts);
    if (active.length === 0) return [ok(CLUSTER_FINDING_TARGET, null, NO_ACTIVE_CALCULATOR)];
    return active.map((calculator) => {
      const { target, state } = calculator;
      const problem = silence(calculator, limits) ?? filtering(calculator, limits) ?? oneAddress(calculator, limits);
      return (
        problem ?? ok(target, null, state.log === undefined ? 'no access log has arrived regularly' : `last line at ${state.log.lastAt}`)
      );
    });
  },
});
