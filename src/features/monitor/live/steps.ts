// Runs a check, a request or a backup as a child process, so that it can hang, crash or take much memory without harm to the loop.
import { spawn } from 'node:child_process';
import { z } from 'zod';
import { tryParseJson } from '../../../util/json.js';
import { errorSchema, messageSchema, type StepError } from '../model/state.js';
import { settingsSchema } from '../model/settings.js';
import { whenAborted } from '../../../util/signals.js';

const backup = settingsSchema.shape.backup.unwrap();

export const stepSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('settings') }),
  z.object({ kind: z.literal('check'), skip: z.array(z.string()).nullable() }),
  z.object({ kind: z.literal('message'), receiver: settingsSchema.shape.receivers.element, message: messageSchema }),
  z.object({ kind: z.literal('heartbeat'), variable: z.string() }),
  z.object({ kind: z.literal('backup'), backup, creates: z.boolean() }),
  z.object({
    kind: z.literal('off-site'),
    backup,
    cluster: z.string(),
    directories: z.array(z.string()).readonly(),
    creates: z.boolean(),
    /** Once a day. It checks the repository first, also one that is never pruned. */
    prunes: z.boolean(),
  }),
]);

export type Step = z.infer<typeof stepSchema>;
export type StepOutcome<T> = { readonly value: T; readonly error: null } | { readonly value: null; readonly error: StepError };

/** How to start fams-ops. */
export interface Program {
  readonly node: string;
  readonly script: string;
  readonly env: NodeJS.ProcessEnv;
  readonly cwd?: string;
  readonly signal: AbortSignal;
}

export const CHECK_MS = 90_000;
export const REQUEST_MS = 45_000;
export const BACKUP_MS = 6 * 3_600_000;
/** For restic to remove its lock. */
export const STOP_MS = 3000;
const MAX_STDERR_CHARS = 500;

export const anyResult = z.object({});
const envelopeSchema = z.object({ result: z.object({ value: z.unknown().optional(), error: errorSchema.optional() }) });

/** Never rejects. The child ends with this process, because its standard input then closes. */
export function runStep<T>(
  step: Step,
  schema: z.ZodType<T>,
  { inventory, deadlineMs }: { readonly inventory: string; readonly deadlineMs: number },
  { node, script, env, cwd, signal }: Program,
): Promise<StepOutcome<T>> {
  // See bin/run.js.
  const heap = step.kind === 'backup' ? ['--initial-old-space-size=128'] : [];
  const command = step.kind === 'backup' || step.kind === 'off-site' ? 'backup DIR' : 'verify --fast';
  const failure = (reason: string): StepOutcome<T> => ({
    value: null,
    error: {
      code: 'COMMAND_FAILED',
      message: `The ${step.kind} ${reason}`,
      remedy: `Try "${step.kind === 'off-site' ? 'restic snapshots' : `fams-ops ${command}`}" on the monitor's machine. If Node.js or fams-ops was moved, run "fams-ops monitor install" again.`,
    },
  });
  return new Promise<StepOutcome<T>>((resolve) => {
    signal.throwIfAborted();
    const child = spawn(node, [...heap, script, 'monitor', 'run', '--json', '-i', inventory, '--step'], {
      env,
      cwd,
      detached: true,
    });
    const output = { stdout: '', stderr: '' };
    let isLate = false;
    const finish = (outcome: StepOutcome<T>): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', stop);
      killGroup(child.pid, 'SIGKILL');
      resolve(isLate ? failure(`has not ended within ${Math.round(deadlineMs / 1000)} s.`) : outcome);
    };
    const stop = (): void => {
      isLate = true;
      killGroup(child.pid, 'SIGINT');
      clearTimeout(timer);
      // A process that waits for a hung disk does not end even after SIGKILL.
      timer = setTimeout(() => finish(failure('was stopped.')), STOP_MS);
    };
    let timer = setTimeout(stop, deadlineMs);
    whenAborted(signal, stop);
    child.on('error', (error) => finish(failure(`cannot start: ${error.message}`)));
    child.stdin.on('error', () => undefined).write(`${JSON.stringify(step)}\n`);
    child.stdout.setEncoding('utf8').on('data', (text: string) => (output.stdout += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (output.stderr = (output.stderr + text).slice(-MAX_STDERR_CHARS)));
    child.on('exit', () => killGroup(child.pid, 'SIGKILL'));
    child.on('close', (code, killedBy) => {
      const { value, error } = envelopeSchema.safeParse(tryParseJson(output.stdout)).data?.result ?? {};
      const parsed = schema.safeParse(value);
      if (parsed.success) finish({ value: parsed.data, error: null });
      else
        finish(
          error === undefined
            ? failure(`has ended with ${killedBy ?? `exit code ${code ?? ''}`}: ${output.stderr.trim()}`)
            : { value: null, error },
        );
    });
  }).catch((error: unknown) => failure(`cannot start: ${String(error)}`));
}

export function killGroup(pid: number | undefined, signal: NodeJS.Signals): void {
  try {
    if (pid !== undefined) process.kill(-pid, signal);
  } catch {
    // It has ended.
  }
}
