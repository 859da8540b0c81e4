// Fills disks as a topic does. The hosts need disks of a limited size.
import type { Bed } from '../bed/bed.js';
import { waitUntil } from '../runner/wait-until.js';

const DATA = '/home/fams/kafka-logs';
const PADDING = 'x'.repeat(10_000);

export async function freeKb(bed: Bed, host: number, dir = DATA): Promise<number> {
  return Number((await bed.exec(host, ['df', '-k', '--output=avail', dir])).stdout.split('\n')[1]);
}

/** Writes a few MB/s with acks=all until it is stopped, whether or not the brokers are up. @param flags kcat's connection flags */
export function flood(bed: Bed, topic: string, flags: readonly string[]): { stop(): Promise<void> } {
  const brokers = [1, 2, 3].map((host) => `${bed.address(host)}:9092`).join(',');
  const kcat = ['kcat', '-P', '-b', brokers, '-t', topic, ...flags, '-X', 'topic.request.required.acks=-1'];
  const over = new AbortController();
  const writing = (async (): Promise<void> => {
    while (!over.signal.aborted)
      await bed.operator(['sh', '-c', 'yes "$0" | head -n 800 | timeout -s KILL 10 "$@" 2>/dev/null; sleep 1', PADDING, ...kcat]);
  })();
  return {
    stop: () => {
      over.abort();
      return writing;
    },
  };
}

/** Resolves once writes have taken the last space of the file system of `dir`. */
export const awaitFullDisk = (bed: Bed, host: number, dir = DATA, belowKb = 1024): Promise<unknown> =>
  waitUntil(`${dir} on host ${host} to be full`, 420_000, async () => {
    const kb = await freeKb(bed, host, dir);
    return kb < belowKb || `${kb} KiB free`;
  });

/** Leaves `leaveKb` to a producer that is running, and waits until it has used them. `bed.drain` undoes it. */
export async function fillDisk(bed: Bed, host: number, leaveKb = 0): Promise<void> {
  await bed.fill(host, leaveKb);
  await awaitFullDisk(bed, host);
}
