// Plan notes on security changes that affect clients: closed listeners and CA rotation.
import { KAFKA_COMPONENT, placedInstancesOf, quorumWasInService } from '../../../model/queries/instances.js';
import { certificatesIn, parseCertificate, isoDate } from '../../../certificates/parse.js';
import { closingPortWarnings } from '../../../model/queries/client-ports.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { CertificateAuthority } from '../../../model/pki.js';
import { deployedPki, isCaRotationInProgress, previousCasInUse } from '../security/pki.js';

export function securityNotes(resolved: ResolvedCluster, facts: FactsByHost): readonly string[] {
  const { trust } = resolved;
  if (trust === null) return [];
  const opensCertificateListener = placedInstancesOf(resolved, KAFKA_COMPONENT).some(
    ({ layout, running }) => running !== null && running.ports['mtls'] === undefined && layout.ports.some(({ name }) => name === 'mtls'),
  );
  return [
    ...closingPortWarnings(placedInstancesOf(resolved, KAFKA_COMPONENT)),
    ...(opensCertificateListener ? [NEW_LISTENER] : []),
    ...caNotes(resolved, facts, trust.authority),
  ];
}

function caNotes(resolved: ResolvedCluster, facts: FactsByHost, ca: CertificateAuthority): readonly string[] {
  if (resolved.cluster.access !== 'open' && deployedPki(resolved, facts).authority === null && quorumWasInService(resolved, facts))
    return [CA_MISSING];
  const { nodes, programs } = previousCasInUse(resolved, facts, ca);
  if (nodes.length > 0) return [newCaNote(ca.certificates)];
  if (programs.length > 0) return [PREVIOUS_CA_IN_USE];
  return isCaRotationInProgress(resolved, facts, ca) ? [PREVIOUS_CA_REMOVED] : [];
}

const NEW_LISTENER = 'Brokers will open a port for client certificates. If you use the rules of "fams-ops firewall", load them again.';

const CA_MISSING =
  'The hosts have cluster data but no CA, so a new CA will be created. Clients cannot connect until they have its certificate (see ' +
  '"fams-ops client-config"). Their passwords remain valid.';

const PREVIOUS_CA_REMOVED = 'No certificate from the previous CA is in use. All nodes will restart once to stop trusting that CA.';

const PREVIOUS_CA_IN_USE =
  'Brokers still trust the previous CA because the streaming applications use its certificates. Run "fams-ops launch" to issue new ' +
  'ones, then "fams-ops provision" to remove the previous CA.';

function newCaNote(certificates: string): string {
  const [, crossSigned] = certificatesIn(certificates);
  const expires = crossSigned === undefined ? undefined : parseCertificate(crossSigned)?.notAfter;
  return expires === undefined
    ? 'A new CA will be created, and the key of the previous CA is lost. Clients cannot connect until they have the new CA certificate (see "fams-ops client-config").'
    : `The CA will be rotated, which takes two rolling restarts of all nodes. Existing client configs keep working until ${isoDate(expires)}. Give clients the new CA certificate before then, or right away if a key may have been stolen (see "fams-ops client-config").`;
}
