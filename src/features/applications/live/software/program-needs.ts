// What the code of a command or a jar needs of its host.
import { join, normalize } from 'node:path';
import { loadRemoteScript, requireScriptSuccess } from '../../../../hosts/session/scripts.js';
import type { Cluster, HostName } from '../../../../model/cluster.js';
import type { LiveCluster } from '../../../../model/live.js';
import { javaReleaseOf } from '../../../../util/class-file.js';
import { mainFileNameOf } from '../../model/bundles.js';
import type { Program } from '../../model/settings.js';
import { latestIndexOf } from './code-index.js';
import { codeFilesOf } from './code-files.js';
import { readExecutable, type Executable } from './executable.js';
import { classPathOf, requireMainClass } from './jar.js';

export interface CommandNeeds {
  /** The first word of the command. */
  readonly word: string;
  /** Null unless it is a file of the code. */
  readonly executable: Executable | null;
  /** The programs to look for on the host. */
  readonly programs: readonly string[];
  /** The Node addons that were compiled during the installation. */
  readonly addons: readonly (readonly [path: string, Executable])[];
}

export interface HostPrograms {
  readonly missing: readonly string[];
  readonly noexecMounts: readonly string[];
}

export function commandNeedsOf(program: Program, cluster: Cluster, searchPath: string): CommandNeeds {
  const files = latestIndexOf(program)?.files ?? codeFilesOf(program, { cluster });
  const [word = mainFileNameOf(program)] = program.command;
  // A relative entry of PATH starts from the working directory, which shows the code.
  const dirs = searchPath.split(':').filter((dir) => !dir.startsWith('/'));
  const candidates = [normalize(word), ...(word.includes('/') ? [] : dirs.map((dir) => join(dir, word)))];
  const [localPath] = candidates.flatMap((wanted) =>
    files.flatMap(({ path, localPath, link }) =>
      path === wanted || (link !== undefined && wanted.startsWith(`${path}/`)) ? [localPath + wanted.slice(path.length)] : [],
    ),
  );
  const executable = localPath === undefined ? null : readExecutable(localPath);
  const ofFile = executable?.kind === 'runnable' ? executable.needs : [];
  const addons = files.filter(({ path }) => /\/build\/Release\/[^/]+\.node$/.test(path));
  return {
    word,
    executable,
    programs: executable === null ? [word] : ofFile,
    addons: addons.map((one) => [one.path, readExecutable(one.localPath)]),
  };
}

/** The Java release of the main class; null if that is not in a local jar. */
export async function requiredJavaOf(program: Program): Promise<number | null> {
  const classPath = program.kind === 'java' ? await classPathOf(program, codeFilesOf(program)) : [];
  const classes = await requireMainClass(program, codeFilesOf(program, { classPath }), classPath);
  return classes.length === 0 ? null : Math.max(...classes.map(({ version }) => javaReleaseOf(version)));
}

/** @throws AppError if the host does not answer */
export async function probePrograms(
  live: LiveCluster,
  host: HostName,
  searchPath: string,
  names: readonly string[],
): Promise<HostPrograms> {
  const session = live.session(host);
  const outcome = await session.run(loadRemoteScript('program-needs'), [searchPath, ...names], { deadlineMs: 30_000, signal: live.signal });
  const { stdout } = requireScriptSuccess(session, outcome, 'look for the programs of an application');
  const mounts = new Map([...stdout.matchAll(/^(no)?exec (.*)/gm)].map(([, no, dir = '']) => [dir.replaceAll('\\040', ' '), no]));
  return {
    missing: names.filter((name) => stdout.includes(`missing ${name}\n`)),
    noexecMounts: [...mounts].flatMap(([dir, no]) => (no === undefined ? [] : [dir])),
  };
}
