// The state of a broker's copy of the identity provider's keys, as KeyRefresher in jobs/oauth reports it.
import { loadRemoteScript, requireScriptSuccess } from '../../../../hosts/session/scripts.js';
import { brokenShellRemedy, defineHostDataSource } from '../../../../model/checks/check.js';
import type { Cluster, HostName } from '../../../../model/cluster.js';
import type { LiveCluster } from '../../../../model/live.js';
import { KAFKA_COMPONENT } from '../../../../model/queries/instances.js';
import { hostDirsOf } from '../../../../service-files/paths.js';
import { signingKeysPath } from '../oauth.js';

export interface SigningKeyStatus {
  readonly hasKeys: boolean;
  /** Since the last attempt to refresh the keys; null if there was none for this issuer. */
  readonly ageMs: number | null;
  /** Why that attempt failed. */
  readonly problem: string | null;
  readonly tokenEndpoint: string | null;
}

const READ_MS = 10_000;

/** Null if the inventory has no `oauth`. */
export async function readSigningKeyStatus(cluster: Cluster, name: HostName, live: LiveCluster): Promise<SigningKeyStatus | null> {
  const host = cluster.hosts.find((one) => one.name === name);
  if (cluster.oauth === undefined || host === undefined) return null;
  const session = live.session(name);
  const args = [signingKeysPath(cluster.oauth, hostDirsOf(cluster, host))];
  const outcome = await session.run(loadRemoteScript('signing-keys'), args, { deadlineMs: READ_MS, signal: live.signal });
  const lines = requireScriptSuccess(session, outcome, 'read the state of the signing keys').stdout.split('\n');
  const valueOf = (key: string): string | null => lines.find((line) => line.startsWith(`${key} `))?.slice(key.length + 1) ?? null;
  const attempted = valueOf('attempted');
  return {
    hasKeys: valueOf('stored') !== null,
    ageMs: attempted === null ? null : Number(valueOf('now')) * 1000 - Number(attempted),
    problem: valueOf('problem'),
    tokenEndpoint: valueOf('token-endpoint'),
  };
}

export const signingKeysSource = defineHostDataSource<SigningKeyStatus | null>({
  id: 'signingKeys',
  of: KAFKA_COMPONENT,
  what: "the state of the identity provider's keys",
  fix: brokenShellRemedy,
  deadlineMs: READ_MS + 2000,
  read: (host, { resolved, live }) => readSigningKeyStatus(resolved.cluster, host, live),
});
