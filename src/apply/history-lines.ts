// The history file format: one JSON document per line. Each run writes a begin line and an end line.
import type { ClusterChange, CommandRunEvent } from '../model/history.js';
import { isObject, isString, parseJsonObject, type JsonObject } from '../util/json.js';

/** Format version of each line. Readers skip lines with a higher version. */
const FORMAT = 1;

interface LineBase {
  /** Run id. */
  readonly id: string;
  /** ISO 8601 UTC, by the hosts' clocks. */
  readonly at: string;
  readonly changes: readonly ClusterChange[];
  /** Number of changes omitted from `changes`. */
  readonly more: number;
}

/** Written before a run changes anything; `changes` are the planned changes. */
export interface HistoryBeginLine extends LineBase, Pick<CommandRunEvent, 'user' | 'machine' | 'login' | 'command'> {
  readonly kind: 'begin';
  /** Process id of the run, which counts as in progress while this pid holds the cluster lock. */
  readonly pid: number;
}

/** Written when a run ends; `changes` lists the changes that were applied. */
export interface HistoryEndLine extends LineBase {
  readonly kind: 'end';
  readonly outcome: 'done' | 'failed' | 'interrupted';
  readonly error: string | null;
}

/** A change in the Kafka metadata between the end of the previous run and the start of this one. */
export interface ExternalChangeHistoryLine extends LineBase {
  readonly kind: 'found';
  /** Sequence number among the external changes that one run detected. */
  readonly number: number;
  /** If the exact time of the change is unknown, it happened after this time. */
  readonly after: string | null;
  readonly evidence: string;
}

export type HistoryLine = HistoryBeginLine | HistoryEndLine | ExternalChangeHistoryLine;

const MAX_CHANGES = 50;
const MAX_TEXT_LENGTH = 300;

export const truncateHistoryChanges = (changes: readonly ClusterChange[]): Pick<LineBase, 'changes' | 'more'> => ({
  changes: changes.slice(0, MAX_CHANGES).map(({ of, what, from, to, ...rest }) => ({
    of: truncateText(of),
    what: truncateText(what),
    ...(from !== undefined && { from: from === null ? null : truncateText(from) }),
    ...(to !== undefined && { to: to === null ? null : truncateText(to) }),
    ...rest,
  })),
  more: Math.max(0, changes.length - MAX_CHANGES),
});

export const truncateText = (text: string): string => (text.length <= MAX_TEXT_LENGTH ? text : `${text.slice(0, MAX_TEXT_LENGTH)}...`);

export const formatHistoryLine = (line: HistoryLine): string => JSON.stringify({ format: FORMAT, ...line });

/** Skips lines that are corrupt or have an unknown format. */
export const parseHistory = (text: string): readonly HistoryLine[] =>
  text.split('\n').flatMap((line) => {
    const value = parseJsonObject(line);
    return isLine(value) ? [value] : [];
  });

/** Merges the histories of several hosts chronologically, without duplicates. Keeps lines that only a newer release can parse. */
export function mergeRunHistories(texts: readonly string[]): string {
  const lines = new Map<string, { readonly at: string; readonly text: string }>();
  for (const text of texts.flatMap((each) => each.split('\n'))) {
    const value = parseJsonObject(text);
    if (value !== null && isString(value['at'])) lines.set(keyOf(value), { at: value['at'], text });
  }
  return [...lines.entries()]
    .toSorted(([a, { at: left }], [b, { at: right }]) => (left === right ? compare(a, b) : compare(left, right)))
    .map(([, { text }]) => text)
    .join('\n');
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
const keyOf = ({ id, kind, number }: JsonObject): string => JSON.stringify([id, kind, number]);

const isTextOrNull = (value: unknown): value is string | null => value === null || isString(value);
const isTime = (value: unknown): value is string => isString(value) && !Number.isNaN(Date.parse(value));

function isLine(value: unknown): value is HistoryLine {
  if (!isObject(value) || value['format'] !== FORMAT) return false;
  const { id, at, changes, more } = value;
  if (!isString(id) || !isTime(at) || !Array.isArray(changes) || !changes.every(isChange) || typeof more !== 'number') return false;
  switch (value['kind']) {
    case 'begin':
      return (
        ['user', 'machine', 'command'].every((key) => isString(value[key])) &&
        (!('login' in value) || isString(value['login'])) &&
        typeof value['pid'] === 'number'
      );
    case 'end':
      return ['done', 'failed', 'interrupted'].includes(String(value['outcome'])) && isTextOrNull(value['error']);
    case 'found':
      return typeof value['number'] === 'number' && isTextOrNull(value['after']) && isString(value['evidence']);
    default:
      return false;
  }
}

function isChange(value: unknown): value is ClusterChange {
  if (!isObject(value)) return false;
  const { of, what, from, to, hosts } = value;
  const isValue = (given: unknown): boolean => given === undefined || isTextOrNull(given);
  return isString(of) && isString(what) && isValue(from) && isValue(to) && Array.isArray(hosts) && hosts.every(isString);
}
