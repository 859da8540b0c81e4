// A deliberately broken guard of the product, and the violation that the simulation must then report.
import type { TrialFilter } from '../trial.js';

/** `chapters` and `shape` restrict the trials to those that can expose the mutant. */
export interface Mutant extends TrialFilter {
  readonly name: string;
  /** Relative to src/. */
  readonly file: string;
  /** JavaScript replacements for functions of that file, by name. They can call the unmodified function as `original`. */
  readonly functions: Readonly<Record<string, string>>;
  readonly reported: RegExp;
}
