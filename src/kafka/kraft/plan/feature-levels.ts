// Plans the parts of a Kafka upgrade that are not restarts: recording the feature floor, finalizing, and removing obsolete releases.
import { describeUnfinalized, formatLevels, isUnfinalized } from '../../../model/queries/features.js';
import type { FeatureLevels } from '../../../model/observed.js';
import { actionHead, type Action, type Stage } from '../../../model/plan/action.js';
import type { PlacedInstance, ObservedCluster } from '../../../model/resolved.js';
import { previousSoftwareRemoval } from '../../../service-files/actions.js';
import {
  canRunOn,
  deployedVersions,
  featureFloorOf,
  featureFloorPath,
  mergeFloors,
  recordedFeatureFloor,
  renderFeatureFloor,
  versionInPath,
  type FeatureFloor,
} from '../releases/feature-floor.js';

/** One KRaft node on each host that fams-ops has already set up. */
const nodePerHost = ({ resolved, facts }: ObservedCluster): readonly PlacedInstance[] => [
  ...new Map(
    resolved.placed
      .filter(
        ({ instance, layout }) =>
          layout.membership !== undefined && facts.get(instance.host.name)?.dirs[`${layout.service.base}/conf`]?.kind === 'dir',
      )
      .map((node) => [node.instance.host.name, node]),
  ).values(),
];

function recordFloorStage(observed: ObservedCluster, floor: FeatureFloor): Stage {
  const text = renderFeatureFloor(floor);
  const actions = nodePerHost(observed).map(({ instance: { host, component }, layout }): Action => {
    const path = featureFloorPath(layout.service.base);
    const summary = `record the finalized feature levels in ${path}`;
    return { id: `${host.name}/file/${path}`, host: host.name, component, kind: 'file', summary, risks: [], path, text, mode: 0o644 };
  });
  return { id: 'features', title: 'Record the feature levels', actions, width: 'all', after: [], ignoresLimit: true };
}

/** Records the floor before the first change of version, and again if someone has raised a level with Kafka's own tools. */
export function planFeatureFloor(observed: ObservedCluster): readonly Stage[] {
  const { resolved, facts, metadata } = observed;
  const [floor, recorded] = [featureFloorOf(resolved, facts, metadata), recordedFeatureFloor(resolved, facts)];
  if (floor === null) return [];
  const changesVersion = deployedVersions(resolved, facts).some((version) => version !== resolved.cluster.software.kafka.version);
  const isDue = recorded === null ? changesVersion : renderFeatureFloor(recorded) !== renderFeatureFloor(floor);
  return isDue ? [recordFloorStage(observed, floor)] : [];
}

/** For a cluster in which every node runs the inventory's release. */
export function unfinalizedNotes({ resolved, facts, metadata }: ObservedCluster): readonly string[] {
  const features = metadata.ok ? metadata.value.features : undefined;
  if (features === undefined || !isUnfinalized(features)) return [];
  const { message, advice } = describeUnfinalized(features, recordedFeatureFloor(resolved, facts)?.levels);
  return [`${message}. ${advice.fix}`];
}

/** The floor is recorded first: if the run is killed in between, a rollback is refused needlessly rather than allowed wrongly. */
export function planFinalization(observed: ObservedCluster, raised: FeatureLevels): readonly Stage[] {
  const { resolved, facts, metadata } = observed;
  const { version } = resolved.cluster.software.kafka;
  const [current, [first]] = [featureFloorOf(resolved, facts, metadata), nodePerHost(observed)];
  if (current === null || first === undefined) return [];
  const floor = mergeFloors(current, { release: version, levels: raised });
  const host = first.instance.host.name;
  const summary = `finalize ${formatLevels(raised)}; this cannot be undone`;
  const finalize: Action = { ...actionHead(host, 'kafka', 'finalize'), summary, levels: raised };
  const stages: readonly Stage[] = [
    recordFloorStage(observed, floor),
    { id: 'finalize', title: 'Finalize the feature levels', actions: [finalize], width: 'all', after: [], ignoresLimit: true },
  ];
  const removal = obsoleteReleasesStage(observed, floor);
  return [...(Object.keys(raised).length === 0 ? [] : stages), ...(removal.actions.length === 0 ? [] : [removal])];
}

function obsoleteReleasesStage(observed: ObservedCluster, floor: FeatureFloor): Stage {
  const actions = nodePerHost(observed).flatMap(({ instance: { host, component } }) =>
    (observed.facts.get(host.name)?.previousSoftware ?? []).flatMap((software): readonly Action[] => {
      const version = versionInPath(software.dir);
      if (version === undefined || canRunOn(version, floor)) return [];
      const summary = `remove ${software.dir}, which can no longer run this cluster`;
      const head = { id: `${host.name}/remove/${software.dir}`, host: host.name, component, summary, risks: [] };
      return [{ ...head, kind: 'remove', ...previousSoftwareRemoval(software) }];
    }),
  );
  return { id: 'remove', title: 'Remove obsolete Kafka releases', actions, width: 'all', after: [] };
}
