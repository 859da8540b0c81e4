import { stripVTControlCharacters } from 'node:util';
import type { AppError } from '../../errors/app-error.js';
import { combineAbortSignals } from '../../util/signals.js';
import { downloadCounter } from './downloads.js';
import { suggestsCorruptMavenRepo } from './local-repository.js';
import { toInterruptedIfAborted, bundleMissingError, installJdkRemedy } from '../errors.js';

/** How long Maven may print nothing. Generous, because in batch mode it is silent while it downloads a file. */
const IDLE_TIMEOUT_MS = 5 * 60_000;

/**
 * Maven 4 also applies the dependencyManagement of dependencies, and so would write other versions into a new lock file than Maven 3.
 * Maven 3 ignores the property.
 */
const MAVEN_3_RESOLUTION = '-Dmaven.resolver.dependencyManagerTransitivity=false';

/** Maven 3.10 and 4 would otherwise ask every repository that the POM of a dependency names which artifacts it has. */
const NO_PREFIX_FILES = '-Daether.remoteRepositoryFilter.prefixes=false';

/** A short run would spend most of its CPU time in the optimising compiler. The user's own options come later, and win. */
const SHORT_RUN_FLAGS = '-XX:TieredStopAtLevel=1';

export interface MavenOptions {
  /** What Maven is run for, as a verb phrase for messages: `fetch the jars`. */
  readonly purpose: string;
  /** Advice on how to do without Maven on this machine, appended to its errors. */
  readonly workaround: string;
  /** Environment variables to hide from Maven, because its plugins are third-party code. */
  readonly secretVariables?: readonly string[] | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly progress: (text: string) => void;
  /** Reports how much Maven has downloaded. */
  readonly detail?: ((text: string) => void) | undefined;
}

export interface MavenFailure {
  readonly error: AppError;
  readonly retryable: boolean;
  readonly lines: readonly string[];
}

/** Returns null on success. Throws INTERRUPTED if aborted. */
export async function runMavenOnce(args: readonly string[], cwd: string, options: MavenOptions): Promise<MavenFailure | null> {
  const { signal, detail, purpose, secretVariables = [] } = options;
  const idle = new AbortController();
  const timer = setTimeout(() => idle.abort(), IDLE_TIMEOUT_MS);
  const lines: string[] = [];
  const countDownload = downloadCounter();
  const onLine = function* (line: unknown): Generator<string> {
    const text = stripVTControlCharacters(String(line));
    timer.refresh();
    const downloaded = countDownload(text);
    if (downloaded !== null) detail?.(downloaded);
    lines.push(text);
    yield text;
  };
  const { execa } = await import('execa');
  const result = await execa('mvn', [MAVEN_3_RESOLUTION, NO_PREFIX_FILES, ...args], {
    cwd,
    env: {
      ...Object.fromEntries(secretVariables.map((name) => [name, undefined])),
      MAVEN_OPTS: `${SHORT_RUN_FLAGS} ${process.env['MAVEN_OPTS'] ?? ''}`,
    },
    stdin: 'ignore',
    stdout: onLine,
    stderr: onLine,
    cancelSignal: combineAbortSignals(idle.signal, signal),
    reject: false,
  });
  clearTimeout(timer);
  if (!result.failed) return null;
  if (idle.signal.aborted) lines.push(`[ERROR] Maven produced no output for ${IDLE_TIMEOUT_MS / 60_000} minutes`);
  const relativeLines = lines.map((line) => line.replaceAll(`${cwd}/`, ''));
  const error = toMavenError(result.code, result.exitCode, relativeLines, options);
  if (signal?.aborted === true) throw toInterruptedIfAborted(error, signal, `The Maven run to ${purpose}`);
  const retryable = result.exitCode !== undefined && !lines.some((line) => line.includes(NO_COMPILER)) && suggestsCorruptMavenRepo(lines);
  return { error, retryable, lines };
}

/** The line after `dependency:` names it again, with the cause. */
const UNINFORMATIVE = /^(BUILD FAILURE$|dependency: )/;
const NO_COMPILER = 'No compiler is provided in this environment';

function toMavenError(code: string | undefined, exitCode: number | undefined, lines: readonly string[], options: MavenOptions): AppError {
  const { purpose, workaround } = options;
  if (code === 'ENOENT') {
    return bundleMissingError(`Maven (mvn) is required to ${purpose} but is not installed`, { command: 'mvn' }, [
      'Install it (apt-get install maven, dnf install maven, brew install maven).',
      workaround,
    ]);
  }
  if (lines.some((line) => line.includes(NO_COMPILER)))
    return bundleMissingError(`Maven needs a JDK to ${purpose} but is running on a JRE`, { command: 'mvn' }, [
      installJdkRemedy(),
      workaround,
    ]);
  // Maven's first lines give the cause; the later ones explain its own options.
  const errors = lines
    .filter((line) => line.startsWith('[ERROR]'))
    .map((line) => line.slice('[ERROR]'.length).trim())
    .filter((line) => !UNINFORMATIVE.test(line));
  const excerpt = errors.length > 0 ? errors.slice(0, 2) : lines.slice(-5);
  // Repository URLs in the user's settings may contain credentials.
  const reason = excerpt.join(' ').replace(/\/\/[^/@\s]+@/g, '//***@');
  return bundleMissingError(
    `Maven could not ${purpose} (exit code ${exitCode ?? 'unknown'}): ${reason || 'no output'}`,
    { command: 'mvn' },
    [
      reason.includes('COMPILATION ERROR')
        ? 'Fix the sources, or reinstall fams-ops.'
        : 'Check the network, and the mirror and proxy in your Maven settings (~/.m2/settings.xml).',
      workaround,
    ],
  );
}
