// Reads the offset samples of all brokers with one script per host. A stopped broker's samples are still on its disk.
import { finished } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { errorMessageOf } from '../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { HostName } from '../../model/cluster.js';
import type { LiveCluster } from '../../model/live.js';
import type { OffsetSamples } from '../../model/offset-samples.js';
import type { PartitionId } from '../../model/plan/replicas.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { placedInstancesOf, KAFKA_COMPONENT } from '../../model/queries/instances.js';
import { parseOffsetSamples, OffsetSampleParser, type HostOffsetSamples } from '../../model/queries/offset-samples/ring-parser.js';
import { mergeOffsetSamples } from '../../model/queries/offset-samples/merge.js';

/**
 * `step` selects the ring buffer file by its sampling interval in seconds; files with shorter intervals are read too. `kept` is the maximum
 * sample age in seconds: a file can hold twice its time span, which for the two-day file would take too much memory.
 */
const SPANS = {
  '2 hours': { step: 60, kept: Infinity },
  '2 days': { step: 300, kept: 172_800 },
  '5 weeks': { step: 3600, kept: Infinity },
} as const;
/** How far back to read. With 1,000 active partitions, the three windows take 2, 11 and 31 MB per host, or half that compressed. */
export type OffsetSampleWindow = keyof typeof SPANS;

type SampleFilter = Pick<PartitionId, 'topic'> & Partial<PartitionId>;

const DEADLINE_MS = 60_000;
/** Limit on a host's compressed output. The sample files have a bounded size: see templates/service/marks.sh. */
const MAX_COMPRESSED_BYTES = 64 << 20;
const MAX_TEXT_BYTES = 256 << 20;

/** Brokers that cannot be read are listed in `missing`. A partition `filter` is applied on the hosts, which saves bandwidth. */
export async function readOffsetSamples(
  { placed }: Pick<ResolvedCluster, 'placed'>,
  live: LiveCluster,
  span: OffsetSampleWindow,
  filter?: SampleFilter,
): Promise<OffsetSamples> {
  const missing = new Map<HostName, string>();
  const brokers = placedInstancesOf({ placed }, KAFKA_COMPONENT);
  const read = brokers.map(async (broker): Promise<readonly HostOffsetSamples[]> => {
    const host = broker.instance.host.name;
    try {
      return [await readRingFiles(broker, live, span, filter)];
    } catch (error) {
      live.signal.throwIfAborted();
      missing.set(host, errorMessageOf(error));
      return [];
    }
  });
  return mergeOffsetSamples((await Promise.all(read)).flat(), missing);
}

async function readRingFiles(
  { instance, layout }: PlacedInstance,
  live: LiveCluster,
  span: OffsetSampleWindow,
  filter?: SampleFilter,
): Promise<HostOffsetSamples> {
  const host = instance.host.name;
  const { step, kept } = SPANS[span];
  const replica = filter?.partition === undefined ? '' : `${filter.topic}-${filter.partition}`;
  const args = [layout.service.base, instance.component, String(step), replica];
  const options = { deadlineMs: DEADLINE_MS, signal: live.signal, maxOutput: MAX_COMPRESSED_BYTES, encoding: 'latin1' } as const;
  const session = live.session(host);
  const outcome = await session.run(loadRemoteScript('marks'), args, options);
  const { stdout } = requireScriptSuccess(session, outcome, 'read the offset samples');
  if (!stdout.startsWith('\x1f\x8b')) return parseOffsetSamples(host, stdout, kept);
  const reader = new OffsetSampleParser(
    host,
    kept,
    (name) => filter === undefined || name.slice(0, name.lastIndexOf('-')) === filter.topic,
  );
  // Stream the data: the decompressed text of all hosts would take more memory than the rest of the program.
  const gunzip = createGunzip();
  let remaining = MAX_TEXT_BYTES;
  gunzip.on('data', (chunk: Buffer) => {
    remaining -= chunk.length;
    if (remaining < 0) gunzip.destroy(new Error(`the offset samples exceed ${MAX_TEXT_BYTES >> 20} MiB`));
    else reader.push(chunk.toString('latin1'));
  });
  gunzip.end(Buffer.from(stdout, 'latin1'));
  await finished(gunzip);
  return reader.done();
}
