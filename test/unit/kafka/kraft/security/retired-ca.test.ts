// A host that was down during a CA rotation gets a different remedy and is avoided by other checks.
import { describe, expect, it } from 'vitest';
import { createCa } from '../../../../../src/certificates/issue.js';
import { commonNamesIn } from '../../../../../src/certificates/parse.js';
import { consoleRoundTrip } from '../../../../../src/kafka/live/generations.js';
import { nodesWithAdminCert } from '../../../../../src/kafka/kraft/admin/admin-certificate.js';
import { buildCheckEvidence, perHostEvidenceEntry } from '../../../../../src/model/checks/evidence.js';
import { facts } from '../../../../../src/model/checks/check.js';
import type { LiveCluster } from '../../../../../src/model/live.js';
import type { ResolvedCluster } from '../../../../../src/model/resolved.js';
import { hostService } from '../../../../../src/verify/checks/service.js';
import { resolvedFor } from '../../../../support/fixtures/cluster.js';
import { clusterFor, freshHost, runningService } from '../../../../support/fixtures/facts.js';

const HOSTS = ['a', 'b', 'c'];
const OPTIONS = { kafka: '4.4.0', hosts: HOSTS };
const { certificate } = await createCa(new Date(0), new Date(Date.now() + 86_400_000));
const assumed = clusterFor(OPTIONS);
const { trust } = resolvedFor(OPTIONS);
const deployed = { id: null, address: null, ports: {}, dataDirs: [], quorumMembers: new Map<string, string>(), chroot: null };
const issuerOn = (host: string): string => (host === 'a' ? 'previous CA' : commonNamesIn(certificate).join());
const observed: ResolvedCluster = {
  ...assumed,
  trust: trust === null ? null : { ...trust, authorities: certificate },
  placed: assumed.placed.map((one) => ({
    ...one,
    onDisk: { ...deployed, certificate: { authority: issuerOn(one.instance.host.name), until: '' } },
  })),
};
const unused = (): never => expect.fail('not needed here');
const live: LiveCluster = {
  signal: new AbortController().signal,
  isReachable: () => true,
  dial: unused,
  session: (host) => ({
    host,
    label: host,
    lost: undefined,
    close: unused,
    put: unused,
    follow: unused,
    dial: unused,
    run: () => Promise.resolve({ kind: 'exit', code: 0, stdout: '', stderr: '', truncated: false }),
  }),
};

describe('a host with certificates from a previous CA', () => {
  it('is tried last for the fams-ops client certificate', () => {
    expect(nodesWithAdminCert(observed).map(({ instance }) => instance.host.name)).toEqual(['b', 'c', 'a']);
  });

  it('does not run the console tools', async () => {
    expect(await consoleRoundTrip(observed, live, HOSTS, null)).toMatchObject({ from: 'b', to: 'c' });
  });

  it('needs "provision" for a stopped service, while other hosts need "start"', () => {
    const services = { kafka: runningService('', { state: 'stopped', pid: null }) };
    const evidence = buildCheckEvidence([
      perHostEvidenceEntry(facts, new Map(HOSTS.map((host) => [host, { ok: true, value: freshHost(host, { services }) }]))),
    ]);
    const placed = observed.placed.filter(({ instance }) => instance.component === 'kafka');
    const [first, second] = hostService
      .judge({ evidence, resolved: observed, hosts: HOSTS, placed })
      .filter(({ target }) => target !== 'cluster')
      .map(({ fix }) => fix);
    expect([first, second]).toEqual(['Run "fams-ops provision".', 'Start them with "fams-ops start kafka --limit b,c".']);
  });
});
