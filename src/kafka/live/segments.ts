// Lists the segments in a broker's log directories, whether or not it is running.
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { LiveCluster } from '../../model/live.js';
import type { PlacedInstance } from '../../model/resolved.js';
import type { BrokerFiles, ReplicaFiles } from '../../model/segments.js';
import { groupBy } from '../../util/collections.js';

const LIMITS = { deadlineMs: 120_000, maxOutput: 128 << 20, encoding: 'latin1' } as const;

/**
 * @param detail `sizes` opens no time index, so `newestMs` is then only the time of the file
 * @throws AppError if the script fails
 */
export async function readBrokerFiles(
  { instance, layout }: PlacedInstance,
  live: Pick<LiveCluster, 'session' | 'signal'>,
  detail: 'sizes' | 'times' = 'times',
): Promise<BrokerFiles> {
  const host = instance.host.name;
  const session = live.session(host);
  const dirs = await Promise.all(
    layout.dataDirs.map(async ({ path }) => {
      const args = [layout.service.base, path, detail];
      const outcome = await session.run(loadRemoteScript('segments'), args, { ...LIMITS, signal: live.signal });
      return parseSegments(requireScriptSuccess(session, outcome, `list the segments in ${path}`).stdout, { host, logDir: path });
    }),
  );
  return { replicas: dirs.flatMap(({ replicas }) => replicas), repairedTopic: dirs[0]?.repairedTopic ?? null };
}

export function parseSegments(listing: string, place: Pick<ReplicaFiles, 'host' | 'logDir'>): BrokerFiles {
  const compacted = new Set([...listing.matchAll(/^compacted (\S+ \d+) /gm)].map(([, partition]) => partition));
  const timestamps = new Map(
    [...listing.matchAll(/^==> \.\/(\S+)\.timeindex <==\n(.{8})/gms)].map(([, name, entry = '']) => [
      name,
      Number(Buffer.from(entry, 'latin1').readBigInt64BE()),
    ]),
  );
  const lines = [...listing.matchAll(/^segment (\d{1,15}) (\d{1,12}) \.\/([\w.-]+)-(0|[1-9]\d{0,9})\/(\d{20})\.log$/gm)].map(
    ([, bytes, seconds, topic = '', partition = '', base = '']) => {
      const newestMs = Math.max((Number(seconds) + 1) * 1000, timestamps.get(`${topic}-${partition}/${base}`) ?? 0);
      return { topic, partition: Number(partition), segment: { base, bytes: Number(bytes), newestMs } };
    },
  );
  const replicas = [...groupBy(lines, ({ topic, partition }) => `${topic} ${partition}`)].map(([key, own]) => ({
    ...place,
    topic: own[0].topic,
    partition: own[0].partition,
    segments: own.map(({ segment }) => segment).toSorted((a, b) => (a.base < b.base ? -1 : 1)),
    wasCompacted: compacted.has(key),
  }));
  return { replicas, repairedTopic: /^repaired (\S+)$/m.exec(listing)?.[1] ?? null };
}
