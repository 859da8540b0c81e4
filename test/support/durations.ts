// Rough durations of test files in seconds, on an idle machine with two cores. They decide only the order and the shard of a file.

/** By path below `test`, without `.test.ts`. */
export const DURATIONS: Readonly<Record<string, number>> = {
  'cli/secret-leaks': 90,
  'cli/streams': 50,
  'cli/verify': 40,
  'backup-model/random-histories': 400,
  'unit/apply/executors-killed': 200,
  'unit/inventory/any-text': 40,
  'unit/service/supervise': 150,
  'world/mutations': 600,
  'world/world': 150,
  'cluster/backup': 600,
  'cluster/backup-histories': 400,
  'cluster/bed': 100,
  'cluster/bundle-scripts': 60,
  'cluster/bundle-spark': 60,
  'cluster/check': 100,
  'cluster/commands-kraft': 700,
  'cluster/commands-zookeeper': 450,
  'cluster/drain-and-rebalance': 400,
  'cluster/exec-rolling': 600,
  'cluster/expired-certificates': 100,
  'cluster/firewall': 30,
  'cluster/foreign-source-zookeeper': 10,
  'cluster/full-disk': 450,
  'cluster/hardened': 100,
  'cluster/kraft-faults': 750,
  'cluster/kraft-groups': 150,
  'cluster/kraft-protocol': 100,
  'cluster/kraft-settings': 20,
  'cluster/kraft-upgrade': 800,
  'cluster/log-cleaner': 100,
  'cluster/lost-host': 100,
  'cluster/metrics': 650,
  'cluster/migration': 450,
  'cluster/power-cut': 500,
  'cluster/production-settings': 600,
  'cluster/racks': 600,
  'cluster/refusals': 100,
  'cluster/remedies': 850,
  'cluster/single-broker': 100,
  'cluster/slow-uplink': 100,
  'cluster/soak': 1000,
  'cluster/streaming-faults': 1100,
  'cluster/streaming-kills': 1100,
  'cluster/streaming-midnight': 550,
  'cluster/topics': 20,
  'cluster/unmanaged-files': 100,
  'cluster/upgrade-0.4': 450,
  'cluster/watch': 100,
  'cluster/whatif': 400,
  'cluster/zookeeper-faults': 500,
  'cluster/zookeeper-groups': 20,
  'cluster/zookeeper-live': 100,
  'cluster/zookeeper-protocol': 60,
  'cluster/zookeeper-submit': 400,
};

const DEFAULT_SECONDS = { cluster: 250, other: 3 };
/** Lint runs in the first shard. It takes 100 s on both cores. */
const LINT_SECONDS = 200;

/** @param file a path from the repository's root */
export function durationOf(file: string): number {
  const name = file.replace(/^test\/|\.test\.ts$/g, '');
  return DURATIONS[name] ?? DEFAULT_SECONDS[name.startsWith('cluster/') ? 'cluster' : 'other'];
}

/** Gives each file, longest first, to the shard with the least work. The result does not depend on the order of `files`. */
export function splitIntoShards(files: readonly string[], count: number): readonly (readonly string[])[] {
  const shards = Array.from({ length: count }, (_, i) => ({ seconds: i === 0 ? LINT_SECONDS : 0, files: new Array<string>() }));
  for (const file of files.toSorted().toSorted((a, b) => durationOf(b) - durationOf(a))) {
    const shortest = shards.reduce((least, shard) => (shard.seconds < least.seconds ? shard : least));
    shortest.files.push(file);
    shortest.seconds += durationOf(file);
  }
  return shards.map((shard) => shard.files);
}
