// Plan notes on ACLs and SCRAM credentials that fams-ops did not create.
import { describeUnmanagedPrincipal, findUnmanagedPrincipals } from '../model/queries/unmanaged-access.js';
import { pluralize } from '../util/text.js';
import type { ReadResult } from '../model/observed.js';
import type { ResolvedCluster } from '../model/resolved.js';
import type { CredentialsAndAcls } from '../model/acls.js';
import { isSecurityChangeInProgress } from '../kafka/index.js';

const MAX_LISTED_PRINCIPALS = 10;

const VERIFY = '"fams-ops verify --only kafka.users"';
const STILL_VALID = 'ACLs and SCRAM credentials stay valid when the plaintext listener closes or the CA is rotated';

/** Lists every unmanaged ACL and credential if the run closes the plaintext listener or rotates the CA: an intruder may have added it. */
export function unmanagedAccessNotes(resolved: ResolvedCluster, security: ReadResult<CredentialsAndAcls | null>): readonly string[] {
  const revokesAccess = isSecurityChangeInProgress(resolved);
  if (!security.ok) return revokesAccess ? [`${STILL_VALID}. They cannot be read now: review them afterwards with ${VERIFY}.`] : [];
  const found = security.value === null ? [] : findUnmanagedPrincipals(resolved, security.value);
  if (found.length === 0) return [];
  const listed = revokesAccess ? found : found.slice(0, MAX_LISTED_PRINCIPALS);
  const rest = found.length - listed.length;
  return [
    ...(revokesAccess ? [`${STILL_VALID}. Review the following: anyone with the earlier access could have created them.`] : []),
    ...listed.map(describeUnmanagedPrincipal),
    `fams-ops does not delete these${rest === 0 ? '' : ` or those of ${pluralize(rest, 'more principal')}`}: ${VERIFY} prints the commands that do.`,
  ];
}
