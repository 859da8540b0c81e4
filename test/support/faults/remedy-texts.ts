// Extracts the remedies from the source code of the checks. It calls the real builders, with a placeholder for each computed value.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import * as build from '../../../src/model/checks/remedy.js';
import type { Remedy } from '../../../src/model/check.js';

const SRC = fileURLToPath(new URL('../../../src', import.meta.url));
/** Files with remedies outside the `checks` folders. */
const OTHER_REMEDY_FILES = /(verify\/(sources|judge)|live\/(sources|spark-masters))\.ts$/;

/** Stands for a computed value. It needs no shell quoting. */
export const VALUE = 'VALUE';

const parsed = new Map<string, ts.SourceFile>();

function parse(name: string): ts.SourceFile {
  const file = parsed.get(name) ?? ts.createSourceFile(name, readFileSync(join(SRC, name), 'utf8'), ts.ScriptTarget.Latest, true);
  parsed.set(name, file);
  return file;
}

export const sourceFiles = (isWanted: (name: string) => boolean): readonly ts.SourceFile[] =>
  readdirSync(SRC, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts') && isWanted(name))
    .toSorted()
    .map(parse);

const hasRemediesOfVerify = (name: string): boolean =>
  (name.includes('/checks/') || OTHER_REMEDY_FILES.test(name)) && !name.startsWith('plan/') && name !== 'model/checks/remedy.ts';

/** The remedies of `verify`, with `…` in place of computed values. */
export const remedyTexts = (): readonly string[] =>
  sourceFiles(hasRemediesOfVerify)
    .flatMap(remediesIn)
    .map(({ fix }) => fix.replaceAll(VALUE, '…'))
    .filter((text) => /^(?:[A-Z]|… |…, )[^]*(?:\.|\. …)$/.test(text));

/** Every string, remedy and command of a file, apart from the titles and explanations of checks and the steps of errors. */
export function remediesIn(file: ts.SourceFile): readonly Remedy[] {
  const found: Remedy[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isPropertyAssignment(node) && ['explain', 'title', 'todo'].includes(node.name.getText())) return;
    const value = evaluate(node);
    if (isRemedy(value) || (typeof value === 'string' && value !== VALUE)) found.push(build.toRemedy(value));
    if (value === VALUE || Array.isArray(value) || ts.isTemplateExpression(node)) ts.forEachChild(node, visit);
  };
  visit(file);
  return found;
}

const isRemedy = (value: unknown): value is Remedy => typeof value === 'object' && value !== null && 'commands' in value;

const BUILDERS = new Map<string, unknown>([
  ...Object.entries(build).filter(([name]) => !['commandLine', 'firstSafeStep', 'ops'].includes(name)),
  ...Object.entries(build.ops).map(([name, value]) => [`ops.${name}`, value] as const),
]);
/** Builders whose last argument is a remedy, not a word. */
const WRAPPERS: readonly unknown[] = [build.conditional, build.on, build.forHost];

/** The words of an optional or repeated flag, as in `...(isRisky ? ['--allow', 'quorum'] : [])`. Any other argument stays as it is. */
function spreadFlags(arg: ts.Node): readonly ts.Node[] {
  const flagsIn = (node: ts.Node): readonly ts.Node[] | undefined =>
    ts.isArrayLiteralExpression(node) && node.getText().startsWith("['--") ? node.elements : ts.forEachChild(node, flagsIn);
  return (ts.isSpreadElement(arg) ? flagsIn(arg) : undefined) ?? [arg];
}

function evaluate(node: ts.Node): unknown {
  if (ts.isStringLiteralLike(node)) return node.text;
  if (ts.isTemplateExpression(node)) return node.head.text + node.templateSpans.map(({ literal }) => VALUE + literal.text).join('');
  if (ts.isArrayLiteralExpression(node)) return node.elements.map(evaluate);
  if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.PlusToken) {
    const [left, right] = [evaluate(node.left), evaluate(node.right)];
    return typeof left === 'string' && typeof right === 'string' && left !== VALUE && right !== VALUE ? left + right : VALUE;
  }
  if (ts.isTaggedTemplateExpression(node) && node.tag.getText() === 'remedy' && ts.isTemplateExpression(node.template)) {
    const { head, templateSpans } = node.template;
    const values = templateSpans.map(({ expression }) => evaluate(expression)).map((value) => (isRemedy(value) ? value : VALUE));
    const texts = [head.text, ...templateSpans.map(({ literal }) => literal.text)];
    return build.remedy(Object.assign(texts, { raw: texts }), ...values);
  }
  if (ts.isPropertyAccessExpression(node)) return [BUILDERS.get(node.getText())].find(isRemedy) ?? VALUE;
  if (!ts.isCallExpression(node)) return VALUE;
  const builder = BUILDERS.get(node.expression.getText());
  if (typeof builder !== 'function') return VALUE;
  const args = node.arguments
    .filter((arg) => !ts.isSpreadElement(arg) || builder !== build.inSequence)
    .flatMap(spreadFlags)
    .map(evaluate);
  return WRAPPERS.includes(builder) && !isRemedy(args.at(-1)) ? VALUE : Reflect.apply(builder, undefined, args);
}
