// Puts the repair of full disks around the plan of `provision`.
import { KAFKA_COMPONENT } from '../../model/queries/instances.js';
import { planRetentionRepair } from '../../plan/disks/retention.js';
import { describeStuck, noSpaceRefusals } from '../../plan/disks/topic-repair.js';
import { inProvisionOrder, placeStages } from '../../plan/provision-order.js';
import { readDiskIncident, readKnownTopics, readLogEnds, readRunningConfigs } from '../../run/disk-incident.js';
import type { ObservationWithReadCache } from '../../run/observe.js';
import type { ProvisionDecision } from '../../run/participants.js';
import type { Run } from '../../run/run.js';

const NOTHING_EXPIRED =
  "No segment on the full disks is past the inventory's retention, so only the reserve is released, and producers can fill it again. Lower retention.ms of a topic in the inventory: retention.bytes cannot delete a partition's only segment.";

/** @param plan `canProbe` is false on a full disk, because the preflight probes write files */
export async function withFullDisksRepaired(
  observed: ObservationWithReadCache,
  run: Run,
  plan: (observed: ObservationWithReadCache, canProbe: boolean) => Promise<ProvisionDecision>,
): Promise<ProvisionDecision> {
  // A run repairs once. Its next round restores the reserves.
  const incident = run.hasChanged === true ? null : await readDiskIncident(observed, run);
  if (incident === null) return plan(observed, true);
  const known = await readKnownTopics(observed, run);
  const running = await readRunningConfigs(observed, run);
  const ends = await readLogEnds(planRetentionRepair(incident, known, running).needEnds, run);
  const { freeing, beforeBrokers, rolling, afterBrokers, stuck, facts, consequences } = planRetentionRepair(incident, known, running, ends);
  // While the others serve, a host that cannot start counts as down, and blocks only what needs it.
  const skipped = incident.isOutage ? [] : stuck;
  const usable = new Map([...facts].filter(([name]) => !skipped.some(({ host }) => host.name === name)));
  const decision = await plan({ ...observed, facts: usable }, false);
  const isRepair = freeing.length + rolling.length + beforeBrokers.length > 0;
  const stages = decision.stages.filter(({ place }) => !isRepair || place !== 'reserve');
  const start = stages.findIndex(({ id }) => id === `start:${KAFKA_COMPONENT}`);
  const warnings = [
    ...(skipped.length > 0 ? [describeStuck(skipped)] : []),
    ...(freeing.length > 0 && consequences.length + beforeBrokers.length === 0 ? [NOTHING_EXPIRED] : []),
  ];
  return {
    ...decision,
    stages: inProvisionOrder([
      ...placeStages('free-space', freeing),
      ...stages.toSpliced(start === -1 ? stages.length : start, 0, ...placeStages('start', beforeBrokers)),
      ...placeStages('start', [...rolling, ...afterBrokers]),
    ]),
    consequences: [...(decision.consequences ?? []), ...consequences],
    notes: [...decision.notes, ...warnings],
    warnings: [...(decision.warnings ?? []), ...warnings],
    blockers: [...(decision.blockers ?? []), ...(incident.isOutage ? noSpaceRefusals(stuck) : [])],
    needsAnotherRound: isRepair || (skipped.length === 0 && decision.needsAnotherRound === true),
  };
}
