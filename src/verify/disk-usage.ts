// Reads the disk usage of hosts that are low on space or have stray replicas. Any other host costs no request.
import { loadRemoteScript, requireScriptSuccess } from '../hosts/session/scripts.js';
import { brokenShellRemedy, defineHostDataSource, facts } from '../model/checks/check.js';
import { dataDisksOf, isLow, RESERVE_FILE, type DataDisk } from '../model/queries/disks.js';
import { sumOf } from '../util/collections.js';
import type { HostFacts } from '../model/facts.js';

export interface DiskUsage {
  /** Of the whole file system. */
  readonly usedKb: number;
  /** The files of the brokers and the quorum, with the reserve. */
  readonly kafkaKb: number;
  readonly kafkaFiles: number;
  readonly kbByTopic: ReadonlyMap<string, number>;
  readonly strayKb: number;
  /** The topics that the log cleaner has worked on. */
  readonly compacted: readonly string[];
}

const SCRIPT_MS = 20_000;
const STRAY = /^[\w.-]+-\d+\.[0-9a-f]{32}-stray$/;

/** Kafka 4 renames a replica that was deleted or reassigned while its broker was down, and never deletes it. */
export const strayReplicasOn = ({ dirs }: DataDisk, host: HostFacts): readonly string[] =>
  dirs.flatMap(({ path }) => {
    const dir = host.dirs[path];
    return dir?.kind === 'dir' ? dir.entries.filter((name) => STRAY.test(name)).map((name) => `${path}/${name}`) : [];
  });

/** By mount point. A disk that could not be measured is left out, because its finding matters more than this detail. */
export const diskUsageSource = defineHostDataSource<ReadonlyMap<string, DiskUsage>>({
  id: 'diskUsage',
  what: 'the disk usage',
  fix: brokenShellRemedy,
  deadlineMs: facts.deadlineMs + SCRIPT_MS,
  read: async (host, context) => {
    const { resolved, live } = context;
    const observed = await context.each(facts).get(host);
    if (observed?.ok !== true) return new Map();
    const measure = async ({ mount, dirs }: DataDisk): Promise<readonly [string, DiskUsage]> => {
      const session = live.session(host);
      const options = { deadlineMs: SCRIPT_MS, signal: live.signal, maxOutput: 16 << 20 };
      const outcome = await session.run(
        loadRemoteScript('disk-usage'),
        dirs.map(({ path }) => path),
        options,
      );
      const patterns = dirs.flatMap(({ owner }) => owner.layout.dataDirs.map(({ entryPattern }) => entryPattern));
      return [mount, parseDiskUsage(requireScriptSuccess(session, outcome, 'measure its data').stdout, new RegExp(patterns.join('|')))];
    };
    const low = dataDisksOf(resolved, new Map([[host, observed.value]])).filter(
      (disk) => isLow(resolved.cluster, disk) || strayReplicasOn(disk, observed.value).length > 0,
    );
    const results = await Promise.allSettled(low.map(measure));
    return new Map(results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : [])));
  },
});

/** @param ownEntry matches the names that Kafka creates in a data directory */
export function parseDiskUsage(output: string, ownEntry: RegExp): DiskUsage {
  const [, blocks = 0, free = 0, blockBytes = 0, files = 0] = (/^(\d{1,15}) (\d{1,15}) (\d{1,9})\n *(\d{1,15})\n/.exec(output) ?? []).map(
    Number,
  );
  const entries = [...output.matchAll(/^(\d{1,15})\t\.\/(.+)$/gm)]
    .map(([, kb, name = '']) => ({ name, kb: Number(kb) }))
    .filter(({ name }) => name === RESERVE_FILE || ownEntry.test(name));
  const kbByTopic = new Map<string, number>();
  // ZooKeeper's directory is named like a replica.
  for (const { name, kb } of entries.filter((entry) => entry.name !== 'version-2')) {
    const [, topic] = /^([\w.-]+)-\d+$/.exec(name) ?? [];
    if (topic !== undefined) kbByTopic.set(topic, (kbByTopic.get(topic) ?? 0) + kb);
  }
  const strayKb = sumOf(entries, ({ name, kb }) => (STRAY.test(name) ? kb : 0));
  const compacted = [...new Set(output.match(/(?<=^compacted )[\w.-]+$/gm))];
  return {
    usedKb: ((blocks - free) * blockBytes) / 1024,
    kafkaKb: sumOf(entries, ({ kb }) => kb),
    kafkaFiles: files,
    kbByTopic,
    strayKb,
    compacted,
  };
}
