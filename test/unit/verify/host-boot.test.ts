// host.boot: the boot mechanism of a host, and services that it would not start.
import { expect, it } from 'vitest';
import type { AutostartFacts, ServiceFacts } from '../../../src/model/facts.js';
import { hostBoot } from '../../../src/verify/checks/boot.js';
import { healthy, hostFacts, read, reportsOf, resolvedCluster, withHost } from '../../support/fixtures/evidence.js';
import { service } from '../../support/fixtures/service-facts.js';

const resolved = resolvedCluster();
const CRON: AutostartFacts = { way: 'cron', lingers: false, mayLinger: false };

function reportsOfN2(boot: Partial<AutostartFacts>, kafka: Partial<ServiceFacts> = {}) {
  const facts = hostFacts(resolved, 'n2');
  const services = { ...facts.services, kafka: service(kafka) };
  const answers = withHost(healthy(resolved), 'facts', 'n2', read({ ...facts, boot: { ...CRON, ...boot }, services }));
  return reportsOf(hostBoot, answers, resolved).filter(({ target }) => target.startsWith('n2'));
}

it('is ok if cron or systemd starts the services', () => {
  expect(reportsOfN2({})).toMatchObject([{ status: 'ok', value: 'cron', fix: '' }]);
  expect(reportsOfN2({ way: 'systemd', lingers: true })).toMatchObject([{ status: 'ok', value: 'systemd', fix: '' }]);
});

it('only advises if there is no boot mechanism, and suggests lingering if systemd supports it', () => {
  for (const way of ['idle', 'refused', 'absent'] as const) {
    const [report] = reportsOfN2({ way }, { bootedBy: null });
    expect(report).toMatchObject({ status: 'ok', value: way });
    expect(report?.message).toMatch(/: services will not start after a reboot$/);
    expect(report?.fix).toMatch(/cron.*, then run "fams-ops provision"\. Otherwise, run "fams-ops start" after each reboot of n2\.$/);
    expect(reportsOfN2({ way, mayLinger: true }, { bootedBy: null })[0]?.fix).toMatch(/^Run "loginctl enable-linger fams" on n2 /);
  }
  expect(reportsOfN2({ way: 'unwanted' }, { bootedBy: null })).toMatchObject([{ status: 'ok', fix: '' }]);
});

it('warns about a running service that is not registered with the boot mechanism', () => {
  expect(reportsOfN2({}, { bootedBy: null })).toMatchObject([{ status: 'warn', target: 'n2/kafka', fix: 'Run "fams-ops provision".' }]);
  expect(reportsOfN2({}, { bootedBy: null, state: 'stopped' })).toMatchObject([{ status: 'ok', target: 'n2' }]);
  // The next provision migrates it; until then, the old mechanism still starts it.
  expect(reportsOfN2({ way: 'systemd', lingers: true })).toMatchObject([{ status: 'ok' }]);
});

it('warns about a service that would stop at logout', () => {
  const [report] = reportsOfN2({}, { managed: true });
  expect(report).toMatchObject({ status: 'warn', target: 'n2/kafka' });
  expect(report?.message).toBe('will stop when the last session of fams ends, because lingering is no longer enabled');
});
