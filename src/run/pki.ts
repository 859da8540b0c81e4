// Resolves the cluster's PKI from the CA and certificates on the hosts, and creates a new CA when rotation is due.
import { readSecretFromHosts } from '../apply/executors/secret.js';
import { generateCa, generatedClusterId, findGeneratedCaKey, generateClientCa } from '../apply/new-pki.js';
import type { IssuedCertificate } from '../certificates/issue.js';
import { certificatesIn } from '../certificates/parse.js';
import { checkDeployedChain, loadListenerCertificate } from '../certificates/tls-files.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../model/queries/instances.js';
import type { HostName } from '../model/cluster.js';
import type { FactsByHost } from '../model/facts.js';
import type { LiveCluster } from '../model/live.js';
import type { ResolvedCluster } from '../model/resolved.js';
import type { CertificateAuthority, ClusterPki, ListenerCertificateState, ClientTrust } from '../model/pki.js';
import {
  deployedClientTrust,
  deployedListenerCertificate,
  deployedPki,
  deployedProviderCa,
  isCaExpiring,
  isCaRotationInProgress,
  needsPki,
  newCaValidity,
  planPki,
  removedClientCas,
  withoutClientCaChanges,
} from '../kafka/index.js';
import { hasCertificateUsers } from '../model/queries/users.js';
import { loadClientCas } from '../certificates/client-ca.js';
import { locateInventoryKey } from '../inventory/locate.js';
import { secretsOf } from '../model/queries/secrets.js';

/** `kept`: never rotate the CA. `renewed`: rotate it six months before it expires. `new`: rotate it now. */
export type CaRotationPolicy = 'kept' | 'renewed' | 'new';

export interface ClientCaPolicy {
  /** Replace the CA that issues client certificates. */
  readonly newClientCa?: boolean;
  /** Neither drop a CA of `tls.clientCa` nor bring a removed one back. */
  readonly keepsClientCas?: boolean;
}

/**
 * The CA of the interrupted rotation that this process found. Finishing that rotation satisfies `new`, so the observations after it must not
 * ask for another one.
 */
let resumedCa: string | undefined;

/** Returns null for a Kafka generation without TLS. */
export async function resolveClusterPki(
  assumed: ResolvedCluster,
  facts: FactsByHost,
  live: LiveCluster,
  rotation: CaRotationPolicy,
  clientCas: ClientCaPolicy = {},
): Promise<ClusterPki | null> {
  if (!needsPki(assumed)) return null;
  const { clusterId, authority } = deployedPki(assumed, facts);
  const now = Date.now();
  const needsNewCa = authority === null || (await isRotationDue(authority));
  const createCa = (): Promise<CertificateAuthority> =>
    generateCa(newCaValidity(facts, now, authority), () => fetchCaKeyPair(authority, assumed, live));
  const pki = planPki(
    assumed,
    facts,
    { clusterId: clusterId ?? generatedClusterId, authority: needsNewCa ? await createCa() : authority },
    now,
  );
  const clients = hasCertificateUsers(assumed.cluster) && { clients: await resolveClientTrust(assumed, facts, now, clientCas) };
  return { ...pki, ...clients, ...(await resolveListenerCertificates(assumed, facts)), ...(await resolveProviderCa(assumed, facts, now)) };

  async function isRotationDue(current: CertificateAuthority): Promise<boolean> {
    if (rotation === 'kept' || (current.key !== null && (await findGeneratedCaKey(current.key)) !== null)) return false;
    if (isCaExpiring(current, now)) return true;
    if (rotation !== 'new') return false;
    if (current.key !== null && isCaRotationInProgress(assumed, facts, current)) resumedCa = current.name;
    return current.key === null || resumedCa !== current.name;
  }
}

async function resolveClientTrust(
  assumed: ResolvedCluster,
  facts: FactsByHost,
  now: number,
  { newClientCa = false, keepsClientCas = false }: ClientCaPolicy,
): Promise<ClientTrust> {
  const deployed = deployedClientTrust(assumed, facts);
  const { newest: previous, keyless, otherCas: deployedCas } = deployed;
  const authority =
    deployed.authority === null || newClientCa
      ? await generateClientCa(newCaValidity(facts, now, previous), newClientCa ? '' : keyless)
      : deployed.authority;
  const { clientCa } = assumed.cluster;
  const loaded = clientCa === undefined ? '' : await loadClientCas(clientCa, deployedCas, now);
  const wanted =
    typeof loaded === 'string'
      ? { otherCas: loaded }
      : { otherCas: deployedCas, problem: { ...loaded, where: await locateInventoryKey(assumed.cluster.file, ['tls', 'clientCa']) } };
  const removedCas = removedClientCas(deployed, wanted.otherCas);
  const clients = { authority, deployedCas, ...wanted, ...(removedCas.length > 0 && { removedCas }) };
  return keepsClientCas ? withoutClientCaChanges(clients, deployed) : clients;
}

async function resolveProviderCa(assumed: ResolvedCluster, facts: FactsByHost, now: number): Promise<Pick<ClusterPki, 'providerCa'>> {
  const { oauth, file } = assumed.cluster;
  if (oauth?.ca === undefined) return {};
  const deployed = deployedProviderCa(assumed, facts);
  const loaded = await loadClientCas(oauth.ca, deployed, now, 'oauth.ca');
  if (typeof loaded === 'string') return { providerCa: { certificates: loaded } };
  return { providerCa: { certificates: deployed, problem: { ...loaded, where: await locateInventoryKey(file, ['oauth', 'ca']) } } };
}

async function resolveListenerCertificates(
  assumed: ResolvedCluster,
  facts: FactsByHost,
): Promise<Pick<ClusterPki, 'listeners' | 'listenerCas'>> {
  const brokers = placedInstancesOf(assumed, KAFKA_COMPONENT).map((broker) => {
    const { host } = broker.instance;
    return { host, deployed: deployedListenerCertificate(broker, facts.get(host.name)) };
  });
  const listeners = new Map<HostName, ListenerCertificateState>();
  for (const { host, deployed } of brokers) {
    if (host.tls === undefined) continue;
    const name = host.advertise?.host ?? host.address;
    const state = await loadListenerCertificate(host.tls, name, deployed, secretsOf(assumed.cluster, process.env));
    // A colleague without the key file can still set up a new host, with the key from another one.
    const isOnHost = state.kind === 'loaded' && brokers.some((other) => other.deployed?.chain === state.chain);
    listeners.set(host.name, isOnHost ? { ...state, hasKey: true } : checkDeployedChain(state, deployed?.chain, name));
  }
  const wanted = [...listeners.values()].flatMap((state) => (state.kind === 'loaded' ? [state.roots] : []));
  const listenerCas = [...new Set([...wanted, ...brokers.flatMap(({ deployed }) => deployed?.ca ?? [])].flatMap(certificatesIn))].join('');
  return { ...(listeners.size > 0 && { listeners }), ...(listenerCas !== '' && { listenerCas }) };
}

async function fetchCaKeyPair(
  authority: CertificateAuthority | null,
  { placed }: ResolvedCluster,
  live: LiveCluster,
): Promise<IssuedCertificate | null> {
  const { certificates: certificate = '', key: sha256 = null } = authority ?? {};
  const key = sha256 === null ? null : await readSecretFromHosts(sha256, { placed, live });
  return key === null ? null : { certificate, key };
}
