// What is wrong with a node: its damaged files, and the cause that `status` and `verify` both give.
import { findDamagedKraftFiles, hasForeignMetaProperties } from '../../kafka/index.js';
import type { DataDir } from '../../model/component.js';
import type { DamagedFile } from '../../model/damage.js';
import type { HostFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { pluralize } from '../../util/text.js';
import { parseIdentityRecord } from '../resolve/ids.js';

interface FileProblem {
  readonly path: string;
  readonly problem: string;
}

type LocatedDamage = DamagedFile & FileProblem & { readonly dir: string };

export function identityTextOf(dir: string, host: HostFacts | undefined): string {
  const facts = host?.dirs[dir];
  return facts?.kind === 'dir' ? (facts.identity ?? '') : '';
}

function hasOwnIdentity({ path, record }: DataDir, host: HostFacts): boolean {
  const stored = parseIdentityRecord(identityTextOf(path, host));
  return stored?.cluster === record.cluster && stored.component === record.component && stored.id === record.id;
}

/** Leaves out meta.properties and quorum-state, and the directories of other nodes and clusters. */
export function damagedDataFiles({ layout }: PlacedInstance, host: HostFacts | undefined): readonly LocatedDamage[] {
  if (host === undefined) return [];
  return layout.dataDirs.flatMap((dataDir) => {
    const dir = dataDir.path;
    const damaged = host.scans?.[dir]?.damaged ?? [];
    if (damaged.length === 0 || !hasOwnIdentity(dataDir, host) || hasForeignMetaProperties(layout, dir, host)) return [];
    return damaged.map((file) => ({ ...file, dir, path: `${dir}/${file.name}` }));
  });
}

export const allDamagedFiles = (node: PlacedInstance, host: HostFacts | undefined): readonly FileProblem[] => [
  ...findDamagedKraftFiles(node.layout, host),
  ...damagedDataFiles(node, host),
];

const MAX_NAMED_FILES = 5;

export function describeDamage(files: readonly FileProblem[]): string {
  const named = files.slice(0, MAX_NAMED_FILES).map(({ path, problem }) => `${path} ${problem}`);
  const more = files.length - named.length;
  return [...named, ...(more > 0 ? [pluralize(more, 'more damaged file')] : [])].join('; ');
}

/** Why the service does not run, or why its last process ended. A damaged file comes first, because Kafka's error often omits it. */
export function failureCauseOf(node: PlacedInstance, host: HostFacts | undefined): string | null {
  const service = host?.services[node.instance.component];
  const causes = [describeDamage(allDamagedFiles(node, host)), service?.failure ?? service?.lastExit ?? ''].filter((cause) => cause !== '');
  return causes.length === 0 ? null : causes.join('; ');
}

/** A process that fails during its start never opens its ports, except for the metrics port. */
export function isListening({ instance, layout }: PlacedInstance, host: HostFacts): boolean {
  const pid = host.services[instance.component]?.pid ?? null;
  return (
    pid !== null &&
    host.listeners.some((held) => held.pid === pid && layout.ports.some(({ port, metrics }) => !metrics && port === held.port))
  );
}
