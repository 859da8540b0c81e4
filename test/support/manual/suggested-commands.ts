// Finds the fams-ops command lines that messages suggest, and parses them with the flags and arguments of the real commands.
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Command, Flags, Parser, type Interfaces } from '@oclif/core';
import ts from 'typescript';
import { componentSpecOf } from '../../../src/registry/specs.js';
import { explainChecks } from '../../../src/flows/check.js';
import { allChecks, checksMatching } from '../../../src/verify/select-checks.js';
import { VALUE } from '../faults/remedy-texts.js';

/** The command lines in the strings of a file: in double quotes, after a colon, or as the whole string. */
export function commandLinesIn(file: ts.SourceFile): readonly string[] {
  const constants = new Map<string, ts.Expression[]>();
  const strings: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isVariableDeclaration(node) && node.initializer !== undefined)
      constants.set(node.name.getText(), [...(constants.get(node.name.getText()) ?? []), node.initializer]);
    const isString = ts.isStringLiteralLike(node) || ts.isTemplateExpression(node) || isConcatenation(node);
    if (isString && !isConcatenation(node.parent) && !isBuilderCall(node.parent) && node.getText().includes('fams-ops')) strings.push(node);
    ts.forEachChild(node, visit);
  };
  visit(file);
  const texts = strings.flatMap((node) => textsOf(node, constants, 0));
  const lines = texts.flatMap((text) =>
    [...text.matchAll(COMMAND_LINE)].flatMap(([, quoted, bare = '']) => quoted ?? (isProse(bare) ? [] : bare)),
  );
  // A command whose name is computed cannot be checked.
  return [...new Set(lines)].filter((line) => line.split(' ')[1] !== VALUE);
}

const COMMAND_LINE = /"(fams-ops [^"]+)"|(?:^|[:|] +)(fams-ops [^"\n]*?)\.?$/g;

/** Without quotes, `fams-ops` may be the subject of a sentence. */
const isProse = (line: string): boolean => fileOfCommand(line.split(' ')[1] ?? '') === undefined;

const fileOfCommand = (path: string): string | undefined =>
  [`${path}.ts`, `${path}/index.ts`]
    .map((name) => fileURLToPath(new URL(`../../../src/commands/${name}`, import.meta.url)))
    .find(existsSync);

/** `remediesIn` finds these commands, with all their arguments. */
const isBuilderCall = (node: ts.Node): boolean =>
  ts.isCallExpression(node) && ['reads', 'changes', 'restarts', 'destroys'].includes(node.expression.getText());

const isConcatenation = (node: ts.Node): node is ts.BinaryExpression =>
  ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.PlusToken;

/** Every text that an expression can produce, following conditionals and the constants of its file. */
function textsOf(node: ts.Node, constants: ReadonlyMap<string, readonly ts.Expression[]>, depth: number): readonly string[] {
  const of = (child: ts.Node): readonly string[] => textsOf(child, constants, depth + 1);
  const join = (heads: readonly string[], tails: readonly string[]): readonly string[] => [
    ...new Set(heads.flatMap((head) => tails.map((tail) => head + tail))),
  ];
  if (depth > 12) return [VALUE];
  if (ts.isStringLiteralLike(node)) return [node.text];
  if (ts.isParenthesizedExpression(node)) return of(node.expression);
  if (ts.isConditionalExpression(node)) return [...of(node.whenTrue), ...of(node.whenFalse)];
  if (isConcatenation(node)) return join(of(node.left), of(node.right));
  if (ts.isTemplateExpression(node))
    return node.templateSpans.reduce<readonly string[]>(
      (heads, { expression, literal }) => join(join(heads, of(expression)), [literal.text]),
      [node.head.text],
    );
  const [only, ...others] = ts.isIdentifier(node) ? (constants.get(node.text) ?? []) : [];
  return only === undefined || others.length > 0 ? [VALUE] : of(only);
}

const isCommandClass = (value: unknown): value is typeof Command => typeof value === 'function' && value.prototype instanceof Command;

async function findCommand(words: readonly string[]): Promise<{ readonly command: typeof Command; readonly rest: readonly string[] }> {
  for (const length of [2, 1]) {
    const file = words.length < length ? undefined : fileOfCommand(words.slice(0, length).join('/'));
    const module: unknown = file === undefined ? null : await import(file);
    if (typeof module === 'object' && module !== null && 'default' in module && isCommandClass(module.default))
      return { command: module.default, rest: words.slice(length) };
  }
  throw new Error(`unknown command ${words[0] ?? ''}`);
}

const isPlaceholder = (word: string): boolean => /[A-Z]{2}|^[A-Z]$/.test(word);

/**
 * Throws if the CLI would refuse the arguments after `fams-ops`. A placeholder, such as HOST, passes as any value.
 * @param mayBeName accept a command's name alone, as in `see "fams-ops restore"`, even if the command requires arguments
 */
export async function parseCommand(words: readonly string[], mayBeName: boolean): Promise<void> {
  const { command, rest } = await findCommand(words);
  if ((mayBeName && rest.length === 0) || rest.join() === '--help') return;
  const flags: Interfaces.FlagInput = { ...command.baseFlags, ...command.flags, json: Flags.boolean() };
  const argv = rest.map((word, i) => {
    const flag = Object.entries(flags).find(([name]) => `--${name}` === rest[i - 1])?.[1];
    return isPlaceholder(word) && flag?.type === 'option' ? (flag.options?.[0] ?? '1') : word;
  });
  // Otherwise oclif waits for a missing argument on stdin.
  const args = Object.fromEntries(Object.entries(command.args).map(([name, arg]) => [name, { ...arg, ignoreStdin: true }]));
  const parsed = await Parser.parse(argv, { flags, args, strict: command.strict });
  const literals = (...values: readonly unknown[]): readonly string[] =>
    values.flat().filter((value): value is string => typeof value === 'string' && rest.includes(value) && !isPlaceholder(value));
  const given: Readonly<Record<string, unknown>> = { ...parsed.args, ...parsed.flags };
  // The commands validate these names themselves, after parsing.
  for (const name of literals(given['component'])) componentSpecOf(name);
  if (words[0] === 'check') for (const id of literals(given['explain'])) explainChecks(id);
  if (words[0] === 'verify') for (const id of literals(given['explain'], given['only'], given['skip'])) checksMatching(allChecks, id);
}
