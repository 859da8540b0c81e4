// Helpers for the inventory tests: parsing with a fixed home directory, and formatting problems as lines.
import { componentSpecs } from '../../../src/registry/specs.js';
import { AppError, type InventoryProblem } from '../../../src/errors/app-error.js';
import { parseInventory, type ParsedInventory } from '../../../src/inventory/parse.js';

export const HOME = '/home/operator';

export const parse = (text: string): ParsedInventory =>
  parseInventory(text, 'i.yaml', {
    home: HOME,
    specs: componentSpecs,
    limits: { 'host.disk': ['freePercent'], 'host.clock': ['seconds'], 'kafka.isr': [] },
  });

/** Returns the error for an invalid inventory. Any other outcome fails the test. */
export function refused(text: string): AppError {
  try {
    parse(text);
  } catch (thrown) {
    if (thrown instanceof AppError && thrown.code === 'INVENTORY_INVALID') return thrown;
    throw thrown;
  }
  throw new Error('this inventory was accepted');
}

export const asLine = ({ line, column, path, message, hint }: InventoryProblem): string =>
  `${line}:${column}  ${path}  ${message}  ${hint ?? ''}`.trimEnd();

export const problemsOf = (text: string): readonly string[] => refused(text).problems.map(asLine);

export const warningsOf = (text: string): readonly string[] => parse(text).warnings.map(asLine);
