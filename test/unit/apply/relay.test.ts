// The relay chooses between uploading an archive and copying it between hosts, based on measured transfer speeds.
import { describe, expect, it, test } from 'vitest';
import { isSlowUpload, shouldFetchFromPeer, ArchiveDistributor, type ArchiveReceiver } from '../../../src/apply/relay.js';
import { instantClock } from '../../support/fakes/instant-clock.js';

const KAFKA = 12_228_377;
const SPARK = 81_933_884;

describe('the upload speed', () => {
  test.each<readonly [string, number, number, number, boolean | null]>([
    ['is unknown until the SSH channel window is full', 2_097_152, KAFKA, 300, null],
    ['is slow if little more than the window is sent in a second', 3_500_000, KAFKA, 1000, true],
    ['is slow for Spark at a rate that is enough for Kafka', 12_000_000, SPARK, 1000, true],
    ['is fast if the first megabyte after the window is sent quickly', 3_200_000, KAFKA, 40, false],
    ['is still unknown if that megabyte takes longer', 3_200_000, KAFKA, 900, null],
    ['does not matter for a small archive', 0, 125_150, 0, false],
  ])('%s', (_what, sent, total, ms, slow) => {
    expect(isSlowUpload({ sent, total, ms })).toBe(slow);
  });
});

describe('fetching from another host', () => {
  const progress = { sent: 4_000_000, total: KAFKA, ms: 1400 };
  test.each<readonly [string, number | null, boolean]>([
    ['is worthwhile within one data centre', 100_000, true],
    ['is not worthwhile if the links between the hosts are slow', 2500, false],
    ['is impossible without an SSH login', null, false],
  ])('%s', (_what, speed, worth) => {
    expect(shouldFetchFromPeer(speed, progress)).toBe(worth);
  });

  it('does not wait for an upload that has not started', () => {
    expect(shouldFetchFromPeer(100_000, { ...progress, sent: 0 })).toBe(false);
  });
});

describe('a relay', () => {
  interface Network {
    /** Bytes that the first upload sends at once; the upload finishes when `arrival` resolves. */
    readonly sent?: number;
    readonly speed?: number | null;
    readonly fetches?: boolean;
    readonly arrival?: Promise<void>;
  }
  /** Fake hosts that log their transfers. */
  function hosts({ sent = 3_000_000, speed = 100_000, fetches = true, arrival = Promise.resolve() }: Network) {
    const log: string[] = [];
    const receiver = (host: string): ArchiveReceiver => ({
      peer: { host, address: host, port: 22 },
      file: `/archive/${host}`,
      upload: async (onProgress) => {
        log.push(`${host} upload`);
        onProgress?.(sent);
        // Let the other hosts observe the upload speed.
        for (let i = 0; i < 500; i++) await Promise.resolve();
        await arrival;
        log.push(`${host} has it`);
      },
      speedFrom: () => Promise.resolve(speed),
      onWait: (peer) => log.push(`${host} waits for ${peer.host}`),
      fetchFrom: ({ file }) => {
        log.push(`${host} fetches ${file}`);
        return Promise.resolve(fetches);
      },
    });
    const relay = new ArchiveDistributor(instantClock());
    const archive = { sha256: 'x', bytes: KAFKA };
    const deliver = async (host: string): Promise<void> => {
      await relay.deliver(archive, receiver(host));
      log.push(`${host} goes on`);
    };
    return { log, deliver };
  }

  it('uploads once over a slow link, and keeps the first copy until the other hosts have fetched it', async () => {
    const { log, deliver } = hosts({});
    await Promise.all(['a', 'b', 'c'].map(deliver));
    expect(log.filter((line) => line.endsWith('upload'))).toEqual(['a upload']);
    expect(log.filter((line) => line.includes('fetches'))).toEqual(['b fetches /archive/a', 'c fetches /archive/a']);
    expect(log.at(-1)).toBe('a goes on');
    expect(log.indexOf('b waits for a')).toBeLessThan(log.indexOf('a has it'));
  });

  it.each<readonly [string, Network]>([
    ['over a fast link', { sent: KAFKA }],
    ['if the hosts cannot log in to one another', { speed: null }],
  ])('uploads to all hosts in parallel %s', async (_where, line) => {
    const { log, deliver } = hosts(line);
    await Promise.all(['a', 'b', 'c'].map(deliver));
    expect(log.filter((entry) => entry.endsWith('upload'))).toEqual(['a upload', 'b upload', 'c upload']);
    expect(log.indexOf('c upload')).toBeLessThan(log.indexOf('a has it'));
  });

  it('uploads to a host whose fetch failed', async () => {
    const { log, deliver } = hosts({ fetches: false });
    await Promise.all(['a', 'b'].map(deliver));
    expect(log.slice(-5)).toContain('b has it');
  });

  it('uploads to the other hosts if the first upload fails', async () => {
    const { log, deliver } = hosts({ arrival: Promise.reject(new Error('disk full')) });
    const outcomes = await Promise.allSettled(['a', 'b'].map(deliver));
    expect(outcomes.map(({ status }) => status)).toEqual(['rejected', 'rejected']);
    expect(log).toEqual(['a upload', 'b waits for a', 'b upload']);
  });

  it('uploads to a host that joins after all transfers have finished', async () => {
    const { log, deliver } = hosts({});
    await deliver('a');
    await deliver('b');
    expect(log.filter((line) => line.endsWith('upload'))).toEqual(['a upload', 'b upload']);
  });
});
