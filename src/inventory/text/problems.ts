import type { FieldValidationError } from '../schema/fields.js';
import type { KeyPath } from './path.js';
import type { InventorySource, KeyLocation } from '../include/source.js';
import type { InventoryProblem } from '../../errors/app-error.js';

/** Nobody reads more errors than this, and a file that has more is probably not an inventory. */
const MAX_ERRORS = 100;

/** Pass a function for an expensive hint, such as a spelling suggestion, so that it is computed only if the problem is shown. */
type Hint = string | undefined | (() => string | undefined);

export class InventoryProblemCollector {
  private readonly found: InventoryProblem[] = [];
  private readonly seen = new Set<string>();
  private errors = 0;
  private omittedErrors = 0;
  private readonly source: InventorySource;

  constructor(source: InventorySource) {
    this.source = source;
    for (const { message, hint, ...location } of source.faults) this.add(() => location, message, hint, 'error');
  }

  error(path: KeyPath, message: string, hint?: Hint): void {
    this.add(() => this.source.locate(path), message, hint, 'error');
  }

  /** Reports an error at the position of the key, for a key that is not allowed. */
  keyError(path: KeyPath, message: string, hint?: Hint): void {
    this.add(() => this.source.locate(path, 'key'), message, hint, 'error');
  }

  warning(path: KeyPath, message: string, hint?: Hint): void {
    this.add(() => this.source.locate(path), message, hint, 'warning');
  }

  /** Names another list entry in a message. */
  label(...path: KeyPath): string {
    return this.source.label(path);
  }

  fault(path: KeyPath, fault: FieldValidationError | undefined): void {
    if (fault) this.error(path, fault.message, fault.hint);
  }

  list(severity: InventoryProblem['severity']): readonly InventoryProblem[] {
    const { top, included } = this.source.files;
    const files = [top, ...included].map(({ path }) => path);
    const sorted = this.found
      .filter((problem) => problem.severity === severity)
      .toSorted((a, b) => files.indexOf(a.file) - files.indexOf(b.file) || a.line - b.line || a.column - b.column);
    const last = sorted.at(-1);
    if (severity === 'warning' || this.omittedErrors === 0 || last === undefined) return sorted;
    return [...sorted, { ...last, path: '', message: `and ${this.omittedErrors} more`, hint: 'Fix the problems above first.' }];
  }

  private add(locate: () => KeyLocation, message: string, hint: Hint, severity: InventoryProblem['severity']): void {
    // Warnings have no limit: a valid inventory can have one for each ACL, and they must not displace those that follow.
    if (severity === 'error' && this.errors >= MAX_ERRORS) {
      this.omittedErrors++;
      return;
    }
    const hintText = typeof hint === 'function' ? hint() : hint;
    const problem = { ...locate(), message, severity };
    // Several hosts may inherit the same invalid line.
    const key = JSON.stringify([problem.file, problem.line, problem.column, problem.path, message]);
    if (this.seen.has(key)) return;
    this.seen.add(key);
    this.found.push({ ...problem, ...(hintText !== undefined && { hint: hintText }) });
    if (severity === 'error') this.errors++;
  }
}

/** Many messages have no subject, and make sense only after their key. */
export const formatProblem = ({ file, path, line, message }: InventoryProblem, topFile: string): string =>
  path === '' ? message : `${path} (${file === topFile ? '' : `${file}, `}line ${line}): ${message}`;
