// Probes the previous addresses of hosts that have moved. Sends nothing if none has.
import { commonNamesIn, parseCertificate } from '../../../../certificates/parse.js';
import { AppError } from '../../../../errors/app-error.js';
import type { EvidenceReadContext } from '../../../../model/check.js';
import { defineClusterDataSource, ops, readableFacts, remedy } from '../../../../model/checks/check.js';
import type { FactsByHost } from '../../../../model/facts.js';
import { fetchPeerCertificate } from '../../../../wire/peer-certificate.js';
import { leavesNoMajority, movedNodesOf, NO_ADDRESS_CHANGE, type AddressChange, type MovedNode, type ProbedNode } from '../moved-nodes.js';
import { controllerStatusSource } from './sources.js';
import { latestQuorum } from './voters.js';

const DIAL_TIMEOUT_MS = 4000;
const HANDSHAKE_TIMEOUT_MS = 15_000;
/** OpenSSL's errors for a reply that is no TLS server's. */
const NOT_TLS_CODES = [
  'ERR_SSL_WRONG_VERSION_NUMBER',
  'ERR_SSL_PACKET_LENGTH_TOO_LONG',
  'ERR_SSL_UNKNOWN_PROTOCOL',
  'ERR_SSL_UNEXPECTED_MESSAGE',
];

export const addressChangeSource = defineClusterDataSource<AddressChange>({
  id: 'previous-addresses',
  what: 'the previous addresses of the hosts',
  fix: remedy`Check the hosts with ${ops.status}.`,
  deadlineMs: DIAL_TIMEOUT_MS + HANDSHAKE_TIMEOUT_MS + controllerStatusSource.deadlineMs,
  read: async (context) => {
    const { resolved } = context;
    const facts = await readableFacts(context);
    const moved = await Promise.all(
      movedNodesOf(resolved, facts).map(async (node) => ({ ...node, answeredBy: await probe(node, facts, context) })),
    );
    if (moved.length === 0) return NO_ADDRESS_CHANGE;
    return { moved, isQuorumLost: leavesNoMajority(resolved, moved) && latestQuorum(await context.once(controllerStatusSource)) === null };
  },
});

async function probe(
  { node, address, port, isListening }: MovedNode,
  facts: FactsByHost,
  { resolved, live }: EvidenceReadContext,
): Promise<ProbedNode['answeredBy']> {
  const host = node.instance.host.name;
  const { signal } = live;
  const socket = await live.session(host).dial(address, port, { deadlineMs: DIAL_TIMEOUT_MS, signal }).catch(nullIfUnanswered);
  if (socket === null) return 'none';
  try {
    if (isListening) return 'itself';
    // Hosts may have swapped their addresses.
    const inUse = resolved.cluster.hosts.flatMap((other) => [other.address, ...(facts.get(host)?.names[other.address] ?? [])]);
    if (inUse.includes(address)) return 'none';
    const options = { host: address, deadlineMs: HANDSHAKE_TIMEOUT_MS, signal };
    const certificate = await fetchPeerCertificate(() => Promise.resolve(socket), options).catch((error: unknown) =>
      emptyIfNotTls(error, `${address}:${port}`),
    );
    const issuer = parseCertificate(certificate)?.issuer;
    return issuer !== undefined && commonNamesIn(resolved.trust?.authorities ?? '').includes(issuer) ? 'original' : 'none';
  } finally {
    socket.destroy();
  }
}

/** Any other service may have been given the address. But silence or a closed connection can be the original, paused or overloaded. */
export function emptyIfNotTls(error: unknown, endpoint: string): '' {
  const cause = error instanceof AppError ? error.cause : undefined;
  if (cause instanceof Error && 'code' in cause && NOT_TLS_CODES.includes(String(cause.code))) return '';
  if (error instanceof AppError && error.code === 'INTERRUPTED') throw error;
  throw new AppError(
    'NOT_READY',
    `Something listens at the previous address ${endpoint}, but did not complete a TLS handshake. Nothing was changed.`,
    {
      todo: [
        `It may be the original of this host, and both would then run with the same ids. Stop what listens at ${endpoint}, then run the same command again.`,
      ],
      cause: error,
    },
  );
}

/** Any other error, such as a lost SSH connection, means that the address was not probed. */
function nullIfUnanswered(error: unknown): null {
  if (error instanceof AppError && error.code === 'WIRE_FAILED') return null;
  throw error;
}
