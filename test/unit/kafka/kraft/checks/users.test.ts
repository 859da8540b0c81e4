// kafka.users: missing and extra ACLs, removed users, and unmanaged ACLs and credentials.
import { describe, expect, it } from 'vitest';
import { SCRAM_SETTINGS } from '../../../../../src/model/queries/users.js';
import { findUnmanagedPrincipals, superUsersOf } from '../../../../../src/model/queries/unmanaged-access.js';
import { EMPTY_SECURITY_STATE, requiredAclsOf } from '../../../../../src/model/queries/acls.js';
import { kafkaUsers } from '../../../../../src/kafka/kraft/checks/users.js';
import { usersAndAclsSource as usersSource } from '../../../../../src/kafka/live/sources.js';
import { clusterEvidenceEntry, buildCheckEvidence } from '../../../../../src/model/checks/evidence.js';
import type { ClientAccessMode, KafkaUser } from '../../../../../src/model/cluster.js';
import type { MirrorRecord } from '../../../../../src/features/mirror/model/state.js';
import type { ReadResult } from '../../../../../src/model/observed.js';
import type { Acl, ClientQuota, ManagedAcl, ScramCredential, CredentialsAndAcls } from '../../../../../src/model/acls.js';
import { impactOfFinding } from '../../../../../src/model/checks/check.js';
import { evaluateChecks } from '../../../../../src/verify/judge.js';
import { clusterFor } from '../../../../support/fixtures/facts.js';
import { mirrorResourcesOf } from '../../../../../src/features/mirror/model/claims.js';
import { suppliedPasswordsSource } from '../../../../../src/kafka/kraft/security/live/supplied-passwords.js';
import { lostPasswordsSource, NO_LOST_PASSWORDS } from '../../../../../src/kafka/kraft/security/live/lost-passwords.js';

const base = clusterFor({ kafka: '4.4.0', access: 'closed', hosts: ['a', 'b', 'c'] });
const SHOP: KafkaUser = { name: 'shop', read: [], write: ['orders'], groups: [], transactions: [] };
const credential = (user: string, more: Partial<ScramCredential> = {}): ScramCredential => ({ user, ...SCRAM_SETTINGS, ...more });
const HEALTHY: CredentialsAndAcls = {
  ...EMPTY_SECURITY_STATE,
  credentials: [credential('shop')],
  acls: requiredAclsOf(SHOP),
  managedUsers: ['shop'],
};
const readAcl = (user: string): ManagedAcl => ({ user, operation: 'read', on: 'topic', name: 'secrets', pattern: 'exactly' });

const judged = (state: ReadResult<CredentialsAndAcls | null>, users: readonly KafkaUser[] = [SHOP], access: ClientAccessMode = 'closed') =>
  evaluateChecks(
    [kafkaUsers],
    {
      evidence: buildCheckEvidence([
        clusterEvidenceEntry(usersSource, state),
        clusterEvidenceEntry(suppliedPasswordsSource, { ok: true, value: new Map() }),
        clusterEvidenceEntry(lostPasswordsSource, { ok: true, value: NO_LOST_PASSWORDS }),
      ]),
      ms: {},
    },
    { ...base, cluster: { ...base.cluster, users, access } },
  );
const reports = (...given: Parameters<typeof judged>) =>
  judged(...given).map(({ status, target, message, fix }) => [`${status} ${target}`, message, fix]);
const of = (change: Partial<CredentialsAndAcls>, users?: readonly KafkaUser[]) =>
  reports({ ok: true, value: { ...HEALTHY, ...change } }, users);

const APPLY_ACLS = 'Run "fams-ops provision" to apply the ACLs from the inventory.';

describe('kafka.users', () => {
  it('is ok when the ACLs of each user match the inventory', () => {
    expect(of({})).toEqual([['ok user shop', 'ACLs match the inventory', '']]);
    expect(of(EMPTY_SECURITY_STATE, [])).toMatchObject([['ok cluster', expect.any(String), '']]);
  });

  it('warns of a missing ACL and of an extra one', () => {
    expect(of({ acls: [] })).toEqual([['warn user shop', 'is missing ACLs to write topic orders', APPLY_ACLS]]);
    expect(of({ acls: [...HEALTHY.acls, readAcl('shop')] })).toEqual([
      ['warn user shop', 'has ACLs to read topic secrets, which the inventory does not grant', APPLY_ACLS],
    ]);
  });

  it('only notes a missing DescribeConfigs ACL, unless the user manages the topic', () => {
    const without = (user: KafkaUser) =>
      of({ acls: requiredAclsOf(user).filter(({ operation }) => operation !== 'describeConfigs') }, [user]);
    const message = 'is missing ACLs to describe the configs of topic orders';
    expect(without({ ...SHOP, read: ['orders'] })).toEqual([['ok user shop', message, APPLY_ACLS]]);
    expect(without({ ...SHOP, read: ['orders'], manage: ['orders'] })).toEqual([['warn user shop', message, APPLY_ACLS]]);
  });

  it('warns of a user that has left the inventory until its ACLs are revoked, and then notes its credential', () => {
    const state = { managedUsers: ['shop', 'old'], credentials: [credential('shop'), credential('old')] };
    const [, pending] = of({ ...state, acls: [SHOP, { ...SHOP, name: 'old' }].flatMap(requiredAclsOf) });
    expect(pending).toMatchObject(['warn user old', expect.any(String), expect.stringContaining('"fams-ops provision" to revoke')]);
    const [, revoked] = of(state);
    expect(revoked).toMatchObject(['ok user old', expect.any(String), expect.stringContaining('"fams-ops provision --remove-user old"')]);
  });

  it('explains how to generate a missing password', () => {
    expect(of({ credentials: [] })).toMatchObject([
      ['ok user shop', expect.any(String), 'Run "fams-ops client-config --user shop" to generate a password.'],
    ]);
  });

  it('is unknown when the ACLs cannot be read, and ok with access: open', () => {
    expect(reports({ ok: false, reason: 'no broker is responding' })).toMatchObject([
      ['unknown cluster', 'could not read the users and ACLs: no broker is responding', expect.stringContaining('fams-ops status')],
    ]);
    // The streaming jobs have ACLs even with access: open.
    expect(
      reports({ ok: true, value: { ...EMPTY_SECURITY_STATE, acls: [readAcl('CN=producer')], managedUsers: ['CN=producer'] } }, [], 'open'),
    ).toMatchObject([['ok cluster', 'clients do not authenticate (access: open)', '']]);
  });
});

describe('kafka.users with unmanaged ACLs and credentials', () => {
  const acl = (principal: string, more: Partial<Acl> = {}): Acl => ({
    principal,
    host: '*',
    permission: 'Allow',
    operation: 'Read',
    resourceType: 'Topic',
    resourceName: 'orders',
    patternType: 'Literal',
    ...more,
  });
  const unmanaged = (change: Partial<CredentialsAndAcls>, access: ClientAccessMode = 'closed') =>
    reports({ ok: true, value: { ...HEALTHY, ...change } }, [SHOP], access).filter(([head]) => !/ (user shop|cluster)$/.test(head ?? ''));
  const heads = (...given: Parameters<typeof unmanaged>) => unmanaged(...given).map(([head]) => head);
  const withCredential = (...given: Parameters<typeof credential>) => ({ credentials: [credential('shop'), credential(...given)] });

  it.each<[Acl, string, string]>([
    [
      acl('User:*', { operation: 'All', resourceName: '*' }),
      'allow All on Topic "*"',
      "--allow-principal 'User:*' --operation All --topic '*'",
    ],
    [
      acl('User:shop', { host: '10.0.0.9', patternType: 'Prefixed' }),
      'allow Read on Topic "orders" (prefixed) from host 10.0.0.9',
      '--allow-principal User:shop --allow-host 10.0.0.9 --operation Read --topic orders --resource-pattern-type prefixed',
    ],
    [acl('User:shop', { permission: 'Deny' }), 'deny Read on Topic "orders"', '--deny-principal User:shop --operation Read --topic orders'],
  ])('warns of an ACL that affects users in the inventory: %#', (entry, text, flags) => {
    expect(unmanaged({ otherAcls: [entry] })).toEqual([
      [`warn ${entry.principal}`, expect.stringContaining(text), expect.stringContaining(`--remove --force ${flags}"`)],
    ]);
  });

  it('says that a user may be refused if an ACL denies it something', () => {
    const found = judged({ ok: true, value: { ...HEALTHY, otherAcls: [acl('User:shop', { permission: 'Deny' })] } });
    expect(found.flatMap((one) => (one.status === 'ok' ? [] : [impactOfFinding(kafkaUsers, one)]))).toEqual(['access-differs']);
  });

  it('does not say that of a user that has left the inventory and still has access', () => {
    const found = judged({ ok: true, value: HEALTHY }, []);
    expect(found.map((one) => [one.status, impactOfFinding(kafkaUsers, one)])).toEqual([['warn', null]]);
  });

  it('reports a manually created user in one note, without affecting the verdict', () => {
    const found = unmanaged({
      ...withCredential('legacy'),
      acls: [...HEALTHY.acls, readAcl('legacy'), { ...readAcl('legacy'), operation: 'describeConfigs' }],
      otherAcls: [acl('User:legacy', { permission: 'Deny' })],
    });
    expect(found).toEqual([
      [
        'ok User:legacy',
        'User:legacy has a SCRAM-SHA-512 credential and ACLs that deny Read on Topic "orders", allow DescribeConfigs/Read on Topic ' +
          '"secrets", created outside the inventory',
        expect.stringMatching(/--entity-name legacy --delete-config SCRAM-SHA-512; .*--deny-principal .*--operation DescribeConfigs --op/),
      ],
    ]);
  });

  it('notes the existing ACLs of a user that was later added to the inventory', () => {
    const [found] = unmanaged({ acls: [...HEALTHY.acls, readAcl('shop')], managedUsers: [] });
    expect(found).toEqual(['ok User:shop', expect.stringContaining('"secrets"'), expect.not.stringContaining('orders')]);
  });

  it('is critical for a credential with the name of a super user, and warns of one for a Spark application', () => {
    expect(heads(withCredential('CN=node'))).toEqual(['crit User:CN=node']);
    expect(heads(withCredential('CN=fams-ops', { mechanism: 'SCRAM-SHA-256' }), 'open')).toEqual(['crit User:CN=fams-ops']);
    expect(heads(withCredential('ANONYMOUS'), 'both')).toEqual(['crit User:ANONYMOUS']);
    expect(heads(withCredential('ANONYMOUS'))).toEqual(['ok User:ANONYMOUS']);
    expect(heads({ ...withCredential('CN=producer'), managedUsers: ['shop', 'CN=producer'] })).toEqual(['warn User:CN=producer']);
  });

  it.each([SCRAM_SETTINGS.iterations, 4096])('warns of a credential with the name of a connector and %d iterations', (iterations) => {
    const name = 'CN=connector-orders-db';
    expect(unmanaged({ ...withCredential(name, { iterations }), managedUsers: ['shop', name] })).toEqual([
      [`warn User:${name}`, expect.stringContaining("has that certificate's permissions"), expect.stringContaining('--delete-config')],
    ]);
  });

  it("reports every credential with a name of the mirror, except the mirror's own password", () => {
    const peer = { name: 'east', clusterId: 'id', inventory: 'east.yaml' };
    const record: MirrorRecord = { role: 'standby', epoch: 1, phase: null, peer, topics: [], denied: [], takeover: [] };
    const found = (...given: Parameters<typeof credential>) =>
      findUnmanagedPrincipals(
        { ...base, featureResources: mirrorResourcesOf({ mirror: { record, revision: 1, outdated: [] } }) },
        { ...HEALTHY, ...withCredential(...given) },
      ).map(({ principal, risk }) => [principal, risk?.status]);
    expect(found('fams-ops-mirror')).toEqual([]);
    expect(found('fams-ops-mirror', { mechanism: 'SCRAM-SHA-256' })).toEqual([['User:fams-ops-mirror', undefined]]);
    expect(found('CN=connector-fams-ops-mirror')).toEqual([['User:CN=connector-fams-ops-mirror', 'warn']]);
  });

  it.each(['closed', 'both', 'open'] as const)('uses the same super users as server.properties with access: %s', (access) => {
    const resolved = clusterFor({ kafka: '4.4.0', access, hosts: ['a'] });
    const file = resolved.placed.flatMap(({ layout }) => layout.files).find(({ path }) => path.endsWith('/server.properties'));
    expect(superUsersOf(resolved).map((name) => `User:${name}`)).toEqual(/^super\.users=(.*)$/m.exec(file?.text ?? '')?.[1]?.split(';'));
  });

  it('notes a manually set password, and does not count one that no listener accepts', () => {
    expect(heads({ credentials: [credential('shop', { iterations: 4096 })] })).toEqual(['ok User:shop']);
    expect(of({ credentials: [credential('shop', { mechanism: 'SCRAM-SHA-256' })] })).toEqual([
      ['ok user shop', 'has its ACLs but no password yet', expect.any(String)],
      ['ok User:shop', expect.stringContaining('SCRAM-SHA-256'), expect.stringContaining('--delete-config SCRAM-SHA-256')],
    ]);
  });

  it('reports an ACL with an unknown code, and offers no command that could delete other ACLs', () => {
    const [found] = unmanaged({ otherAcls: [acl('Group:ops', { resourceType: 'Unknown(42)' })] });
    expect(found).toEqual(['ok Group:ops', expect.stringContaining('Unknown(42) "orders"'), expect.stringContaining('--list --principal')]);
    expect(found?.[2]).not.toContain('--remove');
  });

  it('warns only of a deny ACL while every application is a super user', () => {
    expect(heads({ otherAcls: [acl('User:*')] }, 'open')).toEqual(['ok User:*']);
    expect(heads({ otherAcls: [acl('User:*', { permission: 'Deny' })] }, 'open')).toEqual(['warn User:*']);
  });
});

describe('kafka.users with quotas of other entities', () => {
  const LIMITED: KafkaUser = { ...SHOP, quota: { produce: 50_000 } };
  const OWN: readonly ClientQuota[] = [
    { entity: { 'client-id': 'fams-ops-quota-of-shop' }, values: { consumer_byte_rate: 1 } },
    { entity: { user: 'shop' }, values: { producer_byte_rate: 50_000 } },
  ];
  const findings = (...others: readonly ClientQuota[]) => of({ quotas: [...OWN, ...others] }, [LIMITED]).slice(1);
  const statuses = (...others: readonly ClientQuota[]) => findings(...others).map(([status]) => status);

  // The order of precedence in Kafka's documentation, without the user's own quota.
  it.each<[ClientQuota['entity'], boolean]>([
    [{ user: 'shop', 'client-id': 'app' }, true],
    [{ user: 'shop', 'client-id': null }, true],
    [{ user: null, 'client-id': 'app' }, false],
    [{ user: null, 'client-id': null }, false],
    [{ user: null }, false],
    [{ 'client-id': 'app' }, false],
    [{ 'client-id': null }, false],
  ])('%j overrides a declared rate: %s; it limits an omitted one', (entity, overrides) => {
    expect(statuses({ entity, values: { producer_byte_rate: 9 } })).toEqual(overrides ? ['warn user shop'] : []);
    expect(statuses({ entity, values: { consumer_byte_rate: 9 } })).toEqual(['ok user shop']);
  });

  it('names the quota, and removes only its byte rates', () => {
    const [[, message, fix] = []] = findings({
      entity: { 'client-id': null, user: 'shop' },
      values: { producer_byte_rate: 1e9, request_percentage: 5 },
    });
    expect(message).toBe(
      "the quota for client-id=<default>,user=shop (producer_byte_rate=1000000000) overrides the inventory's (produce 0.05 MB/s, consume unlimited)",
    );
    expect(fix).toContain(
      '--entity-type users --entity-name shop --entity-type clients --entity-default --delete-config producer_byte_rate"',
    );
  });

  it('ignores other users, a quota that another one hides, and a user without a quota in the inventory', () => {
    const values = { consumer_byte_rate: 9 };
    expect(findings({ entity: { user: 'other', 'client-id': 'app' }, values })).toEqual([]);
    expect(findings({ entity: { user: null }, values }, { entity: { 'client-id': 'app' }, values })).toHaveLength(1);
    expect(of({ quotas: [{ entity: { user: 'shop', 'client-id': null }, values }] })).toHaveLength(1);
  });
});
