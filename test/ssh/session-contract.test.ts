// The HostSession contract, for every transport.
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import type { ScriptOutputChunk, HostSession } from '../../src/model/session.js';
import { describeSessions } from '../support/fixtures/sessions.js';
import { waitUntil } from '../support/runner/wait-until.js';

const shortDeadline = { deadlineMs: 10_000 };
const sha256 = (bytes: Buffer | string): string => createHash('sha256').update(bytes).digest('hex');
const pollResult = (condition: boolean, otherwise: string): Promise<true | string> => Promise.resolve(condition || otherwise);
const hasExited = (pidFile: string) => (): Promise<true | string> => {
  const path = `/proc/${readFileSync(pidFile, 'utf8').trim()}/stat`;
  const state = existsSync(path) ? (/\) (.)/.exec(readFileSync(path, 'utf8'))?.[1] ?? '') : 'Z';
  return pollResult(state === 'Z', `still running, state ${state}`);
};
const text = (chunks: readonly ScriptOutputChunk[], stream: ScriptOutputChunk['stream']): string =>
  Buffer.concat(chunks.filter((chunk) => chunk.stream === stream).map(({ bytes }) => bytes)).toString();

describeSessions('a session', ['linux'], (kind, opened) => {
  let session: HostSession;
  let dir: string;
  beforeEach(() => {
    ({ session } = opened());
    dir = mkdtempSync(join(opened().home, 'test-'));
  });

  describe('run', () => {
    it('returns stdout, stderr and the exit code, and gives the script an empty stdin', async () => {
      expect(await session.run('echo out; echo err >&2; cat; exit 3', [], shortDeadline)).toEqual({
        kind: 'exit',
        code: 3,
        stdout: 'out\n',
        stderr: 'err\n',
        truncated: false,
      });
      expect(session.host).toBe('web1');
    });

    it('distinguishes a signal from an exit code', async () => {
      // OpenSSH does not pass on the name.
      const signal = kind === 'openssh' ? 'a signal' : 'SIGTERM';
      expect(await session.run('kill -TERM $$', [], shortDeadline)).toMatchObject({ kind: 'exit', code: 128, signal });
      for (const code of [143, 255])
        expect(await session.run(`exit ${code}`, [], shortDeadline)).toEqual({
          kind: 'exit',
          code,
          stdout: '',
          stderr: '',
          truncated: false,
        });
    });

    it('passes any argument unchanged', async () => {
      const word = fc.string({ unit: 'grapheme' }).filter((s) => !s.includes('\0'));
      const words = fc.array(fc.oneof(word, fc.constantFrom('', '-n', '$HOME `id`', "it's", 'a\nb', '*', 'fams-ops-begin', '}')), {
        maxLength: 5,
      });
      await fc.assert(
        fc.property(words, async (args) => {
          const { stdout } = await session.run('for one do printf "%s\\0" "$one"; done', args, shortDeadline);
          expect(stdout).toBe(args.map((arg) => `${arg}\0`).join(''));
        }),
        { numRuns: 25 },
      );
    });

    it('exports LC_ALL=C and the given variables, but not the local environment', async () => {
      const { stdout } = await session.run('echo "$LC_ALL|$ONE|$FAMS_SECRET"', [], { ...shortDeadline, env: { ONE: "it's 1" } });
      expect(stdout).toBe("C|it's 1|\n");
      await expect(session.run('true', [], { ...shortDeadline, env: { 'A;id': '' } })).rejects.toThrow(/variable/);
    });

    it('reports a syntax error without running any part of the script', async () => {
      const outcome = await session.run('echo begun\nif then', [], shortDeadline);
      expect(outcome).toMatchObject({ kind: 'exit', stdout: '' });
      expect(outcome).not.toMatchObject({ code: 0 });
      expect(outcome.stderr).toMatch(/syntax/i);
    });

    it('caps the output and still returns the exit code', async () => {
      const outcome = await session.run('yes | head -c 3000000; exit 7', [], { ...shortDeadline, maxOutput: 1000 });
      expect(outcome).toMatchObject({ kind: 'exit', code: 7, truncated: true });
      expect(outcome.stdout).toHaveLength(1000);
    });

    it('does not wait for redirected background processes, and does not make a bare wait hang', async () => {
      expect(await session.run('sleep 30 >/dev/null 2>&1 & kill $! ; wait; echo done', [], shortDeadline)).toMatchObject({
        code: 0,
        stdout: 'done\n',
      });
    });

    it('kills the script and all its processes at the deadline', async () => {
      const pid = join(dir, 'pid');
      const script = 'sleep 300 & echo $! >"$1"; echo begun; wait';
      expect(await session.run(script, [pid], { deadlineMs: 2000 })).toMatchObject({ kind: 'timed-out', afterMs: 2000, stdout: 'begun\n' });
      await waitUntil('the remote process to exit', 30_000, hasExited(pid));
    });

    it('kills a script that ignores SIGTERM', async () => {
      const pid = join(dir, 'pid');
      const outcome = await session.run('trap "" TERM; echo $$ >"$1"; while :; do sleep 1; done', [pid], { deadlineMs: 2000 });
      expect(outcome).toMatchObject({ kind: 'timed-out' });
      await waitUntil('the remote process to exit', 30_000, hasExited(pid));
    });

    it('kills the script when aborted, and starts no further one', async () => {
      const pid = join(dir, 'pid');
      const abort = new AbortController();
      const running = session.run('echo $$ >"$1"; sleep 300', [pid], { ...shortDeadline, signal: abort.signal });
      await waitUntil('the script', 30_000, () => pollResult(existsSync(pid) && statSync(pid).size > 0, 'no pid'));
      abort.abort();
      expect(await running).toMatchObject({ kind: 'aborted' });
      await waitUntil('the remote process to exit', 30_000, hasExited(pid));
      expect(await session.run('echo x >"$1"', [join(dir, 'x')], { ...shortDeadline, signal: abort.signal })).toMatchObject({
        kind: 'aborted',
      });
      expect(existsSync(join(dir, 'x'))).toBe(false);
    });

    it('runs at most two scripts at a time', async () => {
      const script = 'mkdir "$1/$$"; ls "$1" | wc -l; sleep 0.2; rmdir "$1/$$"';
      const outcomes = await Promise.all(Array.from({ length: 6 }, () => session.run(script, [dir], shortDeadline)));
      expect(outcomes.map((outcome) => outcome.kind)).toEqual(Array(6).fill('exit'));
      expect(Math.max(...outcomes.map(({ stdout }) => Number(stdout)))).toBeLessThanOrEqual(2);
    });
  });

  describe('put', () => {
    const local = (bytes: Buffer | string): string => {
      const path = join(dir, 'local');
      writeFileSync(path, bytes);
      return path;
    };

    it.each([0, 1, 3_000_001])('uploads %i bytes with the given mode and reports progress', async (size) => {
      const bytes = randomBytes(size);
      const progress: number[] = [];
      const to = join(dir, "it's a target");
      await session.put(local(bytes), to, {
        sha256: sha256(bytes),
        mode: 0o640,
        ...shortDeadline,
        onProgress: (sent) => progress.push(sent),
      });
      expect(readFileSync(to).equals(bytes)).toBe(true);
      expect(statSync(to).mode & 0o777).toBe(0o640);
      expect(progress.at(-1)).toBe(size === 0 ? undefined : size);
      expect(readdirSync(dir).sort()).toEqual(["it's a target", 'local']);
    });

    it('keeps the target and leaves no temporary file on a checksum mismatch', async () => {
      const to = join(dir, 'target');
      writeFileSync(to, 'old');
      const putting = session.put(local('new'), to, { sha256: sha256('other'), mode: 0o600, ...shortDeadline });
      await expect(putting).rejects.toMatchObject({
        code: 'UPLOAD_FAILED',
        message: expect.stringMatching(/checksum mismatch: received 3 bytes/) as string,
      });
      expect(readFileSync(to, 'utf8')).toBe('old');
      expect(readdirSync(dir).sort()).toEqual(['local', 'target']);
    });

    it('reports an invalid target and a missing local file', async () => {
      const put = (from: string, to: string) => session.put(from, to, { sha256: sha256('x'), mode: 0o600, ...shortDeadline });
      await expect(put(local('x'), join(dir, 'no', 'where'))).rejects.toMatchObject({
        code: 'UPLOAD_FAILED',
        message: expect.stringMatching(/directory \S+ does not exist/) as string,
      });
      await expect(put(local('x'), dir)).rejects.toMatchObject({
        code: 'UPLOAD_FAILED',
        message: expect.stringMatching(/is a directory/) as string,
      });
      await expect(put(join(dir, 'absent'), join(dir, 'x'))).rejects.toMatchObject({
        code: 'UPLOAD_FAILED',
        where: { file: join(dir, 'absent') },
      });
    });

    it('removes the temporary file of a killed upload, but not that of a running one', async () => {
      const to = join(dir, 'target');
      writeFileSync(join(dir, '.target.fams-put.999999-1'), 'left over');
      const stat = readFileSync(`/proc/${process.pid}/stat`, 'utf8');
      const started = stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19] ?? '';
      const alive = `.target.fams-put.${process.pid}-${started}`;
      writeFileSync(join(dir, alive), 'being written');
      await session.put(local('new'), to, { sha256: sha256('new'), mode: 0o600, ...shortDeadline });
      expect(readdirSync(dir).sort()).toEqual([alive, 'local', 'target']);
    });

    it('stops when aborted and leaves no file', async () => {
      const bytes = randomBytes(30_000_000);
      const abort = new AbortController();
      const to = join(dir, 'target');
      const putting = session.put(local(bytes), to, {
        sha256: sha256(bytes),
        mode: 0o600,
        ...shortDeadline,
        signal: abort.signal,
        onProgress: () => abort.abort(),
      });
      await expect(putting).rejects.toMatchObject({ code: 'INTERRUPTED' });
      await waitUntil('only the local file', 30_000, () => pollResult(readdirSync(dir).join() === 'local', readdirSync(dir).join()));
    });
  });

  describe('follow', () => {
    it('yields all output in order until the script exits', async () => {
      const chunks: ScriptOutputChunk[] = [];
      for await (const chunk of session.follow('echo "$1"; seq 100000; echo err >&2; exit 1', ['first'], {
        signal: new AbortController().signal,
      }))
        chunks.push(chunk);
      expect(text(chunks, 'stdout')).toBe(`first\n${Array.from({ length: 100_000 }, (_, i) => `${i + 1}\n`).join('')}`);
      expect(text(chunks, 'stderr')).toBe('err\n');
    });

    it('kills the remote process when aborted or when the reader stops', async () => {
      const pid = join(dir, 'pid');
      const abort = new AbortController();
      for await (const { bytes } of session.follow('echo $$ >"$1"; echo begun; exec sleep 300', [pid], { signal: abort.signal })) {
        expect(Buffer.from(bytes).toString()).toBe('begun\n');
        abort.abort();
      }
      await waitUntil('the remote process to exit', 30_000, hasExited(pid));
      for await (const chunk of session.follow('echo $$ >"$1"; yes', [pid], { signal: new AbortController().signal })) {
        expect(chunk.stream).toBe('stdout');
        break;
      }
      await waitUntil('the remote process to exit', 8000, hasExited(pid));
    });

    it('applies backpressure for a slow reader', async () => {
      const count = join(dir, 'count');
      const script = 'i=0; while :; do i=$((i+1)); head -c 100000 /dev/zero; echo $i >"$1"; done';
      const reading = session.follow(script, [count], { signal: new AbortController().signal })[Symbol.asyncIterator]();
      await reading.next();
      const written = (): number => Number(existsSync(count) ? readFileSync(count, 'utf8') : 0);
      let before = -1;
      await waitUntil('the script to block', 10_000, () => {
        const now = written();
        const isBlocked = now > 0 && now === before;
        before = now;
        return pollResult(isBlocked, `${now} blocks`);
      });
      // Each block is 100 kB. The data in flight is bounded by the channel window and the pipe buffers.
      expect(before).toBeLessThan(100);
      await reading.return?.();
    });
  });

  describe('dial', () => {
    it('connects to a port on the host', async () => {
      const echo = createServer((socket) => socket.pipe(socket));
      echo.listen(0, '127.0.0.1');
      await once(echo, 'listening');
      const stream = await session.dial('127.0.0.1', (echo.address() as AddressInfo).port, shortDeadline);
      stream.end('ruok');
      const chunks: Buffer[] = [];
      for await (const chunk of stream) chunks.push(chunk as Buffer);
      expect(Buffer.concat(chunks).toString()).toBe('ruok');
      echo.close();
    });

    it('releases each destroyed connection, even an unread one', async () => {
      const greeter = createServer((socket) => socket.on('error', () => undefined).write('hello'));
      greeter.listen(0, '127.0.0.1');
      await once(greeter, 'listening');
      const { port } = greeter.address() as AddressInfo;
      // More than the session's limit of open connections.
      for (let i = 0; i < 40; i++) (await session.dial('127.0.0.1', port, shortDeadline)).destroy();
      greeter.close();
    });

    it('reports a refused connection', async () => {
      const closed = createServer().listen(0, '127.0.0.1');
      await once(closed, 'listening');
      const { port } = closed.address() as AddressInfo;
      closed.close();
      await once(closed, 'close');
      await expect(session.dial('127.0.0.1', port, shortDeadline)).rejects.toMatchObject({
        code: 'WIRE_FAILED',
        message: expect.stringMatching(/nothing is listening/) as string,
      });
    });

    it('stops when aborted', async () => {
      const aborted = AbortSignal.abort();
      await expect(session.dial('127.0.0.1', 9, { ...shortDeadline, signal: aborted })).rejects.toMatchObject({ code: 'INTERRUPTED' });
    });
  });
});
