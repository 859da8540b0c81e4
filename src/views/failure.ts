// Prints an error: what happened, where, and what to do. The cause chain is printed only with --debug.
import { AppError, type InventoryProblem } from '../errors/app-error.js';
import { quoteShellArg } from '../errors/shell-quote.js';
import { colorize, printNote } from './terminal/terminal.js';

/** @param inventory path that a suggested command needs with -i; null if it finds the inventory by itself */
export function printFailure(error: AppError, debug: boolean, inventory: string | null = null): void {
  printNote(...failureLines(error), ...inventoryReminder(error, inventory));
  if (debug) printNote(...causeChain(error));
}

export function failureLines(error: AppError): readonly string[] {
  return [
    `${colorize('stderr', 'red', 'error:')} ${colorize('stderr', 'bold', error.message)}`,
    `  at: ${locationText(error)}`,
    ...error.problems.map((problem) => `  ${problemLine(problem)}`),
    ...error.causes.flatMap((cause) => [
      `  - ${cause.message}`,
      `    at: ${locationText(cause)}`,
      ...cause.problems.map((problem) => `    ${problemLine(problem)}`),
      ...cause.todo.map((step) => `    do: ${step}`),
    ]),
    ...error.todo.map((step) => `  do: ${step}`),
  ];
}

/** A command without -i, except those that read no inventory. */
const COMMAND_WITHOUT_INVENTORY = /"fams-ops (?!init|demo)(?![^"]* -i )[^"]+"/;

/** The path is not inserted into the commands, because some are meant for the other cluster of a pair or a migration. */
export function inventoryReminder({ todo, causes }: AppError, inventory: string | null): readonly string[] {
  const steps = [...todo, ...causes.flatMap((cause) => cause.todo)];
  if (inventory === null || !steps.some((step) => COMMAND_WITHOUT_INVENTORY.test(step))) return [];
  return [`  note: Commands for this cluster need -i ${quoteShellArg(inventory)}.`];
}

export const problemLine = ({ file, line, column, path, message, hint }: InventoryProblem): string =>
  [`${file}:${line}:${column}`, path, message, hint].filter(Boolean).join('  ');

function locationText({ where }: AppError): string {
  const file = where.file && [where.file, where.line, where.column].filter((part) => part !== undefined).join(':');
  return [where.host, file, where.command].filter(Boolean).join('  ') || 'fams-ops';
}

/** Splits only before stack frames. Other line breaks are part of the error message. */
const stackLines = (stack: string): readonly string[] => stack.split(/\n(?= {4}at )/);

function causeChain(error: unknown): readonly string[] {
  if (!(error instanceof Error)) return typeof error === 'string' ? [`cause: ${error}`] : [];
  const { fullMessage, causes } = error instanceof AppError ? error : { fullMessage: null, causes: [] };
  return [
    ...(fullMessage === null ? [] : [`full message: ${fullMessage}`]),
    ...stackLines(error.stack ?? error.message),
    ...causeChain(error.cause),
    ...causes.flatMap(causeChain),
  ];
}
