// Every expected failure is an AppError; anything else is a bug (exit code 70).
import { ERROR_CODES, type ErrorCode } from './codes.js';
import { shortenJavaOutput } from './java-output.js';
import { formatUsageError } from './usage-text.js';

export interface ErrorLocation {
  readonly host?: string;
  readonly file?: string;
  readonly line?: number;
  readonly column?: number;
  readonly command?: string;
}

export interface InventoryProblem {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly path: string;
  readonly message: string;
  readonly hint?: string;
  /** Warnings do not stop a command. */
  readonly severity: 'error' | 'warning';
}

interface ErrorWarning {
  readonly kind: string;
  readonly text: string;
  readonly needsConfirmation: boolean;
}

export interface JsonErrorOutput {
  readonly code: ErrorCode;
  readonly what: string;
  readonly where: ErrorLocation;
  readonly todo: readonly string[];
  readonly exitCode: number;
  readonly problems?: readonly InventoryProblem[];
  /** The individual errors, if several hosts or actions failed. */
  readonly causes?: readonly JsonErrorOutput[];
  /** The warnings of a change that was not confirmed. */
  readonly warnings?: readonly ErrorWarning[];
}

interface Details {
  readonly where?: ErrorLocation;
  readonly todo: readonly string[];
  readonly problems?: readonly InventoryProblem[];
  readonly causes?: readonly AppError[];
  readonly warnings?: readonly ErrorWarning[];
  readonly cause?: unknown;
  /** Why a login failed, for a message that has already named the host as unreachable. */
  readonly loginReason?: string | undefined;
  /** Set if a login failed although the host is up, so that advice for a lost host does not apply. */
  readonly isHostUp?: boolean | undefined;
}

export class AppError extends Error {
  override readonly name = 'AppError';
  readonly code: ErrorCode;
  readonly exitCode: number;
  /** oclif's own error handler reads the exit code from here. Always equal to `exitCode`. */
  readonly oclif: { readonly exit: number };
  readonly where: ErrorLocation;
  readonly todo: readonly string[];
  readonly problems: readonly InventoryProblem[];
  readonly causes: readonly AppError[];
  readonly warnings: readonly ErrorWarning[];
  /** The full message, for --debug, if JVM output in it was shortened; otherwise null. */
  readonly fullMessage: string | null;
  readonly loginReason: Details['loginReason'];
  readonly isHostUp: boolean;

  constructor(code: ErrorCode, headline: string, details: Details) {
    const shortened = shortenJavaOutput(headline);
    super(shortened.text, details.cause === undefined ? undefined : { cause: details.cause });
    this.fullMessage = shortened.omitted > 0 ? headline : null;
    this.code = code;
    this.exitCode = ERROR_CODES[code].exitCode;
    this.oclif = { exit: this.exitCode };
    this.where = details.where ?? {};
    this.todo = details.todo;
    this.problems = details.problems ?? [];
    this.causes = details.causes ?? [];
    this.warnings = details.warnings ?? [];
    this.loginReason = details.loginReason;
    this.isHostUp = details.isHostUp ?? (code === 'HOST_LOGIN_REFUSED' || code === 'HOST_KEY_UNKNOWN');
  }

  withTodo(...lines: readonly string[]): AppError {
    const { where, problems, causes, warnings, cause } = this;
    const todo = [...this.todo, ...lines];
    return new AppError(this.code, this.fullMessage ?? this.message, { where, problems, causes, warnings, cause, todo });
  }

  toDocument(): JsonErrorOutput {
    const { code, message: what, where, todo, exitCode, problems, causes, warnings } = this;
    return {
      code,
      what,
      where,
      todo,
      exitCode,
      ...(problems.length > 0 && { problems }),
      ...(causes.length > 0 && { causes: causes.map((cause) => cause.toDocument()) }),
      ...(warnings.length > 0 && { warnings }),
    };
  }
}

/** Converts any thrown value: oclif's parse errors become USAGE, local disk errors OUTPUT_FAILED, and other errors BUG. */
export function toAppError(thrown: unknown): AppError {
  if (thrown instanceof AppError) return thrown;
  const error = thrown instanceof Error ? thrown : new Error(String(thrown));
  if ('oclif' in error)
    return new AppError('USAGE', formatUsageError(error.message), {
      todo: ['Run the command with --help to see its usage.'],
      cause: error,
    });
  if ('code' in error && DISK_ERRORS.has(error.code))
    return new AppError('OUTPUT_FAILED', `Could not write a local file: ${error.message}`, {
      todo: ['Free up disk space or make the file system writable, then run the command again.'],
      cause: error,
    });
  return new AppError('BUG', `Internal error in fams-ops: ${error.message}`, {
    todo: ['Run the command again with --debug and report the output.'],
    cause: error,
  });
}

const DISK_ERRORS: ReadonlySet<unknown> = new Set(['ENOSPC', 'EDQUOT', 'EROFS']);

export const errorMessageOf = (thrown: unknown): string => (thrown instanceof Error ? thrown.message : String(thrown));

/** For a result that has only one text for a host's error. It includes the remedy if the host is up but the login failed. */
export const hostErrorTextOf = (error: Error): string =>
  [error.message, ...(error instanceof AppError && error.isHostUp ? error.todo : [])].join(' ');

/** The message without its final period, for use inside another sentence. */
export const errorReasonOf = (thrown: unknown): string => errorMessageOf(thrown).replace(/\.$/, '');

export const hasErrorCode = (error: unknown, ...codes: readonly string[]): boolean =>
  error instanceof Error && 'code' in error && codes.includes(String(error.code));

// Refusals: reasons not to start a run, collected in lists and thrown as one error.

export const refusal = (...args: ConstructorParameters<typeof AppError>): readonly AppError[] => [new AppError(...args)];

/** Returns the first non-empty list of errors, because the errors in later lists are consequences of it. */
export const firstNonEmptyRefusals = (...causes: readonly (readonly AppError[])[]): readonly AppError[] =>
  causes.find((refusals) => refusals.length > 0) ?? [];

/** Throws the only refusal, or one error with all of them as causes. `hasChanged`: whether the run has already changed something. */
export function throwIfRefused(refusals: readonly AppError[], hasChanged = false): void {
  const [first, ...others] = refusals;
  if (first === undefined) return;
  const suffix = hasChanged ? '' : ' Nothing was changed.';
  if (others.length === 0) throw new AppError(first.code, `${first.message}${suffix}`, first);
  throw new AppError(first.code, `Cannot continue because of ${refusals.length} problems.${suffix}`, {
    todo: ['Fix these problems, then run the command again.'],
    causes: refusals,
  });
}
