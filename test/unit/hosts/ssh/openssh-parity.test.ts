// Compares how fams-ops and "ssh -G" resolve the same configuration. "ssh -G" opens no connections.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readSshConfig } from '../../../../src/hosts/ssh/config/config.js';
import { localUser } from '../../../../src/hosts/paths.js';
import type { SshHop } from '../../../../src/hosts/ssh/hop.js';
import { resolveSshRoute } from '../../../../src/hosts/ssh/route.js';
import { sshHost } from '../../../support/bed/operator.js';

const { error, stderr } = spawnSync('ssh', ['-V'], { encoding: 'utf8' });
/** Null if ssh is not installed. */
const version = error === undefined ? Number(/OpenSSH_(\d+\.\d+)/.exec(stderr)?.[1]) : null;

const BLOCKS = 'Host node*\n  User fams\n  IdentityFile /k/cluster\n  ProxyJump bastion\n';

/** `since` is the first OpenSSH version with this behaviour. */
const CASES: readonly (readonly [since: number, name: string, host: string, text: string])[] = [
  [7.3, 'a jump host without a block', 'node1', BLOCKS],
  [
    7.3,
    'a jump host with a block',
    'node1',
    `${BLOCKS}Host bastion\n  User gate\n  Port 2022\n  HostName b.example.org\n  IdentityFile /k/gate\n`,
  ],
  [7.3, 'a jump host with a partial block', 'node1', `${BLOCKS}Host bastion\n  IdentityFile /k/gate\n`],
  [7.3, 'values for all hosts', 'node1', `${BLOCKS}Host *\n  Port 2222\n  IdentityFile /k/all\n`],
  [
    7.3,
    'a user and a port in ProxyJump',
    'node1',
    'Host node1\n  User fams\n  ProxyJump me@bastion:23\nMatch user me\n  IdentityFile /k/me\n',
  ],
  [7.3, 'a chain', 'node1', `Host node1\n  ProxyJump far,near\nHost near\n  User n\nHost far\n  IdentityFile /k/far\n`],
  [7.3, 'a jump host behind another', 'node1', `${BLOCKS}Host bastion\n  User gate\n  ProxyJump outer\nHost outer\n  Port 24\n`],
  [7.3, 'a service name as the port', 'node1', 'Port ssh\n'],
  [7.3, 'upper case', 'Node1', 'UserKnownHostsFile /k/%h-%n\n'],
  [9.4, 'no tag', 'node1', 'Match tagged *\n  User some\nMatch tagged ""\n  User none\n'],
  [9.4, 'a tag', 'node1', 'Tag x\nMatch tagged *\n  User some\nMatch tagged ""\n  User none\n'],
  [9.9, 'tokens and variables in Include', 'node1', 'Host node*\n  Include INC/%n-%p INC/${FAMS_TEAM}\n'],
  [10, 'tokens and variables in User', 'node1', 'User %u-${FAMS_TEAM}-%n\n'],
  [
    10,
    'every token',
    'node1',
    'Host node1\n  ProxyJump far,u@near:22\n  HostName %h.x\n  UserKnownHostsFile /%%/%C/%h/%i/%j/%k/%L/%l/%n/%p/%r/%u\n',
  ],
  [10, 'tokens after an alias', 'node1', 'HostKeyAlias cluster\nUser x\nUserKnownHostsFile /%k/%C/%j/%r\n'],
];

describe('the route matches OpenSSH', { tags: ['ssh'] }, () => {
  let home: string;
  const env = { PATH: process.env['PATH'], FAMS_TEAM: 'blue' };
  beforeAll(() => {
    home = mkdtempSync(join(tmpdir(), 'fams-ops-as-ssh-'));
    mkdirSync(join(home, '.ssh', 'inc'), { recursive: true });
    for (const [name, text] of [
      ['node1-22', 'Port 2201\n'],
      ['blue', 'User team\n'],
    ] as const)
      writeFileSync(join(home, '.ssh', 'inc', name), text, { mode: 0o600 });
  });
  afterAll(() => rmSync(home, { recursive: true }));

  /** ssh uses the account's home directory, not HOME. */
  const normalizeKnownHosts = (files: string): string => (files.endsWith('/.ssh/known_hosts2') ? 'the default ones' : files);

  const resolvedBySsh = (config: string, { name }: SshHop, options: readonly string[]): Readonly<Record<string, unknown>> => {
    const output = execFileSync('ssh', ['-G', '-F', config, ...options, name], {
      encoding: 'utf8',
      env,
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    const all = (key: string): readonly string[] =>
      output.split('\n').flatMap((line) => (line.startsWith(`${key} `) ? [line.slice(key.length + 1)] : []));
    const [host, port, user, files] = ['hostname', 'port', 'user', 'userknownhostsfile'].map((key) => all(key)[0] ?? '');
    // ssh -G also lists the default identity files.
    const keys = all('identityfile').filter((file) => !file.startsWith('~/.ssh/id_'));
    return { host, port: Number(port), user, keys, known: normalizeKnownHosts(files ?? '') };
  };
  const resolvedByFamsOps = ({ host, port, user, identityFiles, knownHostsFiles }: SshHop): Readonly<Record<string, unknown>> => {
    return { host: host.toLowerCase(), port, user, keys: identityFiles ?? [], known: normalizeKnownHosts(knownHostsFiles.join(' ')) };
  };

  it.for(CASES)('since version %s: %s', async ([since, , host, text], { skip }) => {
    if (since > (version ?? 0)) skip(`this is version ${String(version)}`);
    const config = join(home, '.ssh', 'config');
    writeFileSync(config, text.replaceAll('INC', join(home, '.ssh', 'inc')), { mode: 0o600 });
    const account = { home, user: localUser(env) };
    // Like ssh without -l: the inventory sets no user, and the default is the local user.
    const target = sshHost(22, { host, user: account.user, given: ['host'] });
    const hops = await resolveSshRoute(target, readSshConfig(home, env, '/nowhere'), account);
    const given = /ProxyJump (.*)/.exec(text)?.[1]?.split(',') ?? [];
    for (const hop of hops) {
      const [, user, port] = /^(?:(.*)@)?[^:]*(?::(\d+))?$/.exec(given.find((jump) => hop.isJump && jump.includes(hop.name)) ?? '') ?? [];
      const options = [...(user === undefined ? [] : ['-l', user]), ...(port === undefined ? [] : ['-p', port])];
      expect([hop.name, resolvedByFamsOps(hop)]).toEqual([hop.name, resolvedBySsh(config, hop, options)]);
    }
  });
});
