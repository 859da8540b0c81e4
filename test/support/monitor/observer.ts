// Observes a monitor on the test bed: its webhook in the operator's network, and its state file.
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { z } from 'zod';
import { stateSchema, type MonitorState } from '../../../src/features/monitor/model/state.js';
import type { Bed } from '../bed/bed.js';
import { waitUntil } from '../runner/wait-until.js';

export const URL_TOKEN = 'token-in-the-url';
export const MONITOR_URLS = {
  HOOK_URL: `http://192.168.1.250:8099/hook/${URL_TOKEN}`,
  HEARTBEAT_URL: `http://192.168.1.250:8099/ping/${URL_TOKEN}`,
};

const DEADLINE_MS = 600_000;

/** Prints the body of each request as a line, which is empty for a heartbeat. */
const SERVER = `require('node:http').createServer(async (request, response) => {
  console.log(await require('node:stream/consumers').text(request));
  response.end('OK');
}).listen(8099, '192.168.1.250', () => console.log('listening'))`;

const postSchema = z.object({
  title: z.string(),
  text: z.string(),
  event: z.string(),
  incidents: z.array(z.object({ id: z.string(), event: z.string() })),
});

export type Post = z.infer<typeof postSchema>;

export class MonitorObserver {
  heartbeats = 0;
  private readonly posts: Post[] = [];
  private readonly readStateFile: () => Promise<string>;

  constructor(readStateFile: () => Promise<string>) {
    this.readStateFile = readStateFile;
  }

  /** The webhook stops with the test bed. */
  async listen(bed: Bed, onPost?: (post: Post) => void): Promise<void> {
    const lines = createInterface({ input: bed.spawnOperator([process.execPath, '-e', SERVER]).stdout });
    await once(lines, 'line', { signal: AbortSignal.timeout(DEADLINE_MS) });
    lines.on('line', (line) => {
      if (line === '') this.heartbeats += 1;
      else {
        const post = postSchema.parse(JSON.parse(line));
        this.posts.push(post);
        onPost?.(post);
      }
    });
  }

  /** The messages since the previous call. */
  take(): readonly Post[] {
    return this.posts.splice(0);
  }

  async state(): Promise<MonitorState> {
    return stateSchema.parse(JSON.parse(await this.readStateFile()));
  }

  waitForAlert(deadlineMs = DEADLINE_MS): Promise<void> {
    return this.waitFor('an alert', () => this.posts.some(({ event }) => event === 'alert'), deadlineMs);
  }

  async waitForRounds(count: number): Promise<void> {
    const rounds = new Set<number | null>();
    await this.waitFor(`${count} rounds`, ({ checkedAt }) => rounds.add(checkedAt).size > count);
  }

  /** Until it sees no problem, and owes no message. */
  async waitForQuiet(): Promise<void> {
    await this.waitForRounds(1);
    await this.waitFor('a quiet monitor', ({ tracks, incidents }) => incidents.length === 0 && tracks.every((one) => one.clearRounds > 0));
  }

  /** Until a run of the job has begun and succeeded. @param job a backup's directory, or `off-site` */
  waitForJob(job: string): Promise<void> {
    const since = Date.now();
    return this.waitFor(
      job,
      ({ jobs, settings }) => jobs[job]?.error === null && jobs[job].nextAt - (settings.backup?.everyMs ?? 0) > since,
    );
  }

  private waitFor(what: string, isDone: (state: MonitorState) => boolean, deadlineMs = DEADLINE_MS): Promise<void> {
    return waitUntil(what, deadlineMs, async () => {
      const state = await this.state();
      return isDone(state) || JSON.stringify(state);
    });
  }
}
