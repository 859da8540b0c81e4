// Plans the installation, renewal and removal of the certificates from the inventory's `tls`.
import { isoDate, parseCertificate } from '../certificates/parse.js';
import { KAFKA_COMPONENT } from '../cluster/brokers.js';
import { placedInstancesOf } from '../cluster/instances.js';
import type { AppError } from '../errors/app-error.js';
import { refusal } from '../errors/refusal.js';
import { deployedListenerCertificate, runningAdvertisedHost } from '../kafka/index.js';
import type { FactsByHost, HostFacts } from '../model/facts.js';
import type { ClusterPki, ListenerCertificate } from '../model/pki.js';
import type { Action } from '../model/plan/action.js';
import type { Stage } from '../model/plan/stage.js';
import type { PlacedInstance, ResolvedCluster } from '../model/resolved.js';

/** The certificate to install on this broker; null if it has the right one, or if this machine cannot supply it. */
function pendingCertificate(broker: PlacedInstance, facts: HostFacts | undefined, trust: ClusterPki | null): ListenerCertificate | null {
  const state = trust?.listeners?.get(broker.instance.host.name);
  if (broker.layout.listenerCertificate === undefined || state?.kind !== 'loaded' || !state.hasKey) return null;
  const deployed = deployedListenerCertificate(broker, facts);
  return deployed?.chain === state.chain && deployed.ca === state.ca ? null : { chain: state.chain, ca: state.ca };
}

export function listenerCertificateActions(broker: PlacedInstance, facts: HostFacts, trust: ClusterPki | null): readonly Action[] {
  const { instance, layout } = broker;
  const [certificate, files] = [pendingCertificate(broker, facts, trust), layout.listenerCertificate];
  if (certificate === null || files === undefined) return [];
  const service = facts.services[instance.component];
  const keepsName = runningAdvertisedHost(broker) === (instance.host.advertise?.host ?? instance.host.address);
  // Reload even if a restart is planned: that restart may never happen.
  const reload =
    service?.state === 'running' &&
    (service.fingerprint === layout.service.fingerprint || (broker.running?.hasListenerKeystore === true && keepsName));
  const until = isoDate(parseCertificate(certificate.chain)?.notAfter ?? 0);
  const summary = `install the client listener certificate that expires on ${until}${reload ? ', without a restart' : ''}`;
  const head = { id: `${facts.host}/listener-certificate`, host: facts.host, component: instance.component, summary, risks: [] };
  return [{ ...head, kind: 'listener-certificate', files, reload, ...certificate }];
}

/** Empties the files once the brokers no longer use them, so that no private key stays behind. */
export function listenerCleanupStages(resolved: ResolvedCluster, facts: FactsByHost): readonly Stage[] {
  const actions = placedInstancesOf(resolved, KAFKA_COMPONENT).flatMap((broker): readonly Action[] => {
    const { host, component } = broker.instance;
    const files = broker.layout.listenerCertificate;
    if (files === undefined || host.tls !== undefined || deployedListenerCertificate(broker, facts.get(host.name)) === null) return [];
    return [files.path, files.caPath, files.publicPath].map((path) => {
      const head = { id: `${host.name}/file/${path}`, host: host.name, component, summary: `erase ${path}`, risks: [] };
      return { ...head, kind: 'file', path, text: '', mode: path === files.path ? 0o600 : 0o644 };
    });
  });
  return actions.length === 0 ? [] : [{ id: 'erase', title: 'Erase the unused listener certificates', actions, width: 'all', after: [] }];
}

interface Review {
  readonly refusals: readonly AppError[];
  readonly notes: readonly string[];
}

/** Refuses a certificate that clients would reject, and warns if they need another CA certificate. */
export function reviewListenerCertificates(resolved: ResolvedCluster, facts: FactsByHost): Review {
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(({ instance }) => facts.has(instance.host.name));
  const reviews = brokers.map((broker) => reviewBroker(broker, facts.get(broker.instance.host.name), resolved.trust));
  // The same file usually serves all brokers, so each problem is reported once.
  const refusals = [...new Map(reviews.flatMap((review) => review.refusals).map((error) => [error.message, error])).values()];
  return { refusals, notes: [...new Set(reviews.flatMap(({ notes }) => notes))] };
}

const CA_CHANGES =
  'warning: clients will see a certificate from another CA, and cannot connect unless they trust it. First give them both CAs: "fams-ops client-config --user NAME --keep-password" updates an existing config file.';

function reviewBroker(broker: PlacedInstance, facts: HostFacts | undefined, trust: ClusterPki | null): Review {
  const { host } = broker.instance;
  const state = trust?.listeners?.get(host.name);
  const deployed = deployedListenerCertificate(broker, facts);
  const refuse = (reason: string, remedy: string): Review => ({
    refusals: refusal('CERTIFICATE_REFUSED', `Cannot use the certificate in tls: ${reason}.`, {
      where: { host: host.name, file: host.tls?.certificate ?? '' },
      todo: [remedy],
    }),
    notes: [],
  });
  const note = (...notes: readonly string[]): Review => ({ refusals: [], notes });
  if (state === undefined) return deployed === null ? note() : note(CA_CHANGES);
  if (state.kind === 'invalid') return refuse(state.reason, state.remedy);
  if (state.kind === 'unreadable' || !state.hasKey) {
    const reason = state.kind === 'unreadable' ? state.reason : state.keyProblem;
    if (deployed === null)
      return refuse(reason, 'Correct the path or set the passphrase, or run the command on a machine that has the key.');
    return note(`The brokers keep their current listener certificate: ${reason}.`);
  }
  // An expired certificate that is already installed must not block other repairs.
  if (state.expired !== null && deployed?.chain !== state.chain)
    return refuse(state.expired, 'Use a certificate that is valid now, and check the clock of this machine.');
  return broker.onDisk !== null && deployed?.ca !== state.ca ? note(CA_CHANGES) : note();
}
