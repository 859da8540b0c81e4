// Hosts that send excessive output after login are abandoned and named in the error.
import type { ServerChannel } from 'ssh2';
import { describe, expect, it } from 'vitest';
import { gatherFacts } from '../../src/hosts/facts/gather.js';
import { SCRIPT_BEGIN_MARKER, SHELL_READY_MARKER } from '../../src/hosts/session/shell-text.js';
import type { HostSession } from '../../src/model/session.js';
import { cpuTimer } from '../support/runner/cpu-time.js';
import { sessionTo, sshHost } from '../support/bed/operator.js';
import { onCleanup, as, start } from '../support/fakes/ssh-fixtures.js';

const REQUEST = { home: '/h', base: '/h/b', javaHome: null, files: [], dirs: [], dataDirs: [], bundles: [], services: [], names: [] };
/** Longer than the test's timeout: a test fails if the session waits for it. */
const DEADLINE_MS = 600_000;

/** Writes a chunk repeatedly until the channel closes. */
function writeEndlessly(channel: ServerChannel, stream: 'stdout' | 'stderr', piece: Buffer): void {
  const to = stream === 'stdout' ? channel : channel.stderr;
  let open = true;
  channel.on('error', () => undefined).on('close', () => (open = false));
  onCleanup(() => (open = false));
  const next = (): void => {
    if (open) to.write(piece, () => setImmediate(next));
  };
  next();
}

async function sessionWith(onCommand: (channel: ServerChannel) => void): Promise<HostSession> {
  const server = await start({ onCommand });
  const session = await sessionTo(as([server]), sshHost(server.port));
  onCleanup(() => session.close());
  return session;
}

/** Measures the longest time that the event loop was blocked, in CPU milliseconds. */
async function measureEventLoopBlock<T>(work: Promise<T>): Promise<{ readonly ms: number; readonly result: T }> {
  let longest = 0;
  let cpuMs = cpuTimer();
  const timer = setInterval(() => {
    longest = Math.max(longest, cpuMs());
    cpuMs = cpuTimer();
  }, 10);
  try {
    return { result: await work, ms: longest };
  } finally {
    clearInterval(timer);
  }
}

describe('excessive facts output', () => {
  it.each([
    ['records', 'stdout', 'fams-facts 1\n', 'listen tcp 0100007F:07E8 0 1\n'.repeat(2000)],
    ['one line', 'stdout', '', 'x'.repeat(60_000)],
    ['stderr', 'stderr', '', 'no such file\n'.repeat(5000)],
  ] as const)('is not read to the end (%s)', async (_what, stream, first, piece) => {
    const session = await sessionWith((channel) => {
      channel.write(`${SHELL_READY_MARKER}\n`);
      channel.stderr.write(`${SCRIPT_BEGIN_MARKER}\n`);
      channel.write(first);
      writeEndlessly(channel, stream, Buffer.from(piece));
    });
    const before = process.memoryUsage().rss;
    const { signal } = new AbortController();
    const { result, ms } = await measureEventLoopBlock(
      gatherFacts(session, REQUEST, { deadlineMs: DEADLINE_MS, signal }).catch((error: unknown) => error),
    );
    expect(result).toMatchObject({
      code: 'COMMAND_FAILED',
      message: 'web1 returned more than 8 MiB of output while reporting its state; the rest was not read.',
      where: { host: 'web1' },
    });
    expect(ms).toBeLessThan(2000);
    expect(process.memoryUsage().rss - before).toBeLessThan(300 << 20);
  });

  it('is rejected without blocking the event loop if it is within the size limit but invalid', async () => {
    const session = await sessionWith((channel) => {
      channel.write(`${SHELL_READY_MARKER}\n`);
      channel.stderr.write(`${SCRIPT_BEGIN_MARKER}\n`);
      channel.write(`fams-facts 1\n${'a b\n'.repeat(1_500_000)}end\n`, () => {
        channel.exit(0);
        channel.end();
      });
    });
    const { signal } = new AbortController();
    const { result, ms } = await measureEventLoopBlock(
      gatherFacts(session, REQUEST, { deadlineMs: DEADLINE_MS, signal }).catch((error: unknown) => error),
    );
    expect(result).toMatchObject({
      code: 'COMMAND_FAILED',
      message: expect.stringMatching(/^web1 returned output that fams-ops cannot parse/) as string,
    });
    expect(ms).toBeLessThan(2000);
  });
});

describe('a login profile with endless output', () => {
  it.each(['stdout', 'stderr'] as const)('is abandoned before the deadline (%s)', async (stream) => {
    const session = await sessionWith((channel) => {
      if (stream === 'stderr') channel.write(`${SHELL_READY_MARKER}\n`);
      writeEndlessly(channel, stream, Buffer.from('\u001b[2Jwelcome\n'.repeat(3000)));
    });
    expect(await session.run('true', [], { deadlineMs: DEADLINE_MS })).toMatchObject({
      kind: 'refused',
      reason: expect.stringMatching(/printed more than 1 MiB before the script started; check its startup files/) as string,
    });
  });
});
