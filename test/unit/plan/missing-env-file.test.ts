// While the envFile is missing, the environment may add secrets, but replaces one only after a confirmation.
import { describe, expect, it } from 'vitest';
import { planSecrets, secretsTextOf } from '../../../src/features/applications/plan/secrets.js';
import { planConnectors } from '../../../src/features/connect/plan/connectors.js';
import type { SuppliedPasswordState } from '../../../src/model/acls.js';
import type { Cluster, Variables } from '../../../src/model/cluster.js';
import type { HostFacts } from '../../../src/model/facts.js';
import type { Action } from '../../../src/model/plan/action.js';
import { planPasswords } from '../../../src/plan/credentials.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { warningsOf } from '../../../src/run/reconcile/confirmations.js';
import { sha256 } from '../../../src/util/sha256.js';
import { clusterWith as applicationCluster, HOSTS, totalsOf } from '../../support/applications/fixtures.js';
import { clusterWith as connectCluster, otherSource } from '../../support/connect/connect-inventory.js';
import { hostFacts } from '../../support/fixtures/evidence.js';

const ENV: Variables = { A: 'new', B: 'b' };

/** Null without any action. */
const asks = (actions: readonly Action[]): boolean | null =>
  actions.length === 0
    ? null
    : warningsOf({ stages: [{ id: 'any', title: '', actions, width: 'all', after: [] }] }).some(
        ({ needsConfirmation }) => needsConfirmation,
      );

describe.each<[string, Pick<Cluster, 'envFile'>, boolean]>([
  ['a missing envFile', { envFile: { path: '/a.env', variables: null } }, true],
  ['an envFile', { envFile: { path: '/a.env', variables: () => ENV } }, false],
  ['no envFile', {}, false],
])('with %s', (_, scope, isAsked) => {
  it("a user's password", () => {
    const { users } = connectCluster([], { users: [{ name: 'shop', passwordEnv: 'A' }] });
    const plan = (exists: boolean, state: SuppliedPasswordState): readonly Action[] => {
      const credentials = exists ? [{ user: 'shop', mechanism: 'SCRAM-SHA-512', iterations: 4096 }] : [];
      return planPasswords(
        HOSTS[0],
        { users, ...scope },
        { credentials, acls: [], otherAcls: [], quotas: [], managedUsers: [] },
        new Map([['shop', state]]),
      ).actions;
    };
    expect([asks(plan(true, { kind: 'differs' })), asks(plan(false, { kind: 'differs' }))]).toEqual([isAsked, false]);
  });

  it.each<[string, Variables, boolean | null]>([
    ['are new', {}, false],
    ['are the same', ENV, null],
    ['gain one', { A: 'new' }, false],
    ['gain one, and another is replaced', { A: 'old' }, isAsked],
    ['are replaced', { A: 'old', B: 'b' }, isAsked],
  ])("an application's secrets that %s", (_, deployed, expected) => {
    const cluster = { ...applicationCluster({ secretsEnv: { A: 'A', B: 'B' } }), ...scope };
    const resolved = resolveClusterFromInventory(cluster);
    const totals = totalsOf(resolved);
    const names = Object.keys(deployed);
    const text = secretsTextOf(Object.fromEntries(names.map((name) => [name, name])), deployed);
    const version = names.map((name, i) => `secret.${i}=${name}\n`).join('');
    const host: HostFacts = {
      ...hostFacts(resolved, totals.placed.instance.host.name),
      secrets: names.length === 0 ? {} : { [totals.paths.secrets]: { kind: 'there', mode: 0o600, owner: 'fams', sha256: sha256(text) } },
      files: { [totals.paths.version]: { kind: 'file', mode: 0o644, size: version.length, sha256: sha256(version), text: version } },
    };
    expect(asks(planSecrets({ ...totals, host }, cluster, ENV).actions)).toBe(expected);
  });

  it.each<[string, readonly (string | null)[], boolean | null]>([
    ['is new', [null], false],
    ['is the same', ['new'], null],
    ['goes to a new worker', ['new', null], false],
    ['is replaced', ['old'], isAsked],
  ])("a connector's secret that %s", (_, values, expected) => {
    const cluster = { ...connectCluster([otherSource('a', {}, { secretsEnv: { key: 'A' } })]), ...scope };
    const filesOf = (value: string | null) => ({ secrets: new Map(value === null ? [] : [['a@key@1', sha256(value)]]), certificates: [] });
    const workers = new Map(values.map((value, i) => [`w${i}`, filesOf(value)]));
    expect(asks(planConnectors({ cluster, deployed: [], workers, host: 'w0', env: ENV, toRemove: [] }).secrets.actions)).toBe(expected);
  });
});
