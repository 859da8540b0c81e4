import type { Finding } from '../../../../model/check.js';
import { check, CLUSTER_FINDING_TARGET, conditional, facts, ok, reads, remedy, warn } from '../../../../model/checks/check.js';
import { HOT_LIST_JOB } from '../../../../model/queries/jobs.js';
import { sum } from '../../../../util/collections.js';
import { pluralize } from '../../../../util/text.js';
import { formatFilterReasons } from '../../hot-list/record-counts.js';
import { SPARK_MASTER, SPARK_WORKER } from '../../spark/paths.js';
import { activeCalculators, NO_ACTIVE_CALCULATOR, type ActiveCalculator } from '../active-calculators.js';

const LIMITS = { minLeftOut: 3 };

export const calculatorSite = check({
  id: 'calculator.site',
  title: 'The calculator can read the pages of the site',
  needs: { facts },
  of: HOT_LIST_JOB,
  subject: 'applications',
  dependsOn: [SPARK_MASTER, SPARK_WORKER, HOT_LIST_JOB],
  limits: LIMITS,
  impact: { warn: 'hot-list-site' },
  explain:
    'With streaming.calculator.publish.site, warns if the last request has failed for at least half of the listed pages, or for ' +
    'half of the leading pages while none is listed. The known titles then stay. It also warns if the public list is empty ' +
    'although minLeftOut pages have views, as when the site redirects to another origin or a firewall refuses the calculator.',
  judge: ({ facts }, _wanted, placed, limits) => {
    const active = activeCalculators(placed, facts);
    return active.length === 0 ? [ok(CLUSTER_FINDING_TARGET, null, NO_ACTIVE_CALCULATOR)] : active.map((one) => judgeSite(one, limits));
  },
});

function judgeSite({ target, host, state: { site } }: ActiveCalculator, { minLeftOut }: typeof LIMITS): Finding {
  if (site === undefined) return ok(target, null, 'runs without streaming.calculator.publish.site');
  const { origin, listed, unread, needed, failed, failure, leftOut } = site;
  if (failure !== undefined && 2 * failed >= needed)
    return warn(
      target,
      listed,
      `cannot read ${origin} (${failure}); known titles stay, but no page can enter or leave the list`,
      `Check that the site is up, that ${host.host} can reach it without a proxy, and that its Java trusts the site's CA. The calculator tries again every minute.`,
    );
  if (listed === 0 && unread === 0 && sum(Object.values(leftOut)) >= minLeftOut)
    return warn(
      target,
      listed,
      `the public list is empty, because no leading page is a public page of ${origin}: ${formatFilterReasons(leftOut)}`,
      remedy`Set publish.site to the address that visitors end up at, and let the site admit the user agent fams-ops-hot-list. ${conditional(reads('fams-ops hot --once'))} shows the pages.`,
    );
  return ok(target, listed, `lists ${pluralize(listed, 'page')} of ${origin}${unread === 0 ? '' : `; ${unread} not read yet`}`);
}
