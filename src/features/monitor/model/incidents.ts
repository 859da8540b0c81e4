// Decides when problems become an incident, when that is over, and what each receiver is still owed.
// Invariants: a problem that lasts is in exactly one open incident. An incident is resolved only after rounds that could have seen its
// problems. A receiver that was owed an incident gets its resolution, and no message is repeated once it has been accepted.
// An alert is sent only for what the last round has found.
import { receiverNameOf, type MonitorSettings } from './settings.js';
import { groupBy } from '../../../util/collections.js';
import { isUrgent, type Incident, type MonitorState, type Notice, type Problem, type Track } from './state.js';

const MIN_ROUNDS = 2;
/** A problem that comes back within this time adds to its earlier rounds. */
const MEMORY_MS = 300_000;
/** For a receiver that stays down. */
const MAX_RESOLVED = 50;

export type Alerts = Pick<MonitorState, 'tracks' | 'incidents'>;

export interface Round {
  readonly now: number;
  /** Since the end of the previous round, and since the start of this one. The wall clock may jump, so no wait depends on it. */
  readonly elapsedMs: number;
  readonly durationMs: number;
  readonly problems: readonly Problem[];
  /** Whether this round could not have seen the problem. */
  readonly isHidden: (problem: Problem) => boolean;
  /** Whether its check is now in `monitor.skip`. It is then forgotten, without a resolution. */
  readonly isIgnored: (problem: Problem) => boolean;
  /** Such a round says nothing about the problems that are not reported yet either. */
  readonly isCutOff: boolean;
  readonly isSilenced: boolean;
}

const keyOf = ({ cluster, subject, severity }: Problem): string => `${cluster} ${severity} ${subject}`;

export const isPresent = ({ clearRounds }: Track): boolean => clearRounds === 0;

export function advance(before: Alerts, round: Round, settings: MonitorSettings): Alerts {
  const watched = before.tracks.filter(({ problem }) => !round.isIgnored(problem));
  const observed = {
    incidents: before.incidents.filter(({ id, resolvedAt }) => resolvedAt !== null || watched.some(({ incident }) => incident === id)),
    tracks: observe(watched, round, settings),
  };
  const { tracks, incidents } = resolve(open('warning', open('critical', observed, round, settings), round, settings), round);
  const names = settings.receivers.map(receiverNameOf);
  const addressed = incidents
    .map((incident) => withNews(incident, tracks, settings))
    .map((incident) => {
      const owed = names.filter((name) => name in incident.accepted || (incident.resolvedAt === null && !round.isSilenced));
      return { ...incident, accepted: Object.fromEntries(owed.map((name) => [name, incident.accepted[name] ?? null])) };
    });
  const resolved = addressed.filter(({ resolvedAt, accepted }) => resolvedAt !== null && Object.keys(accepted).length > 0);
  return { tracks, incidents: [...resolved.slice(-MAX_RESOLVED), ...addressed.filter(({ resolvedAt }) => resolvedAt === null)] };
}

function observe(tracks: readonly Track[], round: Round, { waitMs, everyMs }: MonitorSettings): Track[] {
  const { now, elapsedMs, durationMs, problems: found, isHidden, isCutOff } = round;
  const known = new Map(tracks.map((track) => [keyOf(track.problem), track]));
  // A critical problem that has become a warning is not over, and is no new one either.
  const isReportedAsCritical = (problem: Problem): boolean =>
    (known.get(keyOf({ ...problem, severity: 'critical' }))?.incident ?? null) !== null;
  const problems = found.map((problem): Problem => (isReportedAsCritical(problem) ? { ...problem, severity: 'critical' } : problem));
  const current = new Set(problems.map(keyOf));
  const seen = problems.map((problem): Track => {
    const earlier = known.get(keyOf(problem));
    const track = earlier ?? {
      rounds: 0,
      excusedMs: 0,
      seenMs: 0,
      clearMs: 0,
      longestGapMs: 0,
      incident: null,
      mentionedIn: null,
    };
    const clock = track.excusedMs < problem.excusedMs || track.mentionedIn !== null ? 'excusedMs' : 'seenMs';
    const unbroken = earlier !== undefined && isPresent(earlier) ? earlier : undefined;
    const unbrokenMs = unbroken === undefined ? durationMs : unbroken.unbrokenMs + elapsedMs;
    // Once it has lasted by itself, it is no longer one that comes and goes.
    const isSteady = unbrokenMs >= Math.max(Math.min(waitMs[problem.severity], MEMORY_MS), MIN_ROUNDS * everyMs);
    const longestGapMs = isSteady ? 0 : Math.min(MEMORY_MS, Math.max(track.longestGapMs, track.clearMs));
    return {
      ...track,
      problem,
      since: unbroken?.since ?? now - durationMs,
      unbrokenMs,
      urgentMs: problem.isUrgent && unbroken?.problem.isUrgent === true ? unbroken.urgentMs + elapsedMs : 0,
      rounds: track.rounds + 1,
      [clock]: track[clock] + (earlier ? elapsedMs : durationMs),
      clearRounds: 0,
      clearMs: 0,
      clearedAt: null,
      longestGapMs,
    };
  });
  const unseen = tracks.flatMap((track) => {
    const { problem, incident } = track;
    if (current.has(keyOf(problem))) return [];
    if (isCutOff) return track;
    if (incident !== null && (isHidden(problem) || current.has(keyOf({ ...problem, severity: 'critical' }))))
      return { ...track, clearRounds: 0, clearMs: 0, clearedAt: null };
    const clearMs = track.clearMs + elapsedMs;
    return incident === null && clearMs > MEMORY_MS
      ? []
      : { ...track, clearRounds: track.clearRounds + 1, clearMs, clearedAt: track.clearedAt ?? now };
  });
  return [...seen, ...unseen];
}

const OUTAGE = 'outage';

/** The problems of one family are one incident. Others may share its message, but begin and end by themselves. */
function familyOf({ problem: { cluster, check, target, subject, scope } }: Track): string {
  if (scope !== 'own') return OUTAGE;
  return `${cluster} ${subject === target ? subject : check}`;
}

/** One fault often has several root causes, which appear a round apart. So the first that is due takes the others along. */
function open(severity: Problem['severity'], { tracks, incidents }: Alerts, { now }: Round, { waitMs, everyMs }: MonitorSettings): Alerts {
  const waiting = tracks.filter((track) => isPresent(track) && track.incident === null && track.mentionedIn === null && track.seenMs > 0);
  const candidates = waiting.filter(({ problem }) => problem.severity === severity);
  const hasLasted =
    (share: number) =>
    ({ rounds, seenMs, excusedMs, problem }: Track): boolean =>
      rounds >= MIN_ROUNDS && seenMs >= share * waitMs[severity] && excusedMs >= problem.excusedMs;
  if (!candidates.some(hasLasted(1))) return { tracks, incidents };
  const opened = [...groupBy(candidates, familyOf).values()]
    .filter((members) => members.some(hasLasted(0.5)))
    .map((members, i) => ({ members, id: `${severity}-${now}-${i}`, since: Math.min(...members.map((track) => track.since)) }));
  const assign = (track: Track): Track => {
    const own = opened.find(({ members }) => members.includes(track));
    if (own !== undefined) return { ...track, incident: own.id };
    const isNewWarning = severity === 'critical' && track.problem.severity === 'warning' && waiting.includes(track);
    const mention = opened.find(({ since }) => isNewWarning && track.since >= since - MIN_ROUNDS * everyMs);
    return mention === undefined ? track : { ...track, mentionedIn: mention.id };
  };
  const added = opened.map(({ id, since, members }) => ({
    id,
    severity,
    since,
    resolvedAt: null,
    endedAt: 0,
    problems: members.map(({ problem }) => problem),
    accepted: {},
  }));
  return { tracks: tracks.map(assign), incidents: [...incidents, ...added] };
}

/** An incident is sent again if it has become urgent, and once for each new remedy of a failing backup. */
function withNews(incident: Incident, tracks: readonly Track[], { waitMs }: MonitorSettings): Incident {
  const hasBecomeUrgent = ({ urgentMs }: Track): boolean =>
    incident.severity === 'critical' && urgentMs > waitMs.critical / 2 && !incident.problems.some((known) => known.isUrgent);
  const hasNewRemedy = ({ problem: { check, remedy } }: Track): boolean =>
    check === 'monitor.backup' && !incident.problems.some((known) => known.remedy === remedy);
  const added = tracks.flatMap((track) =>
    track.incident === incident.id && (hasBecomeUrgent(track) || hasNewRemedy(track)) ? [track.problem] : [],
  );
  if (added.length === 0) return incident;
  return {
    ...incident,
    problems: [
      ...incident.problems.filter((known) => known.check === 'monitor.backup' || !added.some(({ subject }) => subject === known.subject)),
      ...added,
    ],
    accepted: Object.fromEntries(Object.keys(incident.accepted).map((name) => [name, null])),
  };
}

function resolve({ tracks, incidents }: Alerts, { now }: Round): Alerts {
  // A host that is back has other problems for a while, such as replicas that catch up.
  const isOutage = (track: Track): boolean => track.problem.severity === 'critical' && familyOf(track) === OUTAGE;
  const isRecovering = (track: Track): boolean =>
    isOutage(track) && tracks.some((other) => isPresent(other) && other.incident === null && isOutage(other));
  const isOver = (track: Track): boolean =>
    track.incident !== null && track.clearRounds >= MIN_ROUNDS && track.clearMs >= 2 * track.longestGapMs && !isRecovering(track);
  const left = tracks.filter((track) => !isOver(track));
  const stillOpen = new Set(left.map(({ incident }) => incident));
  return {
    tracks: left.map((track) =>
      track.mentionedIn === null || stillOpen.has(track.mentionedIn) ? track : { ...track, mentionedIn: null, seenMs: 0 },
    ),
    incidents: incidents.map((incident) => {
      if (incident.resolvedAt !== null) return incident;
      const ended = tracks.filter((track) => track.incident === incident.id && isOver(track));
      const endedAt = Math.max(incident.endedAt, ...ended.map(({ clearedAt }) => clearedAt ?? now));
      return { ...incident, endedAt, resolvedAt: stillOpen.has(incident.id) ? null : endedAt };
    }),
  };
}

export const currentProblemsOf = (tracks: readonly Track[], id: string): Problem[] =>
  [...tracks.filter(({ incident }) => incident === id), ...tracks.filter((track) => track.mentionedIn === id && isPresent(track))].map(
    ({ problem }) => problem,
  );

/** The most urgent first. Open incidents are reminded of together. */
export function noticesFor(receiver: string, { tracks, incidents }: Alerts, now: number, remindMs: number): readonly Notice[] {
  const owed = incidents.filter(({ accepted }) => receiver in accepted);
  // A problem that has come and gone keeps its incident open for a while.
  const isOngoing = (id: string): boolean => tracks.some((track) => track.incident === id && isPresent(track));
  const isReminderDue = owed.some(({ id, accepted }) => isOngoing(id) && Math.abs(now - (accepted[receiver] ?? now)) >= remindMs);
  return owed
    .flatMap(({ accepted, ...incident }): readonly Notice[] => {
      if (incident.resolvedAt !== null) return [{ ...incident, event: 'resolved' }];
      const event = accepted[receiver] === null ? 'alert' : 'reminder';
      return isOngoing(incident.id) && (event === 'alert' || isReminderDue)
        ? [{ ...incident, event, problems: currentProblemsOf(tracks.filter(isPresent), incident.id) }]
        : [];
    })
    .toSorted(
      (a, b) => a.event.localeCompare(b.event) || a.severity.localeCompare(b.severity) || Number(isUrgent(b)) - Number(isUrgent(a)),
    );
}

export const withAccepted = (incidents: readonly Incident[], receiver: string, notices: readonly Notice[], now: number): Incident[] =>
  incidents.map((incident) => {
    const notice = notices.find(({ id }) => id === incident.id);
    if (notice === undefined) return incident;
    const others = Object.fromEntries(Object.entries(incident.accepted).filter(([name]) => name !== receiver));
    return { ...incident, accepted: notice.event === 'resolved' ? others : { ...others, [receiver]: now } };
  });
