// Output of `failover`: its plan, or what it has done.
import { formatList, pluralize, escapeInvisibleChars } from '../../../util/text.js';
import type { FailoverResult } from '../flows/failover.js';
import { formatTable } from '../../../views/terminal/table.js';

const table = (rows: readonly (readonly string[])[]): readonly string[] => (rows.length > 1 ? formatTable(rows).split('\n') : []);

const lastCopiedLines = ({ topics }: FailoverResult): readonly string[] =>
  table([['TOPIC', 'LAST COPIED RECORD'], ...topics.map(({ name, lastCopied }) => [name, lastCopied ?? 'none'])]);

const differenceLines = ({ differences }: FailoverResult): readonly string[] =>
  differences.map(({ topic, description }) => `Topic ${topic}: ${description}.`);

function takeoverLines(result: FailoverResult): readonly string[] {
  const rows = (result.resumes ?? []).map(({ name, lag, from, withoutOffsets, isCheckpointed }) => [
    escapeInvisibleChars(name),
    from ?? 'the end',
    withoutOffsets > 0 ? `at least ${lag}` : String(lag),
    [
      ...(isCheckpointed ? [] : ['as of the last provision or failover']),
      ...(withoutOffsets > 0 ? [`none for ${pluralize(withoutOffsets, 'partition')}`] : []),
    ].join(', ') || 'translated by the mirror',
  ]);
  return [
    ...lastCopiedLines(result),
    ...differenceLines(result),
    ...(result.rejectedPasswords ?? []).map(
      (user) => `User ${user} has an earlier password on ${result.primary}. Run "fams-ops provision" to set it.`,
    ),
    ...table([['GROUP', 'CONTINUES AT', 'LAG', 'OFFSETS'], ...rows]),
    ...(result.resumes === null ? [`The groups of ${result.primary} could not be read.`] : []),
    'A group without offsets starts where its auto.offset.reset or share.auto.offset.reset says. A recent reset to an earlier offset is lost.',
  ];
}

/** A killed worker leaves an aborted transaction, and copies its records again. */
const READ_COMMITTED =
  'Consumers need isolation.level=read_committed, and share groups share.isolation.level=read_committed, or they may get copied records twice.';

function keptGroupLines({ keptGroups, primary, standby }: FailoverResult): readonly string[] {
  if (keptGroups === null || keptGroups.length === 0) return [];
  return [
    `These groups have offsets on ${primary} that ${standby} lacks, and continue from them: ${formatList(keptGroups.map(escapeInvisibleChars), 20)}.`,
    `If you deleted one on ${standby}, run "fams-ops groups delete GROUP" on ${primary} too.`,
  ];
}

const uncheckedPasswordLines = ({ uncheckedPasswords, primary }: FailoverResult): readonly string[] =>
  uncheckedPasswords === undefined
    ? []
    : [
        `The passwords of ${formatList(uncheckedPasswords, 20)} are not on this machine, so it is unknown whether ${primary} has the current ones.`,
      ];

function planLines(result: FailoverResult): readonly string[] {
  const { mode, primary, standby, epoch, topics, lag, groups } = result;
  if (mode === 'abort') return [`Abort the failover: allow writes on ${primary} again, and mirror it to ${standby}.`];
  const head = `Make ${primary} the primary of ${formatList(topics.map(({ name }) => name))}, with epoch ${epoch}:`;
  if (mode === 'source-lost')
    return [head, `  1. Stop the mirror from ${standby} for good.`, `  2. Allow writes on ${primary}.`, ...takeoverLines(result)];
  if (lag === null) return [head, `  Only the write block on ${primary} is left to remove.`];
  return [
    head,
    `  1. Block writes on ${standby}, and wait for its open transactions.`,
    `  2. Copy the last records (${lag} now), and stop the mirror.`,
    `  3. Translate the offsets of ${pluralize(groups.length, 'group')}.`,
    `  4. Start the mirror from ${primary} to ${standby}.`,
    `  5. Allow writes on ${primary}.`,
    ...table([['GROUP', 'LAG'], ...groups.map(({ name, unread }) => [escapeInvisibleChars(name), String(unread)])]),
    ...keptGroupLines(result),
    ...uncheckedPasswordLines(result),
    ...differenceLines(result),
  ];
}

function doneLines(result: FailoverResult): readonly string[] {
  const { mode, primary, standby, epoch, groups, blockedMs, outcome } = result;
  const isUnchanged = outcome === 'unchanged';
  const head = `${primary} is ${isUnchanged && mode !== 'abort' ? 'already ' : ''}the primary, with epoch ${epoch}.`;
  if (mode === 'abort') return [`${isUnchanged ? 'No failover is unfinished' : 'The failover was aborted'}. ${head}`];
  if (mode === 'source-lost')
    return [
      head,
      ...(!isUnchanged
        ? takeoverLines(result)
        : result.topics.some(({ lastCopied }) => lastCopied !== null)
          ? lastCopiedLines(result)
          : []),
      READ_COMMITTED,
      `If ${standby} returns, run "fams-ops provision" with its inventory at once, to block its writes.`,
    ];
  const rows = groups.map(({ name, unread, reread, missing }) => [
    escapeInvisibleChars(name),
    String(unread),
    [
      ...(reread > 0 ? [`reads up to ${pluralize(reread, 'record')} again`] : []),
      ...(missing > 0 ? [`misses ${pluralize(missing, 'record')}`] : []),
    ].join(', ') ||
      (result.applications.some((one) => one.name === name && !one.isCarried && one.warnings.length > 0)
        ? 'translated, but see its application below'
        : 'exact'),
  ]);
  const groupLines = table([['GROUP', 'UNREAD', 'OFFSETS'], ...rows]);
  if (isUnchanged) return [head, ...(rows.length === 0 ? [] : ['The last failover moved these groups:', ...groupLines])];
  return [
    ...groupLines,
    ...keptGroupLines(result),
    ...uncheckedPasswordLines(result),
    ...differenceLines(result),
    `${head} ${standby} is its standby.${blockedMs === null ? '' : ` This run blocked writes for ${(blockedMs / 1000).toFixed(1)} s.`}`,
    `Start the producers and consumers with their client configs for ${primary}.`,
    READ_COMMITTED,
  ];
}

function applicationLines({ applications, outcome, primary }: FailoverResult): readonly string[] {
  const lines = applications.flatMap(({ name, isCarried, warnings }) => [
    `Application ${name} ${isCarried ? `takes its checkpoint to ${primary}` : `takes no checkpoint to ${primary}`}.`,
    ...warnings.map((warning) => `  ${warning}`),
  ]);
  return outcome === 'changed' && lines.length > 0 ? [...lines, `Start the applications with "fams-ops launch" on ${primary}.`] : lines;
}

export const failoverLines = (result: FailoverResult): readonly string[] => [
  ...(result.outcome === 'planned' ? planLines(result) : doneLines(result)),
  ...applicationLines(result),
  ...result.problems,
];
