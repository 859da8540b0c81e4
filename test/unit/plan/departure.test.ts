// Updating the client configs on the remaining hosts when a host leaves the cluster.
import { describe, expect, it } from 'vitest';
import type { ComponentName } from '../../../src/model/cluster.js';
import type { FileFacts, HostFacts } from '../../../src/model/facts.js';
import { planBootstrapServersUpdate } from '../../../src/plan/departure.js';
import { planProvision } from '../../../src/plan/plan.js';
import { clusterFor, fileOf, provisioned } from '../../support/fixtures/facts.js';

const BOTH: readonly ComponentName[] = ['zookeeper', 'kafka'];
const REMAINING_HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'].map((address) => ({ address, roles: BOTH }));
const DEPARTING_HOST = '10.0.0.4';
const REMAINING_CLUSTER = clusterFor({ hosts: REMAINING_HOSTS });
const CONF = '/home/fams/.fams-ops/fams/conf';
const EMPTY_METADATA = { brokers: [], controller: null, controllerEpoch: null, topics: [], deleting: [], reassigning: [], electing: [] };

const withDepartingHost = (roles: readonly ComponentName[]) =>
  clusterFor({ hosts: [...REMAINING_HOSTS, { address: DEPARTING_HOST, roles }] });
const departure = (resolved: ReturnType<typeof withDepartingHost>, facts: ReadonlyMap<string, HostFacts> = provisioned(resolved)) =>
  planBootstrapServersUpdate(resolved, facts, (host) => host === DEPARTING_HOST);

describe('departureStage', () => {
  it('removes a broker from the client configs, so that provisioning without it is a no-op', () => {
    const resolved = withDepartingHost(['kafka']);
    const { actions, ignoresLimit } = departure(resolved);
    expect(ignoresLimit).toBe(true);
    expect(actions.filter(({ host }) => host === '10.0.0.1').map(({ summary }) => summary)).toEqual([
      `update ${CONF}/brokers.properties`,
      `update ${CONF}/producer.properties`,
    ]);
    expect(new Set(actions.map(({ host }) => host))).toEqual(new Set(REMAINING_HOSTS.map(({ address }) => address)));

    const facts = new Map(
      [...provisioned(resolved)].map(([name, host]): [string, HostFacts] => {
        const written = actions.flatMap((action): [string, FileFacts][] =>
          action.host === name && action.kind === 'file' ? [[action.path, fileOf(action.text, action.mode)]] : [],
        );
        return [name, { ...host, files: { ...host.files, ...Object.fromEntries(written) } }];
      }),
    );
    facts.delete(DEPARTING_HOST);
    expect(planProvision(REMAINING_CLUSTER, facts, { ok: true, value: EMPTY_METADATA }).stages).toEqual([]);
  });

  it('leaves service configs to provision, such as all files that list a ZooKeeper server', () => {
    expect(departure(withDepartingHost(['zookeeper', 'kafka'])).actions).toEqual([]);
  });

  it('skips files with other pending changes, and hosts without facts', () => {
    const resolved = withDepartingHost(['kafka']);
    const facts = new Map(
      [...provisioned(resolved)].map(([name, host]): [string, HostFacts] => [
        name,
        { ...host, files: { ...host.files, [`${CONF}/server.properties`]: fileOf('broker.id=7\n', 0o644) } },
      ]),
    );
    facts.delete('10.0.0.2');
    const { actions } = departure(resolved, facts);
    expect(actions.map(({ summary }) => summary)).not.toContain(`update ${CONF}/server.properties`);
    expect(new Set(actions.map(({ host }) => host))).toEqual(new Set(['10.0.0.1', '10.0.0.3']));
  });
});
