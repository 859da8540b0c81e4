// Parsed YAML with source positions, so that each value can be traced to its location and original spelling.
import {
  Composer,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  parseDocument,
  Parser,
  type CST,
  type Document,
  type ErrorCode,
  type Pair,
  type ParsedNode,
} from 'yaml';
import type { TextPosition } from '../../model/cluster.js';
import { replaceUnicodeLookalikes } from './lookalikes.js';
import type { KeyPath } from './path.js';
import { isMergeKey, yamlToPlainValues, type YamlSyntaxProblem } from './yaml-values.js';

/** Inventories are small; a larger file is almost certainly something else. */
export const MAX_INVENTORY_BYTES = 1024 * 1024;
const MAX_DEPTH = 24;

export class YamlSource {
  readonly faults: readonly YamlSyntaxProblem[];
  /** The parsed values; undefined if the text is not valid YAML. */
  readonly value: unknown;
  /** Whether it has at most comments. That is a fault only in the top file. */
  readonly isEmpty: boolean;
  private readonly lines = new LineCounter();
  private readonly root: ParsedNode | null = null;
  private readonly targets: ReadonlyMap<unknown, ParsedNode> = new Map();

  constructor(text: string) {
    const faults: YamlSyntaxProblem[] = [];
    this.faults = faults;
    // Strip the BOM, which would shift the columns of the first line by one.
    const { text: inner, faults: fenceFaults } = stripCodeFences(text.replace(/^\uFEFF/, ''));
    const { text: normalized, faults: lookalikeFaults } = replaceUnicodeLookalikes(inner);
    const { document, faults: syntaxFaults } = parseYaml(normalized, this.lines);
    faults.push(...fenceFaults, ...lookalikeFaults, ...syntaxFaults);
    this.isEmpty = normalized.split('\n').every((line) => /^(?:#|(?:---)?$)/.test(line.trim()));
    if (!document) return;
    const plain = yamlToPlainValues(document.contents);
    faults.push(...plain.faults);
    this.root = document.contents;
    this.targets = plain.targets;
    this.value = plain.value;
  }

  has(path: KeyPath): boolean {
    return this.node(path) !== undefined;
  }

  /** Returns the offset of the value at `path`, or of its closest existing ancestor. */
  offsetOf(path: KeyPath): number {
    for (let depth = path.length; depth >= 0; depth--) {
      const node = this.node(path.slice(0, depth));
      if (node) return node.range[0];
    }
    return 0;
  }

  keyOffsetOf(path: KeyPath): number {
    const key = this.pairIn(this.node(path.slice(0, -1)), String(path.at(-1)))?.key;
    return isScalar(key) ? key.range[0] : this.offsetOf(path);
  }

  /** Returns the original text of a scalar that YAML parsed as a number or boolean. */
  rawText(path: KeyPath): string | undefined {
    const node = this.resolveAlias(this.node(path));
    return isScalar(node) && typeof node.value !== 'string' && node.value !== null ? node.source : undefined;
  }

  position(offset: number): TextPosition {
    const { line, col } = this.lines.linePos(offset);
    return { line: Math.max(line, 1), column: Math.max(col, 1) };
  }

  private node(path: KeyPath): ParsedNode | undefined {
    let node: ParsedNode | null | undefined = this.root;
    for (const part of path) {
      const inside = this.resolveAlias(node);
      if (isMap(inside)) node = this.pairIn(inside, String(part))?.value;
      else if (isSeq<ParsedNode>(inside)) node = inside.items[Number(part)];
      else return undefined;
    }
    return node ?? undefined;
  }

  /** Follows merge keys. `seen` ends a cycle of them, and keeps a mapping that is merged many times from being searched again. */
  private pairIn(
    node: ParsedNode | null | undefined,
    name: string,
    seen = new Set<unknown>(),
  ): Pair<ParsedNode, ParsedNode | null> | undefined {
    const mapping = this.resolveAlias(node);
    if (!isMap<ParsedNode, ParsedNode | null>(mapping) || seen.has(mapping)) return undefined;
    seen.add(mapping);
    let pair = mapping.items.find(({ key }) => keyText(key) === name);
    if (pair !== undefined) return pair;
    const merged = this.resolveAlias(mapping.items.find(({ key }) => isMergeKey(key))?.value);
    for (const other of isSeq<ParsedNode>(merged) ? merged.items : [merged]) pair ??= this.pairIn(other, name, seen);
    return pair;
  }

  private resolveAlias(node: ParsedNode | null | undefined): ParsedNode | null | undefined {
    return isAlias(node) ? this.targets.get(node) : node;
  }
}

const keyText = (key: unknown): string | undefined => (isScalar(key) ? String(key.value) : undefined);

const TAB_ERROR = ['invalid YAML: tab used for indentation', 'Indent with spaces.'] as const;
/** Replacements for unhelpful messages of the YAML library. */
const CUSTOM_MESSAGES: Readonly<Partial<Record<ErrorCode, readonly [message: string, hint: string]>>> = {
  TAB_AS_INDENT: TAB_ERROR,
  NON_STRING_KEY: ['keys must be strings', 'Use a plain string as the key.'],
  TAG_RESOLVE_FAILED: ['YAML tags are not supported', 'Quote values that start with "!".'],
};

/** Some library messages end with an excerpt of the file, which could contain a secret or a terminal escape sequence. */
const stripExcerpt = (message: string): string => message.replace(/: ".*/s, '').replace(/[^\x20-\x7e]/g, '?');

/** Parses the text as a single YAML document. The document is omitted if there are problems. */
function parseYaml(text: string, lines: LineCounter): { document?: Document.Parsed; faults: YamlSyntaxProblem[] } {
  const fault = (offset: number, message: string, hint?: string): YamlSyntaxProblem => ({
    offset,
    path: [],
    message,
    ...(hint !== undefined && { hint }),
  });
  if (Buffer.byteLength(text) > MAX_INVENTORY_BYTES)
    return { faults: [fault(0, 'the file is larger than 1 MiB', 'Check that this is the right file.')] };
  const { tokens, deep = findTooDeep(tokens) } = tokenize(text, lines);
  if (deep !== undefined)
    return { faults: [fault(deep, `nested more than ${MAX_DEPTH} levels deep`, 'An inventory needs at most 7 levels.')] };
  const composer = new Composer({ version: '1.2', stringKeys: true, uniqueKeys: false, prettyErrors: false });
  const [first, second] = [...composer.compose(tokens, true, text.length)];
  const errors = first?.errors ?? [];
  if (errors.length > 0 && isValidWithoutTabs(text)) return { faults: [fault(text.search(/^ *\t/m), ...TAB_ERROR)] };
  const faults = [...errors, ...(first?.warnings ?? [])].map(({ pos, code, message }) => {
    const [problem, hint] = CUSTOM_MESSAGES[code] ?? [`invalid YAML: ${stripExcerpt(message)}`];
    return fault(pos[0], problem, hint);
  });
  if (second) faults.push(fault(second.range[0], 'unexpected second YAML document', 'A file can contain only one inventory.'));
  // A %YAML directive changes how scalars are parsed: in 1.1, `no` is a boolean.
  if (first && first.directives.yaml.version !== '1.2')
    faults.push(fault(0, `YAML ${first.directives.yaml.version} is not supported`, 'Remove the %YAML line. Inventories use YAML 1.2.'));
  if (faults.length === 0 && (first === undefined || first.contents === null))
    faults.push(fault(0, 'the file is empty', 'Set at least cluster and hosts, or create an inventory with "fams-ops init ADDRESS...".'));
  return faults.length > 0 || first === undefined ? { faults } : { document: first, faults };
}

/** Whether tab indentation is the only problem. The library would report a follow-up error for each line. */
function isValidWithoutTabs(text: string): boolean {
  const indented = text.replace(/^[ \t]+/gm, (indent) => indent.replaceAll('\t', '  '));
  return indented !== text && parseDocument(indented, { prettyErrors: false }).errors.length === 0;
}

/** Stops early on deep nesting, which would overflow the call stack. `parser.stack` has about one entry per nesting level. */
function tokenize(text: string, lines: LineCounter): { readonly tokens: readonly CST.Token[]; readonly deep?: number } {
  const parser = new Parser(lines.addNewLine);
  const tokens: CST.Token[] = [];
  lines.addNewLine(0);
  for (const lexeme of new Lexer().lex(text)) {
    tokens.push(...parser.next(lexeme));
    if (parser.stack.length > 2 * MAX_DEPTH) return { tokens, deep: parser.offset };
  }
  tokens.push(...parser.end());
  return { tokens };
}

interface Nested {
  readonly offset?: number;
  readonly items?: readonly { readonly key?: unknown; readonly value?: unknown }[];
  readonly value?: unknown;
}

/** Offset of the first token nested beyond MAX_DEPTH. Call before building the document, where a stack overflow can crash Node.js. */
function findTooDeep(tokens: readonly unknown[]): number | undefined {
  let level = tokens.filter(isNested);
  for (let depth = 0; level.length > 0; depth++) {
    if (depth > MAX_DEPTH) return level[0]?.offset ?? 0;
    level = level.flatMap((token) => [token.value, ...(token.items ?? []).flatMap((item) => [item.key, item.value])]).filter(isNested);
  }
  return undefined;
}

const isNested = (token: unknown): token is Nested => typeof token === 'object' && token !== null;

const FENCE = /^\s*(?:`{3,}|~{3,})[\w -]*$/;

interface StrippedText {
  readonly text: string;
  readonly faults: readonly YamlSyntaxProblem[];
}

/** Blanks the Markdown code fences in pasted text, which preserves line numbers, and reports them as a single problem. */
function stripCodeFences(text: string): StrippedText {
  // Classic Mac OS ended lines with a carriage return only.
  const lines = (text.includes('\n') ? text : text.replaceAll('\r', '\n')).split('\n');
  const first = lines.findIndex((line) => FENCE.test(line.trimEnd()));
  if (first === -1) return { text: lines.join('\n'), faults: [] };
  const position = { line: first + 1, column: 1 };
  const message = 'a Markdown code fence is not valid YAML';
  return {
    text: lines.map((line) => (FENCE.test(line.trimEnd()) ? '' : line)).join('\n'),
    faults: [{ offset: 0, position, path: [], message, hint: 'Delete the lines that start with ``` or ~~~.' }],
  };
}
