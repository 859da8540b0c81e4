import type { HostName } from '../../../../model/cluster.js';
import { errorMessageOf } from '../../../../errors/app-error.js';
import type { Instance } from '../../../../model/component.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { ResolvedCluster } from '../../../../model/resolved.js';
import type { SparkMasterStatus } from '../../../../model/streaming.js';
import { getJson } from '../../../../wire/http-json.js';
import { instancesOf, portOf, instanceOnHost } from '../../../../model/queries/instances.js';
import { parseMasterStatus, activeMasterOf } from '../master-status.js';
import { SPARK_MASTER } from '../paths.js';
import { defineHostDataSource, restartRemedy } from '../../../../model/checks/check.js';

/** Throws on a connection failure or timeout. Without the trailing slash, `/json/` returns only a redirect. */
export async function querySparkMaster(instance: Instance, live: LiveCluster, deadlineMs: number): Promise<SparkMasterStatus> {
  const host = instance.host.name;
  const dial = () => live.dial(host, portOf(instance, 'masterWeb'), deadlineMs);
  return parseMasterStatus(await getJson(dial, '/json/', { host, deadlineMs, signal: live.signal }));
}

export interface SparkMasterStatusReader {
  readonly master: typeof querySparkMaster;
}

export interface SparkMasterReply {
  readonly host: HostName;
  readonly answer: SparkMasterStatus | null;
  /** Why the request failed; empty on success. */
  readonly reason: string;
}

/** Queries all masters in parallel. Failures are returned in `reason`, not thrown. */
export function querySparkMasters(
  resolved: ResolvedCluster,
  live: LiveCluster,
  deadlineMs: number,
  query: typeof querySparkMaster = querySparkMaster,
): Promise<readonly SparkMasterReply[]> {
  return Promise.all(
    instancesOf(resolved, SPARK_MASTER).map(async (instance): Promise<SparkMasterReply> => {
      const host = instance.host.name;
      try {
        return { host, answer: await query(instance, live, deadlineMs), reason: '' };
      } catch (error) {
        return { host, answer: null, reason: errorMessageOf(error) };
      }
    }),
  );
}

/** Returns the active master's status, if any, and a one-line summary of all replies. */
export function summarizeSparkMasters(replies: readonly SparkMasterReply[]): {
  readonly active: SparkMasterStatus | null;
  readonly detail: string;
} {
  const active = activeMasterOf(replies.flatMap(({ answer }) => answer ?? []));
  const detail = replies.map(({ host, answer, reason }) => `${host} ${answer?.status ?? `did not respond (${reason})`}`).join(', ');
  return { active, detail: detail === '' ? 'no master is configured' : detail };
}

const REQUEST_TIMEOUT_MS = 5000;
/** Added to the read deadline so that the request's own timeout, which has a more specific error, fires first. */
const TIMEOUT_MARGIN_MS = 2000;

export const sparkMasterStatusSource = defineHostDataSource({
  id: 'master',
  of: SPARK_MASTER,
  what: "the Spark master's web UI",
  fix: (host) => restartRemedy(SPARK_MASTER, host),
  deadlineMs: REQUEST_TIMEOUT_MS + TIMEOUT_MARGIN_MS,
  read: (host, { resolved, live }) => querySparkMaster(instanceOnHost(host, SPARK_MASTER, resolved), live, REQUEST_TIMEOUT_MS),
});
