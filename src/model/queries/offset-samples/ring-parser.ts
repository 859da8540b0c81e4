// Parses one host's offset samples from its ring files (rotating sample logs). templates/service/marks.sh documents the format.
import type { HostName } from '../../cluster.js';

/** One replica's end offset and size over time. Only changes are stored; `samples` has the index of the sample that saw each. */
export interface ReplicaOffsetHistory {
  readonly samples: Uint16Array;
  /** End offsets; NaN after the replica was removed. */
  readonly ends: Float64Array;
  readonly kib: Uint32Array;
}

/** Uses typed arrays: 1,000 replicas with 700 changes each take 10 MB. */
export interface HostOffsetSamples {
  readonly host: HostName;
  /** Epoch seconds, ascending. */
  readonly times: Uint32Array;
  /** The sampling interval in effect at each of `times`, in seconds. */
  readonly steps: Uint32Array;
  /** By replica directory name, `<topic>-<partition>`. */
  readonly tracks: ReadonlyMap<string, ReplicaOffsetHistory>;
}

/** Sample indexes are stored in 16 bits. A host keeps only about 5% of this many samples. */
const MAX_SAMPLES = 65_535;

/** Parses the output of templates/scripts/marks.sh. Samples before the last `span` seconds are merged into one initial sample. */
export function parseOffsetSamples(host: HostName, text: string, span = Infinity): HostOffsetSamples {
  const parser = new OffsetSampleParser(host, span);
  parser.push(text);
  return parser.done();
}

interface TrackBuilder {
  readonly samples: number[];
  readonly ends: number[];
  readonly kib: number[];
}

/** Shared placeholder history for the replicas that `isWanted` excludes; always empty. */
const UNWANTED: TrackBuilder = { samples: [], ends: [], kib: [] };

const [ZERO, NINE, COLON, SPACE] = [48, 57, 58, 32];

/**
 * Parses a host's concatenated sample files, coarsest first, each preceded by `ring SECONDS` (its sampling interval). Skips truncated
 * lines, on which later samples do not depend. Accepts the text in chunks, since it can reach 30 MB.
 */
export class OffsetSampleParser {
  readonly #host: HostName;
  readonly #span: number;
  readonly #isWanted: (replica: string) => boolean;
  /** The incomplete last line of the previous chunk. */
  #rest = '';
  /** Start of the requested period, in epoch seconds. Earlier samples are merged into one initial sample. */
  #since = -Infinity;
  #times: number[] = [];
  #steps: number[] = [];
  #tracks = new Map<string, TrackBuilder>();
  #step = 0;
  #isFirstFrame = false;
  /** The current full replica listing: its time, its declared number of replicas, and the replica lines read so far. */
  #base = 0;
  #count = 0;
  #listed = new Map<string, readonly [end: number, kib: number]>();
  /** The listed replicas, which samples refer to by number; null before the listing's first sample, or if it is corrupt. */
  #numbered: readonly TrackBuilder[] | null = null;

  constructor(host: HostName, span: number, isWanted: (replica: string) => boolean = () => true) {
    this.#host = host;
    this.#span = span;
    this.#isWanted = isWanted;
  }

  push(chunk: string): void {
    let from = 0;
    for (let end = chunk.indexOf('\n'); end !== -1; end = chunk.indexOf('\n', from)) {
      this.#parseLine(this.#rest + chunk.slice(from, end));
      this.#rest = '';
      from = end + 1;
    }
    this.#rest += chunk.slice(from);
  }

  #parseLine(line: string): void {
    if (line.startsWith('@')) this.#parseSample(line);
    else if (line.startsWith('marks ')) this.#parseFrame(line);
    else if (line.startsWith('ring ')) {
      this.#step = Number(line.slice(5));
      this.#isFirstFrame = true;
    } else if (line.startsWith('until ')) this.#since = Number(line.slice(6)) - this.#span;
    else this.#parseReplica(line);
  }

  /** Parses the header of a full replica listing: `marks TIME COUNT`. */
  #parseFrame(line: string): void {
    const [, base, count] = line.split(' ');
    this.#base = Number(base);
    if (this.#isFirstFrame) this.#dropFrom(this.#base);
    this.#isFirstFrame = false;
    this.#count = Number(count);
    this.#listed = new Map();
    this.#numbered = null;
    // Time went backwards, so the host's clock was set back. Discard the earlier samples, whose times are wrong.
    if (this.#base < (this.#times.at(-1) ?? 0)) {
      this.#times = [];
      this.#steps = [];
      this.#tracks = new Map();
    }
  }

  /** Drops the samples from this time on, because the next sample file covers that period at a finer resolution. */
  #dropFrom(from: number): void {
    const kept = this.#times.findLastIndex((time) => time < from) + 1;
    this.#times.length = this.#steps.length = kept;
    for (const [name, { samples, ends, kib }] of this.#tracks) {
      samples.length = ends.length = kib.length = samples.findLastIndex((sample) => sample < kept) + 1;
      if (samples.length === 0) this.#tracks.delete(name);
    }
  }

  /** Parses one line of a full replica listing: `<topic>-<partition> OFFSET KIB`. */
  #parseReplica(line: string): void {
    const [name = '', end, kib] = line.split(' ');
    if (this.#numbered === null && kib !== undefined) this.#listed.set(name, [Number(end), Number(kib)]);
  }

  /** Parses a sample line: `@SECONDS NUMBER:OFFSET:KIB ... .` */
  #parseSample(line: string): void {
    if (!line.endsWith(' .') || this.#listed.size !== this.#count) return;
    const at = this.#base + Number.parseInt(line.slice(1));
    const last = this.#times.at(-1) ?? -1;
    if (!Number.isSafeInteger(at) || at < last || this.#times.length === MAX_SAMPLES) return;
    if (at > last) {
      const index = at <= this.#since ? 0 : this.#times.length;
      this.#times[index] = at;
      this.#steps[index] = this.#step;
    }
    this.#parseChanges(line, (this.#numbered ??= this.#applyFrame()));
  }

  /** Applies a full replica listing. Any known replica that the listing omits is marked as removed. */
  #applyFrame(): readonly TrackBuilder[] {
    for (const [name, track] of this.#tracks) if (!this.#listed.has(name)) this.#put(track, NaN, 0);
    return [...this.#listed].map(([name, [end, kib]]) => {
      const track = this.#track(name);
      this.#put(track, end, kib);
      return track;
    });
  }

  /** Scans by character: the input is mostly `NUMBER:OFFSET:KIB` tokens, and splitting them would be several times slower. */
  #parseChanges(line: string, numbered: readonly TrackBuilder[]): void {
    const numbers = [0, 0, 0];
    let field = 0;
    let from = line.indexOf(' ') + 1;
    for (let i = from; i < line.length; i++) {
      const code = line.charCodeAt(i);
      if (code >= ZERO && code <= NINE) numbers[field] = (numbers[field] ?? 0) * 10 + code - ZERO;
      else if (code === COLON) field++;
      else if (code === SPACE) {
        const [number = 0, end = 0, kib = 0] = numbers;
        const track = field === 2 ? numbered[number - 1] : undefined;
        if (track === undefined) this.#parseToken(line.slice(from, i), numbered);
        else this.#put(track, end, kib);
        numbers.fill((field = 0));
        from = i + 1;
      } else field = 3;
    }
  }

  /** Parses `NAME:OFFSET:KIB` (a replica created after the last full listing), and `NUMBER:-` or `NAME:-` (a removed replica). */
  #parseToken(token: string, numbered: readonly TrackBuilder[]): void {
    const [id = '', end = '', kib] = token.split(':');
    const track = id.includes('-') ? this.#track(id) : numbered[Number(id) - 1];
    if (track !== undefined) this.#put(track, end === '-' ? NaN : Number(end), Number(kib ?? 0));
  }

  #track(name: string): TrackBuilder {
    if (!this.#isWanted(name)) return UNWANTED;
    const existing = this.#tracks.get(name);
    if (existing !== undefined) return existing;
    const track: TrackBuilder = { samples: [], ends: [], kib: [] };
    // Copy the name, because a slice would keep its whole chunk in memory. Topic names are ASCII.
    this.#tracks.set(Buffer.from(name, 'latin1').toString('latin1'), track);
    return track;
  }

  #put(track: TrackBuilder, end: number, size: number): void {
    const { samples, ends, kib } = track;
    if (track === UNWANTED || (Object.is(ends.at(-1), end) && kib.at(-1) === size)) return;
    const sample = this.#times.length - 1;
    const index = samples.at(-1) === sample ? samples.length - 1 : samples.length;
    samples[index] = sample;
    ends[index] = end;
    kib[index] = size;
  }

  done(): HostOffsetSamples {
    this.push('\n');
    const tracks = new Map<string, ReplicaOffsetHistory>();
    for (const [name, { samples, ends, kib }] of this.#tracks)
      tracks.set(name, { samples: Uint16Array.from(samples), ends: Float64Array.from(ends), kib: Uint32Array.from(kib) });
    return { host: this.#host, times: Uint32Array.from(this.#times), steps: Uint32Array.from(this.#steps), tracks };
  }
}
