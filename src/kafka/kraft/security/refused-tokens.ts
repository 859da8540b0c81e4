// Why a broker has refused a token that the identity provider had signed. RefusedTokens in jobs/oauth reports the claims.
import type { Remedy } from '../../../model/check.js';
import { conditional, ops, remedy } from '../../../model/checks/remedy.js';
import type { OAuthProvider } from '../../../model/cluster.js';
import { isObject } from '../../../util/json.js';
import { escapeInvisibleChars } from '../../../util/text.js';

const CLAIMS = ['sub', 'iss', 'aud', 'exp', 'iat', 'nbf', 'scope'] as const;
const REQUIRED_CLAIMS = ['sub', 'exp', 'iat'] as const;

/** A claim with several values has them separated by commas. */
export interface RefusedToken extends Partial<Readonly<Record<(typeof CLAIMS)[number], string>>> {
  /** Epoch milliseconds, by the broker's clock. */
  readonly refusedAt: number;
  readonly ageMs: number;
}

export function parseRefusedTokens(statusLines: readonly string[], nowMs: number): readonly RefusedToken[] {
  return statusLines.flatMap((line) => {
    const token: unknown = line.startsWith('refused ') ? JSON.parse(line.slice('refused '.length)) : null;
    if (!isObject(token)) return [];
    const claims = CLAIMS.flatMap((name) => (typeof token[name] === 'string' ? [[name, token[name]] as const] : []));
    const refusedAt = Number(token['refusedAt']);
    return [{ ...Object.fromEntries(claims), refusedAt, ageMs: nowMs - refusedAt }];
  });
}

/** `reason` continues "refused a token". */
export function explainRefusal(
  token: RefusedToken,
  { issuer, audience }: OAuthProvider,
): { readonly reason: string; readonly fix: Remedy } {
  const { iss = '', aud = '', exp, nbf, scope, refusedAt } = token;
  const provision = conditional(ops.provision);
  if (iss !== issuer)
    return {
      reason: `from the issuer "${escapeInvisibleChars(iss)}" instead of "${issuer}"`,
      fix: remedy`Have the provider issue tokens with that "iss"; Entra ID has one for each token version. Otherwise correct oauth.issuer, and run ${provision}.`,
    };
  if (!aud.split(',').includes(audience))
    return {
      reason: aud === '' ? 'without an audience' : `for the audience "${escapeInvisibleChars(aud)}" instead of "${audience}"`,
      fix: remedy`Add ${audience} to the tokens at the provider. Otherwise correct oauth.audience, and run ${provision}.`,
    };
  if (scope?.trim() === '')
    return {
      reason: 'with an empty "scope" claim',
      fix: remedy`Give the client a scope at the provider, and request it with oauth.scope.`,
    };
  const hasExpired = Number(exp) * 1000 < refusedAt;
  if (hasExpired || Number(nbf) * 1000 > refusedAt)
    return {
      reason: hasExpired ? 'that had expired' : 'that was not valid yet',
      fix: remedy`Check the clocks of the broker and the provider, and that the client renews its token.`,
    };
  const missing = REQUIRED_CLAIMS.find((name) => (token[name] ?? '').trim() === '');
  if (missing !== undefined)
    return { reason: `without the claim "${missing}"`, fix: remedy`Add that claim to the tokens at the provider.` };
  return { reason: 'with the right issuer and audience', fix: remedy`Look for Kafka's reason in ${ops.logs('kafka')}.` };
}
