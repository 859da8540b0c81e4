import type { TextPosition } from '../../model/cluster.js';
import type { FieldValidationError } from '../schema/fields.js';
import { formatKeyPath, type KeyPath } from './path.js';
import type { YamlSource } from './source.js';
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
  private readonly source: YamlSource;
  private readonly file: string;

  constructor(source: YamlSource, file: string) {
    this.source = source;
    this.file = file;
    for (const { offset, position, path, message, hint } of source.faults)
      this.add(() => position ?? source.position(offset), path, message, hint, 'error');
  }

  error(path: KeyPath, message: string, hint?: Hint): void {
    this.add(() => this.source.position(this.source.offsetOf(path)), path, message, hint, 'error');
  }

  /** Reports an error at the position of the key, for a key that is not allowed. */
  keyError(path: KeyPath, message: string, hint?: Hint): void {
    this.add(() => this.source.position(this.source.keyOffsetOf(path)), path, message, hint, 'error');
  }

  warning(path: KeyPath, message: string, hint?: Hint): void {
    this.add(() => this.source.position(this.source.offsetOf(path)), path, message, hint, 'warning');
  }

  fault(path: KeyPath, fault: FieldValidationError | undefined): void {
    if (fault) this.error(path, fault.message, fault.hint);
  }

  list(severity: InventoryProblem['severity']): readonly InventoryProblem[] {
    const sorted = this.found.filter((problem) => problem.severity === severity).toSorted((a, b) => a.line - b.line || a.column - b.column);
    const last = sorted.at(-1);
    if (severity === 'warning' || this.omittedErrors === 0 || last === undefined) return sorted;
    return [...sorted, { ...last, path: '', message: `and ${this.omittedErrors} more`, hint: 'Fix the problems above first.' }];
  }

  private add(position: () => TextPosition, path: KeyPath, message: string, hint: Hint, severity: InventoryProblem['severity']): void {
    // Warnings have no limit: a valid inventory can have one for each ACL, and they must not displace those that follow.
    if (severity === 'error' && this.errors >= MAX_ERRORS) {
      this.omittedErrors++;
      return;
    }
    const hintText = typeof hint === 'function' ? hint() : hint;
    const problem = { file: this.file, ...position(), path: formatKeyPath(path), message, severity };
    // Several hosts may inherit the same invalid line.
    const key = JSON.stringify([problem.line, problem.column, problem.path, message]);
    if (this.seen.has(key)) return;
    this.seen.add(key);
    this.found.push({ ...problem, ...(hintText !== undefined && { hint: hintText }) });
    if (severity === 'error') this.errors++;
  }
}
