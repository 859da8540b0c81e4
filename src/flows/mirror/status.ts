// Reads both clusters for the mirror checks.
import { medianHostTime } from '../../evidence/cluster-clock.js';
import { facts as factsSource } from '../../evidence/sources.js';
import { readMirrorStatus, type MirrorStatus } from '../../connect/index.js';
import type { ClusterReadCache } from '../../verify/reads.js';
import type { FlowOptions } from '../run/options.js';
import { REAL_DEPENDENCIES } from '../run/run.js';
import { connectToPeer, readPeer, sideNameOf } from './peer.js';
import { createMirrorSide } from './side.js';

export async function gatherMirrorStatus(reads: ClusterReadCache, given: FlowOptions): Promise<MirrorStatus> {
  const { resolved, live } = reads;
  const options = { ...given, sink: () => undefined };
  const facts = new Map([...(await reads.all(factsSource))].flatMap(([host, read]) => (read.ok ? [[host, read.value] as const] : [])));
  const pause = (): Promise<void> => REAL_DEPENDENCIES.clock.sleep(1000, options.signal);
  const peer = await connectToPeer(resolved, 'verify', options);
  try {
    const side = createMirrorSide(sideNameOf(resolved.cluster, peer.cluster), {
      resolved,
      facts,
      live,
      options,
      dependencies: REAL_DEPENDENCIES,
    });
    return await readMirrorStatus(side, (await readPeer(peer, resolved.cluster, options)).side, medianHostTime(facts), pause);
  } finally {
    peer.run?.connections.close();
  }
}
