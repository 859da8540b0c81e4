// The exit status and stdin of a followed script, over SSH and locally.
// @module-tag linux
import { beforeAll, expect, it } from 'vitest';
import type { ScriptOutputChunk, HostSession } from '../../src/model/session.js';
import { describeSessions } from '../support/fixtures/sessions.js';

const text = (chunks: readonly ScriptOutputChunk[], stream: ScriptOutputChunk['stream']): string =>
  Buffer.concat(chunks.filter((chunk) => chunk.stream === stream).map(({ bytes }) => bytes)).toString();

describeSessions('following a script', [], (kind, opened) => {
  let session: HostSession;
  beforeAll(() => {
    ({ session } = opened());
  });

  it('returns the exit status and passes environment variables', async () => {
    const end = async (script: string): Promise<unknown> => {
      const reading = session.follow(script, [], { signal: new AbortController().signal, env: { WORD: "it's" } })[Symbol.asyncIterator]();
      for (let next = await reading.next(); ; next = await reading.next()) if (next.done === true) return next.value;
    };
    expect(await end(`test "$WORD" = "it's" && exit 7`)).toEqual({ kind: 'exit', code: 7 });
    expect(await end('kill -KILL $$')).toMatchObject({ kind: 'exit', signal: kind === 'openssh' ? 'a signal' : 'SIGKILL' });
  });

  it('streams input with backpressure and closes stdin at its end', async () => {
    const piece = Buffer.alloc(100_000, 'x');
    let chunksSent = 0;
    async function* pieces(count: number): AsyncGenerator<Uint8Array> {
      for (; chunksSent < count; chunksSent += 1) yield await Promise.resolve(piece);
    }
    const chunks: ScriptOutputChunk[] = [];
    const counting = session.follow('wc -c', [], { signal: new AbortController().signal, input: pieces(50) });
    for await (const chunk of counting) chunks.push(chunk);
    expect(Number(text(chunks, 'stdout'))).toBe(5_000_000);
    chunksSent = 0;
    const taking = session.follow('head -c 10 >/dev/null; echo enough; sleep 1', [], {
      signal: new AbortController().signal,
      input: pieces(1e9),
    });
    const received: ScriptOutputChunk[] = [];
    for await (const chunk of taking) received.push(chunk);
    expect(text(received, 'stdout')).toBe('enough\n');
    // The data in flight is bounded by the channel window and the pipe buffers.
    expect(chunksSent).toBeLessThan(200);
  });

  it('closes stdin when aborted', async () => {
    const abort = new AbortController();
    async function* never(): AsyncGenerator<Uint8Array> {
      yield Buffer.from('first\n');
      await new Promise((resolve) => abort.signal.addEventListener('abort', resolve));
    }
    const chunks: ScriptOutputChunk[] = [];
    for await (const chunk of session.follow('read -r one; echo "$one"; cat >/dev/null; echo over', [], {
      signal: abort.signal,
      input: never(),
    })) {
      chunks.push(chunk);
      abort.abort();
    }
    expect(text(chunks, 'stdout')).toBe('first\nover\n');
  });
});
