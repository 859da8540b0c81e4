// Observes the streaming tier of a test bed: published rankings, processed offsets and recovery times.
import type { StatusResult } from '../../src/flows/status.js';
import type { Bed } from './bed.js';
import { LATE_BATCHES, type Fams } from './fams.js';
import { Kcat } from './kcat.js';
import type { RankingDocument } from './recount.js';
import { DEFAULT_GENERATION, LIST, TOPIC } from './streaming-generations.js';
import { waitUntil } from './wait-until.js';

const PARTITIONS = 3;
/** Allows for a new driver, its session and cold executors on a busy machine. */
const TIMEOUT_MS = 240_000;

export class Streaming {
  readonly kcat: Kcat;
  /** One line per disruption: when it happened, what it was, and the recovery time. */
  readonly told: string[] = [];
  private readonly bed: Bed;
  private readonly fams: Fams;
  private readonly hosts: readonly number[];
  private readonly began = performance.now();

  constructor(bed: Bed, fams: Fams, hosts: readonly number[], generation = DEFAULT_GENERATION, kcat?: Kcat) {
    this.bed = bed;
    this.fams = fams;
    this.hosts = hosts;
    this.kcat = kcat ?? new Kcat(bed, hosts, 9092, generation.kcat);
  }

  /** The newest document: highest epoch, then latest batch. */
  async newest(): Promise<RankingDocument> {
    const documents = (await this.kcat.tail(LIST, 5)).map((line) => JSON.parse(line) as RankingDocument);
    const last = documents.toSorted((a, b) => a.epoch - b.epoch || Date.parse(a.batchTime) - Date.parse(b.batchTime)).at(-1);
    if (last === undefined) throw new Error('no document yet');
    return last;
  }

  /** Retries, because a broker that was killed knows no topics right after its restart. */
  async ends(): Promise<readonly number[]> {
    let ends: readonly number[] = [];
    await waitUntil('the end offsets of the topic', TIMEOUT_MS, async () => {
      ends = await this.kcat.ends(TOPIC, PARTITIONS);
      return true;
    });
    return ends;
  }

  /** Every record of the topic, by partition and offset. */
  log(): Promise<readonly (readonly string[])[]> {
    return this.kcat.log(TOPIC, PARTITIONS);
  }

  /** Waits for a document that covers the current end offsets of the topic. */
  async caughtUp(): Promise<RankingDocument> {
    const ends = await this.ends();
    return this.listOf('the hot list to catch up', ({ offsets }) => {
      const next = ends.map((_, i) => offsets[String(i)]?.next ?? 0);
      return next.every((one, i) => one >= (ends[i] ?? 0)) || `processed up to ${next.join(' ')} of ${ends.join(' ')}`;
    });
  }

  /** Waits until the newest document satisfies `is`, which otherwise returns what it observed. */
  async listOf(awaited: string, is: (document: RankingDocument) => true | string, deadlineMs = TIMEOUT_MS): Promise<RankingDocument> {
    let found: RankingDocument | undefined;
    await waitUntil(awaited, deadlineMs, async () => is((found = await this.newest())));
    if (found === undefined) throw new Error('no document');
    return found;
  }

  /** Runs the disruption, waits for a later document that advanced in every partition, and records the recovery time. */
  async disturbed(what: string, disturb: () => Promise<unknown>): Promise<RankingDocument> {
    const before = await this.newest();
    const began = performance.now();
    await disturb();
    const moment = Date.now();
    const after = await this.listOf(`a hot list after ${what}`, (now) => {
      const moved = Object.entries(now.offsets).every(([partition, { next }]) => next > (before.offsets[partition]?.next ?? 0));
      return (Date.parse(now.batchTime) > moment && moved) || `${now.batchTime}, epoch ${now.epoch}`;
    });
    const seconds = (ms: number): string => (ms / 1000).toFixed(1);
    this.told.push(
      `at ${seconds(began - this.began).padStart(6)} s  ${what}: recovered after ${seconds(performance.now() - began)} s, epoch ${after.epoch}`,
    );
    return after;
  }

  async job(): Promise<StatusResult['job']> {
    return (await this.fams.run('status')).result.job;
  }

  /** Waits for an active calculator and returns its host. */
  async owner(): Promise<number> {
    let owner: number | undefined;
    await waitUntil('an active calculator', TIMEOUT_MS, async () => {
      const job = await this.job();
      owner = this.hosts.find((host) => this.bed.address(host) === job?.host && job.state === 'counting');
      return owner !== undefined || JSON.stringify(job);
    });
    if (owner === undefined) throw new Error('no active calculator');
    return owner;
  }

  /** Kills an executor and returns its host. */
  async killExecutor(): Promise<number> {
    const host = await this.executorHost();
    const { code, stderr } = await this.bed.user(host, ['sh', '-c', `${EXECUTORS}; kill -9 $found`]);
    if (code !== 0) throw new Error(`could not kill the executor on host ${host}: ${stderr}`);
    return host;
  }

  async executorHost(): Promise<number> {
    let found: number | undefined;
    await waitUntil('an executor', TIMEOUT_MS, async () => {
      for (const host of this.hosts)
        if ((await this.bed.user(host, ['sh', '-c', `${EXECUTORS}; [ -n "$found" ]`])).code === 0) found ??= host;
      return found !== undefined || 'none on any host';
    });
    if (found === undefined) throw new Error('no executor');
    return found;
  }

  /** The host of the partition's current leader, according to kcat. */
  async leaderHost(partition = 0): Promise<number> {
    const { brokers, topics } = await this.kcat.metadata();
    const leader = topics.find(({ topic }) => topic === TOPIC)?.partitions.find((one) => one.partition === partition)?.leader;
    const name = brokers.find(({ id }) => id === leader)?.name ?? '';
    const host = this.hosts.find((one) => name.startsWith(`${this.bed.address(one)}:`));
    if (host === undefined) throw new Error(`no leader of ${TOPIC}/${partition}: ${name}`);
    return host;
  }

  /** Launches the tier after a fault. Services that crashed recently are still reported as warnings. */
  async relaunch(): Promise<void> {
    await this.fams.succeedDespite([...LATE_BATCHES, 'host.service'], 'launch');
  }
}

/** The brackets keep the pattern from matching the shell that runs it. */
const EXECUTORS =
  'found=; for p in /proc/[0-9]*; do tr "\\0" " " <$p/cmdline 2>/dev/null | grep -q "java .*CoarseGrainedExecutorBacken[d]" && found="$found ${p#/proc/}"; done';
