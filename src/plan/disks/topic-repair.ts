// Frees full disks at the cost of one topic, and starts the services again: `topics trim`, and `topics delete` on a full disk.
import { refusal, type AppError } from '../../errors/app-error.js';
import type { ComponentName } from '../../model/cluster.js';
import type { Instance } from '../../model/component.js';
import type { FactsByHost } from '../../model/facts.js';
import type { Risk, Stage } from '../../model/plan/action.js';
import { KAFKA_COMPONENT, placedInstancesOf, quorumComponent } from '../../model/queries/instances.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { formatList } from '../../util/text.js';
import { dropUnreachableHosts } from '../component-filter.js';
import { electionStagesAfter } from '../preferred-election.js';
import { checkDirsBeforeStart, checkInstanceDirs } from '../refusals/directories.js';
import { lastMetadataCopyRefusals } from '../repair/methods.js';
import { planStorageRepairs } from '../repair/stages.js';
import { startStage } from '../services.js';
import type { Cut } from './cuts.js';
import { isRunning, type DiskIncident, type LowDisk } from './incident.js';
import { parallelStage, planDiskRepair } from './repair.js';
import { restoreReserve } from './reserve.js';

interface TopicRepair {
  readonly cuts: readonly Cut[];
  readonly risks?: readonly Risk[];
  readonly beforeBrokers?: readonly Stage[];
  readonly afterBrokers?: readonly Stage[];
}

export function planTopicRepair(
  incident: DiskIncident,
  { cuts, risks, beforeBrokers = [], afterBrokers = [] }: TopicRepair,
): { readonly stages: readonly Stage[]; readonly refusals: readonly AppError[] } {
  const { observed, disks, isOutage } = incident;
  const { freeing, facts, rolling, stuck } = planDiskRepair(incident, cuts, risks);
  const resolved = dropUnreachableHosts(observed.resolved, facts);
  const isOn = (some: readonly LowDisk[], { host }: Pick<Instance, 'host'>): boolean => some.some((disk) => disk.host.name === host.name);
  const usable = new Map([...facts].filter(([name]) => !stuck.some(({ host }) => host.name === name)));
  const start = (component: ComponentName): readonly Stage[] =>
    repairAndStart(resolved, usable, component, (one) => isOutage || isOn(disks, one));
  const stages = [
    ...freeing,
    ...start(quorumComponent(resolved.specs)),
    ...beforeBrokers,
    ...start(KAFKA_COMPONENT),
    ...rolling,
    ...afterBrokers,
  ];
  const reserves = disks.flatMap((disk) => restoreReserve(resolved.cluster, disk));
  return {
    stages: [
      ...stages,
      ...parallelStage('reserve', 'Restore the disk reserves', reserves),
      ...electionStagesAfter(stages, resolved, facts),
    ],
    refusals: [
      ...checkInstanceDirs(
        resolved,
        observed.facts,
        incident.brokers.map(({ placed }) => placed),
      ),
      ...checkDirsBeforeStart(resolved, facts, stages),
      ...lastMetadataCopyRefusals(resolved, usable),
      ...(isOutage ? noSpaceRefusals(stuck) : []),
    ],
  };
}

/** A write that fails on a full disk can leave a damaged file, which `provision` cannot repair before there is space. */
function repairAndStart(
  resolved: ResolvedCluster,
  facts: FactsByHost,
  component: ComponentName,
  isAffected: (instance: Instance) => boolean,
): readonly Stage[] {
  const { early, late, before, after } = planStorageRepairs(resolved, component, facts);
  const nodes = placedInstancesOf(resolved, component).filter((node) => facts.has(node.instance.host.name) && !late.includes(node));
  const started = nodes.filter((node) => early.includes(node) || (isAffected(node.instance) && !isRunning(node, { facts })));
  const awaited = nodes.filter((node) => started.includes(node) || isRunning(node, { facts }));
  return [...before, startStage(component, started, awaited), ...after].filter(({ actions }) => actions.length > 0);
}

export const describeStuck = (stuck: readonly LowDisk[]): string =>
  `There is no space to start the services, and this command frees none: ${formatList(
    stuck.map(({ host, mount }) => `${mount} on ${host.name}`),
    3,
  )}.`;

export const noSpaceRefusals = (stuck: readonly LowDisk[]): readonly AppError[] =>
  stuck.length === 0
    ? []
    : refusal('HOST_UNFIT', describeStuck(stuck), {
        todo: [
          'Run "fams-ops verify --only host.disk" to see what takes the space.',
          'To delete the oldest records of a topic, run "fams-ops topics trim TOPIC". To delete all of it, run "fams-ops topics delete TOPIC".',
        ],
      });
