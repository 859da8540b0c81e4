// The password history, with its script on three hosts and metadata logs in Kafka's record format.
// @module-tag linux
import { createHash, createHmac, pbkdf2Sync } from 'node:crypto';
import { appendFileSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { recordPasswords } from '../../../../../src/apply/executors/password-history.js';
import { lookUpInPasswordHistory } from '../../../../../src/kafka/kraft/security/live/password-history.js';
import { findLoggedCredentials, parsePasswordHistory } from '../../../../../src/kafka/kraft/security/password-history.js';
import type { SuppliedPasswordState } from '../../../../../src/model/acls.js';
import type { KafkaUser } from '../../../../../src/model/cluster.js';
import type { LiveCluster } from '../../../../../src/model/live.js';
import type { ResolvedCluster } from '../../../../../src/model/resolved.js';
import { passwordHistoryFilesOf } from '../../../../../src/model/queries/password-history.js';
import { passwordHistoryStages } from '../../../../../src/plan/password-history.js';
import { SHELLS, TestHost, type ShellName } from '../../../../support/fakes/test-shells.js';
import { clusterFor, freshHost } from '../../../../support/fixtures/facts.js';

const HOSTS = ['a', 'b', 'c'];
const base = clusterFor({ kafka: '4.4.0', access: 'closed', hosts: HOSTS });
/** The length prefix of a name with nine characters is a line break. */
const USER = 'shop.west';

const compact = (bytes: Buffer): Buffer => Buffer.concat([Buffer.of(bytes.length + 1), bytes]);

function credentialRecord(user: string, password: string): Buffer {
  const salt = Buffer.from(`\n\0${password}\n\xff`, 'latin1');
  const salted = pbkdf2Sync(password, salt, 4096, 64, 'sha512');
  const key = (name: string): Buffer => createHmac('sha512', salted).update(name).digest();
  const keys = [salt, createHash('sha512').update(key('Client Key')).digest(), key('Server Key')].map(compact);
  return Buffer.concat([Buffer.of(1, 11, 0), compact(Buffer.from(user)), Buffer.of(2), ...keys, Buffer.of(0, 0, 16, 0, 0)]);
}

const removalRecord = (user: string): Buffer => Buffer.concat([Buffer.of(1, 22, 0), compact(Buffer.from(user)), Buffer.of(2, 0)]);

function controllers(shell: ShellName) {
  const machine = new TestHost(shell);
  const session = machine.session();
  onTestFinished(() => {
    session.close();
    machine.remove();
  });
  const down = new Set<string>();
  const historyOf = (host: string): string => join(machine.home, host, 'password-history');
  const logOf = (host: string): string => join(machine.home, host, '__cluster_metadata-0', '0.log');
  for (const host of HOSTS) mkdirSync(join(logOf(host), '..'), { recursive: true });
  const placed = base.placed.map(({ layout, ...one }) => {
    const host = one.instance.host.name;
    if (layout.membership?.passwordHistory === undefined) return { ...one, layout };
    const dataDirs = layout.dataDirs.map((dir) => ({ ...dir, path: join(machine.home, host) }));
    return { ...one, layout: { ...layout, dataDirs, membership: { ...layout.membership, passwordHistory: historyOf(host) } } };
  });
  const credential = { kind: 'supplied-password', source: { variable: 'P' } } as const;
  const users: readonly KafkaUser[] = [{ name: USER, credential, read: [], write: [], groups: [], transactions: [] }];
  const resolved: ResolvedCluster = { ...base, placed, cluster: { ...base.cluster, users } };
  const live: LiveCluster = {
    signal: new AbortController().signal,
    isReachable: (host) => !down.has(host),
    session: () => session,
    dial: () => Promise.reject(new Error('no broker is running')),
  };
  return {
    down,
    historyOf,
    log: (record: Buffer) => HOSTS.forEach((host) => appendFileSync(logOf(host), Buffer.concat([Buffer.alloc(40, '\0\n'), record]))),
    expireLog: () => HOSTS.forEach((host) => writeFileSync(logOf(host), '')),
    record: () => recordPasswords([USER], { resolved, live, sink: () => undefined }),
    lookUp: async (password: string, state: SuppliedPasswordState = { kind: 'differs' }): Promise<string> => {
      const found = (await lookUpInPasswordHistory(new Map([[USER, state]]), resolved, live, { P: password })).get(USER);
      return (found !== undefined && 'recorded' in found ? found.recorded : undefined) ?? 'new';
    },
  };
}

describe.each(SHELLS)('with %s', (shell) => {
  it('knows every earlier password after the log has expired, one host was down and another was replaced', async () => {
    const hosts = controllers(shell);
    for (const [i, password] of ['first', 'second', 'third'].entries()) {
      hosts.expireLog();
      hosts.log(credentialRecord(USER, password));
      hosts.log(credentialRecord('other', 'of another user'));
      if (i === 2) hosts.down.add('a');
      await hosts.record();
    }
    hosts.down.clear();
    hosts.expireLog();
    rmSync(hosts.historyOf('b'));
    const found = await Promise.all(['first', 'second\n', 'third', 'fourth', 'of another user'].map((one) => hosts.lookUp(one)));
    expect(found).toEqual(['retired', 'retired', 'retired', 'new', 'new']);
    expect(statSync(hosts.historyOf('c')).mode & 0o777).toBe(0o600);
    expect(readFileSync(hosts.historyOf('c'), 'utf8')).toMatch(/^(shop\.west SCRAM-SHA-512 4096 \S+ \S+\n){3}$/);
  });

  it('tells the current password of a stopped cluster from those that an earlier release replaced or removed', async () => {
    const hosts = controllers(shell);
    const lookUp = (password: string): Promise<string> => hosts.lookUp(password, { kind: 'unknown', reason: 'no broker is running' });
    for (const password of ['first', 'second', 'first']) hosts.log(credentialRecord(USER, password));
    expect(await Promise.all(['first', 'second', 'third'].map(lookUp))).toEqual(['current', 'retired', 'new']);
    hosts.log(removalRecord(USER));
    expect(await lookUp('first')).toBe('retired');
  });

  it('fails unless a majority of the hosts has stored it', async () => {
    const hosts = controllers(shell);
    hosts.log(credentialRecord(USER, 'first'));
    rmSync(join(hosts.historyOf('a'), '..'), { recursive: true });
    await hosts.record();
    rmSync(join(hosts.historyOf('b'), '..'), { recursive: true });
    await expect(hosts.record()).rejects.toThrow('could not write');
  });
});

it.each([
  ['---', ''],
  ['111', ''],
  ['1-1', 'b'],
  ['112', 'abc'],
])('with the copies %s, is written to the hosts %j', (copies, expected) => {
  const facts = passwordHistoryFilesOf(base).map(({ host, path }, i) => {
    const file = { kind: 'there', sha256: copies.charAt(i), mode: 0o600, owner: 'fams' } as const;
    return [host, freshHost(host, { secrets: file.sha256 === '-' ? {} : { [path]: file } })] as const;
  });
  const actions = passwordHistoryStages(base, new Map(facts)).flatMap((stage) => stage.actions);
  expect(actions.map(({ host }) => host).join('')).toBe(expected);
});

it('reads a truncated or damaged record or file without throwing', async () => {
  const record = credentialRecord(USER, 'first');
  const position = fc.nat(record.length - 2);
  await fc.assert(
    fc.property(position, position, fc.nat(255), (length, at, byte) => {
      expect(findLoggedCredentials(record.subarray(0, length), USER).all).toEqual([]);
      const damaged = Buffer.from(record).fill(byte, at, at + 1);
      expect(findLoggedCredentials(damaged, USER).all.every(({ iterations }) => iterations <= 16_384)).toBe(true);
      expect(parsePasswordHistory(damaged.toString('latin1'))).toEqual([]);
    }),
    { seed: 1, numRuns: 500 },
  );
});
