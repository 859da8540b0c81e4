// The stages that free full disks. Segments are deleted while their broker is stopped: Kafka itself would take minutes, in which the
// producers fill the disk again.
import type { FactsByHost } from '../../model/facts.js';
import { actionHead, type Action, type ActionOfKind, type Risk, type Stage } from '../../model/plan/action.js';
import { partitionName } from '../../model/plan/replicas.js';
import { isFull, isOutOfInodes } from '../../model/queries/disks.js';
import { flatMapWithFacts, KAFKA_COMPONENT, quorumMembersOf, runningBrokerId } from '../../model/queries/instances.js';
import { predictPartitionOutage } from '../../model/queries/partition-losses.js';
import { activeTopics, minIsr } from '../../model/queries/topics.js';
import type { ObservedCluster, PlacedInstance } from '../../model/resolved.js';
import { replicaName } from '../../model/corruption.js';
import { isServiceActive, startAction, stopAction } from '../../service-files/actions.js';
import { groupBy, sumOf } from '../../util/collections.js';
import { formatList, pluralize } from '../../util/text.js';
import { formatDecimalBytes } from '../../util/units.js';
import { isListening } from '../repair/damage.js';
import { bytesFreedBy, keptBaseOf, type Cut } from './cuts.js';
import { isRunning, partitionsOnFull, type AffectedBroker, type DiskIncident, type LowDisk } from './incident.js';
import { planFirstQuorum } from './quorum-epochs.js';
import { releaseReserve } from './reserve.js';
import { withServiceStopped } from '../../model/queries/service-stopped.js';

export interface DiskRepair {
  /** Stops the brokers that are down, and frees their disks. The caller starts them. */
  readonly freeing: readonly Stage[];
  /** The facts after `freeing`. */
  readonly facts: FactsByHost;
  /** Frees the disks of the brokers that still serve, one at a time. */
  readonly rolling: readonly Stage[];
  /** The disks on which a service is down or cannot be restarted, and nothing can be freed. */
  readonly stuck: readonly LowDisk[];
}

export const parallelStage = (id: string, title: string, actions: readonly Action[]): readonly Stage[] =>
  actions.length === 0 ? [] : [{ id, title, actions, width: 'all', after: [] }];

/** Without a controller, a controlled shutdown hangs for minutes. */
const DOWN_STOP_MS = 10_000;

export const cutsOn = (disks: readonly LowDisk[], cuts: readonly Cut[]): readonly Cut[] => {
  const replicas = new Set(disks.flatMap((disk) => disk.replicas));
  return cuts.filter(({ replica }) => replicas.has(replica));
};

/** @param risks those of deleting the segments */
export function planDiskRepair(incident: DiskIncident, cuts: readonly Cut[], risks: readonly Risk[] = []): DiskRepair {
  const { observed, disks, brokers } = incident;
  const hasCuts = (some: readonly LowDisk[]): boolean => cutsOn(some, cuts).length > 0;
  const gainsNothing = (disk: LowDisk): boolean => isFull(disk) && !hasCuts([disk]) && (disk.reserveKb === 0 || isOutOfInodes(disk));
  const helped = brokers.filter((broker) => !broker.disks.some(gainsNothing) || hasCuts(broker.disks));
  const down = helped.filter((broker) => broker.condition === 'down' && (hasCuts(broker.disks) || broker.disks.some(isFull)));
  const due = helped.filter((broker) => broker.condition === 'impaired' || (broker.condition === 'serving' && hasCuts(broker.disks)));
  // A KRaft node does not start again while any of its disks is full.
  const rolled = due.filter((broker) => broker.placed.layout.membership === undefined || !broker.disks.some(gainsNothing));
  const blocking = due.filter((broker) => !rolled.includes(broker)).flatMap((broker) => broker.disks);
  // Root can still write to the blocks that ext4 reserves.
  const keepsServiceDown = (disk: LowDisk): boolean =>
    observed.facts.get(disk.host.name)?.uid !== 0 && disk.dirs.some(({ owner }) => !isRunning(owner, observed));
  const crashing = crashingMembersOn(
    disks.filter((disk) => isFull(disk) && !gainsNothing(disk)),
    incident,
  );
  const quorum = planFirstQuorum(incident);
  const stopped = [...down.map(({ placed }) => placed), ...new Set([...crashing, ...quorum.late])].filter(({ instance }) =>
    isServiceActive(observed.facts.get(instance.host.name)?.services[instance.component]),
  );
  const stops = stopped.map(({ instance, layout }) => stopAction(instance.host.name, { ...layout.service, stopMs: DOWN_STOP_MS }, true));
  const releases = disks.filter((disk) => isFull(disk) && !gainsNothing(disk)).flatMap(releaseReserve);
  return {
    freeing: [
      ...parallelStage('disks:stop', 'Stop the services that have no space', stops),
      ...parallelStage('disks:free', 'Free disk space', [...down.flatMap((broker) => deletions(broker, cuts, risks)), ...releases]),
      ...quorum.stages,
    ],
    facts: stopped.reduce(withServiceStopped, observed.facts),
    // The risks of a later stop depend on the earlier repairs, and are assessed when it is due.
    rolling: rolled.flatMap((broker, i) =>
      restartStages(broker, deletions(broker, cuts, risks), i + down.length === 0 ? stopRisksOf(broker, observed) : []),
    ),
    stuck: disks.filter((disk) => gainsNothing(disk) && (keepsServiceDown(disk) || blocking.includes(disk))),
  };
}

type Deletion = ActionOfKind<'segments-delete'>;

/** A quorum member in a crash loop has a process for most of the time. A new start ends its back-off and resets its restart count. */
const crashingMembersOn = (disks: readonly LowDisk[], { observed, isOutage }: DiskIncident): readonly PlacedInstance[] =>
  flatMapWithFacts(quorumMembersOf(observed.resolved), observed.facts, (member, host) => {
    const hasCrashed = host.services[member.instance.component]?.lastExit !== undefined;
    const isAffected = disks.some(({ dirs }) => dirs.some(({ owner }) => owner === member));
    return hasCrashed && isAffected && (isOutage || !isListening(member, host)) ? [member] : [];
  });

const deletions = (
  { placed: { instance, layout }, disks }: AffectedBroker,
  cuts: readonly Cut[],
  risks: readonly Risk[],
): readonly Deletion[] =>
  layout.dataDirs.flatMap(({ path, record }) => {
    const inDir = cutsOn(disks, cuts).filter(({ replica }) => replica.logDir === path);
    return [...groupBy(inDir, ({ replica }) => replica.topic)].map(([topic, own]) => ({
      ...actionHead(instance.host.name, KAFKA_COMPONENT, 'segments-delete', `${path}/${topic}`),
      summary: `delete ${pluralize(
        sumOf(own, ({ count }) => count),
        'segment',
      )} of ${topic} (${formatDecimalBytes(bytesFreedBy(own))}) in ${path}`,
      risks,
      dir: { path, record },
      replicas: own.map((cut) => ({
        name: replicaName(cut.replica),
        keepFrom: keptBaseOf(cut) ?? null,
        ...(cut.newBase !== undefined && { activeBytes: cut.replica.segments.at(-1)?.bytes ?? 0 }),
      })),
    }));
  });

function restartStages({ placed, disks }: AffectedBroker, whileStopped: readonly Deletion[], risks: readonly Risk[]): readonly Stage[] {
  const host = placed.instance.host.name;
  const restart: Action = {
    ...actionHead(host, KAFKA_COMPONENT, 'segments-restart'),
    summary: [`restart ${KAFKA_COMPONENT}`, ...whileStopped.map(({ summary }) => summary)].join('; '),
    stopMs: placed.layout.service.stopMs,
    deletions: whileStopped,
    risks: [...risks, ...new Set(whileStopped.flatMap((deletion) => deletion.risks))],
    unwritable: partitionsOnFull(disks),
  };
  const after = [{ component: KAFKA_COMPONENT, hosts: [host] }];
  return [
    { id: `disks:restart:${host}`, title: `Restart the broker on ${host} with free space`, actions: [restart], width: 'one', after: [] },
    {
      id: `disks:start:${host}`,
      title: `Wait for the broker on ${host}`,
      actions: [startAction(placed)],
      width: 'all',
      after,
    },
  ];
}

/** Waiting does not help a partition whose other replicas are on full disks, so the user is asked before anything changes. */
function stopRisksOf({ placed, disks }: AffectedBroker, { metadata }: ObservedCluster): readonly Risk[] {
  const id = runningBrokerId(placed);
  const unwritable = new Set(partitionsOnFull(disks));
  const outages = (metadata.ok ? activeTopics(metadata.value) : []).flatMap((topic) =>
    topic.partitions.flatMap((state) => {
      const name = partitionName({ topic: topic.name, partition: state.partition });
      const outage = predictPartitionOutage(state, minIsr(topic, state), (replica) => replica === id);
      return state.isr.includes(id) && !unwritable.has(name) && (outage === 'offline' || outage === 'read-only') ? [{ name, outage }] : [];
    }),
  );
  return [...groupBy(outages, ({ outage }) => outage)].map(([outage, all]) => ({
    name: outage === 'offline' ? 'downtime' : 'min-isr',
    detail: `${formatList(
      all.map(({ name }) => name),
      3,
    )} would be ${outage} until the broker is back`,
    lasting: true,
    remedy: 'The broker uses its full disk again only after a restart.',
  }));
}
