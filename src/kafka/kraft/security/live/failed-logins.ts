// The logins that a broker has refused, from its log. Kafka logs the client's address, but not the user name.
import { loadRemoteScript, requireScriptSuccess } from '../../../../hosts/session/scripts.js';
import { unreadableLogRemedy, defineHostDataSource } from '../../../../model/checks/check.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../../../model/queries/instances.js';

export interface FailedLogin {
  readonly client: string;
  readonly ageMs: number;
  readonly isTls: boolean;
  readonly reason: string;
}

const READ_MS = 20_000;
const LINE = /^(\S+ [\d:]+),.*? Failed (?:re-)?authentication with \S+ \(channelId=(\S+):\d+-(\S+):\d+-[\d-]+\) \((.*?)\)?$/;

/** Both times are local to the host, so their difference needs no zone. */
const toMs = (time: string): number => Date.parse(`${time.replace(' ', 'T')}Z`);

/** Parses the output of failed-logins.sh. */
export function parseFailedLogins(output: string): readonly FailedLogin[] {
  const [now = '', ...lines] = output.split('\n');
  return lines.flatMap((line) => {
    const [, time, broker, client, reason] = LINE.exec(line) ?? [];
    if (time === undefined || client === undefined || reason === undefined) return [];
    const isTls = reason.startsWith('SSL handshake failed');
    // kafka.client-listener connects from the broker's own address, and offers no client certificate on purpose.
    return isTls && client === broker ? [] : [{ client, ageMs: toMs(now) - toMs(time), isTls, reason }];
  });
}

export const failedLoginsSource = defineHostDataSource<readonly FailedLogin[]>({
  id: 'failedLogins',
  of: KAFKA_COMPONENT,
  what: "the failed logins in the broker's log",
  fix: unreadableLogRemedy,
  deadlineMs: READ_MS + 2000,
  maxAgeMs: 60_000,
  read: async (host, { resolved, live }) => {
    const log = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host)?.layout.service.logs[0];
    if (log === undefined) return [];
    const session = live.session(host);
    const outcome = await session.run(loadRemoteScript('failed-logins'), [log], { deadlineMs: READ_MS, signal: live.signal });
    return parseFailedLogins(requireScriptSuccess(session, outcome, "search the broker's log").stdout);
  },
});
