// Admin connections: which requests share one, and which port is dialled.
// @module-tag mvn
import { TLSSocket } from 'node:tls';
import { expect, it, vi } from 'vitest';
import { issueCertificate, createCa } from '../../../../../src/certificates/issue.js';
import { AppError } from '../../../../../src/errors/app-error.js';
import { withNodeConnection, withAnyBroker, type AdminContext } from '../../../../../src/kafka/kraft/admin/connections.js';
import { clusterFor } from '../../../../support/fixtures/facts.js';
import { startFakeKafka4 } from '../../../../support/fakes/fake-kafka-4.js';
import { startFakeServer } from '../../../../support/fakes/fake-server.js';
import { answerVersions } from '../../../../support/fakes/versions-only.js';

/** Connections are shared only between requests with the same object. */
const PLAINTEXT = { tls: null };

it('requests for the active controller do not share a connection with those that the broker handles itself', async () => {
  const server = await startFakeServer((socket) => answerVersions(socket));
  const ports: number[] = [];
  const context: AdminContext = {
    resolved: clusterFor({ kafka: '4.4.0', hosts: ['127.0.0.1'] }),
    deadlineMs: 10_000,
    access: () => Promise.resolve(PLAINTEXT),
    live: {
      signal: new AbortController().signal,
      isReachable: () => true,
      session: () => expect.fail('no session is needed'),
      dial: (_host, port) => {
        ports.push(port);
        return server.dial();
      },
    },
  };
  try {
    await expect(withAnyBroker(context, () => Promise.resolve())).rejects.toThrow('does not support the DescribeQuorum API');
    const [port = 0] = ports;
    for (let i = 0; i < 2; i += 1) await withNodeConnection(context, '127.0.0.1', port, () => Promise.resolve());
    expect(ports).toEqual([port, port]);
  } finally {
    await server.stop();
  }
});

it('waits for a broker that hangs only in the first call of a run', async () => {
  const broker = await startFakeKafka4({ DescribeQuorum: () => ({ topics: [{ partitions: [{}] }] }) });
  const hung = await startFakeServer(() => undefined);
  const dialled: string[] = [];
  // Each attempt asks for the credentials, also one that reuses a connection.
  const access = vi.fn(() => Promise.resolve(PLAINTEXT));
  const context: AdminContext = {
    resolved: clusterFor({ kafka: '4.4.0', hosts: ['127.0.0.1', '127.0.0.2'] }),
    deadlineMs: 10_000,
    access,
    live: {
      signal: new AbortController().signal,
      isReachable: () => true,
      session: () => expect.fail('no session is needed'),
      dial: (host) => {
        dialled.push(host);
        return (host === '127.0.0.1' ? hung : broker).dial();
      },
    },
  };
  try {
    for (let i = 0; i < 3; i += 1) await withAnyBroker(context, () => Promise.resolve());
    expect(dialled).toEqual(['127.0.0.1', '127.0.0.2']);
    expect(access).toHaveBeenCalledTimes(2 + 1 + 1);
  } finally {
    await Promise.all([broker.stop(), hung.stop()]);
  }
});

it('lists the failure of each broker in one sentence', async () => {
  const dial = (): Promise<never> => Promise.reject(new AppError('HOST_UNREACHABLE', 'connection refused.', { todo: [] }));
  const context: AdminContext = {
    resolved: clusterFor({ kafka: '4.4.0', hosts: ['127.0.0.1', '127.0.0.2'] }),
    deadlineMs: 10_000,
    access: () => Promise.resolve(PLAINTEXT),
    live: { signal: new AbortController().signal, isReachable: () => true, session: () => expect.fail('no session is needed'), dial },
  };
  await expect(withAnyBroker(context, () => Promise.resolve())).rejects.toThrow(/connection refused; 127\.0\.0\.2: .*connection refused$/);
});

it('reports an interruption as such, and not as unreachable brokers', async () => {
  const interrupt = new AbortController();
  const server = await startFakeServer(() => interrupt.abort());
  const context: AdminContext = {
    resolved: clusterFor({ kafka: '4.4.0', hosts: ['127.0.0.1', '127.0.0.2'] }),
    deadlineMs: 10_000,
    access: () => Promise.resolve(PLAINTEXT),
    live: { signal: interrupt.signal, isReachable: () => true, session: () => expect.fail('no session is needed'), dial: server.dial },
  };
  try {
    await expect(withAnyBroker(context, () => Promise.resolve())).rejects.toMatchObject({ code: 'INTERRUPTED' });
  } finally {
    await server.stop();
  }
});

it('a node is found at its new port after the run has restarted it', async () => {
  const server = await startFakeServer((socket) => answerVersions(socket));
  const assumed = clusterFor({ kafka: '4.4.0', hosts: ['127.0.0.1'] });
  const running = {
    id: null,
    address: null,
    ports: { controller: 9195 },
    dataDirs: [],
    quorumMembers: new Map<string, string>(),
    chroot: null,
  };
  const context: AdminContext = {
    resolved: { ...assumed, placed: assumed.placed.map((placed) => ({ ...placed, running })) },
    deadlineMs: 10_000,
    access: () => Promise.resolve(PLAINTEXT),
    live: {
      signal: new AbortController().signal,
      isReachable: () => true,
      session: () => expect.fail('no session is needed'),
      dial: (_host, port) => (port === 9095 ? server.dial() : Promise.reject(new Error(`nothing listens on ${port}`))),
    },
  };
  try {
    expect(await withNodeConnection(context, '127.0.0.1', 9195, () => Promise.resolve('answered'))).toBe('answered');
    await expect(withNodeConnection(context, '127.0.0.1', 9094, () => Promise.resolve())).rejects.toThrow('nothing listens on 9094');
  } finally {
    await server.stop();
  }
});

it.each([
  ['its old address, before its restart', '10.0.0.1', 'answered'],
  ['its new address, after its restart', 'h1', 'answered'],
  ['no other address', 'h2', "does not match certificate's altnames"],
])('a node whose address changes is accepted with a certificate for %s', async (_, address, outcome) => {
  const [from, until] = [new Date(Date.now() - 86_400_000), new Date(Date.now() + 86_400_000)];
  const ca = await createCa(from, until);
  const { certificate: cert, key } = await issueCertificate(ca, { name: 'node', address, from, until });
  const server = await startFakeServer((socket) => {
    answerVersions(new TLSSocket(socket, { isServer: true, cert, key }).on('error', () => undefined));
  });
  const assumed = clusterFor({ kafka: '4.4.0', hosts: ['h1'] });
  const running = { id: null, address: '10.0.0.1', ports: {}, dataDirs: [], quorumMembers: new Map<string, string>(), chroot: null };
  const context: AdminContext = {
    resolved: { ...assumed, placed: assumed.placed.map((placed) => ({ ...placed, running })) },
    deadlineMs: 10_000,
    access: () => Promise.resolve({ tls: { ca: ca.certificate }, login: null }),
    live: {
      signal: new AbortController().signal,
      isReachable: () => true,
      session: () => expect.fail('no session is needed'),
      dial: server.dial,
    },
  };
  try {
    expect(await withNodeConnection(context, 'h1', 9095, () => Promise.resolve('answered')).catch(String)).toContain(outcome);
  } finally {
    await server.stop();
  }
});
