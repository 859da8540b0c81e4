// Runs commands in a terminal in the test bed's operator network, and records each screen with its duration.
import type { Bed } from '../../test/support/bed/bed.js';
import type { Frame } from './animation.js';
import { COLUMNS, ROWS, Screen } from './screen.js';

/** Runs a command on a pseudo-terminal of the recording's size. Python is used because Node has no PTY support. */
const PTY = `
import fcntl, os, pty, struct, sys, termios
pid, terminal = pty.fork()
if pid == 0:
    fcntl.ioctl(0, termios.TIOCSWINSZ, struct.pack('HHHH', ${ROWS}, ${COLUMNS}, 0, 0))
    os.execvp(sys.argv[1], sys.argv[1:])
while True:
    try: output = os.read(terminal, 65536)
    except OSError: break
    if not output: break
    os.write(1, output)
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
`;

/** Playback speed-up for command output. Typing and reading pauses have fixed durations. */
const SPEED = 12;
/** Minimum duration of a frame; faster changes are merged into one frame. */
const FRAME_MS = 120;
const MAX_FRAME_MS = 400;
const READ_MS = 2_500;

export class Recording {
  readonly frames: Frame[] = [];
  private readonly screen = new Screen();
  private readonly bed: Bed;

  private readonly path: string;

  /** @param commands a directory to prepend to PATH */
  constructor(bed: Bed, commands: string) {
    this.bed = bed;
    this.path = `${commands}:${process.env['PATH'] ?? ''}`;
  }

  /** @throws Error if the command fails */
  async run(typed: string): Promise<void> {
    await this.screen.write('\x1b[2J\x1b[H\x1b[32m$\x1b[0m ');
    for (const word of typed.split(/(?<= )/)) {
      await this.screen.write(word);
      this.show(FRAME_MS);
    }
    this.show(MAX_FRAME_MS);
    await this.screen.write('\r\n');
    const child = this.bed.spawnOperator(['python3', '-c', PTY, 'bash', '-c', typed], {
      env: { TERM: 'xterm-256color', PATH: this.path },
      cwd: this.bed.home,
    });
    let shownAt = performance.now();
    const decoder = new TextDecoder();
    const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
    for await (const chunk of child.stdout) {
      const now = performance.now();
      if (now - shownAt >= FRAME_MS * SPEED) {
        this.show(Math.min((now - shownAt) / SPEED, MAX_FRAME_MS));
        shownAt = now;
      }
      await this.screen.write(decoder.decode(chunk as Buffer, { stream: true }));
    }
    const code = await ended;
    if (code !== 0) throw new Error(`${typed} exited with ${String(code)}: ${this.text()}`);
    this.show(READ_MS);
  }

  private show(ms: number): void {
    const lines = this.screen.lines();
    const last = this.frames.at(-1);
    if (last !== undefined && JSON.stringify(last.lines) === JSON.stringify(lines)) {
      this.frames[this.frames.length - 1] = { lines, ms: last.ms + ms };
    } else this.frames.push({ lines, ms });
  }

  private text(): string {
    return this.screen
      .lines()
      .map((line) => line.map(({ text }) => text).join(' '))
      .join('\n');
  }
}
