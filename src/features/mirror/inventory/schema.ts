// The `mirror` key.
import { z } from 'zod';
import { topicPatternSchema } from '../../../inventory/schema/users.js';
import type { Cluster } from '../../../model/cluster.js';
import type { MirrorSettings } from '../model/state.js';
import type { FeatureBuildContext } from '../../../inventory/feature-context.js';

export const mirrorSchema = z
  .strictObject({
    from: z.string().min(1).meta({ description: 'Path of the inventory of the other cluster, relative to this one.' }),
    topics: z.array(topicPatternSchema).min(1).meta({ description: 'Topics to mirror. Internal topics are never mirrored.' }),
  })
  .meta({
    description:
      'Makes this cluster the standby of another one (Kafka 4 only). Only one of the two inventories has this key, and it stays there after "fams-ops failover".',
  });

export const mirrorSettingsOf = (
  { mirror }: { readonly mirror?: MirrorSettings | undefined },
  { resolvePath }: FeatureBuildContext,
): Pick<Cluster, 'mirror'> => (mirror === undefined ? {} : { mirror: { ...mirror, from: resolvePath(mirror.from) } });
