// Searches the end of a broker's log for client errors.
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { HostEvidenceSource } from '../../model/check.js';
import { defineHostDataSource, unreadableLogRemedy } from '../../model/checks/check.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';

const READ_MS = 20_000;

/** Both times are local to the host, so their difference needs no zone. */
export const msBetweenLogTimes = (from: string, to: string): number =>
  Date.parse(`${to.replace(' ', 'T')}Z`) - Date.parse(`${from.replace(' ', 'T')}Z`);

interface LogSearch<T> {
  readonly id: string;
  readonly what: string;
  readonly grep: readonly string[];
  /** Gets the output of broker-log-lines.sh. */
  readonly parse: (output: string) => readonly T[];
}

export const defineBrokerLogSource = <T>({ id, what, grep, parse }: LogSearch<T>): HostEvidenceSource<readonly T[]> =>
  defineHostDataSource<readonly T[]>({
    id,
    of: KAFKA_COMPONENT,
    what: `${what} in the broker's log`,
    fix: unreadableLogRemedy,
    deadlineMs: READ_MS + 2000,
    maxAgeMs: 60_000,
    read: async (host, { resolved, live }) => {
      const log = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host)?.layout.service.logs[0];
      if (log === undefined) return [];
      const session = live.session(host);
      const outcome = await session.run(loadRemoteScript('broker-log-lines'), [log, ...grep], { deadlineMs: READ_MS, signal: live.signal });
      return parse(requireScriptSuccess(session, outcome, "search the broker's log").stdout);
    },
  });
