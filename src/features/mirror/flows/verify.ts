// Reads both clusters for the mirror checks.
import { mirrorRecordOf } from '../model/claims.js';
import { AppError } from '../../../errors/app-error.js';
import { formatList } from '../../../util/text.js';
import { facts as factsSource } from '../../../model/checks/check.js';
import type { EventSink } from '../../../model/event.js';
import type { ClusterReadCache } from '../../../verify/reads.js';
import type { FlowOptions } from '../../../run/options.js';
import { REAL_DEPENDENCIES } from '../../../run/run.js';
import { connectToPeer, readPeer, memberNameOf, isInPair } from './peer.js';
import { createPairMember, pauseOf } from './member/member.js';
import { isSelectedTopic } from '../model/names.js';
import { readMirrorStatus, type MirrorStatus, type StatusRequest } from '../checks/status.js';
import type { CheckSelection } from '../../../verify/select-checks.js';
import type { Check } from '../../../model/check.js';
import { COMPARISON_DEADLINE_MS, mirrorSource } from '../checks/source.js';

declare module '../../../verify/select-checks.js' {
  interface CheckSelection {
    /** The mirrored topics to compare whole: names, or prefixes followed by `*`. */
    readonly compare?: readonly string[];
    /** For a caller that must not wait long for a slow link between the clusters, or for a broker that hangs. */
    readonly mirrorDeadlines?: { readonly comparisonMs: number; readonly totalMs: number };
  }
}

export async function supplyMirrorStatus(
  reads: ClusterReadCache,
  checks: readonly Check[],
  options: CheckSelection & FlowOptions,
): Promise<void> {
  if (options.compare !== undefined) {
    const status = await compareMirroredTopics(reads, options, options.compare);
    reads.supply(mirrorSource, () => Promise.resolve(status));
  } else if (isInPair(reads.resolved) && checks.some(({ needs }) => needs.includes(mirrorSource))) {
    const { comparisonMs = COMPARISON_DEADLINE_MS, totalMs } = options.mirrorDeadlines ?? {};
    reads.supply(mirrorSource, () => gatherMirrorStatus(reads, options, { deadline: AbortSignal.timeout(comparisonMs) }), totalMs);
  }
}

async function gatherMirrorStatus(
  reads: ClusterReadCache,
  given: FlowOptions,
  compare: Omit<StatusRequest, 'pause'>,
): Promise<MirrorStatus> {
  const { resolved, live } = reads;
  const options = { ...given, sink: () => undefined };
  const facts = new Map([...(await reads.all(factsSource))].flatMap(([host, read]) => (read.ok ? [[host, read.value] as const] : [])));
  const pause = pauseOf(REAL_DEPENDENCIES.clock, options.signal);
  const peer = await connectToPeer(resolved, 'verify', options);
  try {
    const member = createPairMember(memberNameOf(resolved.cluster, peer.cluster), {
      resolved,
      facts,
      live,
      options,
      dependencies: REAL_DEPENDENCIES,
    });
    return await readMirrorStatus(member, (await readPeer(peer, resolved.cluster, options)).member, { ...compare, pause });
  } finally {
    peer.run?.connections.close();
  }
}

/** Reports each whole percent once. */
export function comparisonProgress(sink: EventSink): (topic: string, fraction: number) => void {
  let last = '';
  return (topic, fraction) => {
    const detail = `comparing topic ${topic}: ${Math.floor(100 * fraction)} %`;
    if (detail !== last) sink({ kind: 'phase-detail', detail });
    last = detail;
  };
}

/**
 * Compares whole topics, which may take hours, so it has no overall deadline. Each request has its own.
 * @param patterns topic names, or prefixes followed by `*` @throws AppError USAGE if one selects no mirrored topic
 */
function compareMirroredTopics(reads: ClusterReadCache, options: FlowOptions, patterns: readonly string[]): Promise<MirrorStatus> {
  const names = mirrorRecordOf(reads.resolved)?.topics.map(({ name }) => name) ?? [];
  const unknown = patterns.filter((pattern) => !names.some((name) => isSelectedTopic(name, [pattern])));
  if (unknown.length > 0)
    throw new AppError(
      'USAGE',
      names.length === 0
        ? '--compare needs a primary or a standby with a mirrored topic.'
        : `No mirrored topic matches ${formatList(unknown)}.`,
      {
        todo: [names.length === 0 ? 'Omit --compare.' : `Choose from ${formatList(names, 20)}.`],
      },
    );
  return gatherMirrorStatus(reads, options, {
    isCompared: (name) => isSelectedTopic(name, patterns),
    onProgress: comparisonProgress(options.sink),
  });
}
