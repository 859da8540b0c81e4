// State shared by the dashboard's polls of topics and groups: the cluster as the last health poll observed it, and the offset samples.
import { createAdmin, readOffsetSamples } from '../../kafka/live.js';
import type { LiveCluster } from '../../model/live.js';
import type { OffsetSamples } from '../../model/offset-samples.js';
import type { ObservedCluster } from '../../model/resolved.js';
import { requireClusterMetadata, type KafkaAdminContext } from '../../run/kafka-context.js';

export type PolledKafka = Pick<KafkaAdminContext, 'admin' | 'resolved' | 'metadata' | 'facts' | 'live'>;

/** @throws AppError NOT_READY if the metadata could not be read */
export function polledKafkaOf(observed: ObservedCluster, live: LiveCluster): PolledKafka {
  const metadata = requireClusterMetadata(observed);
  return { ...observed, metadata, live, admin: createAdmin(observed.resolved, live, undefined, metadata) };
}

/** The hosts sample offsets once a minute. */
const SAMPLE_INTERVAL_MS = 60_000;

type Span = Parameters<typeof readOffsetSamples>[2];

export class OffsetSampleCache {
  private readonly span: Span;
  private last: { readonly at: number; readonly samples: OffsetSamples } | null = null;

  constructor(span: Span) {
    this.span = span;
  }

  async read({ resolved, live }: PolledKafka): Promise<OffsetSamples> {
    const at = performance.now();
    if (this.last !== null && at - this.last.at < SAMPLE_INTERVAL_MS) return this.last.samples;
    const samples = await readOffsetSamples(resolved, live, this.span);
    live.signal.throwIfAborted();
    this.last = { at, samples };
    return samples;
  }
}
