// Rough durations of test files in seconds, on an idle machine with two cores. They decide only the order and the shard of a file.

/** By path below `test`, without `.test.ts`. */
export const DURATIONS: Readonly<Record<string, number>> = {
  'cli/cli': 30,
  'cli/secret-leaks': 90,
  'cli/streams': 50,
  'cli/verify': 40,
  'backup-model/random-histories': 400,
  'jobs/java': 120,
  'mirror-model/failover': 150,
  'mirror-model/histories': 200,
  'unit/apply/executors-killed': 200,
  'unit/inventory/any-text': 40,
  'unit/service-files/supervise': 150,
  'world/mutations': 600,
  'world/slips': 20,
  'world/steps': 40,
  'world/world': 150,
  'cluster/add-broker': 80,
  'cluster/backup': 520,
  'cluster/backup-histories': 240,
  'cluster/bed': 60,
  'cluster/bundle-scripts': 30,
  'cluster/bundle-spark': 20,
  'cluster/changes': 400,
  'cluster/check': 40,
  'cluster/connect': 600,
  'cluster/connect-plugins': 600,
  'cluster/connect-health': 900,
  'cluster/commands-kraft': 700,
  'cluster/commands-zookeeper': 450,
  'cluster/credentials': 900,
  'cluster/credentials-moves': 400,
  'cluster/retired-access': 500,
  'cluster/demo': 90,
  'cluster/disaster-recovery': 180,
  'cluster/drain-and-rebalance': 80,
  'cluster/everyday-change': 90,
  'cluster/exec-rolling': 600,
  'cluster/incidents-disks': 1200,
  'cluster/incidents-files': 600,
  'cluster/expired-certificates': 170,
  'cluster/failover': 280,
  'cluster/mirror-scale': 300,
  'cluster/firewall': 40,
  'cluster/foreign-source': 60,
  'cluster/foreign-source-zookeeper': 10,
  'cluster/full-disk': 240,
  'cluster/guarantees': 70,
  'cluster/hardened': 40,
  'cluster/incidents-groups': 420,
  'cluster/incidents-logdirs': 300,
  'cluster/incidents-replica': 400,
  'cluster/incidents-moved': 700,
  'cluster/java-bundle': 700,
  'cluster/kraft-faults': 750,
  'cluster/kraft-groups': 60,
  'cluster/kraft-operations': 120,
  'cluster/kraft-protocol': 40,
  'cluster/kraft-repairs': 80,
  'cluster/kraft-settings': 20,
  'cluster/kraft-submit': 210,
  'cluster/kraft-upgrade': 460,
  'cluster/log-cleaner': 20,
  'cluster/lost-host': 110,
  'cluster/main-job': 100,
  'cluster/many-hosts': 60,
  'cluster/metrics': 310,
  'cluster/migration': 170,
  'cluster/migration-by-hand': 60,
  'cluster/mirror-faults': 600,
  'cluster/moved-data': 100,
  'cluster/noexec-home': 200,
  'cluster/operator-disconnect': 50,
  'cluster/platform-debian-12': 120,
  'cluster/platform-debian-13': 200,
  'cluster/platform-kafka-4': 450,
  'cluster/platform-mixed-java': 350,
  'cluster/power-cut': 420,
  'cluster/produce': 130,
  'cluster/production-settings': 410,
  'cluster/racks': 240,
  'cluster/reboot': 100,
  'cluster/recovery': 90,
  'cluster/refusals': 60,
  'cluster/remedies': 500,
  'cluster/single-broker': 100,
  'cluster/slow-uplink': 50,
  'cluster/soak': 1000,
  'cluster/spark-security': 100,
  'cluster/streaming-faults': 1100,
  'cluster/streaming-kills': 1100,
  'cluster/streaming-midnight': 550,
  'cluster/topics': 20,
  'cluster/tutorial': 400,
  'cluster/pair': 170,
  'cluster/unmanaged-files': 40,
  'cluster/upgrade': 100,
  'cluster/upgrade-0.4': 220,
  'cluster/upgrade-0.6': 200,
  'cluster/upgrade-0.7': 600,
  'cluster/users': 150,
  'cluster/fresh-runner': 150,
  'cluster/watch': 90,
  'cluster/web': 150,
  'cluster/whatif': 240,
  'cluster/zookeeper-faults': 230,
  'cluster/zookeeper-groups': 20,
  'cluster/zookeeper-live': 40,
  'cluster/zookeeper-protocol': 40,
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
