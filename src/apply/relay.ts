// Distributes an archive to the hosts that lack it. Over a slow link it is uploaded once, and the hosts that can log in to the first host
// fetch it from there. Otherwise all hosts get a direct upload in parallel.
import { Semaphore } from '../hosts/session/semaphore.js';
import type { PeerHost } from '../hosts/session/peer.js';
import type { Clock } from '../util/clock.js';

export interface UploadProgress {
  readonly sent: number;
  readonly total: number;
  /** Time since the upload started. */
  readonly ms: number;
}

/** Bytes that count as sent but may still be buffered locally: the SSH channel window. */
const SSH_WINDOW_BYTES = 2 << 20;
/** How long the other hosts wait while the upload to the first host is timed to estimate the link speed. */
const SAMPLE_MS = 1000;
/** A host-to-host copy is used only if it is this many times faster than the upload, since direct uploads run in parallel. */
const MIN_SPEEDUP = 2;

/** For an upload that takes longer than this, a host-to-host transfer is tried. */
const SLOW_MS = 2000;
/** Bytes needed to estimate the speed. */
const MIN_SAMPLE_BYTES = 1 << 20;

/** Whether the upload will take longer than SLOW_MS at its current speed; null if it is too early to tell. */
export function isSlowUpload({ sent, total, ms }: UploadProgress): boolean | null {
  const delivered = sent - SSH_WINDOW_BYTES;
  if (total <= SSH_WINDOW_BYTES + MIN_SAMPLE_BYTES || (delivered >= MIN_SAMPLE_BYTES && delivered * SLOW_MS >= total * ms)) return false;
  return ms < SAMPLE_MS ? null : true;
}

/**
 * Whether a host should wait and fetch the archive from another host.
 * @param speed bytes per millisecond between the two hosts; null if the login fails
 * @param progress upload to the other host; an upload that has not started is not waited for
 */
export const shouldFetchFromPeer = (speed: number | null, { sent, ms }: UploadProgress): boolean =>
  speed !== null && sent > 0 && speed * ms >= MIN_SPEEDUP * sent;

export interface ArchiveReceiver {
  readonly peer: PeerHost;
  readonly file: string;
  upload(onProgress?: (sent: number) => void): Promise<void>;
  speedFrom(peer: PeerHost): Promise<number | null>;
  /** Called when the host starts waiting for `peer` to receive the archive. */
  onWait(peer: PeerHost): void;
  /** Resolves to false on failure. */
  fetchFrom(source: ArchiveReceiver): Promise<boolean>;
}

/** Concurrent logins per host: by default, sshd starts dropping connections at ten unauthenticated ones. */
const MAX_LOGINS = 4;
const POLL_MS = 20;
/** How long a host-to-host speed test waits for its turn to log in. A longer wait means that the tests ahead of it are failing. */
const PROBE_QUEUE_MS = 3000;
/** How long a host-to-host copy waits for its turn to log in. Effectively unlimited: the copies ahead of it have timeouts. */
const FETCH_QUEUE_MS = 3_600_000;

export class ArchiveDistributor {
  private readonly clock: Clock;
  private readonly sources = new Map<string, Source>();

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** @throws AppError if the upload fails */
  async deliver({ sha256, bytes }: { readonly sha256: string; readonly bytes: number }, to: ArchiveReceiver): Promise<void> {
    const existing = this.sources.get(sha256);
    if (existing !== undefined) {
      if (!(await existing.serve(to))) await to.upload();
      return;
    }
    const source = new Source(to, bytes, this.clock);
    this.sources.set(sha256, source);
    try {
      await source.waitForTransfers();
    } finally {
      this.sources.delete(sha256);
    }
  }
}

/** The first host to receive an archive, and the hosts waiting to fetch it from there. */
class Source {
  private readonly host: ArchiveReceiver;
  private readonly total: number;
  private readonly clock: Clock;
  private readonly began: number;
  private readonly upload: Promise<void>;
  private readonly transfers = new Set<Promise<boolean>>();
  private readonly logins = new Semaphore(MAX_LOGINS);
  private sent = 0;

  constructor(host: ArchiveReceiver, total: number, clock: Clock) {
    this.host = host;
    this.total = total;
    this.clock = clock;
    this.began = clock.now();
    this.upload = host.upload((sent) => (this.sent = sent));
  }

  /** Waits until the other hosts have fetched the archive, because the next step unpacks and deletes it. */
  async waitForTransfers(): Promise<void> {
    await this.upload;
    while (this.transfers.size > 0) await Promise.all(this.transfers);
  }

  /** @returns false if the host needs a direct upload */
  serve(to: ArchiveReceiver): Promise<boolean> {
    const transfer = this.tryTransfer(to).finally(() => this.transfers.delete(transfer));
    this.transfers.add(transfer);
    return transfer;
  }

  private async tryTransfer(to: ArchiveReceiver): Promise<boolean> {
    let slow = isSlowUpload(this.progress);
    while (slow === null) {
      await this.clock.sleep(POLL_MS);
      slow = isSlowUpload(this.progress);
    }
    if (!slow) return false;
    const speed = await this.withLoginSlot(PROBE_QUEUE_MS, () => to.speedFrom(this.host.peer));
    if (!shouldFetchFromPeer(speed, this.progress)) return false;
    to.onWait(this.host.peer);
    const uploaded = await this.upload.then(
      () => true,
      () => false,
    );
    return uploaded && (await this.withLoginSlot(FETCH_QUEUE_MS, () => to.fetchFrom(this.host))) === true;
  }

  private get progress(): UploadProgress {
    return { sent: this.sent, total: this.total, ms: this.clock.now() - this.began };
  }

  /** Returns null if no login slot became free in time. */
  private async withLoginSlot<T>(deadlineMs: number, work: () => Promise<T>): Promise<T | null> {
    const release = await this.logins.acquire({ deadlineMs });
    if (release === undefined) return null;
    try {
      return await work();
    } finally {
      release();
    }
  }
}
