// Caching of the client certificate that fams-ops authenticates with.
import { afterEach, expect, it, vi } from 'vitest';
import { issueCertificate, createCa } from '../../../../../src/certificates/issue.js';
import { loadAdminCredentials } from '../../../../../src/kafka/kraft/admin/admin-certificate.js';
import type { LiveCluster } from '../../../../../src/model/live.js';
import type { HostSession } from '../../../../../src/model/session.js';
import { clusterFor } from '../../../../support/fixtures/facts.js';

afterEach(() => {
  vi.restoreAllMocks();
});

it('is read once per run, and again after a failure', async () => {
  const [from, until] = [new Date(Date.now() - 86_400_000), new Date(Date.now() + 86_400_000)];
  const ca = await createCa(from, until);
  const clientCert = await issueCertificate(ca, { name: 'fams-ops', address: null, from, until });
  const reads: string[] = [];
  let [kind, secret] = ['aborted', ''];
  const live: LiveCluster = {
    signal: new AbortController().signal,
    isReachable: () => true,
    session: (host) =>
      ({
        run: () => {
          reads.push(host);
          return Promise.resolve({ kind, stdout: secret, stderr: '' });
        },
      }) as unknown as HostSession,
    dial: () => Promise.reject(new Error('unexpected dial')),
  };
  const resolved = clusterFor({ kafka: '4.4.0', hosts: ['a'] });
  await expect(loadAdminCredentials(resolved, live)).rejects.toThrow('Interrupted while waiting for');
  kind = 'exit';
  await expect(loadAdminCredentials(resolved, live)).rejects.toThrow('could not read the fams-ops client certificate: not found on a');
  secret = clientCert.key + clientCert.certificate + ca.certificate;
  const [first, second] = [await loadAdminCredentials(resolved, live), await loadAdminCredentials({ ...resolved }, live)];
  expect(first.tls).toEqual({ ca: ca.certificate, cert: clientCert.certificate, key: clientCert.key });
  expect(second).toBe(first);
  expect(reads).toEqual(['a', 'a', 'a']);
  // Connections are pooled by object identity, so unchanged credentials must stay the same object.
  const now = performance.now();
  vi.spyOn(performance, 'now').mockReturnValue(now + 60_000);
  expect(await loadAdminCredentials(resolved, live)).toBe(first);
  expect(reads).toHaveLength(4);
});
