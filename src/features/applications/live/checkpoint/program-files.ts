// Lists, copies and replaces the files of a plain program on its host.
import { PassThrough } from 'node:stream';
import type { FileToSave, StreamedFile } from '../../../backup/model/checkpoints.js';
import { loadRemoteScript, requireScriptSuccess } from '../../../../hosts/session/scripts.js';
import type { ApplicationPaths } from '../../model/paths.js';
import type { FileListing, ProgramSite } from '../../model/program-state.js';
import { checkpointError, type HostAccess } from './read.js';
import { ScriptStream } from './script-stream.js';

/** Below the session timeout of current Kafka clients, and the time that a stop gives the program. */
const MAX_PAUSE_SECONDS = 15;
const MAX_ATTEMPTS = 3;
const SCRIPT_MS = 300_000;
const MAX_OUTPUT = 64 << 20;

type Paths = Pick<ApplicationPaths, 'run' | 'localCheckpoint' | 'work'>;

export async function listProgramFiles(access: HostAccess, { localCheckpoint, work }: Paths): Promise<FileListing> {
  const { session, signal } = access;
  const options = { deadlineMs: SCRIPT_MS, maxOutput: MAX_OUTPUT, signal };
  const outcome = await session.run(loadRemoteScript('program-state-read'), [localCheckpoint, work], options);
  const { stdout } = requireScriptSuccess(session, outcome, `list ${localCheckpoint}`);
  if (outcome.truncated)
    throw checkpointError(access, `${localCheckpoint} and ${work} have too many files`, 'Delete those that are not needed.');
  return {
    files: [...stdout.matchAll(/^file (\d+) (.*)$/gm)].map(([, size, path = '']) => ({ path, size: Number(size) })),
    links: [...stdout.matchAll(/^link (.*)$/gm)].map(([, path = '']) => path),
  };
}

const IF_CACHE = 'If it can rebuild its state, set "state: cache"';

/** By the reasons of program-state-copy.sh. */
const problemsOf = (seconds: number): Readonly<Record<string, string>> => ({
  space: `its host lacks the disk space for a copy of its files, which needs twice their size. ${IF_CACHE}`,
  slow: `its files could not be copied within a pause of ${seconds} seconds. Stop it for the backup. ${IF_CACHE}`,
  changed: 'its files have changed during each copy, although it was paused. Stop any other process that writes to them',
});

export async function* copyProgramFiles(
  access: HostAccess,
  { run, localCheckpoint, work }: Paths,
  [{ bytes, caches }, whilePaused, isKnown]: Parameters<ProgramSite['copy']>,
  seconds = MAX_PAUSE_SECONDS,
): AsyncGenerator<FileToSave> {
  const args = [run, String(seconds), localCheckpoint, work, String(Math.ceil(bytes / 1024)), ...caches.map((dir) => `--exclude=${dir}`)];
  for (let attempt = 1; ; attempt += 1) {
    const failure = yield* copyOnce(access, args, whilePaused, isKnown);
    if (failure === null) return;
    if (failure !== 'changed' || attempt === MAX_ATTEMPTS) throw checkpointError(access, problemsOf(seconds)[failure] ?? failure);
  }
}

/** @returns why it has yielded nothing, or null */
async function* copyOnce(
  access: HostAccess,
  args: readonly string[],
  whilePaused: () => Promise<void>,
  isKnown: Parameters<ProgramSite['copy']>[2],
): AsyncGenerator<FileToSave, string | null> {
  const input = new PassThrough();
  const stream = new ScriptStream(access, { script: 'program-state-copy', args, input, step: 'copy the files of a program' });
  try {
    const parts: (Omit<FileToSave, 'content'> & { readonly name: string })[] = [];
    for (let line = await stream.line(); line !== 'end'; line = await stream.line()) {
      const [word, name = '', size, version = ''] = line.split(' ');
      if (word === 'failed') return name;
      if (word === 'part') parts.push({ name, path: `files/${name}`, size: Number(size), version });
      if (word !== 'paused') continue;
      await whilePaused();
      input.write('resume\n');
    }
    const wanted = new Set(parts.filter((part) => !isKnown(part)));
    input.end([...wanted].map(({ name }) => `${name}\n`).join(''));
    for (const part of parts) yield { ...part, content: wanted.has(part) ? stream.bytes(part.size) : null };
    await stream.finish();
    return null;
  } finally {
    input.end();
    await stream.close();
  }
}

/** @param parts in the order of their names */
export async function stageProgramFiles(
  access: HostAccess,
  { localCheckpoint }: Paths,
  parts: AsyncIterable<StreamedFile> | null,
): Promise<void> {
  async function* archive(): AsyncGenerator<Buffer> {
    for await (const { content } of parts ?? []) yield* content;
  }
  const args = ['stage', localCheckpoint, parts === null ? 'empty' : 'archive'];
  const step = `write a copy beside ${localCheckpoint}`;
  const stream = new ScriptStream(access, { script: 'program-state-install', args, input: archive(), step });
  await stream.finish().finally(() => stream.close());
}

export async function installProgramFiles(
  { session, signal }: HostAccess,
  { localCheckpoint, work }: Paths,
  record: string,
): Promise<void> {
  const args = ['install', localCheckpoint, work, record];
  const outcome = await session.run(loadRemoteScript('program-state-install'), args, { deadlineMs: SCRIPT_MS, signal });
  requireScriptSuccess(session, outcome, `replace the files in ${localCheckpoint}`);
}
