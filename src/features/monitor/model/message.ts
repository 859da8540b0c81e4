// The text and the JSON of a message.
import { groupBy } from '../../../util/collections.js';
import { escapeInvisibleChars, formatList, pluralize } from '../../../util/text.js';
import { isUrgent, type Message, type Notice, type Problem } from './state.js';

interface Detail {
  readonly problems: number;
  readonly consequences: number;
  readonly chars: number;
  /** A remedy is never cut, because half a command may do something else. */
  readonly remedyChars: number;
}

const BRIEFEST: Detail = { problems: 1, consequences: 0, chars: 60, remedyChars: 0 };
const DETAILS: readonly Detail[] = [
  { problems: 20, consequences: 10, chars: 1000, remedyChars: 4000 },
  { problems: 5, consequences: 3, chars: 300, remedyChars: 1200 },
  { problems: 3, consequences: 1, chars: 200, remedyChars: 1200 },
  { problems: 1, consequences: 1, chars: 200, remedyChars: 1200 },
  { problems: 1, consequences: 0, chars: 150, remedyChars: 400 },
];
const MAX_NAME_CHARS = 80;
const MAX_HEADLINE_CHARS = 240;

/** Names and exceptions may quote records, so they cannot begin a line of their own. */
function oneLine(text: string, max: number): string {
  const characters = Array.from(escapeInvisibleChars(text.replaceAll(/\s+/g, ' ')));
  return characters.length <= max ? characters.join('') : `${characters.slice(0, max).join('')}...`;
}

const timeOf = (ms: number): string => `${new Date(ms).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

const labelOf = ({ event, severity }: Notice): string =>
  event === 'resolved' ? 'RESOLVED' : `${event === 'reminder' ? 'STILL ' : ''}${severity.toUpperCase()}`;

const nameOf = ({ check, target }: Pick<Problem, 'check' | 'target'>): string => `${oneLine(target, MAX_NAME_CHARS)} (${check})`;

type Consequence = Problem['consequences'][number];

const countOf = ({ target }: Consequence, count: number, more = ''): string =>
  pluralize(count, `${more}${/\/\d+$/.test(target) ? 'partition' : 'finding'}`);

function consequenceLines(consequences: readonly Consequence[], detail: Detail): readonly string[] {
  const rest = consequences.slice(detail.consequences).map((one) => `${one.check} (${countOf(one, one.count)})`);
  return [
    ...consequences.slice(0, detail.consequences).map((one) => {
      const others = one.count > 1 ? ` and ${countOf(one, one.count - 1, 'more ')}` : '';
      return `Consequence: ${oneLine(one.target, MAX_NAME_CHARS)}${others} (${one.check}): ${oneLine(one.message, detail.chars)}`;
    }),
    ...(rest.length > 0 ? [`Other consequences: ${formatList(rest)}`] : []),
  ];
}

/** These are no cause of anything in the headline. */
const JOB_PROBLEMS = new Map([
  ['monitor.backup', 'The backup is not up to date'],
  ['monitor.backup-gap', 'The backup has missed records'],
  ['monitor.off-site', 'The off-site copy is not up to date'],
]);

/** The state of the cluster now, then the problem unless that names it. Every title has `fams-ops`, for a bot that requires a keyword. */
export function titleOf({ cluster, headlines, notices: [first] }: Pick<Message, 'cluster' | 'headlines' | 'notices'>): string {
  const [problem] = first?.problems ?? [];
  if (first === undefined || problem === undefined) return `[fams-ops] TEST ${cluster}`;
  const headline = oneLine(headlines[problem.cluster] ?? 'whether clients are affected is unknown.', MAX_HEADLINE_CHARS);
  const label = `[fams-ops] ${labelOf(first)} ${problem.cluster}:`;
  if (first.event === 'resolved') return `${label} ${nameOf(problem)}. Now ${headline}`;
  const start = `${label} ${headline}`;
  const ofJob = JOB_PROBLEMS.get(problem.check);
  if (ofJob !== undefined) return `${start} ${ofJob}: ${nameOf(problem)}`;
  if (problem.isInHeadline && problem.cluster in headlines) return start;
  // The headline covers the whole cluster, so it may well be about another problem than a minor one that has no consequences.
  return `${start} ${problem.isUrgent || problem.consequences.length > 0 ? 'Cause' : 'Problem'}: ${nameOf(problem)}`;
}

function noticeLines(notice: Notice, detail: Detail): readonly string[] {
  const { since, resolvedAt, problems } = notice;
  const alike = [...groupBy(problems, ({ cluster, check }) => `${cluster} ${check}`).values()];
  const ordered = [...alike.map(([first]) => first), ...alike.flatMap(([, ...others]) => others)];
  const hasTwoClusters = new Set(problems.map(({ cluster }) => cluster)).size > 1;
  const lines = ordered.slice(0, detail.problems).flatMap((problem, i) => {
    const cause = `${hasTwoClusters ? `${problem.cluster}: ` : ''}${nameOf(problem)}: ${oneLine(problem.message, detail.chars)}`;
    if (resolvedAt !== null) return [`Was: ${cause}`];
    const isRepeated = ordered.findIndex(({ remedy }) => remedy === problem.remedy) < i;
    const remedy =
      problem.remedy === '' || problem.remedy.length > detail.remedyChars ? 'See "fams-ops verify".' : oneLine(problem.remedy, Infinity);
    return [
      `${i === 0 ? 'Cause' : 'Also'}: ${cause}`,
      ...consequenceLines(problem.consequences, detail),
      ...(isRepeated ? [] : [`Remedy: ${remedy}`]),
    ];
  });
  const rest = ordered.slice(detail.problems).map(nameOf);
  const time = resolvedAt === null ? `since ${timeOf(since)}` : `from ${timeOf(since)} to ${timeOf(resolvedAt)}`;
  return [
    `${labelOf(notice)} in ${problems[0]?.cluster ?? ''}, ${time}`,
    ...lines,
    ...(rest.length > 0 ? [`Also: ${formatList(rest, detail.problems)}`] : []),
    '',
  ];
}

function bodyOf({ cluster, machine, notices, remaining }: Message, detail: Detail): string {
  if (notices.length === 0) return `This is a test. The monitor on ${machine} sends the alerts of ${cluster} here.`;
  const hasResolution = notices.some(({ event }) => event === 'resolved');
  return [
    ...notices.flatMap((notice) => noticeLines(notice, detail)),
    ...(hasResolution && remaining.length > 0 ? [`Not healthy yet: ${formatList(remaining.map(nameOf), detail.problems)}`] : []),
    `From the monitor on ${machine}`,
  ].join('\n');
}

/** The most detailed body that fits, with the notices that it has. The others follow in the next message. */
export function fitMessage(
  message: Message,
  fits: (body: string) => boolean,
): { readonly body: string; readonly notices: readonly Notice[] } {
  const { notices } = message;
  const body = DETAILS.map((detail) => bodyOf(message, detail)).find(fits);
  if (body !== undefined) return { body, notices };
  if (notices.length > 1) return fitMessage({ ...message, notices: notices.slice(0, Math.ceil(notices.length / 2)) }, fits);
  let briefest = Array.from(bodyOf(message, BRIEFEST));
  while (briefest.length > 0 && !fits(briefest.join(''))) briefest = briefest.slice(0, -MAX_NAME_CHARS);
  return { body: briefest.join(''), notices };
}

export interface ReportedIncident {
  readonly id: string;
  readonly severity: Problem['severity'];
  readonly isUrgent: boolean;
  readonly since: string;
  readonly resolvedAt: string | null;
  readonly problems: readonly ReportedProblem[];
}

export type ReportedProblem = Omit<Problem, 'subject' | 'excusedMs' | 'scope' | 'isUrgent' | 'isInHeadline'>;

export const reportedProblemOf = ({
  cluster,
  severity,
  check,
  target,
  message,
  remedy,
  consequences,
  moreConsequences,
}: Problem): ReportedProblem => ({ cluster, severity, check, target, message, remedy, consequences, moreConsequences });

export const isoTimeOf = (ms: number | null): string | null => (ms === null ? null : new Date(ms).toISOString());

/** For the webhook and `monitor status --json`. */
export const reportedIncidentOf = ({ id, severity, since, resolvedAt, problems }: Omit<Notice, 'event'>): ReportedIncident => ({
  id,
  severity,
  isUrgent: isUrgent({ severity, resolvedAt, problems }),
  since: new Date(since).toISOString(),
  resolvedAt: isoTimeOf(resolvedAt),
  problems: problems.map(reportedProblemOf),
});
