// All mutants, and how each one changes its source file.
import { readFileSync } from 'node:fs';
import { CONTROLLERS } from './controllers.js';
import { DECISIONS } from './decisions.js';
import { LOCKING } from './lock.js';
import { ORDER } from './order.js';
import { STOPS } from './stops.js';
import type { Mutant } from './mutant.js';

export const MUTANTS = [...STOPS, ...ORDER, ...DECISIONS, ...LOCKING, ...CONTROLLERS];

/** Returns the mutated source file. Functions are matched by name only, so refactoring their bodies breaks no mutant. */
export function mutatedSource({ name, file, functions }: Mutant): string {
  return Object.entries(functions).reduce(
    (text, [guard, replacement]) => {
      const declaration = new RegExp(`^(export |)((?:async )?function|const) ${guard}\\b`, 'gm');
      if (text.match(declaration)?.length !== 1) throw new Error(`"${name}" breaks ${guard}, which src/${file} does not declare`);
      const wrapper = `function ${guard}(...args) { const original = original_${guard}; return (${replacement})(...args); }`;
      return text.replace(declaration, (_all, exported: string, kind: string) => `${exported}${wrapper}\n${kind} original_${guard}`);
    },
    readFileSync(new URL(`../../../src/${file}`, import.meta.url), 'utf8'),
  );
}
