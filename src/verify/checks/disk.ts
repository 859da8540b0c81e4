// When a data directory is full, a broker halts and a quorum member stops serving.
import {
  crit,
  ok,
  unknown,
  warn,
  remedy,
  conditional,
  on,
  forHost,
  reads,
  changes,
  destroys,
  ops,
  asRootCause,
  check,
  facts,
} from '../../model/checks/check.js';
import { quoteShellArg } from '../../errors/shell-quote.js';
import { formatList, pluralize } from '../../util/text.js';
import type { Finding, Remedy } from '../../model/check.js';
import type { Cluster } from '../../model/cluster.js';
import type { HostFacts } from '../../model/facts.js';
import { dataDisksOf, DISK_LIMITS, diskLimitsOf, fullBelowKb, isFull, isLow, type DataDisk } from '../../model/queries/disks.js';
import { isCompacted } from '../../model/queries/topics.js';
import { isInternalName } from '../../plan/disks/protected-topics.js';
import { groupBy, sumOf } from '../../util/collections.js';
import { diskUsageSource, strayReplicasOn, type DiskUsage } from '../disk-usage.js';
import { rebalanceMakesRoom, retiringDiskRemedy, retiringDisksOf, withRebalanceRemedy } from './disk-balance.js';
import { isApplication } from '../../model/queries/applications.js';
import { applicationDisks } from './application-disks.js';
import { writeProbeSource } from '../write-probes.js';

const MAX_STRAY_PATHS = 20;

export const hostDisk = check({
  id: 'host.disk',
  title: 'Data directories have free space',
  phase: 'any',
  needs: { facts, usage: diskUsageSource, probes: writeProbeSource },
  limits: DISK_LIMITS,
  impact: { crit: 'disk-at-risk' },
  explain:
    'Checks the free space and free inodes of each file system that contains data. A broker halts as soon as a write fails, so the ' +
    'check is critical before the disk is completely full. It warns below warnPercent or warnMegabytes (in MiB) of free space and is critical ' +
    'below critPercent. It is also critical if a file system that fams-ops or its services write to is mounted read-only, which Linux ' +
    'does after disk errors, or if a test write of one byte to a data disk fails or hangs. The disk reserve counts as free only for ' +
    'the warning. A finding says how much of the space Kafka takes.',
  judge: ({ facts, usage, probes }, resolved, placed) => {
    const { cluster } = resolved;
    const disks = groupBy(dataDisksOf({ placed }, facts), ({ host }) => host.name);
    const retiring = groupBy(retiringDisksOf(placed, facts, resolved), ({ host }) => host.name);
    const ranking = largestTopics([...usage.values()].flatMap((mounts) => [...mounts.values()]));
    return cluster.hosts.flatMap(({ name }) => {
      const host = facts.get(name);
      if (host === undefined) return [];
      const layouts = placed.filter(({ instance }) => instance.host.name === name).map(({ layout }) => layout);
      const paths = (key: 'dirs' | 'dataDirs'): readonly string[] => [
        ...new Set(layouts.flatMap((layout) => layout[key].map(({ path }) => path))),
      ];
      const readOnly = readOnlyMounts(host, [...paths('dataDirs'), ...paths('dirs')]);
      const servicesOn = (mount: string): readonly string[] =>
        (disks.get(name) ?? []).filter((disk) => disk.mount === mount).flatMap(servicesOf);
      return [
        ...readOnly.map(([mount, mountPaths]) => asRootCause(servicesOn(mount), judgeReadOnly(name, mount, mountPaths))),
        ...[...(probes.get(name) ?? [])].map(([mount, problem]) => asRootCause(servicesOn(mount), judgeFailedWrite(name, mount, problem))),
        ...unreadableDisks(host, paths('dataDirs')),
        ...(disks.get(name) ?? []).map((disk, _, all) => {
          const used = usage.get(name)?.get(disk.mount);
          const finding = judgeDisk(cluster, disk, used, ranking);
          const isUneven = finding.status !== 'ok' && rebalanceMakesRoom(disk, all, used, resolved);
          return withStrayReplicas(
            isUneven ? { ...finding, ...withRebalanceRemedy(disk, finding) } : finding,
            strayReplicasOn(disk, host),
            used,
          );
        }),
        ...applicationDisks(cluster, host, placed, disks.get(name) ?? []),
        ...(retiring.get(name) ?? []).map((disk) => {
          const finding = judgeDisk(cluster, disk, undefined, []);
          return finding.status === 'ok' ? finding : { ...finding, ...retiringDiskRemedy(disk) };
        }),
      ];
    });
  },
});

/** They are never deleted unasked: after a lost quorum, they can be the only copy. */
function withStrayReplicas(finding: Finding, paths: readonly string[], usage: DiskUsage | undefined): Finding {
  if (paths.length === 0) return finding;
  const size = usage === undefined ? '' : ` (${formatSize(usage.strayKb)})`;
  const remove = conditional(on(finding.target, destroys('rm -r', ...paths.slice(0, MAX_STRAY_PATHS))));
  return {
    ...finding,
    message: `${finding.message}; no retention applies to ${pluralize(paths.length, 'stray replica')}${size} of deleted or reassigned partitions`,
    ...remedy`${finding}${finding.fix === '' ? '' : ' '}If you need none of the stray replicas' records, run ${remove}.`,
  };
}

/** Returns each read-only mount point with the paths on it. */
function readOnlyMounts(host: HostFacts, paths: readonly string[]): readonly (readonly [string, readonly string[]])[] {
  const mountPaths = new Map<string, readonly string[]>();
  for (const path of paths) {
    const mount = host.dirs[path]?.readOnlyMount;
    if (mount !== undefined) mountPaths.set(mount, [...(mountPaths.get(mount) ?? []), path]);
  }
  return [...mountPaths];
}

const judgeReadOnly = (host: string, mount: string, paths: readonly string[]): Finding =>
  crit(
    host,
    0,
    `${mount} is mounted read-only: cannot write to ${formatList(paths, 3)}`,
    remedy`Check ${forHost(host, reads('dmesg | tail'))} and ${on(host, reads('grep', ` ${mount} `, '/proc/mounts'))}. Linux remounts a file system read-only after disk errors. After fixing the disk, run ${conditional(forHost(host, changes('mount -o remount,rw', mount)))} as root.`,
  );

const servicesOf = ({ host, dirs }: DataDisk): readonly string[] => [
  ...new Set(dirs.map(({ owner }) => `${host.name}/${owner.instance.component}`)),
];

const judgeFailedWrite = (host: string, mount: string, problem: string): Finding =>
  crit(
    host,
    0,
    `${mount} takes no writes: ${problem}`,
    remedy`Check ${forHost(host, reads('dmesg | tail'))} on ${host}; a restart of the services does not help. If a snapshot has left the file system frozen, run ${conditional(forHost(host, changes('fsfreeze --unfreeze', mount)))} as root. Otherwise repair or replace the disk.`,
  );

const unreadableDisks = ({ host, dirs }: HostFacts, paths: readonly string[]): readonly Finding[] =>
  paths
    .filter((path) => !dirs[path]?.disk && dirs[path]?.readOnlyMount === undefined)
    .map((path) => unknown(host, `could not read the free space of ${path}`, remedy`Check ${on(host, reads('df', path))}.`));

/** Over all low disks, so that they get the same remedy. */
const largestTopics = (usages: readonly DiskUsage[]): readonly string[] =>
  [
    ...groupBy(
      usages.flatMap(({ kbByTopic }) => [...kbByTopic]),
      ([topic]) => topic,
    ),
  ]
    .map(([topic, sizes]) => ({ topic, kb: sumOf(sizes, ([, kb]) => kb) }))
    .toSorted((a, b) => b.kb - a.kb)
    .map(({ topic }) => topic);

function judgeDisk(cluster: Cluster, disk: DataDisk, usage: DiskUsage | undefined, ranking: readonly string[]): Finding {
  const host = disk.host.name;
  // A broker cannot write to the reserve, which may be larger than critPercent.
  const space = (disk.freeKb / Math.max(1, disk.sizeKb)) * 100;
  // File systems without a fixed inode count report 0.
  const inodes = disk.inodes === 0 ? 100 : (disk.freeInodes / disk.inodes) * 100;
  const freePercent = Math.min(space, inodes);
  const value = Math.floor(freePercent);
  const free = inodes < space ? `${disk.freeInodes} inodes` : formatSize(disk.freeKb);
  const reserve = disk.reserveKb > 0 ? ` and a reserve of ${formatSize(disk.reserveKb)}` : '';
  const state = `${disk.mount} (${disk.dirs[0].path}) ${isFull(disk) ? 'is full: it ' : ''}has ${free} free (${value}%)${reserve}`;
  const { warnPercent, critPercent } = diskLimitsOf(cluster);
  const isCritical = isFull(disk) || freePercent < critPercent;
  // The reserve delays the warning, but only so far that it still comes well before the critical finding.
  const isNearlyCritical = freePercent < (warnPercent + critPercent) / 2;
  if (!isCritical && !isNearlyCritical && !isLow(cluster, disk)) return ok(host, value, state);
  // A topic whose loss would free next to nothing is not offered.
  const topics = ranking.filter((topic) => (usage?.kbByTopic.get(topic) ?? 0) > fullBelowKb(disk));
  const share = usage && (inodes < space ? shareOfInodes(disk, usage) : shareOfSpace(disk, usage, topics[0]));
  const ofKafka = topicRemedy(
    cluster,
    disk,
    topics.find((topic) => !isInternalName(topic)),
    usage?.compacted ?? [],
  );
  const du = `du ${inodes < space ? '-x --inodes' : '-xam'} ${quoteShellArg(disk.mount)} 2>/dev/null | sort -n | tail -n 20`;
  const ofApplications = disk.host.roles.some(isApplication)
    ? remedy` ${reads('fams-ops applications')} shows how much each application has written.`
    : remedy``;
  const ofOthers = remedy`Find the other files with ${reads('fams-ops exec -- sh -c', du)} and delete them, or enlarge the disk.${ofApplications}`;
  // Deleting records frees only a few inodes per segment.
  const ofBoth = inodes < space ? ofOthers : remedy`${ofOthers} ${ofKafka}`;
  const fix = share?.isForeign === true ? ofBoth : ofKafka;
  const finding = (isCritical ? crit : warn)(host, value, share === undefined ? state : `${state}; ${share.text}`, fix);
  return asRootCause(isFull(disk) ? servicesOf(disk) : [], finding);
}

interface Share {
  /** Whether other files take more than Kafka's. */
  readonly isForeign: boolean;
  readonly text: string;
}

function shareOfSpace({ sizeKb, freeKb }: DataDisk, { usedKb, kafkaKb, kbByTopic }: DiskUsage, largest: string | undefined): Share {
  const otherKb = Math.max(0, usedKb - kafkaKb);
  const rootKb = sizeKb - usedKb - freeKb;
  const parts = [
    `Kafka takes ${formatSize(kafkaKb)}${largest === undefined ? '' : ` (topic ${largest}: ${formatSize(kbByTopic.get(largest) ?? 0)})`}`,
    `files other than Kafka's data take ${formatSize(otherKb)}`,
  ];
  const isForeign = otherKb > kafkaKb;
  const ofRoot = rootKb > sizeKb / 50 ? [`the file system keeps ${formatSize(rootKb)} for root`] : [];
  return { isForeign, text: [...(isForeign ? parts.toReversed() : parts), ...ofRoot].join(', ') };
}

function shareOfInodes({ inodes, freeInodes }: DataDisk, { kafkaFiles }: DiskUsage): Share {
  const others = Math.max(0, inodes - freeInodes - kafkaFiles);
  return { isForeign: others > kafkaFiles, text: `Kafka takes ${kafkaFiles} inodes, files other than Kafka's data take ${others}` };
}

function topicRemedy({ topics }: Cluster, disk: DataDisk, topic: string | undefined, compacted: readonly string[]): Remedy {
  const list = remedy`${reads('fams-ops topics --sort size')} lists the topics by size.`;
  const provision = isFull(disk) ? ops.provision : conditional(ops.provision);
  if (topic === undefined) return remedy`${list} Free some space or enlarge the disk, then run ${provision}.`;
  const remove = conditional(destroys('fams-ops topics delete', topic));
  const declared = topics.find(({ name }) => name === topic);
  if (declared === undefined ? compacted.includes(topic) : isCompacted(declared.config))
    return remedy`${list} ${topic} is compacted, so lower the retention of another topic or enlarge the disk, then run ${provision}. Or delete it with ${remove}.`;
  const ofStandby = declared === undefined ? " For a standby's copy, set it in the primary's inventory and provision both." : '';
  const retention = remedy`${list} Set a lower retention.ms for ${topic} in the inventory, then run ${provision}.${ofStandby}`;
  const trim = conditional(destroys('fams-ops topics trim', topic, '--allow', 'data-loss'));
  return isFull(disk) ? remedy`${retention} Or delete its oldest records with ${trim}, or all of it with ${remove}.` : retention;
}

const formatSize = (kb: number): string =>
  kb >= 10 * 1024 * 1024 ? `${Math.round(kb / 1024 / 1024)} GiB` : `${Math.round(kb / 1024)} MiB`;
