// Streams a local file to a host, where its checksum is verified before it is renamed into place.
import { createReadStream, type ReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import type { Writable } from 'node:stream';
import { AppError, errorMessageOf } from '../../errors/app-error.js';
import type { FileUploadOptions } from '../../model/session.js';
import { OutputBuffer } from './capture.js';
import { ScriptExecution, type ScriptExecutionResult, type ScriptExecutionOptions } from './execution.js';
import { concatRemoteScripts, scriptInterrupted, connectionLost } from './scripts.js';
import type { ScriptInvocation } from './shell-text.js';

interface UploadSession {
  readonly host: string;
  begin(text: ScriptInvocation, options: Omit<ScriptExecutionOptions, 'readyMs'>): Promise<ScriptExecution | ScriptExecutionResult>;
}

/** Exit code of `templates/scripts/receive.sh`. */
const EXIT_CHECKSUM_MISMATCH = 3;
/** Each read costs a switch of threads. */
const READ_BYTES = 1 << 20;
/** Only a completed write counts as progress, so it must take less than the timeout on the slowest link. */
const WRITE_BYTES = 1 << 16;

/** `deadlineMs` is an inactivity timeout. @throws AppError UPLOAD_FAILED, HOST_LOST or INTERRUPTED, leaving `to` unchanged */
export async function uploadFile(session: UploadSession, from: string, to: string, options: FileUploadOptions): Promise<void> {
  await requireReadable(session.host, from, to);
  const { sha256, mode, deadlineMs, signal } = options;
  const stderr = new OutputBuffer(1 << 14);
  let source: ReadStream | undefined;
  let failure: Error | undefined;
  const started = await session.begin(
    { script: concatRemoteScripts('placing', 'receive', 'put'), args: [to, sha256, mode.toString(8)], input: 'payload' },
    {
      deadlineMs,
      signal,
      onOutput: (_stream, bytes) => stderr.add(bytes),
      onBegin: (stdin, execution) => {
        source = createReadStream(from, { highWaterMark: READ_BYTES });
        source.on('error', (error) => (failure = error));
        send(source, stdin, (sent) => {
          execution.resetTimeout();
          options.onProgress?.(sent);
        });
      },
    },
  );
  const result = started instanceof ScriptExecution ? await started.result : started;
  source?.destroy();
  if (result.kind === 'exit' && result.code === 0) return;
  throw toUploadError(session.host, to, failure ?? result, stderr.text().trim());
}

async function requireReadable(host: string, from: string, to: string): Promise<void> {
  try {
    await (await open(from, 'r')).close();
  } catch (cause) {
    throw localFileUnreadable(host, to, cause, from);
  }
}

/** Writes with backpressure. Closes stdin at the end of the file or on a read error. */
function send(source: ReadStream, stdin: Writable, onSent: (bytes: number) => void): void {
  let sent = 0;
  source.on('data', (bytes: Buffer) => {
    for (let at = 0; at < bytes.length; at += WRITE_BYTES) {
      const part = bytes.subarray(at, at + WRITE_BYTES);
      const more = stdin.write(part, () => onSent((sent += part.length)));
      if (!more) source.pause();
    }
  });
  stdin.on('drain', () => source.resume());
  source.on('close', () => stdin.end());
}

function toUploadError(host: string, to: string, result: ScriptExecutionResult | Error, stderr: string): AppError {
  if (result instanceof Error) return localFileUnreadable(host, to, result, null);
  const step = `upload of ${to} to ${host}`;
  const failed = (reason: string, todo: string): AppError =>
    new AppError('UPLOAD_FAILED', `Could not upload ${to} to ${host}: ${reason}`, { where: { host, file: to }, todo: [todo] });
  switch (result.kind) {
    case 'lost':
      return connectionLost(host, `during the ${step}`, result.reason);
    case 'aborted':
      return scriptInterrupted(host, `receive ${to}`);
    case 'timed-out':
      return failed(`no progress for ${result.afterMs / 1000} s`, 'Check whether the host is overloaded or its disk is unresponsive.');
    case 'refused':
      return failed(result.reason, 'Log in to the host with ssh to verify that a shell starts.');
    case 'exit':
      if (result.code === EXIT_CHECKSUM_MISMATCH)
        return failed(`checksum mismatch: ${stderr}`, 'The local file may have changed during the upload. Run the same command again.');
      return failed(stderr === '' ? `exit ${result.code}` : stderr, remedy(stderr));
  }
}

function remedy(stderr: string): string {
  if (/no space left|quota exceeded/i.test(stderr)) return 'Free up space on the file system shown, then run the same command again.';
  if (/permission denied|read-only/i.test(stderr))
    return 'Give the SSH user write access to the destination, then run the same command again.';
  return 'Fix the problem on the host, then run the same command again.';
}

function localFileUnreadable(host: string, to: string, cause: unknown, from: string | null): AppError {
  return new AppError('UPLOAD_FAILED', `Could not upload ${to} to ${host}: cannot read the local file: ${errorMessageOf(cause)}`, {
    where: { host, ...(from !== null && { file: from }) },
    todo: ['Check that the local file exists and is readable.'],
    cause,
  });
}
