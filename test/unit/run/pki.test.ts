// CA rotation and renewal with real certificates. Nodes, fams-ops and clients must trust each other after every step.
import { createHash, X509Certificate } from 'node:crypto';
import { describe, expect, it, vi } from 'vitest';
import { issueCertificate } from '../../../src/certificates/issue.js';
import { certificatesIn, parseCertificate } from '../../../src/certificates/parse.js';
import type { FactsByHost, FileFacts } from '../../../src/model/facts.js';
import type { LiveCluster } from '../../../src/model/live.js';
import type { Action } from '../../../src/model/plan/action.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { planProvision } from '../../../src/plan/plan.js';
import { resolveCluster } from '../../../src/plan/resolve/resolve.js';
import { isSecurityChangeInProgress } from '../../../src/kafka/kraft/security/pki.js';
import type { CaRotationPolicy } from '../../../src/run/pki.js';
import { resolvedFor, type ClusterOptions } from '../../support/fixtures/cluster.js';
import { clusterFor, dirOf, fileOf, freshHost, runningService } from '../../support/fixtures/facts.js';

const OPTIONS: ClusterOptions = { kafka: '4.4.0', hosts: ['10.0.0.1', '10.0.0.2', '10.0.0.3'], access: 'closed' };
const CA = '/home/fams/.fams-ops/fams/conf/ca.crt';
const YEAR_MS = 365.25 * 86_400_000;

interface Node {
  readonly trusts: string;
  readonly shows: string;
  readonly fingerprint: string;
}

const hash = (text: string): string => createHash('sha256').update(text).digest('hex');

const acceptedCache = new Map<string, boolean>();

function accepts(trustedCas: string, chain: string, now: number): boolean {
  const key = `${now} ${trustedCas} ${chain}`;
  const verdict = acceptedCache.get(key) ?? isAccepted(trustedCas, chain, now);
  acceptedCache.set(key, verdict);
  return verdict;
}

/** Validates the chain as TLS does: each certificate must be issued by a trusted CA or by the next one in the chain. */
function isAccepted(trustedCas: string, chain: string, now: number): boolean {
  const anchors = certificatesIn(trustedCas).map((pem) => new X509Certificate(pem));
  for (const [i, pem] of certificatesIn(chain).entries()) {
    const certificate = new X509Certificate(pem);
    if (Date.parse(certificate.validTo) <= now || Date.parse(certificate.validFrom) > now) return false;
    if (anchors.some((anchor) => certificate.checkIssued(anchor) && certificate.verify(anchor.publicKey))) return true;
    const next = certificatesIn(chain)[i + 1];
    if (next === undefined || !certificate.verify(new X509Certificate(next).publicKey)) return false;
  }
  return false;
}

/** Simulated hosts. Each node keeps using the files that it read when it started. */
class Hosts {
  readonly files = new Map<string, string>();
  readonly nodes = new Map<string, Node>();
  readonly assumed = clusterFor(OPTIONS);
  now = Date.parse('2026-12-24T12:00:00Z');
  /** The CA certificates that client applications trust. */
  clients = '';

  copy(): Hosts {
    const copy = new Hosts();
    for (const [location, text] of this.files) copy.files.set(location, text);
    for (const [name, node] of this.nodes) copy.nodes.set(name, node);
    copy.clients = this.clients;
    return copy;
  }

  at = (host: string, path: string): string => this.files.get(`${host}:${path}`) ?? '';

  facts(): FactsByHost {
    return new Map(
      this.assumed.cluster.hosts.map(({ name: host }) => {
        const own = [...this.files].flatMap(([location, text]) =>
          location.startsWith(`${host}:`) ? [[location.slice(host.length + 1), text] as const] : [],
        );
        const isKey = (path: string): boolean => path.endsWith('.pem');
        const placed = this.assumed.placed.filter(({ instance }) => instance.host.name === host);
        return [
          host,
          freshHost(host, {
            clockMs: this.now,
            operatorClockMs: this.now,
            files: Object.fromEntries(
              own
                .filter(([path]) => !isKey(path))
                .map(([path, text]): [string, FileFacts] => [path, fileOf(text, /\.(run|sh|before)$/.test(path) ? 0o755 : 0o644)]),
            ),
            secrets: Object.fromEntries(
              own
                .filter(([path]) => isKey(path))
                .map(([path, text]) => [path, { kind: 'there', mode: 0o600, owner: 'fams', sha256: hash(text) }]),
            ),
            dirs: Object.fromEntries(
              placed.flatMap(({ layout }) => layout.dataDirs.map(({ path }) => [path, dirOf(['meta.properties', '.lock'])])),
            ),
            services: Object.fromEntries(
              placed.flatMap(({ instance }) => {
                const node = this.nodes.get(`${host}/${instance.component}`);
                return node === undefined ? [] : [[instance.component, runningService(node.fingerprint)]];
              }),
            ),
          }),
        ] as const;
      }),
    );
  }

  live: LiveCluster = {
    signal: new AbortController().signal,
    isReachable: () => true,
    session: (host) =>
      ({
        run: (_script: unknown, [path = '']: readonly string[]) => Promise.resolve({ stdout: this.at(host, path) }),
      }) as unknown as ReturnType<LiveCluster['session']>,
    dial: () => Promise.reject(new Error('unexpected connection')),
  };

  async carryOut(action: Action, resolved: ResolvedCluster, generatedKey: (sha256: string) => Promise<string | null>): Promise<void> {
    const { host, component } = action;
    const put = (path: string, text: string): unknown => this.files.set(`${host}:${path}`, text);
    const keyOf = async (sha256: string): Promise<string> =>
      (await generatedKey(sha256)) ??
      [...this.files.values()].find((text) => hash(text) === sha256) ??
      expect.fail('the CA private key is lost');
    if (action.kind === 'file') put(action.path, action.text);
    if (action.kind === 'secret') put(action.path, await keyOf(action.sha256));
    if (action.kind === 'certificate') {
      const { certificates = '', key } = resolved.trust?.authority ?? {};
      const ca = { certificate: certificates, key: await keyOf(key ?? '') };
      const issued = await issueCertificate(ca, { ...action, from: new Date(action.since), until: new Date(action.until) });
      const chain = issued.certificate + certificatesIn(certificates).slice(1).join('');
      put(action.path, issued.key + chain);
      put(action.publicPath, chain);
    }
    if (action.kind === 'service-start' || action.kind === 'service-restart') {
      const { layout } =
        resolved.placed.find(({ instance }) => instance.host.name === host && instance.component === component) ?? expect.fail();
      const [use] = layout.certificates ?? [];
      put(layout.config?.started ?? '', this.at(host, layout.config?.path ?? ''));
      const trusts = this.at(host, layout.membership?.truststore ?? '');
      this.nodes.set(`${host}/${component}`, {
        trusts,
        shows: this.at(host, use?.publicPath ?? ''),
        fingerprint: layout.service.fingerprint,
      });
    }
  }

  /** Lists the TLS handshakes that would fail now. */
  refusals(): readonly string[] {
    const nodes = [...this.nodes];
    const own = nodes.map(([name]) => name.split('/')[0] ?? '').map((host) => this.at(host, '/home/fams/.fams-ops/fams/conf/fams-ops.crt'));
    return nodes.flatMap(([name, { trusts, shows }]) => [
      ...nodes.flatMap(([other, node]) => (accepts(trusts, node.shows, this.now) ? [] : [`${name} refuses ${other}`])),
      ...(own.some((chain) => accepts(trusts, chain, this.now)) ? [] : [`${name} refuses fams-ops`]),
      ...(accepts(this.clients, shows, this.now) ? [] : [`applications refuse ${name}`]),
    ]);
  }
}

/**
 * Runs provision with fresh module state, like a new process.
 * @param maxChanges number of changes after which the run is killed
 */
async function provision(
  hosts: Hosts,
  rotation: CaRotationPolicy = 'renewed',
  maxChanges = Infinity,
  watch = true,
): Promise<readonly string[]> {
  vi.resetModules();
  const { resolveClusterPki } = await import('../../../src/run/pki.js');
  const { findGeneratedCaKey } = await import('../../../src/apply/new-pki.js');
  const { cluster, bundles } = resolvedFor(OPTIONS);
  vi.useFakeTimers({ now: hosts.now, toFake: ['Date'] });
  try {
    const done: string[] = [];
    for (let round = 1; round <= 3; round += 1) {
      const facts = hosts.facts();
      const trust = await resolveClusterPki(hosts.assumed, facts, hosts.live, rotation);
      const resolved = resolveCluster(cluster, bundles, facts, {}, '', trust);
      const { stages } = planProvision(resolved, facts, { ok: false, reason: 'not queried' });
      for (const action of stages.flatMap(({ actions }) => actions)) {
        if (done.length === maxChanges) return done;
        await hosts.carryOut(action, resolved, findGeneratedCaKey);
        if (['file', 'secret', 'certificate', 'service-restart'].includes(action.kind)) done.push(action.summary);
        if (watch) expect(hosts.refusals(), `${done.length} actions, ${action.summary}`).toEqual([]);
      }
      if (isSecurityChangeInProgress(resolved)) continue;
      const checked = await resolveClusterPki(hosts.assumed, hosts.facts(), hosts.live, rotation);
      expect(checked?.authority.name, 'the CA that the final health check expects').toBe(trust?.authority.name);
      return done;
    }
    return expect.fail('provision does not converge');
  } finally {
    vi.useRealTimers();
  }
}

let first: Hosts | undefined;

/** Returns a freshly provisioned cluster. */
async function provisionedHosts(): Promise<Hosts> {
  if (first === undefined) {
    first = new Hosts();
    await provision(first, 'renewed', Infinity, false);
    first.clients = first.at('10.0.0.1', CA);
    expect(first.refusals()).toEqual([]);
  }
  return first.copy();
}

/** Names of the CAs that any node trusts. */
const trustedCas = ({ nodes }: Hosts): readonly string[] => [
  ...new Set([...nodes.values()].flatMap(({ trusts }) => certificatesIn(trusts).map((one) => parseCertificate(one)?.name ?? ''))),
];

describe('a cluster', () => {
  it('has nothing to change after its first provisioning', async () => {
    const hosts = await provisionedHosts();
    expect(await provision(hosts)).toEqual([]);
  });

  it('rotates its CA without any failed handshake', async () => {
    const hosts = await provisionedHosts();
    const before = trustedCas(hosts);
    await provision(hosts, 'new');
    expect(trustedCas(hosts)).toHaveLength(1);
    expect(trustedCas(hosts)).not.toEqual(before);
    expect(await provision(hosts)).toEqual([]);
    // Client applications still trust only the first CA.
    await provision(hosts, 'new');
    expect(trustedCas(hosts)).toHaveLength(1);
  });

  describe('with a host that was offline during a CA rotation', () => {
    const OFFLINE = '10.0.0.3';
    async function withStaleHost(): Promise<Hosts> {
      const [before, hosts] = [await provisionedHosts(), await provisionedHosts()];
      await provision(hosts, 'new');
      for (const [location, text] of before.files) if (location.startsWith(OFFLINE)) hosts.files.set(location, text);
      for (const [name, node] of before.nodes) if (name.startsWith(OFFLINE)) hosts.nodes.set(name, node);
      return hosts;
    }

    it('restarts only that host, and never trusts the previous CA again', async () => {
      const hosts = await withStaleHost();
      const done = await provision(hosts, 'renewed', Infinity, false);
      expect(done.filter((summary) => summary.startsWith('restart'))).toHaveLength(2);
      expect([trustedCas(hosts).length, hosts.refusals()]).toEqual([1, []]);
    });

    it('still rotates the CA again on request', async () => {
      const hosts = await withStaleHost();
      const before = trustedCas(hosts);
      await provision(hosts, 'new', Infinity, false);
      expect([trustedCas(hosts).filter((name) => before.includes(name)), hosts.refusals()]).toEqual([[], []]);
    });
  });

  // These points cover the new CA certificate, its keys, the node certificates and both rolling restarts.
  it.each([
    [1, 'new'],
    [4, 'renewed'],
    [10, 'new'],
    [24, 'renewed'],
    [31, 'new'],
  ] as const)('completes a CA rotation that was killed after %i changes, when rerun with rotation "%s"', async (maxChanges, rotation) => {
    const hosts = await provisionedHosts();
    const before = trustedCas(hosts);
    expect(await provision(hosts, 'new', maxChanges)).toHaveLength(maxChanges);
    await provision(hosts, rotation);
    expect(trustedCas(hosts)).toHaveLength(1);
    expect(trustedCas(hosts)).not.toEqual(before);
  });

  it('keeps working for thirty years if provision runs within six months of each expiry', async () => {
    const hosts = await provisionedHosts();
    const start = hosts.now;
    const [first] = trustedCas(hosts);
    for (const year of [9.6, 19.3, 19.8, 29.4]) {
      hosts.now = start + year * YEAR_MS;
      expect(hosts.refusals(), `after ${year} years`).toEqual([]);
      expect(await provision(hosts)).not.toEqual([]);
      // Client applications get the new CA file during the last six months of the old CA.
      if (year === 19.8) hosts.clients = hosts.at('10.0.0.1', CA);
    }
    expect(trustedCas(hosts)).toHaveLength(1);
    expect(trustedCas(hosts)).not.toEqual([first]);
  });

  it('recovers after eleven years without renewal', async () => {
    const hosts = await provisionedHosts();
    hosts.now += 11 * YEAR_MS;
    expect(hosts.refusals()).not.toEqual([]);
    await provision(hosts, 'renewed', Infinity, false);
    expect(hosts.refusals()).toEqual([]);
    expect(await provision(hosts)).toEqual([]);
  });
});
