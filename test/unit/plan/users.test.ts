// Compares the users in the inventory with the cluster: which ACLs are created, deleted or left alone.
import { describe, expect, it } from 'vitest';
import { componentUsers, SCRAM_SETTINGS } from '../../../src/model/queries/users.js';
import { EMPTY_SECURITY_STATE, requiredAclsOf } from '../../../src/model/queries/acls.js';
import { componentSpecs } from '../../../src/registry/specs.js';
import { parseInventory } from '../../../src/inventory/parse.js';
import type { KafkaUser } from '../../../src/model/cluster.js';
import type { ManagedAcl, CredentialsAndAcls } from '../../../src/model/acls.js';
import { planUsers } from '../../../src/plan/users.js';
import { resolvedFor } from '../../support/fixtures/cluster.js';
import { clusterFor } from '../../support/fixtures/facts.js';

const base = clusterFor({ hosts: ['a', 'b', 'c'] });
const user = (name: string, more: Partial<KafkaUser> = {}): KafkaUser => ({
  name,
  read: [],
  write: [],
  groups: [],
  transactions: [],
  ...more,
});
const SHOP = user('shop', { write: ['orders'] });
const credentials = (...users: readonly string[]) => users.map((name) => ({ user: name, ...SCRAM_SETTINGS }));
const acl = (of: string, more: Partial<ManagedAcl> = {}): ManagedAcl => ({
  user: of,
  operation: 'alter',
  on: 'topic',
  name: 'secrets',
  pattern: 'exactly',
  ...more,
});

const plan = (users: readonly KafkaUser[], state: CredentialsAndAcls, leaving: readonly string[] = []) => {
  const { stages, notes } = planUsers({ ...base, cluster: { ...base.cluster, users } }, { ok: true, value: state }, leaving);
  return { actions: stages.flatMap(({ actions }) => actions), notes };
};
const summaries = (...given: Parameters<typeof plan>): readonly string[] => plan(...given).actions.map(({ summary }) => summary);

describe('aclsOf', () => {
  it('turns the permissions of a user into ACLs', () => {
    const all = user('app', { read: ['user-*', 'orders'], write: ['orders'], groups: ['*'], transactions: ['app-*'] });
    expect(requiredAclsOf(all).map(({ operation, on, name, pattern }) => `${operation} ${on} ${name} ${pattern}`)).toEqual([
      ...['describe topic user- prefix', 'read topic user- prefix', 'describeConfigs topic user- prefix'],
      ...['describe topic orders exactly', 'read topic orders exactly', 'describeConfigs topic orders exactly'],
      ...['write topic orders exactly', 'read group * exactly'],
      ...['describe transactions app- prefix', 'write transactions app- prefix'],
    ]);
  });

  it('gives the streaming jobs no DescribeConfigs', () => {
    const { cluster } = parseInventory('cluster: fams\nkafka: { version: 4.4.0 }\nhosts: [127.0.0.1]', '', {
      home: '/',
      specs: componentSpecs,
    });
    const acls = componentUsers({ cluster, specs: componentSpecs }).flatMap(requiredAclsOf);
    expect(new Set(acls.map((one) => one.user))).toEqual(new Set(['CN=producer', 'CN=calculator']));
    expect(new Set(acls.map(({ operation }) => operation))).toEqual(new Set(['describe', 'read', 'write']));
  });
});

describe('planUsers', () => {
  it('adds DescribeConfigs for a reader that an earlier release created', () => {
    const reader = user('report', { read: ['orders'] });
    const acls = (['describe', 'read'] as const).map((operation) => acl('report', { operation, name: 'orders' }));
    expect(summaries([reader], { ...EMPTY_SECURITY_STATE, acls, managedUsers: ['report'] })).toEqual([
      'user report: create ACLs to describe the configs of topic orders',
    ]);
    expect(summaries([reader], EMPTY_SECURITY_STATE)).toEqual(['user report: create ACLs to read topic orders']);
  });

  it('creates the ACLs of a new user, then plans nothing', () => {
    expect(summaries([SHOP], EMPTY_SECURITY_STATE)).toEqual(['user shop: create ACLs to write topic orders']);
    expect(
      plan([SHOP], { ...EMPTY_SECURITY_STATE, credentials: credentials('shop'), acls: requiredAclsOf(SHOP), managedUsers: ['shop'] }),
    ).toEqual({
      actions: [],
      notes: [],
    });
  });

  it('deletes ACLs of a managed user that the inventory does not grant', () => {
    expect(summaries([SHOP], { ...EMPTY_SECURITY_STATE, acls: [...requiredAclsOf(SHOP), acl('shop')], managedUsers: ['shop'] })).toEqual([
      'user shop: delete ACLs to alter topic secrets',
    ]);
  });

  it('deletes nothing from a user with manually created ACLs, and does not manage it', () => {
    const { actions, notes } = plan([SHOP], { ...EMPTY_SECURITY_STATE, acls: [acl('shop')], managedUsers: [] });
    expect(actions).toMatchObject([{ change: { toCreate: requiredAclsOf(SHOP), toDelete: [], isManaged: false } }]);
    expect(notes[0]).toMatch(/^user shop has ACLs that fams-ops did not create and will not delete: alter topic secrets/);
  });

  it('takes from such a user only what the inventory has granted, when it loses a topic or leaves', () => {
    const granted = requiredAclsOf(SHOP);
    const state = { ...EMPTY_SECURITY_STATE, acls: [acl('shop'), ...granted] };
    expect(plan([SHOP], state).actions).toMatchObject([{ change: { toDelete: [], isManaged: false, records: { toAdd: granted } } }]);
    const recorded = { ...state, recordedAcls: granted };
    expect(plan([SHOP], recorded).actions).toEqual([]);
    for (const users of [[user('shop')], []])
      expect(plan(users, recorded).actions).toMatchObject([
        { change: { toDelete: granted, isManaged: false, records: { toRemove: granted } }, consequences: [{ kind: 'removes-access' }] },
      ]);
  });

  it('revokes the ACLs of users that left the inventory, and removes those named with --remove-user', () => {
    const state = {
      ...EMPTY_SECURITY_STATE,
      credentials: credentials('old', 'root'),
      acls: [acl('old'), acl('root')],
      managedUsers: ['old', 'older'],
    };
    const ofRoot: readonly unknown[] = [expect.stringContaining('User:root'), expect.stringContaining('verify --only kafka.users')];
    expect(plan([], state)).toMatchObject({
      actions: [{ change: { user: 'old', toCreate: [], toDelete: [acl('old')] }, consequences: [{ kind: 'removes-access' }] }],
      notes: [expect.stringContaining('--remove-user old,older'), ...ofRoot],
    });
    const { actions, notes } = plan([SHOP], state, ['old', 'root', 'shop', 'gone']);
    expect(actions.map(({ id }) => id)).toEqual(['a/kafka/user-rights/shop', 'a/kafka/user-remove/old']);
    expect(notes).toEqual([
      expect.stringMatching(/^user older is no longer in the inventory/),
      'user root is not removed: fams-ops did not create it',
      'user shop is not removed: delete it from the inventory first',
      'user gone does not exist',
      ...ofRoot,
    ]);
  });

  it.each(['cert:CN=erp', 'cert:CN=erp,OU=revision-1,O=fams-ops', 'oauth:erp'])(
    'revokes the ACLs of %s when its user leaves',
    (principal) => {
      const state = { ...EMPTY_SECURITY_STATE, acls: [acl(principal)], managedUsers: [principal], owners: { [principal]: 'erp' } };
      expect(plan([], state).actions).toMatchObject([{ change: { user: principal, toDelete: [acl(principal)] } }]);
      expect(plan([], { ...state, acls: [] }).actions).toEqual([]);
    },
  );

  it('revokes the old name of a renamed user, but not a subject that the new name has taken over', () => {
    const state = { ...EMPTY_SECURITY_STATE, acls: requiredAclsOf(SHOP), managedUsers: ['shop'] };
    expect(summaries([{ ...SHOP, name: 'store' }], state)).toEqual([
      'user store: create ACLs to write topic orders',
      'user shop: delete ACLs to write topic orders',
    ]);
    const erp = user('erp', { write: ['orders'], credential: { kind: 'token', subject: 'id' } });
    const before = { ...EMPTY_SECURITY_STATE, acls: requiredAclsOf(erp), managedUsers: ['oauth:id'], owners: { 'oauth:id': 'old' } };
    expect(plan([erp], before).actions).toMatchObject([{ change: { previousOwner: 'old', toDelete: [] } }]);
  });

  it("takes from a user's previous credential what the user loses", () => {
    const moved = user('shop', { write: ['orders'], credential: { kind: 'token', subject: 'shop' } });
    const state = {
      ...EMPTY_SECURITY_STATE,
      acls: [moved, { ...SHOP, write: ['ord*'] }].flatMap(requiredAclsOf),
      managedUsers: ['shop', 'oauth:shop'],
      owners: { 'oauth:shop': 'shop' },
    };
    expect(summaries([moved], state)).toEqual(['user shop: create ACLs to write topic orders; delete ACLs to write topic ord*']);
  });

  it('defers to a late stage while ACLs cannot be read', () => {
    const late = { ...base, cluster: { ...base.cluster, users: [SHOP] } };
    expect(planUsers(late, { ok: false, reason: 'off' }, []).stages).toMatchObject([{ id: 'users', actions: [], late: 'off' }]);
    expect(planUsers(base, { ok: false, reason: 'off' }, []).stages).toEqual([]);
    expect(planUsers(late, { ok: true, value: null }, []).stages).toEqual([]);
  });
});

describe('a plan with manually created users', () => {
  const options = { kafka: '4.4.0', access: 'closed', hosts: ['a'] } as const;
  const closed = { ...clusterFor(options), trust: resolvedFor(options).trust };
  const closing = { ...closed, trust: closed.trust && { ...closed.trust, open: true } };
  const rotating = { ...closed, trust: closed.trust && { ...closed.trust, authorities: closed.trust.authorities.repeat(2) } };
  const names = Array.from({ length: 12 }, (_, i) => `app${i}`);
  const state = { ok: true, value: { ...EMPTY_SECURITY_STATE, credentials: credentials(...names, 'CN=node') } } as const;

  it('lists the dangerous ones first, counts the rest, and deletes nothing', () => {
    const { stages, notes } = planUsers(closed, state, []);
    expect(stages).toEqual([]);
    expect(notes[0]).toMatch(/^User:CN=node .* super user/);
    expect(notes.at(-1)).toContain('3 more principals');
  });

  it.each([
    ['the plaintext listener closes', closing],
    ['the CA is rotated', rotating],
  ])('lists all of them when %s, or says that it cannot', (_, resolved) => {
    const { notes } = planUsers(resolved, state, []);
    expect(notes[0]).toContain('stay valid');
    expect(names.filter((name) => !notes.some((note) => note.startsWith(`User:${name} `)))).toEqual([]);
    expect(planUsers(resolved, { ok: false, reason: 'off' }, []).notes).toEqual([expect.stringContaining('cannot be read now')]);
  });
});

describe('warnings about ACLs', () => {
  const warnings = (from: Partial<KafkaUser>, to: Partial<KafkaUser>): readonly string[] =>
    plan([user('shop', to)], { ...EMPTY_SECURITY_STATE, acls: requiredAclsOf(user('shop', from)), managedUsers: ['shop'] })
      .actions.flatMap(({ consequences = [] }) => consequences)
      .map(({ text }) => text);

  it.each<readonly [Partial<KafkaUser>, Partial<KafkaUser>]>([
    [{ write: ['orders'] }, { write: ['orders*'] }],
    [{ write: ['orders-*'] }, { write: ['ord*'] }],
    [{ read: ['orders', 'clicks-*'] }, { read: ['*'] }],
    [{ write: ['orders', 'ord*'] }, { write: ['ord*'] }],
    [{ read: ['orders'] }, { manage: ['o*'] }],
    [{ groups: ['shop'] }, { groups: ['shop*'] }],
  ])('are absent if %j becomes %j', (from, to) => expect(warnings(from, to)).toEqual([]));

  it('name only what is lost', () => {
    expect(warnings({ write: ['orders', 'clicks'] }, { write: ['orders*'] })).toEqual(['user shop can no longer write topic clicks']);
    expect(warnings({ write: ['*'] }, { write: ['orders'] })).toEqual([
      'user shop can no longer write topic *; it can still write topic orders',
    ]);
    expect(warnings({ write: ['orders'] }, { read: ['orders*'] })).toEqual(['user shop can no longer write topic orders']);
  });
});
