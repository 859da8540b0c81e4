// Detects a KRaft node's meta.properties or quorum-state left empty or truncated by a power loss. Either stops Kafka from starting.
import type { Layout } from '../../model/component.js';
import type { FileFacts, HostFacts } from '../../model/facts.js';
import { parseJsonObject } from '../../util/json.js';

export interface DamagedKraftFile {
  readonly file: 'meta.properties' | 'quorum-state';
  readonly dir: string;
  readonly path: string;
  readonly problem: 'is empty' | 'is truncated or corrupt' | 'is missing';
}

/**
 * `rewrite`: no vote is affected. `rejoin`: the other members first form a quorum. `recover`: the only member keeps its identity.
 * `recover-unproven`: a member keeps its identity because the others need its vote.
 */
export type RepairMethod = 'rewrite' | 'rejoin' | 'recover' | 'recover-unproven';

/** Kafka keeps the metadata log in the first data directory. */
export const quorumStatePath = (dir: string): string => `${dir}/__cluster_metadata-0/quorum-state`;

/** Reads an id from meta.properties; null unless all 22 characters are present. */
export const metaPropertiesId = (text: string, key: 'cluster' | 'directory'): string | null =>
  new RegExp(String.raw`^${key}\.id=([\w-]{22})$`, 'm').exec(text)?.[1] ?? null;

/** Checks only data directories that contain fams-ops.json, because fams-ops refuses to use any other. */
export function findDamagedKraftFiles({ membership, dataDirs }: Layout, host: HostFacts | undefined): readonly DamagedKraftFile[] {
  if (membership === undefined || host === undefined) return [];
  const { markerFile, initialQuorum } = membership.format;
  return dataDirs.flatMap((dataDir, i): readonly DamagedKraftFile[] => {
    const { path: dir } = dataDir;
    const facts = host.dirs[dir];
    if (facts?.kind !== 'dir' || facts.identity === null || hasForeignMetaProperties({ membership }, dir, host)) return [];
    const [meta, state] = [host.files[`${dir}/${markerFile}`], host.files[quorumStatePath(dir)]];
    // An initial controller without a quorum-state file was started before it was formatted, so it has no data to lose.
    const wasUsed = dataDir.holdsData(facts.entries) && (initialQuorum === null || state?.kind === 'file');
    const metaProblem = meta?.kind === 'absent' && wasUsed ? 'is missing' : problemOf(meta, isComplete);
    const stateProblem = i === 0 ? problemOf(state, isQuorumState) : null;
    return [
      ...(metaProblem === null ? [] : [{ file: 'meta.properties', dir, path: `${dir}/${markerFile}`, problem: metaProblem } as const]),
      ...(stateProblem === null ? [] : [{ file: 'quorum-state', dir, path: quorumStatePath(dir), problem: stateProblem } as const]),
    ];
  });
}

function problemOf(file: FileFacts | undefined, isValid: (text: string) => boolean): DamagedKraftFile['problem'] | null {
  if (file?.kind !== 'file' || isValid(file.text ?? '')) return null;
  return file.size === 0 ? 'is empty' : 'is truncated or corrupt';
}

const isComplete = (text: string): boolean =>
  /^version=1$/m.test(text) &&
  /^node\.id=\d+$/m.test(text) &&
  metaPropertiesId(text, 'cluster') !== null &&
  metaPropertiesId(text, 'directory') !== null;

/** Whether meta.properties belongs to another cluster. Nothing in such a directory is changed, even if it is damaged. */
export function hasForeignMetaProperties({ membership }: Pick<Layout, 'membership'>, dir: string, host: HostFacts): boolean {
  if (membership === undefined) return false;
  const { markerFile, lines } = membership.format;
  const file = host.files[`${dir}/${markerFile}`];
  const clusterId = file?.kind === 'file' ? metaPropertiesId(file.text ?? '', 'cluster') : null;
  return clusterId !== null && !lines.includes(`cluster.id=${clusterId}`);
}

const isQuorumState = (text: string): boolean => 'data_version' in (parseJsonObject(text) ?? {});
