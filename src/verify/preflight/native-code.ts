import { check, facts, ok, warn } from '../../model/checks/check.js';
import { hostOsLimitsSource } from './sources.js';
import { kafkaReleaseOf } from '../../kafka/index.js';
import type { Finding } from '../../model/check.js';
import type { HostFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import type { HostOsLimits } from './read-limits.js';
import { evaluateEachHost } from './hosts.js';

export const hostNativeCode = check({
  id: 'host.native-code',
  title: 'The native Snappy library can be loaded',
  phase: 'before',
  needs: { facts, limits: hostOsLimitsSource },
  explain:
    'Snappy compression needs a native library. Each Kafka release includes it for some CPU architectures, and only for glibc, not ' +
    'for musl (Alpine). The library is extracted to a temporary directory and loaded from there. fams-ops puts that directory under ' +
    'the home directory, so a full or noexec /tmp is harmless, but a noexec home directory is not. Warns if the library cannot be ' +
    'loaded, because brokers then reject Snappy-compressed records and the calculator cannot read them.',
  judge: ({ facts, limits }, resolved) => {
    const { snappyArchitectures } = kafkaReleaseOf(resolved.cluster.software.kafka.version);
    return evaluateEachHost(facts, resolved, (host, placed) => {
      const hostLimits = limits.get(host.host);
      return hostLimits === undefined || placed.length === 0 ? [] : [judgeHost(host, placed, hostLimits, snappyArchitectures)];
    });
  },
});

function judgeHost(facts: HostFacts, placed: readonly PlacedInstance[], { mounts, musl }: HostOsLimits, architectures: RegExp): Finding {
  const { host } = facts;
  const processor = facts.system.split(' ').at(-1) ?? '';
  if (!architectures.test(processor))
    return unsupportedWarning(host, processor, `Snappy has no native library for the ${processor} architecture`);
  if (musl) return unsupportedWarning(host, 'musl', 'the native Snappy library requires glibc, but this host uses musl');
  const mount = noexecMount(facts, placed, mounts);
  if (mount === undefined) return ok(host, null, 'the native Snappy library can be loaded');
  const fix = `Remount ${mount} on ${host} without noexec, or set paths.home to a directory on another file system.`;
  return warn(host, mount, `${mount} is mounted noexec, so the native Snappy library cannot be loaded: ${SNAPPY_IMPACT}`, fix);
}

const SNAPPY_IMPACT = 'Snappy-compressed records will be rejected';
const AVOID_SNAPPY = 'Configure producers to use gzip or no compression. Nothing else in the cluster needs Snappy.';

const unsupportedWarning = (host: string, value: string, reason: string): Finding =>
  warn(host, value, `${reason}: ${SNAPPY_IMPACT}`, AVOID_SNAPPY);

const noexecMount = ({ dirs }: HostFacts, placed: readonly PlacedInstance[], mounts: HostOsLimits['mounts']): string | undefined =>
  [...new Set(placed.map(({ layout }) => layout.service.base))]
    .map((base) => dirs[base]?.disk?.mount)
    .find((at) => at !== undefined && mounts.get(at)?.options.includes('noexec'));
