// @module-tag openssl
// Renewals of the certificate from `tls`: the order, the question about the CA, and convergence after kills and failures.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CA_EXTENSIONS, CertificateMaker, rsaKey } from '../../../../support/fixtures/certificate-maker.js';
import { IS_FULL_RUN } from '../../../../support/runner/full-run.js';
import { CONF, HOSTS, RenewalModel } from '../../../../support/fakes/renewal-model.js';

const [A, B, C] = HOSTS;
const SERVER = `subjectAltName=${HOSTS.map((host) => `DNS:${host}`).join()}`;

let pki: CertificateMaker;

beforeAll(() => {
  pki = new CertificateMaker(mkdtempSync(join(tmpdir(), 'fams-renewal-')));
  for (const root of ['x1', 'x2']) pki.issue(root, null, CA_EXTENSIONS);
  pki.issue('cross', 'x1', CA_EXTENSIONS, { subject: 'x2' });
  for (const leaf of ['old', 'new', 'bad']) pki.issue(leaf, 'x1', SERVER);
  pki.issue('weak', 'x1', SERVER, { key: rsaKey(1024) });
  pki.issue('other', 'x2', SERVER);
});
afterAll(() => rmSync(pki.dir, { recursive: true }));

/** Brokers with the files that fams-ops 0.5.0 wrote. */
function releasedCluster(leaf = 'old', roots = ['x1', 'x2']): RenewalModel {
  pki.use([leaf], roots);
  const model = new RenewalModel(pki.files);
  model.unservable.add(pki.pem('bad'));
  for (const broker of model.brokers.values()) {
    broker.files.set(`${CONF}/listener.pem`, pki.read(`${leaf}.key`) + pki.pem(leaf));
    broker.files.set(`${CONF}/listener.crt`, pki.pem(leaf)).set(`${CONF}/listener-ca.crt`, pki.pem('x1'));
    broker.start();
  }
  return model;
}

async function renewedCluster(roots: string[]): Promise<RenewalModel> {
  const model = releasedCluster('old', roots);
  pki.use(['new'], roots);
  expect(await model.provision('all')).toBeNull();
  return model;
}

const planOf = async (model: RenewalModel, scope: 'all' | 'certificates' = 'all'): Promise<readonly string[]> =>
  (await model.decide(scope)).decision.stages.map(
    ({ id, width, actions }) => `${id} ${width}: ${actions.map(({ host }) => host).join(' ')}`,
  );

describe('a renewal', () => {
  it.for(['old', 'weak'])('is not planned for the %s certificate that 0.5.0 installed', async (leaf) => {
    expect((await releasedCluster(leaf).decide('all')).decision).toMatchObject({ stages: [], refusals: [] });
  });

  it('reloads one broker at a time, a failing one first, and before a rolling restart', async () => {
    const model = releasedCluster();
    model.broker(C).loaded = pki.pem('bad');
    model.broker(A).needsRestart = true;
    pki.use(['new'], ['x1']);
    expect(await planOf(model)).toEqual([`reload one: ${C} ${A} ${B}`, `roll:kafka one: ${A}`]);
    expect(await planOf(model, 'certificates')).toEqual([`reload one: ${C} ${A} ${B}`]);
  });

  it.for(['stopped', 'starting'] as const)(
    'lets a %s broker come up with its previous certificate, so that it can go back',
    async (state) => {
      const model = releasedCluster();
      model.broker(A).state = state;
      pki.use(['bad'], ['x1']);
      expect((await model.provision('all'))?.message).toContain('presents its previous certificate again');
      expect(HOSTS.map((host) => model.broker(host).loaded)).toEqual(HOSTS.map(() => pki.pem('old')));
    },
  );

  it('repairs the brokers on which 0.5.0 left a certificate that Java cannot serve', async () => {
    const model = releasedCluster();
    for (const broker of model.brokers.values()) broker.files.set(`${CONF}/listener.pem`, pki.read('bad.key') + pki.pem('bad'));
    for (const broker of model.brokers.values()) broker.start();
    model.broker(C).state = 'stopped';
    expect(await model.provision('all')).toBeNull();
    expect(HOSTS.map((host) => model.broker(host).loaded)).toEqual(HOSTS.map(() => pki.pem('old')));
  });

  it('fails with --only certificates if a file is missing, where a whole run only notes it', async () => {
    const model = releasedCluster();
    rmSync(pki.files.certificate);
    expect(await model.provision('all')).toBeNull();
    expect((await model.provision('certificates'))?.message).toContain('cannot read');
  });
});

describe('a change of the CA', () => {
  it('is a question in a terminal', async () => {
    const model = releasedCluster();
    pki.use(['other'], ['x1', 'x2']);
    const { decision } = await model.decide('all', true);
    expect([decision.confirmation, decision.warnings?.join()]).toEqual([expect.stringContaining('?'), expect.stringContaining('"CN=x1"')]);
  });

  it.for([
    ['x1 x2', 'x1 x2', 'all', false],
    ['x1 x2', 'x2 x1', 'all', false],
    ['x1', 'x1 x2', 'all', true],
    ['x1 x2', 'x2', 'all', true],
    ['x1', 'x2', 'certificates', false],
  ] as const)('without a terminal, from %s to %s in ca, for %s: goes ahead is %s', async ([before, after, scope, goesAhead]) => {
    const model = await renewedCluster(before.split(' '));
    pki.use(['other'], after.split(' '));
    expect((await model.provision(scope))?.code).toBe(goesAhead ? undefined : 'CERTIFICATE_REFUSED');
    expect(model.broker(A).loaded).toBe(pki.pem(goesAhead ? 'other' : 'new'));
  });

  it('is not excused by an edit of ca that an earlier run applied', async () => {
    const model = await renewedCluster(['x1']);
    pki.use(['new'], ['x1', 'x2']);
    expect(await model.provision('all')).toBeNull();
    pki.use(['other'], ['x1', 'x2']);
    expect((await model.provision('all'))?.code).toBe('CERTIFICATE_REFUSED');
  });

  it('goes ahead on a cluster of 0.5.0 once the previous root is removed from ca, as the refusal advises', async () => {
    const model = releasedCluster();
    pki.use(['other'], ['x1', 'x2']);
    expect((await model.provision('all'))?.todo.join()).toContain('removing the previous root from tls.ca');
    pki.use(['other'], ['x2']);
    expect(await model.provision('all')).toBeNull();
  });
});

it('does not restart a working broker while the listener of a restarted one fails', async () => {
  const model = releasedCluster();
  const risks = async (): Promise<readonly string[]> =>
    (await model.decide('all')).decision.stages.flatMap(({ actions }) => actions.flatMap((action) => action.risks.map(({ name }) => name)));
  model.broker(C).problem = 'the SASL handshake failed';
  model.broker(B).needsRestart = true;
  expect(await risks()).toEqual(['downtime']);
  model.broker(C).needsRestart = true;
  expect([await risks(), await planOf(model)]).toEqual([[], [`roll:kafka one: ${C} ${B}`]]);
});

// Invariant: a certificate that cannot be served never reaches a second broker. A run that is not killed leaves it on none, and a run that
// succeeds leaves every running broker with the wanted chain, in memory and on disk, and nothing for the next run to do.
it('converges in random histories of renewals, kills, restarts and lost hosts', { timeout: 600_000 }, async () => {
  const run = fc.record({
    chain: fc.constantFrom(['old'], ['new'], ['bad'], ['other', 'cross']),
    scope: fc.constantFrom('all' as const, 'certificates' as const),
    killAfter: fc.oneof(fc.constant(Infinity), fc.nat(8), fc.nat(21)),
    host: fc.constantFrom(...HOSTS),
    fault: fc.constantFrom('none', 'none', 'restart', 'stopped' as const, 'unreachable' as const),
  });
  const property = fc.property(fc.array(run, { minLength: 2, maxLength: 5 }), async (history) => {
    const model = releasedCluster();
    const brokers = [...model.brokers.values()];
    const last = { chain: ['old'], scope: 'all', killAfter: Infinity, host: A, fault: 'none' } as const;
    for (const { chain, scope, killAfter, host, fault } of [...history, last]) {
      pki.use(chain, ['x1', 'x2']);
      if (fault === 'restart') model.broker(host).start();
      else if (fault !== 'none') model.broker(host).state = fault;
      const exposed = (): number => brokers.filter(({ state, loaded }) => state === 'running' && model.unservable.has(loaded)).length;
      const isAnyPending = brokers.some(({ chainOnDisk, loaded }) => [chainOnDisk, loaded].includes(pki.pem('bad')));
      model.stepsLeft = killAfter;
      const error = await model.provision(scope);
      if (!isAnyPending) expect(exposed()).toBeLessThanOrEqual(killAfter === Infinity ? 0 : 1);
      if (chain[0] !== 'bad' && killAfter === Infinity) expect(error).toBeNull();
      if (error === null) {
        for (const broker of brokers.filter(({ state }) => state === 'running')) {
          expect([broker.loaded, broker.chainOnDisk, broker.hasOverride]).toEqual([pki.pem(...chain), pki.pem(...chain), false]);
          expect(broker.files.get(`${CONF}/listener-previous.pem`) ?? '').toBe('');
        }
        expect(await planOf(model, scope)).toEqual([]);
      }
      if (fault === 'unreachable') model.broker(host).start();
    }
  });
  await fc.assert(property, { seed: 1, numRuns: IS_FULL_RUN ? 200 : 4 });
});
