// Reviews the certificates from the inventory's `tls`: which are refused, and which cut off clients that trust the deployed CA.
import { KAFKA_COMPONENT, placedInstancesOf, flatMapWithFacts } from '../../../model/queries/instances.js';
import { refusal, type AppError } from '../../../errors/app-error.js';
import { formatList } from '../../../util/text.js';
import type { FactsByHost, HostFacts } from '../../../model/facts.js';
import type { CertificateDefect, ClusterPki, ListenerCertificate, LoadedListenerCertificate, ProvisionScope } from '../../../model/pki.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { deployedListenerCertificate, hasUnfinishedReload, tlsListenerOf } from '../security/listener-certificate.js';
import { reloadableListener } from './listener-certificates.js';

interface Review {
  readonly refusals: readonly AppError[];
  readonly notes: readonly string[];
}

export function reviewListenerCertificates(resolved: ResolvedCluster, facts: FactsByHost, scope: ProvisionScope = 'all'): Review {
  const reviews = flatMapWithFacts(placedInstancesOf(resolved, KAFKA_COMPONENT), facts, (broker, host) =>
    reviewBroker(broker, host, resolved.trust, scope),
  );
  // The same file usually serves all brokers, so each problem is reported once.
  const refusals = [...new Map(reviews.flatMap((review) => review.refusals).map((error) => [error.message, error])).values()];
  return { refusals, notes: [...new Set(reviews.flatMap(({ notes }) => notes))] };
}

const note = (...notes: readonly string[]): Review => ({ refusals: [], notes });

const NEEDS_FILES = 'Correct the path or set the passphrase, or run the command on a machine that has the key.';
const NEEDS_RESTART: CertificateDefect = {
  reason: 'the brokers need a restart for it, because tls was added or advertise was changed',
  remedy: 'Run "fams-ops provision" without --only.',
};
const UNFINISHED_RELOAD: CertificateDefect = {
  reason: 'tls was removed while a renewal is unfinished',
  remedy: 'Put tls back and run "fams-ops provision" to finish the renewal. Then remove it.',
};

function reviewBroker(broker: PlacedInstance, facts: HostFacts, trust: ClusterPki | null, scope: ProvisionScope): Review {
  const { host } = broker.instance;
  const state = trust?.listeners?.get(host.name);
  const deployed = deployedListenerCertificate(broker, facts);
  const refuse = ({ reason, remedy }: CertificateDefect): Review => ({
    refusals: refusal('CERTIFICATE_REFUSED', `Cannot use the certificate in tls: ${reason}.`, {
      where: { host: host.name, ...(host.tls !== undefined && { file: host.tls.certificate }) },
      todo: [remedy],
    }),
    notes: [],
  });
  const keepOrRefuse = (defect: CertificateDefect, canKeep: boolean): Review =>
    canKeep && scope === 'all' ? note(`The brokers keep their current listener certificate: ${defect.reason}.`) : refuse(defect);
  if (state === undefined) return hasUnfinishedReload(broker, facts) ? refuse(UNFINISHED_RELOAD) : note();
  if (state.kind === 'invalid') return refuse(state);
  if (state.kind === 'unreadable') return keepOrRefuse({ reason: state.reason, remedy: NEEDS_FILES }, deployed !== null);
  if (!state.hasKey) return keepOrRefuse({ reason: state.keyProblem, remedy: NEEDS_FILES }, deployed !== null);
  // A certificate that is already installed must not block other repairs, even if it has expired.
  if (state.defect !== null) return keepOrRefuse(state.defect, deployed !== null && state.chain.startsWith(deployed.chain));
  if (scope === 'certificates' && broker.running !== null && reloadableListener(broker, state.chain) === null) return refuse(NEEDS_RESTART);
  return note(...omissionNotes(state, deployed));
}

const omissionNotes = ({ omitted, chain }: LoadedListenerCertificate, deployed: ListenerCertificate | null): readonly string[] =>
  omitted.length === 0 || chain === deployed?.chain
    ? []
    : [`The brokers will not send ${formatList(omitted)} from tls.certificate: only one chain of valid certificates can be sent.`];

export interface CaChange {
  /** The CAs with which clients can connect now, but not afterwards. */
  readonly abandonedCas: readonly string[];
  /** Whether `tls` was added or removed or the content of `tls.ca` changed, as opposed to a renewal alone. */
  readonly isDeliberate: boolean;
}

/** Null if the clients of this broker need no other CA certificate. */
export function caChangeOf(broker: PlacedInstance, facts: HostFacts | undefined, trust: ClusterPki | null): CaChange | null {
  const { host } = broker.instance;
  const config = broker.running ?? broker.onDisk;
  if (facts === undefined || tlsListenerOf(host.name, config) === null) return null;
  const [state, hasKeystore] = [trust?.listeners?.get(host.name), config?.hasListenerKeystore === true];
  if (state === undefined) return hasKeystore ? { abandonedCas: ['the CA from tls'], isDeliberate: true } : null;
  if (!hasKeystore) return { abandonedCas: ['the cluster CA'], isDeliberate: true };
  if (state.kind !== 'loaded' || !state.hasKey || state.defect !== null || state.abandonedCas.length === 0) return null;
  const recorded = deployedListenerCertificate(broker, facts)?.caFileSha256;
  const isDeliberate = recorded === undefined ? state.lacksDeployedCa : recorded !== state.caFileSha256;
  return { abandonedCas: state.abandonedCas, isDeliberate };
}
