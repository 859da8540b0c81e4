// Reads the TLS certificates that running brokers and controllers present.
import { remedy, ops } from '../../../../model/checks/remedy.js';
import { portOf } from '../../../../model/queries/instances.js';
import { errorMessageOf } from '../../../../errors/app-error.js';
import { defineClusterDataSource } from '../../../../model/checks/check.js';
import type { ComponentName, HostName } from '../../../../model/cluster.js';
import type { PlacedInstance } from '../../../../model/resolved.js';
import type { EvidenceReadContext } from '../../../../model/check.js';
import { fetchPeerCertificate } from '../../../../wire/peer-certificate.js';
import { loadAdminCredentials } from '../../admin/admin-certificate.js';
import { withNodeConnection, type AdminContext } from '../../admin/connections.js';

export interface PeerCertificate {
  readonly host: HostName;
  readonly component: ComponentName;
  /** The certificate in PEM format; null if it could not be read. */
  readonly certificate: string | null;
  /** Why the certificate could not be read. */
  readonly reason: string;
}

const REQUEST_TIMEOUT_MS = 5000;
/** Extra time to load the fams-ops client key, and to let the inner timeout fire first. */
const TIMEOUT_MARGIN_MS = 12_000;

/** One entry per mTLS node; empty for a Kafka generation without certificates. */
export const nodeCertificatesSource = defineClusterDataSource<readonly PeerCertificate[]>({
  id: 'certificates',
  maxAgeMs: 60_000,
  what: 'the node certificates',
  fix: remedy`Check that the nodes are running with ${ops.status} and ${ops.logs('kafka')}.`,
  deadlineMs: REQUEST_TIMEOUT_MS + TIMEOUT_MARGIN_MS,
  read: (context) => {
    const nodes = context.resolved.placed.filter(({ layout }) => layout.membership !== undefined);
    return Promise.all(nodes.map((node) => inspectNode(node, context)));
  },
});

async function inspectNode(
  { instance, layout, running }: PlacedInstance,
  { resolved, live }: EvidenceReadContext,
): Promise<PeerCertificate> {
  const { component, host } = instance;
  const found = { host: host.name, component };
  const [adminPort] = layout.ports.filter(({ admin }) => admin === true);
  if (adminPort === undefined) return { ...found, certificate: null, reason: 'it has no port that fams-ops connects to' };
  const port = running?.ports[adminPort.name] ?? portOf(instance, adminPort.name);
  try {
    const adminContext = { resolved, live, deadlineMs: REQUEST_TIMEOUT_MS, access: () => loadAdminCredentials(resolved, live) };
    return { ...found, certificate: await readPeerCertificate(adminContext, host.name, port), reason: '' };
  } catch (error) {
    return { ...found, certificate: null, reason: errorMessageOf(error) };
  }
}

/** Tries the pooled connection first, which has usually completed a handshake already. */
async function readPeerCertificate(adminContext: AdminContext, host: HostName, port: number): Promise<string | null> {
  const startedAt = performance.now();
  try {
    return await withNodeConnection(adminContext, host, port, (node) => Promise.resolve(node.certificate()));
  } catch (error) {
    const deadlineMs = REQUEST_TIMEOUT_MS - (performance.now() - startedAt);
    if (deadlineMs <= 0) throw error;
    // Verification fails if the certificate is expired or from another CA, but the node still presents it.
    const access = await adminContext.access().catch(() => null);
    const { cert, key } = access?.tls ?? {};
    // Send the client certificate so that the node does not count a failed authentication.
    const clientCert = cert !== undefined && key !== undefined ? { cert, key } : {};
    const { live } = adminContext;
    return fetchPeerCertificate(() => live.dial(host, port, deadlineMs), { host, deadlineMs, signal: live.signal }, clientCert);
  }
}
