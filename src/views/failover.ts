// Output of `failover`: its plan, or what it has done.
import { formatList, pluralize } from '../errors/format.js';
import { escapeInvisibleChars } from '../errors/visible-name.js';
import type { FailoverResult } from '../flows/failover.js';
import { formatTable } from '../terminal/table.js';

const table = (rows: readonly (readonly string[])[]): readonly string[] => (rows.length > 1 ? formatTable(rows).split('\n') : []);

const lastCopiedLines = ({ topics }: FailoverResult): readonly string[] =>
  table([['TOPIC', 'LAST COPIED RECORD'], ...topics.map(({ name, lastCopied }) => [name, lastCopied ?? 'none'])]);

function keptGroupLines({ keptGroups, primary, standby }: FailoverResult): readonly string[] {
  if (keptGroups === null || keptGroups.length === 0) return [];
  return [
    `These groups have offsets on ${primary} that ${standby} lacks, and continue from them: ${formatList(keptGroups.map(escapeInvisibleChars), 20)}.`,
    `If you deleted one on ${standby}, run "fams-ops groups delete GROUP" on ${primary} too.`,
  ];
}

function planLines(result: FailoverResult): readonly string[] {
  const { mode, primary, standby, epoch, topics, lag, groups } = result;
  if (mode === 'abort') return [`Abort the failover: allow writes on ${primary} again, and mirror it to ${standby}.`];
  const head = `Make ${primary} the primary of ${formatList(topics.map(({ name }) => name))}, with epoch ${epoch}:`;
  if (mode === 'source-lost')
    return [head, `  1. Stop the mirror from ${standby} for good.`, `  2. Allow writes on ${primary}.`, ...lastCopiedLines(result)];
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
      ...(result.topics.some(({ lastCopied }) => lastCopied !== null) || !isUnchanged ? lastCopiedLines(result) : []),
      `If ${standby} returns, run "fams-ops provision" at once to block its writes.`,
    ];
  if (isUnchanged) return [head];
  const rows = groups.map(({ name, unread, reread, missing }) => [
    escapeInvisibleChars(name),
    String(unread),
    [
      ...(reread > 0 ? [`reads up to ${pluralize(reread, 'record')} again`] : []),
      ...(missing > 0 ? [`misses ${pluralize(missing, 'record')}`] : []),
    ].join(', ') || 'exact',
  ]);
  return [
    ...table([['GROUP', 'UNREAD', 'OFFSETS'], ...rows]),
    ...keptGroupLines(result),
    `${head} ${standby} is its standby.${blockedMs === null ? '' : ` This run blocked writes for ${(blockedMs / 1000).toFixed(1)} s.`}`,
    `Start the producers and consumers with their client configs for ${primary}.`,
  ];
}

export const failoverLines = (result: FailoverResult): readonly string[] => [
  ...(result.outcome === 'planned' ? planLines(result) : doneLines(result)),
  ...result.problems,
];
