// The topic patterns of --topics and --exclude. A pattern is a topic name in which `*` matches any text.

export interface TopicSelection {
  /** Empty selects every topic. */
  readonly topics: readonly string[];
  readonly exclude: readonly string[];
}

export const matchesAnyPattern = (name: string, patterns: readonly string[]): boolean =>
  patterns.some((pattern) => matchesParts(name, pattern.split('*')));

export const isSelected = (name: string, { topics, exclude }: TopicSelection): boolean =>
  (topics.length === 0 || matchesAnyPattern(name, topics)) && !matchesAnyPattern(name, exclude);

export const unmatchedPatterns = (patterns: readonly string[], names: readonly string[]): readonly string[] =>
  patterns.filter((pattern) => !names.some((name) => matchesAnyPattern(name, [pattern])));

function matchesParts(name: string, [first = '', ...rest]: readonly string[]): boolean {
  const last = rest.pop();
  if (last === undefined) return name === first;
  let at = name.startsWith(first) ? first.length : Infinity;
  for (const part of rest) at = name.includes(part, at) ? name.indexOf(part, at) + part.length : Infinity;
  return at <= name.length - last.length && name.endsWith(last);
}
