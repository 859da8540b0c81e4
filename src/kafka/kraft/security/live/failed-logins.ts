// The logins that a broker has refused, from its log. Kafka logs the client's address, but not the user name.
import { defineBrokerLogSource, msBetweenLogTimes } from '../../../live/broker-log-lines.js';

export interface FailedLogin {
  readonly client: string;
  readonly ageMs: number;
  readonly isTls: boolean;
  readonly reason: string;
}

const LINE = /^(\S+ [\d:]+),.*? Failed (?:re-)?authentication with \S+ \(channelId=(\S+):\d+-(\S+):\d+-[\d-]+\) \((.*?)\)?$/;

export function parseFailedLogins(output: string): readonly FailedLogin[] {
  const [now = '', ...lines] = output.split('\n');
  return lines.flatMap((line) => {
    const [, time, broker, client, reason] = LINE.exec(line) ?? [];
    if (time === undefined || client === undefined || reason === undefined) return [];
    const isTls = reason.startsWith('SSL handshake failed');
    // kafka.client-listener connects from the broker's own address, and offers no client certificate on purpose.
    return isTls && client === broker ? [] : [{ client, ageMs: msBetweenLogTimes(time, now), isTls, reason }];
  });
}

export const failedLoginsSource = defineBrokerLogSource({
  id: 'failedLogins',
  what: 'the failed logins',
  grep: ['Failed (re-)?authentication with'],
  parse: parseFailedLogins,
});
