// conf/mirror.json. A record counts once a majority of the controller hosts has it, and the highest revision wins.
import { z } from 'zod';
import type { Cluster } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { MirrorRecord, RecordedMirror, SavedComparison } from './state.js';
import { mirrorRecordPath } from './names.js';
import { tryParseJson } from '../../../util/json.js';

const FORMAT = 1;

const count = z.int().min(0);
const link = { id: z.string(), peerId: z.string() };
const mirrorLink = z.object({ ...link, logStarts: z.string().exactOptional(), dropsOffsetHeaders: z.literal(true).exactOptional() });
const partition = z.object({ copied: count, end: count, digest: z.number().nullable() });

const recordSchema: z.ZodType<MirrorRecord> = z.object({
  role: z.enum(['primary', 'standby', 'none']),
  epoch: count,
  phase: z.enum(['handover', 'takeover', 'opening']).nullable(),
  peer: z.object({ name: z.string(), clusterId: z.string(), inventory: z.string() }),
  topics: z.array(z.object({ name: z.string(), link: mirrorLink.nullable() })),
  denied: z.array(z.object({ topic: z.string(), principals: z.array(z.string()) })),
  takeover: z.array(z.object({ name: z.string(), ...link, lastTime: z.number().nullable(), partitions: z.array(partition) })),
  copiedConfigs: z
    .array(z.object({ topic: z.string(), config: z.record(z.string(), z.string()), hasHeadroom: z.boolean() }))
    .exactOptional(),
  stateTopics: z.array(z.object({ name: z.string(), group: z.string(), inputs: z.array(z.string()) })).exactOptional(),
  groups: z.array(z.object({ name: z.string(), unread: count, reread: count, missing: count })).exactOptional(),
  endedAs: z.enum(['primary', 'standby']).exactOptional(),
});

const headSchema = z.looseObject({ format: count, revision: count });

export const formatMirrorRecord = (record: MirrorRecord, revision: number): string =>
  `${JSON.stringify({ format: FORMAT, revision, ...record })}\n`;

/** Null if the file is damaged. A file of a later release has a revision but no record, so that it is not replaced. */
export function parseMirrorRecord(text: string): Pick<RecordedMirror, 'record' | 'revision'> | null {
  try {
    const head = headSchema.parse(JSON.parse(text));
    return { revision: head.revision, record: head.format === FORMAT ? recordSchema.parse(head) : null };
  } catch {
    return null;
  }
}

const comparisonsSchema = z.object({
  format: z.literal(FORMAT),
  topics: z.array(z.object({ ...link, at: z.number(), settled: z.array(z.string()), difference: z.string().nullable() })),
});

export const formatComparisons = (topics: readonly SavedComparison[]): string => `${JSON.stringify({ format: FORMAT, topics })}\n`;

/** The latest of each topic on any host. A file that cannot be read only causes another comparison. */
export function parseComparisons(texts: readonly string[]): readonly SavedComparison[] {
  const all = texts.flatMap((text) => comparisonsSchema.safeParse(tryParseJson(text)).data?.topics ?? []);
  return [...new Map(all.toSorted((a, b) => a.at - b.at).map((one) => [one.id, one])).values()];
}

/** Undefined if no host has the file. */
export function recordedMirrorOf(cluster: Cluster, facts: FactsByHost): RecordedMirror | undefined {
  const copies = cluster.hosts.flatMap((host) => {
    const file = facts.get(host.name)?.files[mirrorRecordPath(cluster, host)];
    if (file === undefined) return [];
    const parsed = parseMirrorRecord(file.kind === 'file' ? (file.text ?? '') : '');
    const exists = file.kind !== 'absent';
    return [{ host: host.name, exists, isDamaged: exists && parsed === null, record: null, revision: 0, ...parsed }];
  });
  const [latest] = copies.filter(({ exists }) => exists).toSorted((a, b) => b.revision - a.revision);
  if (latest === undefined) return undefined;
  const { record, revision } = latest;
  const outdated = copies.filter((copy) => copy.revision !== revision).map(({ host }) => host);
  return { record, revision, outdated, damaged: copies.filter(({ isDamaged }) => isDamaged).map(({ host }) => host) };
}
