// Base class of all commands: global flags, the JSON envelope, exit codes (the same with and without --json) and Ctrl-C handling.
import { Command } from '@oclif/core/command';
import * as Flags from '@oclif/core/flags';
import type { Interfaces } from '@oclif/core';
import { AppError, toAppError } from '../errors/app-error.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { jsonErrorEnvelope, jsonResultEnvelope, toJsonText } from '../views/envelope.js';
import { printFailure } from '../views/failure.js';
import { createLiveProgressDisplay } from '../views/progress/live.js';
import { createPlainProgressDisplay } from '../views/progress/plain.js';
import type { ProgressDisplay } from '../views/progress/progress.js';
import { incompleteResultErrorLines } from '../views/quiet.js';
import { terminalPrompter } from '../views/terminal/prompter.js';
import { canRedrawProgress, onStdoutClosed, stdoutWriteError, printNote, printResult } from '../views/terminal/terminal.js';
import { commaSeparated, DEFAULT_INVENTORY } from './flags.js';
import { interruptState } from './signals.js';

type FlagsOf<T extends typeof Command> = Interfaces.InferredFlags<(typeof BaseCommand)['baseFlags'] & T['flags']>;

export interface CommandInput<T extends typeof Command> {
  readonly flags: FlagsOf<T>;
  readonly args: Interfaces.InferredArgs<T['args']>;
  /** Raw positional arguments, for commands that take any number of them. */
  readonly argv: readonly string[];
  readonly json: boolean;
}

/** An example for the help page. @param args what follows the command's name */
export const example = (args: string, description: string): { command: string; description: string } => ({
  command: `<%= config.bin %> <%= command.id %> ${args}`.trimEnd(),
  description,
});

export abstract class BaseCommand<T extends typeof Command, R extends object> extends Command {
  static override enableJsonFlag = true;
  static override baseFlags = {
    inventory: Flags.string({
      char: 'i',
      env: 'FAMS_OPS_INVENTORY',
      default: DEFAULT_INVENTORY,
      helpGroup: 'GLOBAL',
      helpValue: 'FILE',
      summary: 'Path to the inventory file.',
    }),
    limit: Flags.string({
      helpGroup: 'GLOBAL',
      // oclif appends "..." to the value of a repeatable flag.
      helpValue: 'HOST,',
      ...commaSeparated,
      summary: 'Act only on these hosts. Safety checks still read all hosts.',
    }),
    'accept-new-host-keys': Flags.boolean({ helpGroup: 'GLOBAL', summary: 'Trust and save unknown SSH host keys without prompting.' }),
    offline: Flags.boolean({ helpGroup: 'GLOBAL', summary: 'Do not download anything.' }),
    quiet: Flags.boolean({ helpGroup: 'GLOBAL', summary: 'Print only errors.' }),
    debug: Flags.boolean({ helpGroup: 'GLOBAL', summary: 'Print error causes and stack traces.' }),
    yes: Flags.boolean({ helpGroup: 'GLOBAL', summary: 'Answer yes to all prompts.' }),
  };

  private cluster: string | null = null;
  /** Null if a command without -i would read the same inventory. */
  private explicitInventory: string | null = null;

  /** Command name as the user types it, such as `topics show`. */
  private get commandName(): string {
    return this.id?.replaceAll(':', ' ') ?? '';
  }

  /** For a command that prints one JSON document per line. */
  protected printErrorAsJsonLine(error: AppError): void {
    printResult(JSON.stringify(jsonErrorEnvelope({ command: this.commandName, cluster: null }, error)));
    process.exitCode = error.exitCode;
  }

  protected abstract act(input: CommandInput<T>, flow: FlowOptions): Promise<Outcome<R>>;
  protected abstract show(result: R): string;
  /** Returns the lines that --quiet prints to stderr when the result is not ok. */
  protected readonly errors: ((result: R) => readonly string[]) | null = null;
  /** True if the command's normal output describes its failures, so that --quiet must still print it when the command fails. */
  protected readonly resultIsErrors: boolean = false;

  override async run(): Promise<R> {
    const parsed = await this.parse(this.ctor);
    const flags = parsed.flags as FlagsOf<T>;
    const args = parsed.args as Interfaces.InferredArgs<T['args']>;
    const input = { flags, args, argv: parsed.argv as string[], json: this.jsonEnabled() };
    if (flags.inventory !== (process.env['FAMS_OPS_INVENTORY'] ?? DEFAULT_INVENTORY)) this.explicitInventory = flags.inventory;
    onStdoutClosed(interruptState.abort);
    const { sink, end } = createProgress(flags.quiet, input.json || parsed.flags['all'] === true);
    const outcome = await this.act(input, flowOptions(flags, sink)).finally(end);
    this.cluster = outcome.cluster;
    process.exitCode = outcome.exitCode;
    this.print(outcome, flags.quiet);
    return outcome.result;
  }

  protected print({ cluster, ok, exitCode, result }: Outcome<R>, quiet: boolean): void {
    if (this.jsonEnabled()) {
      printResult(toJsonText(jsonResultEnvelope({ command: this.commandName, cluster }, ok, result)));
      return;
    }
    if (quiet && ok) return;
    if (quiet && !this.resultIsErrors) {
      printNote(...(this.errors?.(result) ?? incompleteResultErrorLines(this.commandName, exitCode)));
      return;
    }
    const text = this.show(result);
    if (text !== '') printResult(text);
  }

  /** Does nothing: run() has already printed the JSON document. */
  override logJson(): void {
    return;
  }

  /** Reports the error without rethrowing it, so that oclif neither prints it again nor sets its own exit code. */
  protected override async catch(thrown: Error): Promise<void> {
    const debug = this.argv.includes('--debug');
    const { commandName: command, cluster, explicitInventory: inventory } = this;
    reportError(thrown, { command, cluster, inventory, json: this.jsonEnabled(), debug });
    return Promise.resolve();
  }
}

interface GlobalFlags {
  readonly inventory: string;
  readonly limit?: string[] | undefined;
  readonly 'accept-new-host-keys': boolean;
  readonly offline: boolean;
  readonly quiet: boolean;
  readonly yes: boolean;
}

function flowOptions(flags: GlobalFlags, sink: FlowOptions['sink']): FlowOptions {
  const { signal } = interruptState;
  return {
    inventory: flags.inventory,
    limit: flags.limit ?? [],
    offline: flags.offline,
    acceptNewHostKeys: flags['accept-new-host-keys'],
    questions: terminalPrompter({ allowed: !flags.quiet, yes: flags.yes, signal }),
    sink,
    signal,
    env: process.env,
  };
}

function createProgress(quiet: boolean, showAll: boolean): ProgressDisplay {
  if (quiet) return { sink: () => undefined, end: () => undefined };
  return canRedrawProgress(process.env) ? createLiveProgressDisplay() : createPlainProgressDisplay(showAll);
}

interface ReportContext {
  readonly command: string;
  readonly cluster: string | null;
  readonly inventory: string | null;
  readonly json: boolean;
  readonly debug: boolean;
}

/** Converts the exception that ended a run to the error to report, taking Ctrl-C into account. */
export const toReportedError = (thrown: unknown): AppError =>
  interruptState.signal.aborted ? interruptionError(thrown) : toAppError(thrown);

export function reportError(thrown: unknown, { command, cluster, inventory, json, debug }: ReportContext): void {
  const error = toReportedError(thrown);
  process.exitCode = error.exitCode;
  if (json) printResult(toJsonText(jsonErrorEnvelope({ command, cluster }, error)));
  // If the run was aborted because writing the output failed, report only that failure, once.
  if (stdoutWriteError() === null ? !json : error.code !== 'INTERRUPTED') printFailure(error, debug, inventory);
}

/** Reports a failed write to the output. It overrides the exit code of the run, because the caller never received the result. */
export async function reportOutputFailure(debug: boolean): Promise<void> {
  // Streams report a failed write asynchronously.
  await new Promise((resolve) => setImmediate(resolve));
  const outputError = stdoutWriteError();
  if (outputError === null) return;
  printFailure(outputError, debug);
  process.exitCode = outputError.exitCode;
}

function interruptionError(cause: unknown): AppError {
  if (cause instanceof AppError && cause.code !== 'BUG') return cause;
  if (!interruptState.changes) return new AppError('INTERRUPTED', 'Interrupted before any result was available.', { todo: [], cause });
  return new AppError('INTERRUPTED', 'Interrupted. The current step was completed; the remaining steps were not started.', {
    todo: ['Run the same command again to resume.'],
    cause,
  });
}
