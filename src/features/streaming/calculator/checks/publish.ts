import { z } from 'zod';
import { errorMessageOf } from '../../../../errors/app-error.js';
import type { Finding } from '../../../../model/check.js';
import {
  check,
  conditional,
  crit,
  defineHostDataSource,
  facts,
  ok,
  ops,
  remedy,
  restartRemedy,
  warn,
} from '../../../../model/checks/check.js';
import type { HostName } from '../../../../model/cluster.js';
import { HOT_LIST_JOB } from '../../../../model/queries/jobs.js';
import { tryParseJson } from '../../../../util/json.js';
import { pluralize } from '../../../../util/text.js';
import { httpRequest } from '../../../../wire/http-json.js';
import { SPARK_MASTER, SPARK_WORKER } from '../../spark/paths.js';
import { activeCalculators } from '../active-calculators.js';

const REQUEST_TIMEOUT_MS = 5000;
const listSchema = z.object({ time: z.string(), top: z.array(z.unknown()) });

export type PublishedList = { readonly time: string; readonly pages: number } | { readonly status: number | null; readonly reason: string };

/** Null without `publish`. */
export const publishedListSource = defineHostDataSource<PublishedList | null>({
  id: 'published-list',
  of: HOT_LIST_JOB,
  what: 'the published hot list',
  fix: (host) => restartRemedy(HOT_LIST_JOB, host),
  deadlineMs: 2 * REQUEST_TIMEOUT_MS,
  read: async (host, { resolved, live }) => {
    const { publish } = resolved.cluster.streaming.calculator;
    if (publish === undefined) return null;
    const dial = () => live.dial(host, publish.port, REQUEST_TIMEOUT_MS);
    const options = { host, deadlineMs: REQUEST_TIMEOUT_MS, signal: live.signal };
    try {
      const { status, text } = await httpRequest(dial, { method: 'GET', path: '/hot.json', authority: host }, options);
      const list = listSchema.safeParse(tryParseJson(text)).data;
      return status === 200 && list ? { time: list.time, pages: list.top.length } : { status, reason: `HTTP ${status} without a list` };
    } catch (error) {
      return { status: null, reason: errorMessageOf(error) };
    }
  },
});

export const calculatorPublish = check({
  id: 'calculator.publish',
  title: 'The hot list is served over HTTP',
  needs: { published: publishedListSource, facts },
  of: HOT_LIST_JOB,
  dependsOn: [SPARK_MASTER, SPARK_WORKER, HOT_LIST_JOB],
  transient: true,
  impact: { crit: 'hot-list-stale' },
  explain:
    'With streaming.calculator.publish, fetches /hot.json from each calculator host. A calculator answers 503 if it has missed ' +
    "three batches, and a standby if it cannot fetch the active calculator's list. Critical if no host serves a list, and a warning " +
    'for a host that does not while another does. It connects through SSH, so it does not see a firewall in front of that port.',
  judge: ({ published, facts }, { cluster }, placed) => {
    const port = cluster.streaming.calculator.publish?.port;
    const isServed = [...published.values()].some((list) => list !== null && 'time' in list);
    const active = activeCalculators(placed, facts).map(({ host }) => host.host);
    const judgeHost = (host: HostName, list: PublishedList | null): Finding => {
      const target = `${host}/${HOT_LIST_JOB}`;
      if (list === null || port === undefined) return ok(target, null, 'streaming.calculator.publish is not set');
      if ('time' in list) return ok(target, list.pages, `serves ${pluralize(list.pages, 'page')} of ${list.time} on port ${port}`);
      const report = isServed ? warn : crit;
      if (list.status !== 503) {
        const fix = remedy`If the port is new in the inventory, run ${conditional(ops.launch)}. Otherwise see ${ops.logs(HOT_LIST_JOB, host)}.`;
        return report(target, 0, `does not serve /hot.json on port ${port}: ${list.reason}`, fix);
      }
      const fix =
        isServed && !active.includes(host) ? `Allow port ${port} between the calculator hosts.` : 'See the calculator.counts check.';
      return report(target, 0, 'has no current list, and answers 503', fix);
    };
    return [...published].map(([host, list]) => judgeHost(host, list));
  },
});
