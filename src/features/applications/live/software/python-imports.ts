// Finds the import statements of a Python source file without running it.

export interface PythonImport {
  /** The number of leading dots; 0 for an absolute import. */
  readonly level: number;
  /** The parts of the dotted name. `from a import b` gives both `a` and `a.b`, because `b` may be a module. */
  readonly parts: readonly string[];
}

const NAME = /^[\p{ID_Start}_]\p{ID_Continue}*$/u;

export function importsIn(source: string): readonly PythonImport[] {
  return statementsOf(source.replaceAll(/\r\n?/g, '\n')).flatMap((statement) => {
    const words: readonly string[] = statement.match(/\p{ID_Continue}+|[^\s()]/gu) ?? [];
    const keyword = words.indexOf('import');
    if (keyword < 0) return [];
    const names = dottedNamesOf(words.slice(keyword + 1));
    if (keyword === 0) return names.map((parts) => ({ level: 0, parts }));
    if (words[0] !== 'from') return [];
    const level = words.slice(1).findIndex((word) => word !== '.');
    const [parent = []] = dottedNamesOf(words.slice(1 + level, keyword));
    return [parent, ...names.map((parts) => [...parent, ...parts])].filter(({ length }) => length > 0).map((parts) => ({ level, parts }));
  });
}

/** Also drops the docstrings. */
export function withoutComments(source: string): string {
  const special = /#[^\n]*|(?:(?<docstring>^[ \t]*)|)(?<quote>"""|''')|["']/gm;
  let code = '';
  let position = 0;
  for (let match = special.exec(source); match !== null; match = special.exec(source)) {
    const isComment = match[0].startsWith('#');
    if (!isComment) special.lastIndex = endOfString(source, special.lastIndex, match.groups?.['quote'] ?? match[0]);
    code += source.slice(position, isComment || match.groups?.['docstring'] !== undefined ? match.index : special.lastIndex);
    position = special.lastIndex;
  }
  return code + source.slice(position);
}

/** Parses `a.b as c, d`. Leaves out `*`. */
const dottedNamesOf = (words: readonly string[]): readonly (readonly string[])[] =>
  words
    .join(' ')
    .split(',')
    .map((item) => (item.split(' as ')[0] ?? '').split('.').map((part) => part.trim().normalize('NFKC')))
    .filter((parts) => parts.every((part) => NAME.test(part)));

/** Splits at line ends, semicolons and colons outside brackets, so that `try: import a` is found. Drops comments and strings. */
function statementsOf(source: string): readonly string[] {
  const statements: string[] = [];
  const special = /\\\n|#[^\n]*|"""|'''|["'()[\]{};:\n]/g;
  let current = '';
  let depth = 0;
  let position = 0;
  for (let match = special.exec(source); match !== null; match = special.exec(source)) {
    const [token] = match;
    current += `${source.slice(position, match.index)} `;
    if (/^["']/.test(token)) special.lastIndex = endOfString(source, special.lastIndex, token);
    else if ('([{'.includes(token)) depth += 1;
    else if (')]}'.includes(token)) depth = Math.max(0, depth - 1);
    // An import cannot be inside brackets, so it also ends any that a misread f-string left open.
    else if (depth === 0 ? ';:\n'.includes(token) : token === '\n' && startsImport(source, special.lastIndex)) {
      statements.push(current);
      current = '';
      depth = 0;
    }
    position = special.lastIndex;
  }
  return [...statements, current + source.slice(position)];
}

function startsImport(source: string, position: number): boolean {
  const start = /[ \t]*(import\b|from[ \t][^\n#"']{1,300}\bimport\b)/y;
  start.lastIndex = position;
  return start.test(source);
}

/** A backslash protects the next character in raw strings too. An unterminated short string ends with its line. */
function endOfString(source: string, start: number, quote: string): number {
  for (let i = start; i < source.length; i += source[i] === '\\' ? 2 : 1) {
    if (source.startsWith(quote, i)) return i + quote.length;
    if (quote.length === 1 && source[i] === '\n') return i;
  }
  return source.length;
}
