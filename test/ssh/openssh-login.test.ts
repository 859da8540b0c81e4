// Logins with `connection: openssh`: the inventory's keys, host keys, prompts, jump hosts and errors.
// @module-tag ssh
import { readFileSync, rmSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Host, SshAccess } from '../../src/model/cluster.js';
import { isDroppedEarly } from '../../src/hosts/openssh/errors.js';
import { answering, answeringInOrder, openSshHost, sshHost } from '../support/bed/operator.js';
import { newKey } from '../support/fakes/ssh-server.js';
import { listenForTest, openSshFixture, serverForTest } from '../support/fixtures/openssh.js';

const threeHosts = (port: number, ssh: Partial<SshAccess> = {}): readonly Host[] =>
  ['a', 'b', 'c'].map((name) => openSshHost(port, ssh, { name }));
const ALL_CONNECTED = [{ ok: true }, { ok: true }, { ok: true }];
const { username } = userInfo();

describe('the inventory', () => {
  it.each<[string, string, Partial<SshAccess>, string]>([
    ['the inventory before the config', 'User other', {}, 'fams'],
    ['the config before the default', 'User other', { given: ['port'] }, 'other'],
    ['the local user, if the config names it', `User ${username}`, { given: ['port'] }, username],
    ['fams by default', `Host elsewhere\nUser ${username}`, { given: ['port'] }, 'fams'],
    ['the local user with runAs', '', { given: ['port'], runAs: username }, username],
  ])('selects the same user with both clients: %s', async (_title, config, ssh, expected) => {
    const { server, user, session } = await openSshFixture();
    user.write('config', config);
    for (const host of [sshHost, openSshHost])
      expect((await session(host(server.port, ssh))).label).toBe(`${expected}@127.0.0.1:${server.port}`);
  });

  it('passes paths as text', async () => {
    const { server, user, session } = await openSshFixture();
    for (const name of ['id_ed25519', 'known_hosts']) rmSync(join(user.home, '.ssh', name));
    const identityFile = user.write("it's %h $HOME -oProxyCommand=false #1", server.clientKey);
    const knownHostsFile = user.write('known %d hosts', server.hostKeyLine);
    const host = openSshHost(server.port, { identityFile, knownHostsFile, given: ['port', 'user', 'identityFile', 'knownHostsFile'] });
    expect((await session(host)).lost).toBeUndefined();
  });
});

describe('host keys', () => {
  it('refuses an unknown key until it is accepted', async () => {
    const { server, user, session, failure } = await openSshFixture();
    const host = openSshHost(server.port);
    const file = user.write('known_hosts', '');
    const error = await failure(host);
    expect(`${error.code} ${error.message}`).toMatch(/^HOST_KEY_UNKNOWN .*ssh-ed25519 SHA256:.*Host key verification failed/);
    expect((await failure(host, { questions: answering('no') })).code).toBe('HOST_KEY_UNKNOWN');
    expect(server.logins).toEqual([]);
    for (const options of [{ questions: answering('yes') }, { acceptNewHostKeys: true }]) {
      user.write('known_hosts', '');
      await session(host, options);
      expect(readFileSync(file, 'utf8')).toContain(server.hostKeyLine.trim());
    }
  });

  it('refuses a changed key whatever the config says, unless the host is replaced and its key accepted', async () => {
    const { server, user, session, failure } = await openSshFixture();
    const host = openSshHost(server.port, { given: ['port', 'user', 'knownHosts'] });
    const old = `[127.0.0.1]:${server.port} ${newKey('ed25519').public}\n`;
    const file = user.write('known_hosts', old);
    user.write('config', 'StrictHostKeyChecking no');
    const replacedHosts = [host.name];
    for (const options of [{ acceptNewHostKeys: true }, { replacedHosts }, { replacedHosts, questions: answering('no') }])
      expect(await failure(host, options)).toMatchObject({ code: 'HOST_KEY_CHANGED', where: { file, line: 1 } });
    expect([readFileSync(file, 'utf8'), server.logins]).toEqual([old, []]);
    await session(host, { replacedHosts, acceptNewHostKeys: true });
    expect(readFileSync(file, 'utf8').trim()).toBe(server.hostKeyLine.trim());
  });

  it('refuses a revoked key', async () => {
    const { server, user, failure } = await openSshFixture();
    user.write('known_hosts', `@revoked ${server.hostKeyLine}\n`);
    expect((await failure(openSshHost(server.port), { acceptNewHostKeys: true })).message).toContain('a revoked host key');
  });
});

describe('prompts', () => {
  it('asks once for all hosts, and again after a typo', async () => {
    const { server, connect } = await openSshFixture({ passphrase: 'phrase', secondFactor: 'password', password: 'right' });
    const questions = answeringInOrder('phrase', 'wrong', 'right');
    expect(await connect(threeHosts(server.port), { questions })).toMatchObject(ALL_CONNECTED);
    expect(questions.asked.join('\n')).toMatch(/^Enter passphrase for key '.*'(\nfams@127.0.0.1's password){2}$/);
  });

  it('asks for a one-time code for each host', async () => {
    const { server, connect } = await openSshFixture({
      onLogin: (attempt) => {
        if (attempt.method === 'keyboard-interactive') attempt.prompt([{ prompt: 'Verification code: ' }], () => attempt.accept());
        else attempt.reject(['keyboard-interactive']);
      },
    });
    const questions = answering('123456');
    expect(await connect(threeHosts(server.port), { questions })).toMatchObject(ALL_CONNECTED);
    expect(questions.asked).toEqual(Array(3).fill('(fams@127.0.0.1) Verification code'));
  });

  it('takes secrets from the variables, and sends a wrong password only once', async () => {
    const { server, user, session, failure } = await openSshFixture({ passphrase: 'phrase', secondFactor: 'password', password: 'right' });
    const host = openSshHost(server.port, { passphraseEnv: 'PHRASE', passwordEnv: 'WORD' });
    const error = await failure(host, { env: { ...user.env, PHRASE: 'phrase', WORD: 'wrong' } });
    expect([error.code, server.logins.filter((method) => method === 'password')]).toEqual(['HOST_LOGIN_REFUSED', ['password']]);
    await session(host, { env: { ...user.env, PHRASE: 'phrase', WORD: 'right' } });
  });

  it("fails without a terminal and quotes ssh, unless the user's SSH_ASKPASS answers", async () => {
    const { server, user, session, failure } = await openSshFixture({ methods: ['password'], password: 'right' });
    const error = await failure(openSshHost(server.port));
    expect(`${error.code} ${error.message}`).toMatch(/^HOST_LOGIN_REFUSED .* ssh: "fams@127.0.0.1: Permission denied \(password\)\."$/);
    expect(server.logins).not.toContain('password');
    await session(openSshHost(server.port), { env: { ...user.env, SSH_ASKPASS: user.script('echo right'), SSH_ASKPASS_REQUIRE: 'force' } });
  });
});

describe('jump hosts', () => {
  it.each(['inventory', 'config'])('logs in once to each of a chain from the %s', async (source) => {
    const { server, user, connect } = await openSshFixture();
    const jumps = await Promise.all([1, 2].map(() => serverForTest({ onLogin: (attempt) => attempt.accept() })));
    const jump = jumps.map(({ port }) => `127.0.0.1:${port}`).join();
    user.write('config', source === 'config' ? `Host target\nHostName 127.0.0.1\nProxyJump ${jump}` : '');
    const hosts = threeHosts(server.port, source === 'config' ? { host: 'target' } : { jump });
    expect(await connect(hosts, { acceptNewHostKeys: true })).toMatchObject(ALL_CONNECTED);
    expect([...jumps, server].map((each) => each.connections())).toEqual([1, 1, 3]);
  });

  it("does not send the host's password to a jump host", async () => {
    const { server, user, failure } = await openSshFixture({ methods: ['password'], password: 'right' });
    const host = openSshHost(1, { jump: `127.0.0.1:${server.port}`, passwordEnv: 'WORD' });
    expect((await failure(host, { env: { ...user.env, WORD: 'right' } })).message).toMatch(/^web1: the jump host fams@\S+ denied access/);
    expect(server.logins).not.toContain('password');
  });

  it('reports a loop', async () => {
    const { user, failure } = await openSshFixture();
    user.write('config', 'Host 127.0.0.1\nProxyJump 127.0.0.2\nHost 127.0.0.2\nProxyJump 127.0.0.1');
    expect((await failure(openSshHost(1))).message).toContain('ProxyJump loop');
  });
});

describe('failures', () => {
  it('names a missing ssh, a bad config and a login that hangs', async () => {
    const { server, user, failure } = await openSshFixture({ hangsAtLogin: true });
    const host = openSshHost(server.port);
    expect((await failure(host, { env: { ...user.env, PATH: user.home } })).todo.join()).toContain('openssh-client');
    expect((await failure(host, { timing: { connectMs: 4000, loginMs: 0 } })).message).toContain('within 4 s');
    user.write('config', 'Prot 22');
    expect((await failure(host)).message).toMatch(/ssh rejected its config: ".*line 1: Bad configuration option: prot/);
  });

  it('tries again if the server drops the connection', async () => {
    const { server, session } = await openSshFixture({ cutFirst: 2 });
    await session(openSshHost(server.port));
    expect(server.connections()).toBe(3);
  });

  it('takes a reset for an early drop only before the server has identified itself', () => {
    const reset = 'Connection reset by 127.0.0.1 port 22';
    const logs = [[reset], ['debug1: Remote protocol version 2.0, remote software version x', reset]];
    expect(logs.map((log) => isDroppedEarly({ log }))).toEqual([true, false]);
  });

  it('recognises a penalty with both clients', async () => {
    const { failure } = await openSshFixture();
    const port = await listenForTest((socket) => socket.resume().end('Not allowed at this time\r\n'));
    for (const host of [sshHost, openSshHost]) expect((await failure(host(port))).message).toContain('PerSourcePenalties');
  });
});
