// Caches what is read from a cluster, so that commands and checks that share the cache query each data source at most once.
import { AppError, errorReasonOf } from '../errors/app-error.js';
import { placedInstancesOf } from '../model/queries/instances.js';
import { facts, sshLoginTimeSource } from '../model/checks/check.js';
import { isInconclusiveError } from '../hosts/session/inconclusive.js';
import type { HostName } from '../model/cluster.js';
import type { ResolvedCluster } from '../model/resolved.js';
import type { ReadResult } from '../model/observed.js';
import type { ClusterEvidenceSource, HostEvidenceSource, EvidenceReadContext, EvidenceSource } from '../model/check.js';

export interface ClusterReadOptions extends Pick<
  EvidenceReadContext,
  'resolved' | 'live' | 'loginMs' | 'createAdmin' | 'readFacts' | 'topic' | 'stateDir'
> {
  /** The connection error of each unreachable host. */
  readonly failures: ReadonlyMap<HostName, Error>;
}

type HostReads<T> = ReadonlyMap<HostName, Promise<ReadResult<T>>>;

interface ReadTiming {
  /** Start time of the read, from `performance.now()`. */
  readonly startedAt: number;
  /** Duration of the read; 0 while pending. For data that is read from every host, the time of the slowest host. */
  ms: number;
}

interface HostEntry<T> extends ReadTiming {
  readonly kind: 'host';
  readonly source: HostEvidenceSource<T>;
  readonly reads: HostReads<T>;
}

interface ClusterEntry<T> extends ReadTiming {
  readonly kind: 'cluster';
  readonly source: ClusterEvidenceSource<T>;
  readonly read: Promise<ReadResult<T>>;
}

type CacheEntry = HostEntry<unknown> | ClusterEntry<unknown>;

export class ClusterReadCache implements EvidenceReadContext {
  readonly resolved: ResolvedCluster;
  readonly live: EvidenceReadContext['live'];
  readonly loginMs: EvidenceReadContext['loginMs'];
  readonly createAdmin: EvidenceReadContext['createAdmin'];
  readonly topic: EvidenceReadContext['topic'];
  readonly stateDir: EvidenceReadContext['stateDir'];
  readonly reachable: readonly HostName[];
  readonly #scope: ClusterReadOptions;
  readonly #entries: CacheEntry[];

  constructor(scope: ClusterReadOptions, entries: CacheEntry[] = []) {
    this.#scope = scope;
    this.#entries = entries;
    this.resolved = scope.resolved;
    this.live = scope.live;
    this.loginMs = scope.loginMs;
    this.createAdmin = scope.createAdmin;
    this.topic = scope.topic;
    this.stateDir = scope.stateDir;
    this.reachable = this.resolved.cluster.hosts.map(({ name }) => name).filter((host) => !scope.failures.has(host));
  }

  /** Returns a cache for a new ResolvedCluster. Keeps only the host facts and `shared`, because other data depends on the resolved cluster. */
  withResolved(resolved: ResolvedCluster, live = this.live, shared: readonly EvidenceSource[] = []): ClusterReadCache {
    const kept = this.#entries.filter(({ source }) => source === facts || shared.includes(source));
    return new ClusterReadCache({ ...this.#scope, resolved, live }, kept);
  }

  /** Returns a cache without these data sources, so that they are read again. All others stay cached, even those derived from them. */
  invalidate(...sources: readonly EvidenceSource[]): ClusterReadCache {
    const kept = this.#entries.filter(({ source }) => !sources.includes(source));
    return new ClusterReadCache(this.#scope, kept);
  }

  /** Returns a cache with only these data sources, and only if their reads began within `maxAgeMs`. */
  retain(sources: readonly EvidenceSource[], maxAgeMs: number): ClusterReadCache {
    const kept = this.#entries.filter(({ source, startedAt }) => sources.includes(source) && performance.now() - startedAt < maxAgeMs);
    return new ClusterReadCache(this.#scope, kept);
  }

  /** Start time of the first cluster-wide read, from `performance.now()`. */
  get since(): number {
    return this.#entries.find((entry) => entry.kind === 'cluster')?.startedAt ?? performance.now();
  }

  readFacts(host: HostName): ReturnType<EvidenceReadContext['readFacts']> {
    return this.#scope.readFacts(host);
  }

  /** Reads cluster-wide data. A failure is returned in the result, not thrown. */
  read<T>(source: ClusterEvidenceSource<T>): Promise<ReadResult<T>> {
    const cached = this.#entries.find((entry) => isClusterEntry(entry, source));
    if (cached !== undefined) return cached.read;
    const read = readWithDeadline(source.deadlineMs, () => source.read(this));
    this.#remember({ kind: 'cluster', source, read, startedAt: performance.now(), ms: 0 }, [read]);
    return read;
  }

  /** Reads a data source with this function, for a caller that has more than the read context offers. */
  supply<T>(source: ClusterEvidenceSource<T>, supplier: () => Promise<T>, deadlineMs = source.deadlineMs): void {
    if (this.#entries.some((entry) => entry.source === source)) return;
    const read = readWithDeadline(deadlineMs, supplier);
    this.#remember({ kind: 'cluster', source, read, startedAt: performance.now(), ms: 0 }, [read]);
  }

  async once<T>(source: ClusterEvidenceSource<T>): Promise<T> {
    const read = await this.read(source);
    if (read.ok) return read.value;
    throw new SourceUnavailableError(read.reason, read.inconclusive === true);
  }

  /** Reads data from every host and returns one promise per host. The promises never reject. */
  each<T>(source: HostEvidenceSource<T>): HostReads<T> {
    const cached = this.#entries.find((entry) => isHostEntry(entry, source));
    if (cached !== undefined) return cached.reads;
    const reads = new Map(this.#hostsOf(source).map((host) => [host, this.#readOn(host, source)] as const));
    this.#remember({ kind: 'host', source, reads, startedAt: performance.now(), ms: 0 }, reads.values());
    return reads;
  }

  /** Reads data from every host and waits for all of them. */
  async all<T>(source: HostEvidenceSource<T>): Promise<ReadonlyMap<HostName, ReadResult<T>>> {
    const reads = [...this.each(source)].map(async ([host, read]) => [host, await read] as const);
    return new Map(await Promise.all(reads));
  }

  /** Duration of the read in ms. For data that is read from every host, the time of the slowest host. */
  durationOf(source: EvidenceSource): number {
    return this.#entries.find((entry) => entry.source === source)?.ms ?? 0;
  }

  #remember(entry: CacheEntry, reads: Iterable<Promise<unknown>>): void {
    this.#entries.push(entry);
    for (const read of reads) void read.then(() => (entry.ms = Math.round(performance.now() - entry.startedAt)));
  }

  #readOn<T>(host: HostName, source: HostEvidenceSource<T>): Promise<ReadResult<T>> {
    const cause = this.#scope.failures.get(host);
    if (cause === undefined) return readWithDeadline(source.deadlineMs, () => source.read(host, this));
    const loginReason = (cause instanceof AppError ? cause.loginReason : undefined) ?? cause.message;
    const reason = source.id === sshLoginTimeSource.id ? loginReason : 'the host cannot be reached';
    return Promise.resolve({ ok: false, reason, cause });
  }

  #hostsOf({ of }: HostEvidenceSource<unknown>): readonly HostName[] {
    const { cluster, placed } = this.resolved;
    if (of === null) return cluster.hosts.map(({ name }) => name);
    return placedInstancesOf({ placed }, of).map(({ instance }) => instance.host.name);
  }
}

// These type guards are safe: a cache entry always holds a value of the type that its data source returns.
const isClusterEntry = <T>(entry: CacheEntry, source: ClusterEvidenceSource<T>): entry is ClusterEntry<T> => entry.source === source;
const isHostEntry = <T>(entry: CacheEntry, source: HostEvidenceSource<T>): entry is HostEntry<T> => entry.source === source;

class SourceUnavailableError extends Error {
  readonly inconclusive: boolean;
  constructor(reason: string, inconclusive: boolean) {
    super(reason);
    this.inconclusive = inconclusive;
  }
}

async function readWithDeadline<T>(deadlineMs: number, read: () => Promise<T>): Promise<ReadResult<T>> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<ReadResult<T>>((resolve) => {
    timer = setTimeout(() => resolve({ ok: false, reason: `timed out after ${deadlineMs / 1000} s` }), deadlineMs);
  });
  const attempt = async (): Promise<ReadResult<T>> => {
    try {
      return { ok: true, value: await read() };
    } catch (cause) {
      const isInconclusive = cause instanceof SourceUnavailableError ? cause.inconclusive : isInconclusiveError(cause);
      return { ok: false, reason: errorReasonOf(cause), cause, ...(isInconclusive && { inconclusive: true }) };
    }
  };
  try {
    return await Promise.race([attempt(), timeout]);
  } finally {
    clearTimeout(timer);
  }
}
