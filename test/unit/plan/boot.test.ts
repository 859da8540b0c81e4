// Plans that make running services start again after a reboot.
import { expect, it } from 'vitest';
import type { AutostartFacts, HostFacts, ServiceFacts } from '../../../src/model/facts.js';
import { planProvision } from '../../../src/plan/plan.js';
import { clusterFor, provisioned } from '../../support/fixtures/facts.js';

const HOST = '10.0.0.1';
const ONE = clusterFor({ hosts: [HOST] });

/** Plans a provisioned host with these facts overridden. */
function plannedSummaries(boot: Partial<AutostartFacts>, kafka: Partial<ServiceFacts> = {}): readonly string[] {
  const facts = provisioned(ONE).get(HOST);
  const service = facts?.services.kafka;
  if (facts === undefined || service === undefined) throw new Error('no kafka');
  const changed: HostFacts = {
    ...facts,
    boot: { ...facts.boot, ...boot },
    services: { ...facts.services, kafka: { ...service, ...kafka } },
  };
  const { stages } = planProvision(ONE, new Map([[HOST, changed]]), { ok: false, reason: 'not queried' });
  return stages.flatMap(({ actions }) => actions).map(({ summary }) => summary);
}

it('plans nothing if services already start at boot, or the host has no boot mechanism', () => {
  expect(plannedSummaries({})).toEqual([]);
  for (const way of ['idle', 'refused', 'absent', 'unwanted'] as const) expect(plannedSummaries({ way }, { bootedBy: null })).toEqual([]);
});

it('switches between cron and systemd when lingering changes, without a restart', () => {
  expect(plannedSummaries({ way: 'systemd', lingers: true })).toEqual([
    'enable zookeeper at boot with systemd instead of cron',
    'enable kafka at boot with systemd instead of cron',
  ]);
  expect(plannedSummaries({}, { bootedBy: 'systemd' })).toEqual(['enable kafka at boot with cron instead of systemd']);
  expect(plannedSummaries({}, { bootedBy: null })).toEqual(['enable kafka at boot with cron']);
});

it('only restarts a service that would stop at logout', () => {
  expect(plannedSummaries({}, { managed: true, bootedBy: null })).toEqual([
    'restart kafka: it would stop when fams logs out, because lingering is now disabled',
  ]);
  expect(plannedSummaries({ lingers: true }, { managed: true })).toEqual([]);
});
