// The mTLS client certificate that fams-ops uses for Kafka 4. It is stored on the controller hosts and only read into memory.
import { isDeepStrictEqual } from 'node:util';
import { certificatesIn, parseCertificate, privateKeyIn } from '../../../certificates/parse.js';
import { AppError, errorMessageOf } from '../../../errors/app-error.js';
import { readSecretFiles } from '../../../hosts/session/read-secret.js';
import type { Cluster } from '../../../model/cluster.js';
import type { LiveCluster } from '../../../model/live.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import type { ConnectionSecurity } from '../../../wire/kafka-4/broker.js';
import { usesRetiredCa } from '../security/retired-ca.js';

const READ_TIMEOUT_MS = 10_000;

/** Cache lifetime. A certificate rotation can happen during a long run or while the dashboard is open. */
const CACHE_TTL_MS = 10_000;

interface CachedAccess {
  /** When the certificate was loaded, as a `performance.now()` value. */
  readonly at: number;
  readonly access: Promise<ConnectionSecurity>;
}

/** Keyed by Cluster, not ResolvedCluster: a run creates several ResolvedCluster objects, and they can share one certificate. */
const accessCache = new WeakMap<Cluster, Map<string, CachedAccess>>();

/** Nodes that store the fams-ops client certificate. Those that missed a CA rotation come last, because Kafka rejects their copy. */
export function nodesWithAdminCert({ placed, trust }: Pick<ResolvedCluster, 'placed' | 'trust'>): readonly PlacedInstance[] {
  const isOutdated = (holder: PlacedInstance): boolean => usesRetiredCa(holder, { trust });
  const holders = placed.filter(({ layout }) => layout.certificates?.some(({ name }) => name === 'fams-ops'));
  return [...holders.filter((holder) => !isOutdated(holder)), ...holders.filter(isOutdated)];
}

/** Loads the client certificate, with a short-lived cache. Throws WIRE_FAILED if no reachable host has it. */
export function loadAdminCredentials(resolved: ResolvedCluster, live: LiveCluster): Promise<ConnectionSecurity> {
  const holders = nodesWithAdminCert(resolved);
  const order = holders.map(({ instance }) => instance.host.name).join();
  const byOrder = accessCache.get(resolved.cluster) ?? new Map<string, CachedAccess>();
  accessCache.set(resolved.cluster, byOrder);
  const last = byOrder.get(order);
  const now = performance.now();
  if (last !== undefined && now - last.at < CACHE_TTL_MS) return last.access;
  const access = reuseIfUnchanged(last?.access, readClientCertificate(holders, live));
  byOrder.set(order, { at: now, access });
  // Failures are not cached.
  access.catch(() => byOrder.delete(order));
  return access;
}

/** Returns the previous object if the certificate is unchanged, because pooled connections are keyed by object identity. */
async function reuseIfUnchanged(
  before: Promise<ConnectionSecurity> | undefined,
  reading: Promise<ConnectionSecurity>,
): Promise<ConnectionSecurity> {
  const [last, now] = await Promise.all([before?.catch(() => null), reading]);
  return isDeepStrictEqual(last, now) && last ? last : now;
}

function isSelfSigned(certificate: string): boolean {
  const content = parseCertificate(certificate);
  return content !== null && content.name === content.issuer;
}

async function readClientCertificate(holders: readonly PlacedInstance[], live: LiveCluster): Promise<ConnectionSecurity> {
  const reasons: string[] = [];
  for (const { instance, layout } of holders) {
    const clientCert = layout.certificates?.find(({ name }) => name === 'fams-ops');
    const host = instance.host.name;
    if (clientCert === undefined || layout.membership === undefined || !live.isReachable(host)) continue;
    try {
      const files = [clientCert.path, layout.membership.truststore];
      const text = await readSecretFiles(live.session(host), files, { deadlineMs: READ_TIMEOUT_MS, signal: live.signal });
      const key = privateKeyIn(text);
      const all = certificatesIn(text);
      const caCerts = all.filter(isSelfSigned);
      const chain = all.filter((one) => !isSelfSigned(one));
      if (key !== null && chain.length > 0 && caCerts.length > 0) return { tls: { ca: caCerts.join(''), cert: chain.join(''), key } };
      reasons.push(`not found on ${host}`);
    } catch (error) {
      reasons.push(`${host}: ${errorMessageOf(error)}`);
    }
  }
  const reason = reasons.join('; ') || 'no controller host is reachable';
  throw new AppError('WIRE_FAILED', `could not read the fams-ops client certificate: ${reason}`, {
    todo: ['Check the controller hosts with "fams-ops status". Run "fams-ops provision" to restore a missing certificate.'],
  });
}
