// The off-site copy, with the user's restic and its usual variables.
import { resolve } from 'node:path';
import { execa } from 'execa';
import { z } from 'zod';
import { AppError, errorMessageOf } from '../../../errors/app-error.js';
import { systemClock, type Clock } from '../../../util/clock.js';
import { poll } from '../../../util/poll.js';
import { HOUR_MS } from '../../../util/units.js';
import { isResticVariable, withoutSecrets } from '../model/secrets.js';

/** restic retries an unreachable repository for a quarter of an hour. */
const OPEN_MS = 60_000;
/** For the check or the pruning of another cluster in the same repository. */
const LOCK_WAIT = { timeoutMs: 600_000, intervalMs: 10_000 };
const MAX_OUTPUT_CHARS = 500;
/** The directory may be a mount point, whose lost+found only root can read. */
const EXCLUDED = ['.lock-*', '.partial', 'lost+found'];
const GO_STACK_TRACE = /^\S+\n\t\S+\.go:\d+.*/ms;
/** Oldest first. */
const snapshotsSchema = z.array(z.object({ short_id: z.string(), tags: z.array(z.string()) })).nullable();

/** restic runs in the backup's directory, so relative paths would mean something else. */
export const resticVariablesOf = (env: NodeJS.ProcessEnv, base = '.'): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(env).flatMap(([name, value = '']) => {
      const isPath = /_(FILE|DIR|CACERT|CREDENTIALS)$|^RESTIC_REPOSITORY$/.test(name) && !value.includes(':');
      return isResticVariable(name) && value !== '' ? [[name, isPath ? resolve(base, value) : value]] : [];
    }),
  );

/** restic before 0.17 has no exit code for it. */
const isLocked = (error: unknown): boolean => errorMessageOf(error).includes('repository is already locked');
const isDamage = (error: unknown): boolean => errorMessageOf(error).includes('repository contains errors');

export class Restic {
  private readonly directory: string;
  private readonly tag: string;
  private readonly backupTag: string;
  private readonly variables: Readonly<Record<string, string>>;
  private readonly clock: Clock;

  constructor(directory: string, cluster: string, backupId: string, env: NodeJS.ProcessEnv, clock = systemClock) {
    this.directory = directory;
    this.clock = clock;
    this.tag = `fams-ops-${cluster}`;
    this.backupTag = `backup-${backupId}`;
    this.variables = resticVariablesOf(env);
  }

  /** @param creates false after the first copy, because a repository that has vanished must not be replaced silently */
  async open(creates: boolean): Promise<void> {
    // This removes only the locks of processes that have ended.
    await this.run(['unlock'], OPEN_MS).catch(async (error: unknown) => {
      if (!creates) throw error;
      // Older versions have no exit code for a missing repository. init changes none that exists.
      await this.run(['init'], OPEN_MS).catch((ofInit: unknown) => {
        throw /already (exists|initialized)/.test(errorMessageOf(ofInit)) ? error : ofInit;
      });
    });
  }

  /** @throws AppError BACKUP_INVALID if the directory has begun anew, because its copy would hide the earlier backup from a restore */
  async copy(): Promise<void> {
    const listing = await this.runOnceUnlocked(['snapshots', '--json', '--tag', this.tag, '--path', this.directory]);
    const earlier = snapshotsSchema.parse(JSON.parse(listing))?.findLast(({ tags }) => tags.some((tag) => tag.startsWith('backup-')));
    if (earlier !== undefined && !earlier.tags.includes(this.backupTag))
      throw new AppError(
        'BACKUP_INVALID',
        `${this.directory} has another backup than its off-site copy (snapshot ${earlier.short_id}), and was not copied.`,
        {
          todo: [
            `If the directory was lost, mount its disk, or replace it with the result of "restic restore ${earlier.short_id} --target DIR".`,
            'If the cluster was rebuilt, restore its data from that snapshot first, then set another monitor.backup.directory.',
          ],
        },
      );
    await this.runOnceUnlocked([
      'backup',
      '--tag',
      this.tag,
      '--tag',
      this.backupTag,
      ...EXCLUDED.flatMap((pattern) => ['--exclude', pattern]),
      '.',
    ]);
  }

  /** A copy trusts restic's index, so it succeeds even if the storage has deleted files that its snapshot needs. */
  async check(): Promise<void> {
    try {
      // Without the exclusive lock, the check does not delay the copies of other clusters. But it then sees their pruning as damage.
      await this.run(['check', '--no-lock']).catch(async (error: unknown) => {
        if (!isDamage(error)) throw error;
        await this.runOnceUnlocked(['check']);
      });
    } catch (error) {
      if (!isDamage(error)) throw error;
      throw new AppError('COMMAND_FAILED', 'The off-site copy is damaged, and may not be restorable: "restic check" has found errors.', {
        todo: [
          'Remove any rule of the storage that expires or archives files. Then export a new RESTIC_REPOSITORY, and run "fams-ops monitor install".',
        ],
      });
    }
  }

  /**
   * Touches only the snapshots of this backup and directory. restic counts back from the newest one.
   * @returns false if another client is using the repository, so that nothing was pruned
   */
  async prune(keepMs: number): Promise<boolean> {
    const hours = Math.ceil(keepMs / HOUR_MS);
    const args = [
      'forget',
      '--tag',
      `${this.tag},${this.backupTag}`,
      '--path',
      this.directory,
      '--group-by',
      'paths',
      '--keep-within',
      `${Math.min(hours, 48)}h`,
      '--keep-within-daily',
      `${hours}h`,
      '--prune',
    ];
    return (await this.runUnlessLocked(args)) !== null;
  }

  private runUnlessLocked(args: readonly string[]): Promise<string | null> {
    return this.run(args).catch((error: unknown) => {
      if (isLocked(error)) return null;
      throw error;
    });
  }

  private async runOnceUnlocked(args: readonly string[]): Promise<string> {
    const output = await poll(
      () => this.runUnlessLocked(args),
      (result) => result !== null,
      { ...LOCK_WAIT, clock: this.clock },
    );
    // If the repository is still locked, restic's error names the holder.
    return output ?? this.run(args);
  }

  private async run(args: readonly string[], timeout = 0): Promise<string> {
    const { failed, code, exitCode, timedOut, all, stdout } = await execa('restic', ['--quiet', ...args], {
      cwd: this.directory,
      // restic takes a snapshot's path from PWD, and would otherwise resolve symbolic links.
      env: { ...this.variables, PWD: this.directory },
      stdin: 'ignore',
      all: true,
      reject: false,
      timeout,
    });
    if (!failed) return stdout;
    if (code === 'ENOENT') throw new AppError('COMMAND_FAILED', 'restic is not installed.', { todo: ['Install restic 0.14 or later.'] });
    const secrets = Object.entries(this.variables).flatMap(([name, value]) =>
      /PASS|SECRET|KEY|TOKEN|SAS/.test(name) || value.includes('@') ? [value] : [],
    );
    const output = withoutSecrets(all, secrets).replace(GO_STACK_TRACE, '').trim().slice(-MAX_OUTPUT_CHARS);
    throw new AppError(
      'COMMAND_FAILED',
      `restic ${args[0] ?? ''} has ${timedOut ? 'timed out' : `failed with exit code ${exitCode ?? '-'}`}: ${output}`,
      {
        todo: [
          'Check the storage with "restic snapshots". To change RESTIC_REPOSITORY, RESTIC_PASSWORD or its keys, export them and run "fams-ops monitor install".',
        ],
      },
    );
  }
}
