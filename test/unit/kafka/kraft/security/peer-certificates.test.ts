// Reading the certificates that running nodes present, including expired ones.
// @module-tag mvn
import { TLSSocket } from 'node:tls';
import { afterEach, expect, it } from 'vitest';
import { issueCertificate, createCa } from '../../../../../src/certificates/issue.js';
import { loadAdminCredentials } from '../../../../../src/kafka/kraft/admin/admin-certificate.js';
import { withNodeConnection } from '../../../../../src/kafka/kraft/admin/connections.js';
import { nodeCertificatesSource } from '../../../../../src/kafka/kraft/security/live/peer-certificates.js';
import type { LiveCluster } from '../../../../../src/model/live.js';
import type { HostSession } from '../../../../../src/model/session.js';
import { clusterFor } from '../../../../support/fixtures/facts.js';
import { startFakeServer, type FakeServer } from '../../../../support/fakes/fake-server.js';
import { readsOf } from '../../../../support/fixtures/reads.js';
import { answerVersions } from '../../../../support/fakes/versions-only.js';

const DAY_MS = 86_400_000;
const ADDRESS = '127.0.0.1';
const day = (days: number): Date => new Date(Date.now() + days * DAY_MS);

const ca = await createCa(day(-30), day(30));
const clientCert = await issueCertificate(ca, { name: 'fams-ops', address: null, from: day(-30), until: day(30) });

const servers: FakeServer[] = [];
afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => server.stop()));
});

/** A node whose certificate expires in `days` days. */
async function node(days: number) {
  const { certificate, key } = await issueCertificate(ca, { name: 'node', address: ADDRESS, from: day(-30), until: day(days) });
  let logins = 0;
  const server = await startFakeServer((socket) => {
    logins += 1;
    const tlsSocket = new TLSSocket(socket, { isServer: true, cert: certificate, key, ca: ca.certificate, requestCert: true });
    tlsSocket.on('error', () => undefined);
    answerVersions(tlsSocket);
  });
  servers.push(server);
  const resolved = clusterFor({ kafka: '4.4.0', hosts: [ADDRESS] });
  const live: LiveCluster = {
    signal: new AbortController().signal,
    isReachable: () => true,
    session: () =>
      ({
        run: () => Promise.resolve({ kind: 'exit', stdout: clientCert.key + clientCert.certificate + ca.certificate }),
      }) as unknown as HostSession,
    dial: server.dial,
  };
  return { certificate, resolved, live, logins: () => logins };
}

const presentedBy = async ({ resolved, live }: Awaited<ReturnType<typeof node>>) =>
  (await readsOf({ reach: new Map(), facts: new Map() }, resolved, live).once(nodeCertificatesSource)).map(
    ({ certificate }) => certificate,
  );

it('reuses the existing admin connections', async () => {
  const running = await node(10);
  const { resolved, live, certificate } = running;
  const context = { resolved, live, deadlineMs: 10_000, access: () => loadAdminCredentials(resolved, live) };
  const ports = resolved.placed.flatMap(({ instance, layout }) =>
    layout.ports.filter((port) => port.admin === true).map(({ name }) => instance.settings.ports[name] ?? 0),
  );
  await Promise.all(ports.map((port) => withNodeConnection(context, ADDRESS, port, () => Promise.resolve())));
  expect(await presentedBy(running)).toEqual(ports.map(() => certificate));
  expect(running.logins()).toBe(ports.length);
});

it('reads expired certificates too', async () => {
  const expired = await node(-1);
  const presented = await presentedBy(expired);
  expect(presented).toEqual([expired.certificate, expired.certificate]);
});
