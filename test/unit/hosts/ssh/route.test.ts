// Resolving the SSH route to a host from the inventory and ssh_config.
import { describe, expect, it } from 'vitest';
import { formatSshHopAddress, knownHostsAddress, type SshHop } from '../../../../src/hosts/ssh/hop.js';
import { resolveSshRoute } from '../../../../src/hosts/ssh/route.js';
import type { SshConfigEntry } from '../../../../src/hosts/ssh/config/entry.js';
import { sshHost } from '../../../support/bed/operator.js';
import type { SshAccess } from '../../../../src/model/cluster.js';

const emptyEntry: SshConfigEntry = {
  hostName: null,
  user: null,
  port: null,
  identityFiles: null,
  identitiesOnly: false,
  certificateFiles: [],
  identityAgent: null,
  proxyJump: null,
  proxyCommand: null,
  hostKeyAlias: null,
  knownHosts: null,
  knownHostsFiles: null,
  globalKnownHostsFiles: null,
  family: 0,
  bindAddress: null,
  unsupported: [],
};
const route = (ssh: Partial<SshAccess>, config: Record<string, Partial<SshConfigEntry>> = {}): Promise<readonly SshHop[]> =>
  resolveSshRoute(sshHost(22, { host: 'web1', ...ssh }), (host) => Promise.resolve({ ...emptyEntry, ...config[host] }), {
    home: '/home/op',
    user: 'op',
  });
const labels = (hops: readonly SshHop[]): readonly string[] => hops.map(formatSshHopAddress);

describe('the route to a host', () => {
  it('is direct, with inventory values overriding ssh_config', async () => {
    const config = { web1: { hostName: 'elsewhere', user: 'x', port: 1, identityFiles: ['/x'], knownHostsFiles: ['/y'] } };
    const given = ['host', 'port', 'user', 'identityFile', 'knownHostsFile'] as const;
    const [hop, ...more] = await route({ identityFile: '~/key', given }, config);
    expect(more).toEqual([]);
    expect(hop).toMatchObject({
      // HostName applies even to an explicit ssh.host, as it does for ssh.
      host: 'elsewhere',
      port: 22,
      user: 'fams',
      identityFiles: ['/home/op/key'],
      knownHostsFiles: ['/home/op/.ssh/known_hosts'],
      isJump: false,
    });
    expect((await route({ given: [] }, config))[0]).toMatchObject({
      host: 'elsewhere',
      port: 1,
      user: 'x',
      identityFiles: ['/x'],
      knownHostsFiles: ['/y'],
    });
  });

  it('goes through a chain of jump hosts', async () => {
    expect(labels(await route({ jump: 'a@one:23, [fe80::1]:24,ssh://three' }))).toEqual([
      'a@one:23',
      'fams@[fe80::1]:24',
      'fams@three:22',
      'fams@web1:22',
    ]);
  });

  it('follows ProxyJump recursively, unless the inventory overrides it', async () => {
    const config = { web1: { proxyJump: 'near' }, near: { proxyJump: 'far', user: 'n' }, far: { hostName: 'far.example.org' } };
    expect(labels(await route({}, config))).toEqual(['op@far.example.org:22', 'n@near:22', 'fams@web1:22']);
    expect(labels(await route({ jump: null, given: ['host', 'jump'] }, config))).toEqual(['fams@web1:22']);
    expect(labels(await route({ jump: 'other', given: ['host', 'jump'] }, config))).toEqual(['fams@other:22', 'fams@web1:22']);
  });

  it("does not apply the target's settings to a ProxyJump host, like ssh", async () => {
    const own = { user: 'x', identityFiles: ['/x'], identityAgent: '/a', knownHosts: 'accept-new', knownHostsFiles: ['/y'] } as const;
    const config = { web1: { ...own, proxyJump: 'near' }, other: own };
    const [jump] = await route({ identityFile: '/k', given: ['identityFile'] }, config);
    expect(jump).toMatchObject({ name: 'near', user: 'op', identityFiles: null, agent: null, knownHosts: 'strict' });
    expect(jump?.knownHostsFiles).toEqual(['/home/op/.ssh/known_hosts', '/home/op/.ssh/known_hosts2']);
    // A jump host from the inventory inherits the target's settings.
    const [named] = await route({ jump: 'near', given: [] }, config);
    expect(named).toMatchObject({ name: 'near', user: 'x', identityFiles: ['/x'], agent: '/a', knownHosts: 'accept-new' });
  });

  it('uses both default known_hosts files, or only the one in the inventory', async () => {
    expect((await route({}))[0]?.knownHostsFiles).toEqual(['/home/op/.ssh/known_hosts', '/home/op/.ssh/known_hosts2']);
    expect((await route({ knownHostsFile: '~/mine', given: ['knownHostsFile'] }))[0]?.knownHostsFiles).toEqual(['/home/op/mine']);
  });

  it("never passes the target's password to a jump host", async () => {
    const hops = await route({ jump: 'one', passwordEnv: 'PW', passphraseEnv: 'PP', identityFile: '/k', given: ['identityFile'] });
    expect(hops[0]).toMatchObject({ isJump: true, passwordEnv: null, passphraseEnv: 'PP', identityFiles: ['/k'] });
    expect(hops[1]).toMatchObject({ passwordEnv: 'PW' });
  });

  it('rejects a ProxyJump loop and invalid jump hosts', async () => {
    await expect(route({}, { web1: { proxyJump: 'a' }, a: { proxyJump: 'b' }, b: { proxyJump: 'a' } })).rejects.toThrow(/ProxyJump loop/);
    for (const jump of ['a b:c:d', 'x@', ',a', 'a:0', 'a:70000'])
      await expect(route({ jump }), jump).rejects.toThrow(/expected \[user@\]host\[:port\]/);
  });

  it('dials an IPv6 address with or without brackets, and keeps its zone', async () => {
    expect(labels(await route({ host: '[fe80::1%eth0]', port: 2222, given: ['host', 'port'] }))).toEqual(['fams@[fe80::1%eth0]:2222']);
    expect(labels(await route({ host: '2001:db8::7' }))).toEqual(['fams@[2001:db8::7]:22']);
  });

  it('uses ProxyCommand only for a host without a jump host', async () => {
    const proxyCommand = { command: 'nc web1 22', place: '~/.ssh/config:2' };
    const near = { command: 'nc near 22', place: '~/.ssh/config:5' };
    const commands = async (
      ssh: Partial<SshAccess>,
      config: Record<string, Partial<SshConfigEntry>>,
    ): Promise<readonly (string | null)[]> => (await route(ssh, config)).map((hop) => hop.proxyCommand?.command ?? null);
    expect(await commands({}, { web1: { proxyCommand } })).toEqual(['nc web1 22']);
    expect(await commands({ jump: 'far' }, { web1: { proxyCommand } })).toEqual([null, null]);
    // The first jump host may use a ProxyCommand. Later ones are reached through it.
    expect(await commands({ jump: 'near,then' }, { near: { proxyCommand: near }, then: { proxyCommand: near } })).toEqual([
      'nc near 22',
      null,
      null,
    ]);
  });

  it('applies HostKeyAlias, and StrictHostKeyChecking unless the inventory overrides it', async () => {
    const config = { web1: { hostKeyAlias: 'cluster', knownHosts: 'accept-new', globalKnownHostsFiles: ['/g'] } } as const;
    const [hop] = await route({ port: 2222 }, config);
    expect(hop && knownHostsAddress(hop)).toEqual({ host: 'cluster', port: 22 });
    expect(hop).toMatchObject({ knownHosts: 'accept-new', globalKnownHostsFiles: ['/g'] });
    expect((await route({ given: ['knownHosts'] }, config))[0]).toMatchObject({ knownHosts: 'strict' });
    const [plain] = await route({ port: 2222, given: ['port'] });
    expect(plain && knownHostsAddress(plain)).toEqual({ host: 'web1', port: 2222 });
  });
});
