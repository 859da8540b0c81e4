// Runs fams-ops against the soak's cluster, and keeps a transcript of all its output.
import { once } from 'node:events';
import { appendFileSync } from 'node:fs';
import { basename } from 'node:path';
import { createInterface } from 'node:readline';
import { z } from 'zod';
import type { RemedyCommand } from '../../src/model/check.js';
import type { Fams } from '../support/bed/fams.js';

const DEADLINE_MS = 20 * 60_000;
const EXIT_BUG = 70;
/** These lines come by the dozen within a moment, so they do not count as progress. */
const FILE_CHANGE = / changed {2}(write|create directory|update) /;

const commandSchema: z.ZodType<RemedyCommand> = z.object({
  argv: z.array(z.string()).readonly(),
  host: z.string().nullable(),
  effect: z.enum(['reads', 'changes', 'restarts', 'destroys']),
  conditional: z.boolean(),
});
const checkSchema = z.object({
  id: z.string(),
  target: z.string(),
  status: z.string(),
  message: z.string(),
  commands: z.array(commandSchema),
});
const verdictSchema = z.object({ checks: z.array(checkSchema) });
const documentSchema = z.object({
  result: z.looseObject({ checks: z.array(checkSchema).optional(), verify: verdictSchema.nullish() }).nullish(),
  error: z.object({ code: z.string(), what: z.string(), todo: z.array(z.string()) }).nullish(),
});

export interface CommandResult {
  /** Null if the process was killed. */
  readonly code: number | null;
  readonly result: unknown;
  readonly error: NonNullable<z.infer<typeof documentSchema>['error']> | null;
  /** The checks that did not pass. */
  readonly findings: readonly z.infer<typeof checkSchema>[];
}

export interface RunningCommand {
  readonly ended: Promise<CommandResult>;
  /** Resolves once the command has printed this many progress lines, or has ended. */
  progress(lines: number): Promise<unknown>;
  /** The latest progress line, or null once the command has ended. */
  position(): string | null;
  kill(): void;
}

export class Cli {
  private readonly fams: Fams;
  private readonly transcript: string;

  constructor(fams: Fams, transcript: string) {
    this.fams = fams;
    this.transcript = transcript;
  }

  run(...args: readonly string[]): Promise<CommandResult> {
    return this.start(args).ended;
  }

  /** @returns the command's JSON result. @throws unless it exits with 0 */
  async succeed(...args: readonly string[]): Promise<unknown> {
    const run = await this.run(...args);
    if (run.code !== 0) throw new Error(`fams-ops ${args.join(' ')}: ${describeResult(run)}`);
    return run.result;
  }

  /** `ended` rejects if the command hangs, reports an internal error or prints no JSON, which no fault excuses. */
  start(args: readonly string[]): RunningCommand {
    const name = `fams-ops ${args.join(' ')}`;
    this.record(`$ ${name} -i ${basename(this.fams.inventory)}`);
    const child = this.fams.spawn(...args);
    child.stdin.end();
    const lines: string[] = [];
    const stderr = createInterface({ input: child.stderr }).on('line', (line) => {
      if (!FILE_CHANGE.test(line)) lines.push(line);
      this.record(line);
    });
    let stdout = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
    let isRunning = true;

    const ended = (async (): Promise<CommandResult> => {
      try {
        await once(child, 'close', { signal: AbortSignal.timeout(DEADLINE_MS) });
      } catch (cause) {
        child.kill('SIGKILL');
        throw new Error(`${name} did not end within ${DEADLINE_MS / 60_000} minutes; last line: ${lines.at(-1) ?? 'none'}`, { cause });
      } finally {
        isRunning = false;
        this.record(`${stdout.replace(/\n\s*/g, ' ')}\nexit ${child.exitCode ?? 'by signal'}`);
      }
      if (child.killed && child.exitCode === null) return { code: null, result: null, error: null, findings: [] };
      if (child.exitCode === EXIT_BUG || stdout === '') throw new Error(`${name} crashed: ${stdout}${lines.slice(-10).join('\n')}`);
      return parseResult(child.exitCode, stdout);
    })();

    const reached = (count: number): Promise<void> =>
      new Promise((resolve) => {
        const check = (): void => {
          if (lines.length >= count) resolve();
        };
        stderr.on('line', check);
        check();
      });
    return {
      ended,
      progress: (count) => Promise.race([reached(count), ended]),
      position: () => (isRunning ? (lines.at(-1)?.trim() ?? 'start') : null),
      kill: () => child.kill('SIGKILL'),
    };
  }

  record(text: string): void {
    appendFileSync(this.transcript, `${new Date().toISOString().slice(11, 23)} ${text}\n`);
  }
}

function parseResult(code: number | null, stdout: string): CommandResult {
  const { result, error } = documentSchema.parse(JSON.parse(stdout));
  const checks = result?.verify?.checks ?? result?.checks ?? [];
  return { code, result, error: error ?? null, findings: checks.filter(({ status }) => status !== 'ok' && status !== 'skip') };
}

export const hasSucceeded = ({ code }: CommandResult): boolean => code === 0;

export function describeResult({ code, error, findings }: CommandResult): string {
  if (code === null) return 'killed';
  const causes =
    error === null ? findings.map(({ id, target, message }) => `${id} ${target}: ${message}`) : [`${error.code}: ${error.what}`];
  const shown = causes.length > 3 ? [...causes.slice(0, 3), `${causes.length - 3} more`] : causes;
  return [`exit ${code}`, ...shown].join(' | ').replaceAll('\n', ' ');
}
