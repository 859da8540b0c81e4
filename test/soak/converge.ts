// The convergence rule: once a fault is healed, the same command succeeds, `plan` shows no change, and `verify` passes.
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { describeResult, hasSucceeded } from './cli.js';
import { remediesOf, runRemedy } from './remedies.js';
import type { Site } from './site.js';

/** How long a command may keep failing while the cluster recovers. */
const RECOVERY_MS = 300_000;
/** Services restart by themselves after a fault, and must get the time to do so. */
const PATIENCE_MS = { unconditional: 45_000, conditional: 150_000 };
const PAUSE_MS = 10_000;

const planSchema = z.object({ actions: z.array(z.object({ host: z.string(), summary: z.string() })) });

export type Log = (line: string) => void;

export class Convergence {
  readonly remediesRun: string[] = [];
  private readonly cluster: Site;
  private readonly log: Log;

  constructor(cluster: Site, log: Log) {
    this.cluster = cluster;
    this.log = log;
  }

  /** Repeats the command until it is done, and runs each remedy that it prints once. */
  async repeat(args: readonly string[], isDone = hasSucceeded): Promise<void> {
    const tried = new Set([['fams-ops', ...args].join(' ')]);
    for (let since = performance.now(); ;) {
      const waitedMs = performance.now() - since;
      const run = await this.cluster.cli.run(...args);
      this.log(`${args[0] ?? ''}: ${describeResult(run)}`);
      if (isDone(run)) return;
      const remedy = remediesOf(run).find(
        ({ argv, conditional }) => !tried.has(argv.join(' ')) && waitedMs > PATIENCE_MS[conditional ? 'conditional' : 'unconditional'],
      );
      if (remedy !== undefined) {
        const text = remedy.argv.join(' ');
        tried.add(text);
        this.remediesRun.push(text);
        this.log(`remedy "${text}": ${await runRemedy(this.cluster, remedy)}`);
        since = performance.now();
      } else if (waitedMs > RECOVERY_MS) throw new Error(`"${args.join(' ')}" does not converge: ${describeResult(run)}`);
      else await sleep(PAUSE_MS);
    }
  }

  /** Runs no remedy, because the command has already claimed success. */
  async expectNoChanges(): Promise<void> {
    for (const deadline = performance.now() + RECOVERY_MS; ;) {
      const run = await this.cluster.cli.run('plan', '--exit-code');
      if (run.code === 0) return;
      const changes = planSchema.safeParse(run.result).data?.actions.map(({ host, summary }) => `${host}: ${summary}`) ?? [];
      const observed = [describeResult(run), ...changes].join(' | ');
      this.log(`plan: ${observed}`);
      if (performance.now() > deadline) throw new Error(`plan still shows changes: ${observed}`);
      await sleep(PAUSE_MS);
    }
  }
}
