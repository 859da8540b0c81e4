// Prints an error: what happened, where, and what to do. The cause chain is printed only with --debug.
import { AppError, type InventoryProblem } from '../errors/app-error.js';
import { colorize, printNote } from './terminal/terminal.js';

export function printFailure(error: AppError, debug: boolean): void {
  printNote(...failureLines(error));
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

const problemLine = ({ file, line, column, path, message, hint }: InventoryProblem): string =>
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
