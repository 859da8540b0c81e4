import { check, crit, facts, ok, warn } from '../../model/checks/check.js';
import { hostOsLimitsSource } from './sources.js';
import { kafkaReleaseOf } from '../../kafka/index.js';
import { sparkGenerationOf } from '../../registry/streaming.js';
import type { Finding } from '../../model/check.js';
import type { Cluster } from '../../model/cluster.js';
import type { HostFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import type { HostOsLimits } from './read-limits.js';
import { evaluateEachHost } from './hosts.js';

export const hostNativeCode = check({
  id: 'host.native-code',
  title: 'Native libraries can be loaded, and scripts executed',
  phase: 'before',
  needs: { facts, limits: hostOsLimitsSource },
  explain:
    'Snappy and zstd compression need native libraries. Each Kafka release includes Snappy for some CPU architectures, and only for ' +
    'glibc, not for musl (Alpine). The libraries are extracted to a temporary directory and loaded from there. fams-ops puts that ' +
    'directory under the home directory, so a full or noexec /tmp is harmless, but a noexec home directory is not. Warns if a library ' +
    'cannot be loaded, because brokers then reject records with that compression and the calculator cannot read them. Critical for a ' +
    'worker of Spark 1.3.1 in a noexec home directory, because it executes a script there to start each executor.',
  judge: ({ facts, limits }, resolved) =>
    evaluateEachHost(facts, resolved, (host, placed) => {
      const hostLimits = limits.get(host.host);
      return hostLimits === undefined || placed.length === 0 ? [] : [judgeHost(host, placed, hostLimits, resolved.cluster)];
    }),
});

function judgeHost(facts: HostFacts, placed: readonly PlacedInstance[], { mounts, musl }: HostOsLimits, cluster: Cluster): Finding {
  const { host } = facts;
  const mount = noexecMount(facts, placed, mounts);
  if (mount !== undefined) return judgeNoexec(host, mount, placed, cluster);
  const processor = facts.system.split(' ').at(-1) ?? '';
  if (!kafkaReleaseOf(cluster.software.kafka.version).snappyArchitectures.test(processor))
    return unsupportedWarning(host, processor, `Snappy has no native library for the ${processor} architecture`);
  if (musl) return unsupportedWarning(host, 'musl', 'the native Snappy library requires glibc, but this host uses musl');
  return ok(host, null, 'the native Snappy library can be loaded');
}

function judgeNoexec(host: string, mount: string, placed: readonly PlacedInstance[], cluster: Cluster): Finding {
  const { nativeCodecs } = kafkaReleaseOf(cluster.software.kafka.version);
  const { executorScript } = sparkGenerationOf(cluster);
  const runsExecutors = placed.some(({ instance }) => instance.component === 'spark-worker');
  const codecs = nativeCodecs.join(' or ');
  const problem =
    `${mount} is mounted noexec, so native libraries cannot be loaded: records compressed with ${codecs} will be rejected. ` +
    'A Kafka tool that you run by hand, also from a remedy, needs "sh bin/kafka-run-class.sh CLASS" instead of its own script';
  const fix = `Remount ${mount} on ${host} without noexec, or set paths.home to a directory on another file system.`;
  if (placed.some(({ instance }) => instance.javaBundle !== undefined))
    return crit(host, mount, `${mount} is mounted noexec, so the Java of java.bundle cannot start`, fix);
  if (!runsExecutors) return warn(host, mount, problem, fix);
  if (executorScript === null)
    return warn(
      host,
      mount,
      `${problem}. Spark applications that shuffle or use RocksDB will fail, because they need native code too`,
      fix,
    );
  return crit(
    host,
    mount,
    `${problem}. Spark ${cluster.software.spark.version} cannot start executors, because its worker executes ${executorScript}`,
    fix,
  );
}

const SNAPPY_IMPACT = 'Snappy-compressed records will be rejected';
const AVOID_SNAPPY = 'Configure producers to use gzip or no compression. Nothing else in the cluster needs Snappy.';

const unsupportedWarning = (host: string, value: string, reason: string): Finding =>
  warn(host, value, `${reason}: ${SNAPPY_IMPACT}`, AVOID_SNAPPY);

const noexecMount = ({ dirs }: HostFacts, placed: readonly PlacedInstance[], mounts: HostOsLimits['mounts']): string | undefined =>
  [...new Set(placed.map(({ layout }) => layout.service.base))]
    .map((base) => dirs[base]?.disk?.mount)
    .find((at) => at !== undefined && mounts.get(at)?.options.includes('noexec'));
