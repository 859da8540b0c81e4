// What an application feels at its first launch after release 0.10.0.
import { READ_COMMITTED_PROPERTY } from '../../../model/queries/isolation-level.js';
import { isTemporary } from '../model/places.js';
import { textOnHost } from '../model/state.js';
import type { DeployedApplication } from './deployed.js';

export function firstLaunchNotes({ application: { name }, placed, host, paths, state }: DeployedApplication): readonly string[] {
  const properties = placed.layout.files.find(({ path }) => path === `${paths.conf}.kafka.properties`);
  const gains = (line: string): boolean =>
    properties?.text.includes(line) === true && textOnHost(host, properties.path)?.includes(line) === false;
  if (gains('acks=all')) return [`the producers of application ${name} now wait for all in-sync replicas, unless they set acks themselves`];
  if (!gains(READ_COMMITTED_PROPERTY.join('='))) return [];
  const running = state?.queries ?? [];
  const moved = running.flatMap(({ checkpoint, hasTemporaryCheckpoint }) =>
    checkpoint !== undefined && hasTemporaryCheckpoint !== true && isTemporary(checkpoint, paths) ? [checkpoint] : [],
  );
  return [
    `application ${name} now reads only committed records. If it has a share consumer, that must load FAMS_OPS_KAFKA_SHARE_PROPERTIES instead of FAMS_OPS_KAFKA_PROPERTIES`,
    ...moved.map((location) => `application ${name} moves its checkpoint ${location} into FAMS_OPS_CHECKPOINT, with its state`),
    ...(running.some(({ hasTemporaryCheckpoint }) => hasTemporaryCheckpoint === true)
      ? [
          `application ${name} has a query without a checkpointLocation, which starts at its startingOffsets one last time, and then keeps its position. Two such queries with the same topics and kind of sink need a queryName`,
        ]
      : []),
  ];
}
