// The state of a broker's copy of the identity provider's keys, as KeyRefresher in jobs/oauth reports it.
import { loadRemoteScript, requireScriptSuccess } from '../../../../hosts/session/scripts.js';
import { brokenShellRemedy, defineHostDataSource } from '../../../../model/checks/check.js';
import type { Cluster, HostName } from '../../../../model/cluster.js';
import type { LiveCluster } from '../../../../model/live.js';
import { KAFKA_COMPONENT } from '../../../../model/queries/instances.js';
import { hostDirsOf } from '../../../../service-files/paths.js';
import { providerCaPath, signingKeysPath } from '../oauth.js';
import { parseRefusedTokens, type RefusedToken } from '../refused-tokens.js';
import { hasTokenUsers } from '../../../../model/queries/users.js';
import { escapeInvisibleChars } from '../../../../util/text.js';

export interface SigningKeyStatus {
  readonly hasKeys: boolean;
  /** Whether the broker has had the keys of another issuer. */
  readonly hadOtherIssuer: boolean;
  /** Since the last attempt to refresh the keys; null if there was none for this issuer. */
  readonly ageMs: number | null;
  /** Why that attempt failed. */
  readonly problem: string | null;
  readonly tokenEndpoint: string | null;
  /** Since the broker's start. */
  readonly hasAcceptedToken: boolean;
  /** Oldest first. */
  readonly refusedTokens: readonly RefusedToken[];
}

const READ_MS = 25_000;

/** Null if the inventory has no `oauth`. */
export async function readSigningKeyStatus(cluster: Cluster, name: HostName, live: LiveCluster): Promise<SigningKeyStatus | null> {
  const host = cluster.hosts.find((one) => one.name === name);
  if (cluster.oauth === undefined || host === undefined) return null;
  const session = live.session(name);
  const places = hostDirsOf(cluster, host);
  const args = [signingKeysPath(cluster.oauth, places), providerCaPath(places)];
  const outcome = await session.run(loadRemoteScript('signing-keys'), args, { deadlineMs: READ_MS, signal: live.signal });
  const lines = requireScriptSuccess(session, outcome, 'read the state of the signing keys').stdout.split('\n');
  const valueOf = (key: string): string | null => lines.find((line) => line.startsWith(`${key} `))?.slice(key.length + 1) ?? null;
  const attempted = valueOf('attempted');
  const nowMs = Number(valueOf('now')) * 1000;
  return {
    hasKeys: valueOf('stored') !== null,
    hadOtherIssuer: valueOf('former') !== null,
    ageMs: attempted === null ? null : nowMs - Number(attempted),
    problem: valueOf('problem'),
    tokenEndpoint: valueOf('token-endpoint'),
    hasAcceptedToken: valueOf('accepted') !== null,
    refusedTokens: parseRefusedTokens(lines, nowMs),
  };
}

/** Null unless a new issuer leaves a restarted broker without keys. The other brokers must then keep the one that works. */
export async function newIssuerProblem(cluster: Cluster, host: HostName, live: LiveCluster): Promise<string | null> {
  const status = hasTokenUsers(cluster) ? await readSigningKeyStatus(cluster, host, live) : null;
  if (status === null || status.hasKeys || !status.hadOtherIssuer) return null;
  return `it has no keys of the new oauth.issuer, and refuses every token: ${escapeInvisibleChars(status.problem ?? 'no response yet')}`;
}

export const signingKeysSource = defineHostDataSource<SigningKeyStatus | null>({
  id: 'signingKeys',
  of: KAFKA_COMPONENT,
  what: "the state of the identity provider's keys",
  fix: brokenShellRemedy,
  deadlineMs: READ_MS + 2000,
  read: (host, { resolved, live }) => readSigningKeyStatus(resolved.cluster, host, live),
});
