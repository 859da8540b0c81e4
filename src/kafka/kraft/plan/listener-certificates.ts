// Plans the installation, renewal and removal of the certificates from the inventory's `tls`.
import { chainCoversName } from '../../../certificates/listener.js';
import { certificatesIn, isoDate, parseCertificate } from '../../../certificates/parse.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../../model/queries/instances.js';
import type { FactsByHost, HostFacts } from '../../../model/facts.js';
import type { ClusterPki, ListenerEndpoint, LoadedListenerCertificate } from '../../../model/pki.js';
import type { Action, Stage } from '../../../model/plan/action.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { runsPlannedFiles } from '../../../service-files/fingerprint.js';
import { deployedListenerCertificate, hasUnfinishedReload, listenerCaFileText, tlsListenerOf } from '../security/listener-certificate.js';
import { MTLS_LISTENER } from '../config/listeners.js';

type InstallAction = Action & { readonly kind: 'listener-certificate' };

/** Null if this machine cannot supply the certificate, or it must not be installed. */
function installableCertificate({ instance, layout }: PlacedInstance, trust: ClusterPki | null): LoadedListenerCertificate | null {
  const state = trust?.listeners?.get(instance.host.name);
  return layout.listenerCertificate !== undefined && state?.kind === 'loaded' && state.hasKey && state.defect === null ? state : null;
}

/** Whether the broker would present this certificate after its next start. */
function isOnDisk(broker: PlacedInstance, facts: HostFacts, { chain, keystoreSha256 }: LoadedListenerCertificate): boolean {
  const keystore = facts.secrets[broker.layout.listenerCertificate?.path ?? ''];
  const isIntact = keystoreSha256 === null || (keystore?.kind === 'there' && keystore.sha256 === keystoreSha256);
  return deployedListenerCertificate(broker, facts)?.chain === chain && isIntact && !hasUnfinishedReload(broker, facts);
}

/** The running listener, if it reads the keystore file and advertises a name that the chain covers. */
export function reloadableListener({ instance, running }: PlacedInstance, chain: string): ListenerEndpoint | null {
  const listener = running?.hasListenerKeystore === true ? tlsListenerOf(instance.host.name, running) : null;
  return listener !== null && chainCoversName(chain, listener.name) ? listener : null;
}

const willRestart = (placed: PlacedInstance, facts: HostFacts): boolean => !runsPlannedFiles(placed, facts);

/** A broker starts with its previous certificate if that still works, because only a reload can be rolled back. */
function listenerAfterStart(
  broker: PlacedInstance,
  facts: HostFacts,
  wanted: LoadedListenerCertificate,
  restarts: boolean,
): ListenerEndpoint | null {
  const { host, component, settings } = broker.instance;
  const [chain, name] = [deployedListenerCertificate(broker, facts)?.chain ?? '', host.advertise?.host ?? host.address];
  const listener = tlsListenerOf(host.name, broker.onDisk);
  const isValid = certificatesIn(chain).every((one) => (parseCertificate(one)?.notAfter ?? 0) > facts.operatorClockMs);
  const works = chain !== wanted.chain && isValid && chainCoversName(chain, name) && !hasUnfinishedReload(broker, facts);
  const mtlsPort = broker.layout.ports.find((port) => port.name === MTLS_LISTENER.port)?.port;
  const keepsListener = listener?.name === name && listener.mtlsPort === mtlsPort && Object.values(settings.ports).includes(listener.port);
  const service = facts.services[component];
  const willStart = service?.state === 'starting' ? service.restarts === 0 : restarts && service?.state === 'stopped';
  return willStart && works && keepsListener ? listener : null;
}

/** @param restarts whether this run starts stopped brokers and restarts outdated ones */
function installAction(broker: PlacedInstance, facts: HostFacts, trust: ClusterPki | null, restarts: boolean): InstallAction | null {
  const [wanted, files] = [installableCertificate(broker, trust), broker.layout.listenerCertificate];
  if (wanted === null || files === undefined) return null;
  const observed = trust?.clientListeners?.get(facts.host);
  // If server.properties is why no handshake completes, a reload cannot be proven, and the restart repairs the listener.
  const needsRestart = restarts && willRestart(broker, facts) && observed?.presented === null;
  const running = needsRestart ? null : reloadableListener(broker, wanted.chain);
  const presentsAnother = running !== null && observed !== undefined && observed.presented !== wanted.chain;
  if (isOnDisk(broker, facts, wanted) && !presentsAnother) return null;
  const reload = running ?? listenerAfterStart(broker, facts, wanted, restarts);
  const { chain, ca, caFileSha256 } = wanted;
  const until = isoDate(parseCertificate(chain)?.notAfter ?? 0);
  const summary = `install the client listener certificate that expires on ${until}${reload === null ? '' : ', without a restart'}`;
  const head = { id: `${facts.host}/listener-certificate`, host: facts.host, component: KAFKA_COMPONENT, summary, risks: [] };
  return { ...head, kind: 'listener-certificate', files, reload, chain, ca, caFileSha256 };
}

/** Keeps the record of `tls.ca` current, so that a later renewal can tell whether the CA was changed along with it. */
export function listenerCaRecordActions(broker: PlacedInstance, facts: HostFacts, trust: ClusterPki | null): readonly Action[] {
  const [wanted, deployed] = [installableCertificate(broker, trust), deployedListenerCertificate(broker, facts)];
  const path = broker.layout.listenerCertificate?.caPath;
  if (wanted === null || path === undefined || deployed?.chain !== wanted.chain) return [];
  if (deployed.ca === wanted.ca && (deployed.caFileSha256 ?? wanted.caFileSha256) === wanted.caFileSha256) return [];
  const head = { id: `${facts.host}/file/${path}`, host: facts.host, component: KAFKA_COMPONENT, risks: [] };
  return [
    { ...head, kind: 'file', summary: `record the change of tls.ca in ${path}`, path, text: listenerCaFileText(wanted), mode: 0o644 },
  ];
}

/** Writes the certificate that the broker loads at its next start. A running broker gets it in `listenerReloadStage` instead. */
export function listenerInstallActions(broker: PlacedInstance, facts: HostFacts, trust: ClusterPki | null): readonly Action[] {
  const action = installAction(broker, facts, trust, true);
  if (action === null) return listenerCaRecordActions(broker, facts, trust);
  return action.reload === null ? [action] : [];
}

/** One broker at a time: first those whose clients fail already, and last those that do not respond yet. */
export function listenerReloadStage(
  placed: readonly PlacedInstance[],
  facts: FactsByHost,
  trust: ClusterPki | null,
  restarts = true,
): Stage {
  const rank = ({ host }: Action): number => {
    const observed = trust?.clientListeners?.get(host);
    return observed === undefined ? 2 : Number(observed.problem === null);
  };
  const actions = placed.flatMap((broker) => {
    const host = facts.get(broker.instance.host.name);
    const action = host === undefined ? null : installAction(broker, host, trust, restarts);
    return action?.reload ? [action] : [];
  });
  const title = 'Reload the listener certificates';
  return { id: 'reload', title, actions: actions.toSorted((a, b) => rank(a) - rank(b)), width: 'one', after: [] };
}

/** Only a reload deletes the dynamic config of an unfinished one, so a broker that must start first needs a second round. */
export const leavesReloadUnfinished = ({ placed, trust }: ResolvedCluster, facts: FactsByHost): boolean =>
  placed.some((broker) => {
    const host = facts.get(broker.instance.host.name);
    return host !== undefined && hasUnfinishedReload(broker, host) && installAction(broker, host, trust, true)?.reload === null;
  });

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
