// feed: sends the user's events, one per line, to the input topic through the producer on a host, and reports how many were acknowledged.
import { addAbortSignal, type Readable } from 'node:stream';
import { stdinProducerCommand } from '../producer/feed-command.js';
import { PRODUCER_JOB } from '../../../model/queries/jobs.js';
import { placedInstancesOf } from '../../../model/queries/instances.js';
import { AppError } from '../../../errors/app-error.js';
import { nearestName } from '../../../errors/nearest.js';
import { loadRemoteScript } from '../../../hosts/session/scripts.js';
import { loadInventory } from '../../../inventory/load.js';
import type { HostName } from '../../../model/cluster.js';
import type { PlacedInstance } from '../../../model/resolved.js';
import type { ScriptOutputChunk, StreamedScriptOutcome, HostSession } from '../../../model/session.js';
import { withConnections } from '../../../run/connections.js';
import { toPageViewLines } from './feed/events.js';
import { limitLineRate, normalizeNewlines, chunkAtLineEnds } from './feed/lines.js';
import { decodeToUtf8 } from './feed/decode.js';
import { observeCluster, type ClusterObservation } from '../../../run/observe.js';
import type { FlowOptions, Outcome } from '../../../run/options.js';
import { requireHostsInInventory } from '../../../run/scope.js';
import { OutputTail } from '../../../run/output-tail.js';
import { renderRules } from '../hot-list/rules.js';
import { confirmFeed, findSampleConflict } from './samples.js';
import { parseFeedPreview, parseProducerSummary, type FeedCounts, type FeedPreview } from './feed/summary.js';
import { sum } from '../../../util/collections.js';
import { hasUnlaunchedRules } from '../hot-list/change-notes.js';

const UNLAUNCHED_RULES =
  'Warning: the calculator still has other rules than the inventory. To count these lines by the new ones, run "fams-ops launch" and "fams-ops hot reset --recount".';

export interface FeedOptions extends FlowOptions {
  readonly source: Readable;
  /** Lines per second; null means unthrottled. */
  readonly perSecond: number | null;
  /** Only report what the calculator would count. */
  readonly isPlan: boolean;
  /** Null picks the first host that has the producer installed. */
  readonly on: HostName | null;
  /** Receives the producer's diagnostics, such as rejected lines, while it runs. */
  readonly onDiagnostics: (chunk: ScriptOutputChunk) => Promise<void>;
}

type ProducerReport = FeedCounts & {
  /** Null for the article's format without rules, unless this is a plan. */
  readonly preview: FeedPreview | null;
};

export interface FeedResult extends ProducerReport {
  /** True if nothing was sent because of --plan. */
  readonly planOnly: boolean;
  readonly host: HostName;
  readonly topic: string;
  /** True if the user interrupted before the end of the input. */
  readonly interrupted: boolean;
  readonly ms: number;
}

/** The producer waits up to three minutes for outstanding acks. */
const DRAIN_MS = 200_000;

/** Exits with 0 on success, 3 if some lines were malformed but the rest were acknowledged, and 1 if records may be missing. */
export async function feed(options: FeedOptions): Promise<Outcome<FeedResult>> {
  const { cluster } = await loadInventory(options.inventory);
  requireHostsInInventory(cluster, [...options.limit, ...(options.on === null ? [] : [options.on])]);
  return withConnections(cluster, options, async (connections) => {
    const observation = await observeCluster(cluster, connections, null, options);
    const placed = chooseProducer(observation, options);
    const session = connections.live.session(placed.instance.host.name);
    const conflict = await findSampleConflict(observation, { ...connections.live, signal: options.signal });
    if (conflict !== null && !options.isPlan) await confirmFeed(conflict, options);
    const startedAt = performance.now();
    const { calculator } = cluster.streaming;
    const mode = options.isPlan ? 'plan' : calculator.rules === undefined ? null : 'send';
    const isEarly = !options.isPlan && hasUnlaunchedRules(observation.resolved, observation.facts);
    const mixing = conflict === null ? null : `Warning: ${conflict.problem} ${conflict.remedy}`;
    for (const warning of [mixing, isEarly ? UNLAUNCHED_RULES : null].filter((text) => text !== null))
      await options.onDiagnostics({ stream: 'stderr', bytes: Buffer.from(`${warning}\n`) });
    const counts = await runProducer(session, stdinProducerCommand(placed.instance, observation.resolved, mode), {
      ...options,
      rules: mode === null ? null : renderRules(calculator),
      readsTables: calculator.rules?.formats.includes('article') ?? true,
    });
    const { topic } = cluster.streaming.producer;
    const interrupted = options.signal.aborted;
    const lines = options.isPlan ? counts.lines + validLinesOf(counts.preview) : counts.lines;
    const result = {
      host: session.host,
      topic,
      ...counts,
      lines,
      planOnly: options.isPlan,
      interrupted,
      ms: Math.round(performance.now() - startedAt),
    };
    const exitCode = interrupted ? 130 : counts.acknowledged < counts.sent ? 1 : counts.malformed > 0 ? 3 : 0;
    return { cluster: cluster.name, ok: exitCode === 0, exitCode, result };
  });
}

const validLinesOf = (preview: FeedPreview | null): number =>
  preview === null ? 0 : preview.counted + preview.late + sum(Object.values(preview.filtered));

function chooseProducer({ resolved, facts, factErrors }: ClusterObservation, { on, limit }: FeedOptions): PlacedInstance {
  const producers = placedInstancesOf(resolved, PRODUCER_JOB);
  const names = producers.map(({ instance }) => instance.host.name);
  if (names.length === 0)
    throw new AppError('USAGE', 'No host has the producer role, which is required to send events.', {
      where: { file: resolved.cluster.file },
      todo: ['Add the role to a host in the inventory, then run "fams-ops launch".'],
    });
  const wanted = on === null ? limit : [on];
  const invalid = wanted.find((name) => !names.includes(name));
  if (invalid !== undefined) {
    const guess = nearestName(invalid, names);
    throw new AppError('USAGE', `${invalid} does not have the producer role.`, {
      todo: [guess === undefined ? `Producer hosts: ${names.join(', ')}.` : `Did you mean "${guess}"?`],
    });
  }
  const allowed = producers.filter(({ instance }) => wanted.length === 0 || wanted.includes(instance.host.name));
  const gateway = allowed.find(({ instance, layout }) => {
    const hostFacts = facts.get(instance.host.name);
    return (
      layout.bundles.every(({ dir }) => hostFacts?.bundles[dir]?.kind === 'ours') &&
      layout.files.every(({ path }) => hostFacts?.files[path]?.kind === 'file')
    );
  });
  if (gateway !== undefined) return gateway;
  // A host that could not be read may well have the producer.
  const failure = allowed.map(({ instance }) => factErrors.get(instance.host.name)).find((error) => error !== undefined);
  if (failure !== undefined) throw failure;
  throw new AppError('NOT_READY', `The producer is not installed on ${allowed.map(({ instance }) => instance.host.name).join(', ')}.`, {
    todo: ['Run "fams-ops launch" first. The producer must be installed, but does not have to be running.'],
  });
}

interface ProducerOptions extends FeedOptions {
  readonly rules: string | null;
  /** Whether CSV is converted to the article's format. */
  readonly readsTables: boolean;
}

/** @throws AppError COMMAND_FAILED if the producer exits without reporting counts; HOST_LOST; USAGE if the input cannot be read */
async function runProducer(session: HostSession, argv: readonly string[], options: ProducerOptions): Promise<ProducerReport> {
  const { source, perSecond, signal, onDiagnostics, rules, readsTables } = options;
  const tails = { stdout: new OutputTail(), stderr: new OutputTail() };
  const drainTimeout = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  const refusals = new RejectedInputLines();
  let readError: Error | undefined;
  addAbortSignal(signal, source);
  async function* events(): AsyncGenerator<Uint8Array> {
    try {
      if (rules !== null) yield Buffer.from(`${rules}\n`);
      const lines = limitLineRate(chunkAtLineEnds(normalizeNewlines(decodeToUtf8(source))), { perSecond, signal });
      for await (const block of readsTables ? toPageViewLines(lines, refusals.add) : lines) {
        const rejected = refusals.take();
        if (rejected.length > 0) await onDiagnostics({ stream: 'stderr', bytes: rejected });
        if (block.length > 0) yield block;
      }
    } catch (error) {
      if (!signal.aborted) readError = error instanceof Error ? error : new Error(String(error));
    } finally {
      timer = setTimeout(() => drainTimeout.abort(), DRAIN_MS);
    }
  }
  const output = session.follow(loadRemoteScript('exec'), argv, { signal: drainTimeout.signal, input: events() })[Symbol.asyncIterator]();
  try {
    for (;;) {
      const next = await output.next().catch(warnOfDuplicates);
      if (next.done === true) {
        const counts = countsOf(session.host, next.value, tails, readError);
        return { ...counts, malformed: counts.malformed + refusals.count, preview: parseFeedPreview(tails.stdout.text()) };
      }
      tails[next.value.stream].add(next.value.bytes);
      if (next.value.stream === 'stderr') await onDiagnostics(next.value);
    }
  } finally {
    clearTimeout(timer);
    source.destroy();
    await output.return?.();
  }
}

/** Replaces the usual advice to rerun a failed command, because rerunning `feed` would produce duplicate records. */
function warnOfDuplicates(error: unknown): never {
  if (!(error instanceof AppError) || error.code !== 'HOST_LOST') throw error;
  throw new AppError('HOST_LOST', error.message, {
    where: error.where,
    todo: ['It is unknown how many records were delivered. Feeding the whole input again would create duplicates.'],
    cause: error,
  });
}

function countsOf(
  host: HostName,
  end: StreamedScriptOutcome,
  tails: { readonly stdout: OutputTail; readonly stderr: OutputTail },
  readError: Error | undefined,
): FeedCounts {
  const counts = parseProducerSummary(tails.stdout.text());
  if (readError instanceof AppError) throw readError;
  if (readError !== undefined) {
    const sent = counts === null ? 'It is unknown how many records were sent' : `${counts.acknowledged} records were acknowledged`;
    throw new AppError('COMMAND_FAILED', `Cannot read the rest of the input: ${readError.message}. ${sent}.`, {
      todo: ['Check that the file exists and is readable, then feed the remaining lines.'],
      cause: readError,
    });
  }
  if (counts !== null) return counts;
  const last = [tails.stdout, tails.stderr].map((tail) => tail.text().trim().split('\n').at(-1) ?? '').find((line) => line !== '');
  const how =
    end.kind === 'aborted' ? `was still running ${DRAIN_MS / 1000} s after the last line` : `exited with ${end.signal ?? String(end.code)}`;
  const detail = last === undefined ? '.' : `: ${last}`;
  throw new AppError('COMMAND_FAILED', `The producer on ${host} ${how} and reported no record counts${detail}`, {
    where: { host },
    todo: ['Fix the cause before you retry. Some records from this run may already be in the topic.'],
  });
}

const MAX_REPORTED_LINES = 20;
const MAX_EXCERPT_LENGTH = 120;

/** Reports lines rejected locally. The wording matches the producer's own messages in EventFeed.java. */
class RejectedInputLines {
  count = 0;
  private messages = '';

  readonly add = (line: number, reason: string, text: string): void => {
    this.count += 1;
    if (this.count > MAX_REPORTED_LINES) return;
    const excerpt = text.length > MAX_EXCERPT_LENGTH ? `${text.slice(0, MAX_EXCERPT_LENGTH)}...` : text;
    this.messages += `line ${line} is not a valid page view and was not sent: ${reason}: ${JSON.stringify(excerpt)}\n`;
    if (this.count === MAX_REPORTED_LINES) this.messages += 'further malformed lines are counted but not shown\n';
  };

  /** Returns the messages added since the last call. */
  take(): Uint8Array {
    const bytes = Buffer.from(this.messages);
    this.messages = '';
    return bytes;
  }
}
