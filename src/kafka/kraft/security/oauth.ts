// The additions to a broker for the inventory's `oauth`. The Java side is in jobs/oauth.
import { refusal, type AppError } from '../../../errors/app-error.js';
import type { OAuthProvider } from '../../../model/cluster.js';
import type { Instance, PlannedFile, ResolvedInstances, SoftwareInstallPaths } from '../../../model/component.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { ClusterPki } from '../../../model/pki.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../../model/queries/instances.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { escapePropertyValue } from '../../../service-files/formats/properties.js';
import { fillTemplate, readTemplate } from '../../../service-files/formats/templates.js';
import { fileUrl } from '../../../service-files/jvm-service.js';
import { hostDirsOf, planBundleInstall, type HostDirs } from '../../../service-files/paths.js';
import { mostFrequent } from '../../../util/collections.js';
import { sha256 } from '../../../util/sha256.js';
import { textOf } from './pki.js';
import { hasTokenUsers } from '../../../model/queries/users.js';
import { readProperties } from '../../../service-files/formats/properties-parser.js';
import { deployedProperties } from '../../static-config.js';

export const OAUTH_EXTENSION = 'fams-oauth';

/** Named for the issuer, so that the keys of a former provider never validate a token. */
export const signingKeysPath = ({ issuer }: OAuthProvider, { run }: HostDirs): string => `${run}/oauth-${sha256(issuer).slice(0, 16)}.json`;

export const providerCaPath = ({ conf }: HostDirs): string => `${conf}/oauth-ca.crt`;

export const oauthProperties = (provider: OAuthProvider, places: HostDirs): string =>
  fillTemplate(readTemplate('kafka/4/oauth.properties'), {
    issuer: escapePropertyValue(provider.issuer),
    audience: escapePropertyValue(provider.audience),
    keys: escapePropertyValue(fileUrl(signingKeysPath(provider, places))),
  }).trimEnd();

interface OAuthLayout {
  readonly flags: readonly string[];
  /** The broker reads these again by itself, so a change needs no restart. */
  readonly files: readonly PlannedFile[];
  readonly software: readonly SoftwareInstallPaths[];
}

export function oauthLayout(instance: Instance, resolved: ResolvedInstances): OAuthLayout {
  const { oauth } = resolved.cluster;
  if (oauth === undefined || instance.component !== KAFKA_COMPONENT) return { flags: [], files: [], software: [] };
  const places = hostDirsOf(resolved.cluster, instance.host);
  const ca = providerCaPath(places);
  return {
    flags: [`-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${fileUrl(signingKeysPath(oauth, places))}`, `-Dfams.oauth.ca=${ca}`],
    files: [{ path: ca, text: resolved.trust?.providerCa?.certificates ?? '', mode: 0o644 }],
    software: [planBundleInstall(OAUTH_EXTENSION, instance, resolved, `${places.base}/${OAUTH_EXTENSION}`)],
  };
}

export function deployedProviderCa(resolved: ResolvedCluster, facts: FactsByHost): string {
  const texts = placedInstancesOf(resolved, KAFKA_COMPONENT).map(
    ({ instance: { host } }) => textOf(facts.get(host.name), providerCaPath(hostDirsOf(resolved.cluster, host))) ?? '',
  );
  return mostFrequent(texts.filter((text) => text !== '')) ?? '';
}

/** A change of either key locks out the clients whose tokens do not follow. */
export function tokenClaimNotes(resolved: ResolvedCluster, facts: FactsByHost): readonly string[] {
  const { oauth } = resolved.cluster;
  if (oauth === undefined || !hasTokenUsers(resolved.cluster)) return [];
  const deployed = placedInstancesOf(resolved, KAFKA_COMPONENT).map((broker) =>
    readProperties(deployedProperties(broker, facts.get(broker.instance.host.name)) ?? ''),
  );
  return (['issuer', 'audience'] as const).flatMap((key) => {
    const former = deployed
      .map((properties) => properties.get(`listener.name.closed.sasl.oauthbearer.expected.${key}`) ?? oauth[key])
      .find((value) => value !== oauth[key]);
    return former === undefined
      ? []
      : `After its restart, a broker refuses the tokens for the ${key} ${former}. Make sure that the clients get tokens for ${oauth[key]}.`;
  });
}

export function reviewProviderCa(trust: ClusterPki | null): { readonly refusals: readonly AppError[]; readonly notes: readonly string[] } {
  const problem = trust?.providerCa?.problem;
  if (problem === undefined) return { refusals: [], notes: [] };
  if (problem.isHarmless) return { refusals: [], notes: [`The brokers keep their current oauth.ca: ${problem.reason}.`] };
  const details = { where: problem.where ?? {}, todo: [problem.remedy] };
  return { refusals: refusal('CERTIFICATE_REFUSED', `Cannot use oauth.ca: ${problem.reason}.`, details), notes: [] };
}
