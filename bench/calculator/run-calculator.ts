// Runs the calculator from the first record and measures its progress from the hot lists that it publishes.
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { waitUntil } from '../../test/support/runner/wait-until.js';
import type { RankingDocument } from '../../test/support/clients/recount.js';
import type { Machine } from './machine.js';
import type { ProgressSample } from './throughput.js';

const RUN_TIMEOUT_MS = 600_000;

export interface CalculatorRun {
  /** Time from "launch" to the first hot list in the output topic. */
  readonly firstListMs: number;
  readonly marks: readonly ProgressSample[];
  readonly last: RankingDocument;
}

/**
 * Launches the calculator with reset totals, waits until it has processed `total` records, and stops it. The first call also starts Spark.
 */
export async function runCalculator(machine: Machine, output: string, total: number): Promise<CalculatorRun> {
  await machine.generation.beginAnew(machine);
  const lists = new HotListConsumer(machine.broker, output, machine.generation.kcat);
  try {
    await lists.begin();
    const began = performance.now();
    await machine.fams('launch');
    await waitUntil(`a hot list that covers ${total} records`, RUN_TIMEOUT_MS, () => {
      const records = recordsOf(lists.seen.at(-1)?.document);
      return Promise.resolve(records >= total || `${records} records`);
    });
    const [first] = lists.seen;
    const last = lists.seen.at(-1)?.document;
    if (first === undefined || last === undefined) throw new Error('no hot list was published');
    const marks = lists.seen.map(({ ms, document }) => ({ ms, records: recordsOf(document) }));
    return { firstListMs: first.ms - began, marks, last };
  } finally {
    await lists.end();
    await machine.fams('launch', '--stop', 'calculator');
  }
}

/** Includes the records that did not count. */
const recordsOf = (document: RankingDocument | undefined): number =>
  Object.values(document?.offsets ?? {}).reduce((sum, { from, next }) => sum + next - from, 0);

/** Collects the hot lists that are published from now on. */
class HotListConsumer {
  readonly seen: { readonly ms: number; readonly document: RankingDocument }[] = [];
  private readonly broker: string;
  private readonly topic: string;
  private readonly flags: readonly string[];
  private child: ChildProcess | undefined;

  constructor(broker: string, topic: string, flags: readonly string[]) {
    this.broker = broker;
    this.topic = topic;
    this.flags = flags;
  }

  /** Resolves once the consumer has reached the end of the topic. */
  async begin(): Promise<void> {
    const child = spawn('kcat', ['-C', '-u', '-b', this.broker, '-t', this.topic, '-p', '0', '-o', 'end', ...this.flags], {
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.child = child;
    createInterface(child.stdout).on('line', (line) => {
      this.seen.push({ ms: performance.now(), document: JSON.parse(line) as RankingDocument });
    });
    let stderr = '';
    child.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()));
    await waitUntil('the end of the output topic', 30_000, () => Promise.resolve(stderr.includes('Reached end of topic') || stderr));
  }

  async end(): Promise<void> {
    const child = this.child;
    if (child?.exitCode !== null || child.signalCode !== null) return;
    const exit = once(child, 'exit');
    child.kill('SIGKILL');
    await exit;
  }
}
