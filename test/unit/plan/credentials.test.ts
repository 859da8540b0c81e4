// The credentials of users: inventory rules, supplied passwords, and changes from one credential to another.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { AppError } from '../../../src/errors/app-error.js';
import { parseInventory } from '../../../src/inventory/parse.js';
import { readSuppliedPassword } from '../../../src/kafka/kraft/security/live/supplied-passwords.js';
import {
  missingAccess,
  planWriteBlock,
  usersWithOtherPassword,
  staleCredentials,
  usersWithUncheckedPassword,
} from '../../../src/features/mirror/model/acls.js';
import type { CredentialsAndAcls, SuppliedPasswordState } from '../../../src/model/acls.js';
import type { Cluster } from '../../../src/model/cluster.js';
import type { Action } from '../../../src/model/plan/action.js';
import { EMPTY_SECURITY_STATE, requiredAclsOf } from '../../../src/model/queries/acls.js';
import { quotaChangesFor } from '../../../src/model/queries/quotas.js';
import { namedAclOf } from '../../../src/model/queries/unmanaged-access.js';
import { SCRAM_SETTINGS, userPrincipalOf } from '../../../src/model/queries/users.js';
import { passwordRefusals, revokedCertificateRefusals, cutOffCertificateRefusals } from '../../../src/plan/credentials.js';
import { planUsers, withoutAccessChanges } from '../../../src/plan/users.js';
import { componentSpecs } from '../../../src/registry/specs.js';
import { secretEnvVarNames, secretValuesOf } from '../../../src/run/secrets.js';
import { clusterFor } from '../../support/fixtures/facts.js';
import { recordIssuedCertificate, recordRevocation } from '../../../src/model/queries/issued-certificates.js';

const base = clusterFor({ kafka: '4.4.0', access: 'closed', hosts: ['a'] });
const HEAD = 'cluster: fams\nhosts: [127.0.0.1]\nkafka: { version: 4.4.0 }\ntopics: [{ name: orders }]\n';
const parse = (text: string): Cluster => parseInventory(text, '/x/fams.yaml', { home: '/', specs: componentSpecs }).cluster;
const shopWith = (keys: string): Cluster => parse(`${HEAD}tls: { clientCa: ca.pem }\nusers: [{ name: shop, write: [orders], ${keys} }]`);

function plan({ users }: Cluster, value: CredentialsAndAcls, remove: readonly string[] = [], password?: SuppliedPasswordState) {
  const passwords = new Map(password === undefined ? [] : [['shop', password]]);
  const { stages, notes } = planUsers({ ...base, cluster: { ...base.cluster, users } }, { ok: true, value }, remove, passwords);
  return { actions: stages.flatMap(({ actions }) => actions), notes };
}

function apply(state: CredentialsAndAcls, action: Action): CredentialsAndAcls {
  if (action.kind === 'user-rights') {
    const { user, owner, toCreate } = action.change;
    const owners = { ...state.owners, ...(owner !== undefined && { [user]: owner }) };
    return { ...state, acls: [...state.acls, ...toCreate], managedUsers: [...state.managedUsers, user], owners };
  }
  if (action.kind !== 'user-remove') return state;
  return {
    ...state,
    acls: state.acls.filter(({ user }) => user !== action.user),
    managedUsers: state.managedUsers.filter((user) => user !== action.user),
    quotas: [...(state.quotas ?? []), ...recordRevocation(action.user, state)],
  };
}

function problemsOf(text: string): readonly string[] {
  try {
    parse(text);
    return [];
  } catch (error) {
    if (!(error instanceof AppError)) throw error;
    return error.problems.flatMap(({ path, message, severity }) => (severity === 'error' ? [`${path} ${message}`] : []));
  }
}

it.each([
  ['users: [{ name: a, passwordEnv: A, certificate: true }]', 'users[0].certificate cannot be combined with passwordEnv'],
  ['users: [{ name: a, certificate: CN=a }]', 'needs tls.clientCa'],
  ['users: [{ name: a, certificate: erp }]', 'is not a valid subject'],
  ['users: [{ name: a, certificateRevision: 2 }]', 'applies only to certificate: true'],
  ['users: [{ name: a, certificate: "CN=b,OU=revision-1,O=fams-ops" }]', 'is reserved'],
  ['tls: { clientCa: a }\nusers: [{ name: a, certificate: "CN=a,O=b" }, { name: b, certificate: /O=b/CN=a }]', 'duplicates the subject'],
  ['tls: { clientCa: a, key: b }\nusers: [{ name: a, certificate: true }]', 'lacks certificate'],
])('reports one error for %s', (keys, problem) => {
  expect(problemsOf(HEAD + keys)).toEqual([expect.stringContaining(problem)]);
});

it.each(['tls: { clientCa: a }', 'users: [{ name: a, passwordEnv: A }]'])('refuses %s on Kafka 0.8', (keys) => {
  expect(problemsOf(`cluster: fams\nhosts: [127.0.0.1]\n${keys}`)).toEqual([expect.stringContaining('does not apply to Kafka 0.8.2.1')]);
});

describe('a supplied password', () => {
  const cluster = shopWith('passwordFile: shop.txt');
  const ready = plan(cluster, EMPTY_SECURITY_STATE).actions.reduce(apply, EMPTY_SECURITY_STATE);
  const withPassword = { ...ready, credentials: [{ user: 'shop', ...SCRAM_SETTINGS }] };
  const missing: SuppliedPasswordState = { kind: 'unavailable', reason: 'it is missing' };

  it('is set unless it matches or is not on this machine', () => {
    const states: readonly SuppliedPasswordState[] = [{ kind: 'matches' }, missing, { kind: 'differs' }, { kind: 'unknown', reason: '' }];
    expect(states.map((state) => plan(cluster, withPassword, [], state).actions.length)).toEqual([0, 0, 1, 1]);
    expect(plan(cluster, withPassword, [], missing).notes).toEqual(['user shop keeps its current password, because it is missing']);
  });

  it('needs its file only for a user without a password', () => {
    expect([ready, withPassword].map((state) => passwordRefusals(cluster, state, new Map([['shop', missing]])).length)).toEqual([1, 0]);
  });

  it('loses only one final newline, and is among the secrets to redact', () => {
    const dir = mkdtempSync(join(tmpdir(), 'fams-password-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const path = join(dir, 'password');
    const read = (content: string | Buffer): string => {
      writeFileSync(path, content);
      const password = readSuppliedPassword({ path }, {}, {});
      return typeof password === 'string' ? password : password.kind;
    };
    expect(['\n', Buffer.of(0xff), 'a\r\n', 'a\n\n', ' ü \n'].map(read)).toEqual(['invalid', 'invalid', 'a', 'a\n', ' ü ']);
    expect(secretValuesOf(shopWith(`passwordFile: ${path}`), {})).toEqual([' ü ', ' ü']);
    expect(secretEnvVarNames(shopWith('passwordEnv: SHOP'))).toEqual(['SHOP']);
  });
});

const kindsOf = (actions: readonly Action[]): readonly string[] =>
  actions.map(({ kind, consequences = [] }) => [kind, ...consequences.map((one) => one.kind)].join(' '));

describe('the consequences of a plan', () => {
  const cluster = shopWith('passwordEnv: A, read: [orders], quota: { produce: 10MB }');
  const granted = plan(cluster, EMPTY_SECURITY_STATE).actions.reduce(apply, EMPTY_SECURITY_STATE);
  const state = { ...granted, credentials: [{ user: 'shop', ...SCRAM_SETTINGS }], quotas: quotaChangesFor('shop', { produce: 10e6 }) };
  const retired: SuppliedPasswordState = { kind: 'differs', recorded: 'retired' };
  const removed = plan({ ...cluster, users: [] }, state, ['shop']).actions.reduce(apply, { ...state, credentials: [] });
  const planFor = ({ users }: Cluster, security: Parameters<typeof planUsers>[1], password: SuppliedPasswordState) =>
    planUsers({ ...base, cluster: { ...base.cluster, users } }, security, [], new Map([['shop', password]]));

  it.each<readonly [SuppliedPasswordState, readonly string[]]>([
    [{ kind: 'differs' }, ['user-password removes-access']],
    [retired, ['user-password restores-access removes-access']],
    [{ kind: 'unknown', reason: '', recorded: 'current' }, ['user-password']],
    [{ kind: 'differs', endsWithWhiteSpace: true }, ['user-password removes-access affects-clients']],
    [{ kind: 'matches', whenTrimmed: true }, []],
  ])('of the password %j are %j', (password, expected) => {
    expect(kindsOf(plan(cluster, state, [], password).actions)).toEqual(expected);
  });

  it.each([
    ['quota: { produce: 10MB }', ['user-rights removes-access']],
    ['read: [orders], quota: { produce: 10kB }', ['user-quota affects-clients']],
    ['read: [orders], quota: { produce: 10MB, consume: 1GB }', ['user-quota affects-clients']],
    ['read: [orders], quota: { produce: 8MB }', ['user-quota']],
    ['read: [orders]', ['user-quota']],
  ])('of a change to %s are %j', (keys, expected) => {
    expect(kindsOf(plan(shopWith(keys), state).actions)).toEqual(expected);
  });

  it('include the removal of a user, and its return with any password', () => {
    expect(kindsOf(plan({ ...cluster, users: [] }, state, ['shop']).actions)).toContain('user-remove removes-access');
    expect(kindsOf(plan(shopWith('read: []'), removed).actions)).toContain('user-rights restores-access');
  });

  it('are known for a retired password before a stopped cluster is started', () => {
    const stopped = (password: SuppliedPasswordState) => planFor(cluster, { ok: false, reason: 'off' }, password).stages;
    expect(stopped({ kind: 'unknown', reason: '' })).toMatchObject([{ late: 'off', actions: [] }]);
    const [stage] = stopped({ kind: 'unknown', reason: '', recorded: 'retired' });
    expect(stage?.actions[0]?.consequences).toEqual(plan(cluster, state, [], retired).actions[0]?.consequences?.slice(0, 1));
  });

  it('are only named by a command that is about something else', () => {
    const edited = shopWith('passwordEnv: A, transactions: [t], quota: { produce: 10MB }');
    const { stages, notes } = withoutAccessChanges(planFor(edited, { ok: true, value: state }, retired));
    expect(stages).toMatchObject([{ actions: [{ summary: 'user shop: create ACLs to write transactions t', change: { toDelete: [] } }] }]);
    expect(notes.join()).toMatch(/not applied.*can no longer read topic orders.*earlier password/);
    const returning = withoutAccessChanges(planFor(shopWith('passwordEnv: A'), { ok: true, value: removed }, { kind: 'differs' }));
    expect(returning).toEqual({ stages: [], notes: [expect.stringMatching(/not applied.*shop was removed/)] });
  });
});

it('says how to shut out the certificate of a user that --remove-user leaves in place', () => {
  const cluster = shopWith('certificate: true, certificateRevision: 3');
  expect(plan(cluster, EMPTY_SECURITY_STATE, ['shop']).notes).toEqual([expect.stringContaining('"certificateRevision: 4"')]);
});

it.each([
  '$ANSIBLE_VAULT;1.1;AES256\n6338\n',
  '!vault |\n  $ANSIBLE_VAULT;1.2;AES256;prod\n  6338',
  '{\n\t"data": "ENC[AES256_GCM,data:AAAA,iv:AAAA,tag:AAAA,type:str]"\n}',
  '-----BEGIN AGE ENCRYPTED FILE-----\nAAAA',
  '-----BEGIN PGP MESSAGE-----\r\n\r\nAAAA',
  `U2FsdGVkX1${'A'.repeat(34)}`,
  'version https://git-lfs.github.com/spec/v1\noid sha256:00\nsize 9',
  '<<<<<<< HEAD\na\n=======\nb\n>>>>>>> main',
])('takes %j for a password that is not on this machine', (content) => {
  expect(readSuppliedPassword({ variable: 'A' }, {}, { A: content })).toMatchObject({ kind: 'unavailable' });
});

it.each(['ENC[x]', 'vault:v1:x', '$ANSIBLE', 'version 1', 'a\nb'])('takes %j for a password', (content) => {
  expect(readSuppliedPassword({ variable: 'A' }, {}, { A: content })).toBe(content);
});

describe('a certificate that is no longer in the inventory', () => {
  const own = shopWith('certificate: CN=erp');
  const state = plan(own, EMPTY_SECURITY_STATE).actions.reduce(apply, EMPTY_SECURITY_STATE);
  const running = { id: 0, address: null, ports: { mtls: 9096 }, dataDirs: [], quorumMembers: new Map(), chroot: null };
  const placed = base.placed.map((one) => ({ ...one, running }));
  const clients = { authority: { name: '', certificates: '', key: null }, otherCas: '', deployedCas: 'PEM' };
  const trust = { clusterId: '', authority: clients.authority, authorities: '', certificates: new Map(), open: false, clients };

  it.each([
    ['certificate: true', 'Without tls.clientCa'],
    ['passwordEnv: A', 'close their certificate listener'],
  ])('is not cut off without --remove-user by a change to %s', (keys, cause) => {
    const cluster = parse(`${HEAD}users: [{ name: shop, write: [orders], ${keys} }]`);
    const refusals = (...toRemove: readonly string[]) => cutOffCertificateRefusals({ ...base, cluster, placed, trust }, state, toRemove);
    expect([refusals().map(({ message }) => message), refusals('shop')]).toEqual([[expect.stringContaining(cause)], []]);
  });

  it('is removed by its new name after a rename', () => {
    const renamed = { ...own, users: own.users.map((user) => ({ ...user, name: 'erp' })) };
    const after = plan(renamed, state).actions.reduce(apply, state);
    expect(plan({ ...own, users: [] }, after, ['erp']).actions).toContainEqual(expect.objectContaining({ kind: 'user-remove' }));
    expect(plan(renamed, state).actions).toMatchObject([{ change: { previousOwner: 'shop', isManaged: true } }]);
  });

  it('needs a confirmation if it returns after its removal, and nothing advises removing its successor', () => {
    const removed = plan(shopWith('certificate: CN=erp2'), state, ['shop']).actions.reduce(apply, state);
    const again = plan(own, removed);
    expect(again.actions).toMatchObject([{ consequences: [{ kind: 'restores-access' }] }]);
    const after = plan(own, again.actions.reduce(apply, removed));
    expect(after).toEqual({ actions: [], notes: [expect.stringMatching(/CN=erp2, which has replaced .* is up to date$/)] });
  });

  it('is not offered for removal by an inventory with an earlier revision', () => {
    const newer = plan(shopWith('certificate: true, certificateRevision: 2'), EMPTY_SECURITY_STATE).actions.reduce(
      apply,
      EMPTY_SECURITY_STATE,
    );
    expect(plan(shopWith('certificate: true'), newer).notes).toEqual([expect.stringMatching(/revision-2.* is up to date$/)]);
  });
});

it('keeps each earlier credential working and reported until it is removed, and never brings an issued one back', async () => {
  const clusters = ['passwordEnv: A', 'certificate: true', 'certificate: true, certificateRevision: 2', 'certificate: CN=node'].map(
    shopWith,
  );
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.constantFrom(...clusters), fc.boolean()), { maxLength: 10 }), (steps) => {
      let state = EMPTY_SECURITY_STATE;
      const [working, shutOut] = [new Set<string>(), new Set<string>()];
      for (const [cluster, removes] of steps) {
        const [principal = ''] = cluster.users.map(userPrincipalOf);
        const isRefused = revokedCertificateRefusals(cluster, state).length > 0;
        expect(isRefused).toBe(shutOut.has(principal));
        if (isRefused) continue;
        state = plan(cluster, state, removes ? ['shop'] : []).actions.reduce(apply, state);
        for (const old of removes ? working : [])
          if (old !== principal && working.delete(old) && old.includes('revision')) shutOut.add(old);
        working.add(principal);
        const issued = principal.includes('revision')
          ? recordIssuedCertificate({ principal, issuer: 'ca', issuedAt: 1, notAfter: 2 }, state)
          : [];
        state = { ...state, quotas: [...(state.quotas ?? []), ...issued] };
        expect(new Set(state.acls.map(({ user }) => user))).toEqual(working);
        expect(working).not.toContain('CN=node');
        const { actions, notes } = plan(cluster, state);
        expect([actions, notes.filter((note) => note.includes('can still use')).length]).toEqual([[], working.size - 1]);
      }
    }),
    { seed: 1 },
  );
});

describe.each([
  ['certificate: true', 'a certificate'],
  ['certificate: CN=connector-x', 'its CA in tls.clientCa'],
  ['passwordEnv: A', 'a password'],
])('a standby, for a user with %s', (keys, lacking) => {
  const acls = shopWith(keys).users.flatMap(requiredAclsOf).map(namedAclOf);
  const principal = acls[0]?.principal ?? '';

  it('denies its writes before it has any ACL', () => {
    expect(planWriteBlock({ acls: [], declaredAcls: acls }, [], ['orders']).create).toMatchObject([{ principal, permission: 'Deny' }]);
  });

  it('reports the missing credential', () => {
    const empty = { acls, passwords: [], certificates: [], clientCas: [], member: { record: () => null } };
    const only = (kind: string): readonly string[] => (kind === lacking ? [principal] : []);
    const primary = { ...empty, passwords: only('a password'), certificates: only('a certificate'), clientCas: ['ca'] };
    expect(missingAccess(primary, empty, ['orders'], [])).toMatchObject([{ principal, lacks: [lacking] }]);
    expect(missingAccess(primary, primary, ['orders'], [])).toEqual([]);
  });
});

it('finds the users to whom a primary and its standby supply different passwords', () => {
  const supplying = (passwords: Record<string, string | null>) => ({ suppliedPasswords: new Map(Object.entries(passwords)) });
  expect(usersWithOtherPassword(supplying({ a: '1', b: '2', c: '3' }), supplying({ a: '1', b: '4' }))).toEqual(['b']);
  expect(usersWithOtherPassword(supplying({ a: null }), supplying({ a: '1' }))).toEqual([]);
  expect(usersWithUncheckedPassword(supplying({ a: null, b: '2' }))).toEqual(['a']);
});

it('finds the credentials that were changed on the primary only', () => {
  const aclsOf = (...keys: readonly string[]) => keys.flatMap((one) => shopWith(one).users.flatMap(requiredAclsOf).map(namedAclOf));
  const [password, leaked] = ['passwordEnv: A', 'certificate: CN=erp'];
  const primary = { acls: aclsOf(password), revoked: ['User:cert:CN=erp'] };
  const stale = staleCredentials(primary, { acls: aclsOf(password, leaked) }, ['shop', 'local']);
  expect(stale.map(({ principal }) => principal)).toEqual(['User:shop', 'User:cert:CN=erp']);
  expect(staleCredentials(primary, primary, [])).toEqual([]);
});
