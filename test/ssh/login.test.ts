// SSH authentication with keys, passphrases and passwords, and the errors when it fails.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { connectHosts } from '../../src/hosts/open-sessions.js';
import type { Prompter } from '../../src/model/prompter.js';
import { answering, sessionTo, sshHost, answeringInOrder } from '../support/bed/operator.js';
import type { ServerOptions, TestServer } from '../support/fakes/ssh-server.js';
import { onCleanup, as, failure, login, start } from '../support/fakes/ssh-fixtures.js';

const password = (text: string): ServerOptions => ({ methods: ['password'], password: text });

describe('SSH authentication', () => {
  it('lists every method that was tried, without revealing a secret', async () => {
    const server = await start({ methods: ['publickey', 'password'], password: 'right' });
    const other = await start();
    const user = as([server]);
    user.write('id_ed25519', other.clientKey);
    user.env['SSH_AUTH_SOCK'] = join(user.home, 'no-agent');
    user.env['PW'] = 'wrong-secret';
    const error = await failure(user, sshHost(server.port, { passwordEnv: 'PW' }));
    expect(error).toMatchObject({ code: 'HOST_LOGIN_REFUSED', exitCode: 4, where: { file: '~/.ssh/id_ed25519' } });
    expect(error.message).toMatch(
      /tried key ~\/\.ssh\/id_ed25519 \(SHA256:\S+\); ssh-agent at ~\/no-agent, which did not respond .*; the password from \$PW; the server allows publickey, password/,
    );
    expect(JSON.stringify([error.toDocument(), error.stack, String(error.cause)])).not.toContain('wrong-secret');
  });

  it('reports unusable or missing credentials', async () => {
    const server = await start();
    const user = as([server]);
    user.write('id_ed25519', '');
    chmodSync(join(user.home, '.ssh/id_ed25519'), 0o600);
    expect((await failure(user, sshHost(server.port))).message).toMatch(/id_ed25519, which cannot be used/);
    const bare = as([], { empty: true });
    bare.write('known_hosts', `${server.hostKeyLine}\n`);
    const error = await failure(bare, sshHost(server.port));
    expect(error.message).toMatch(/no credentials are available/);
    expect(error.todo.join()).toMatch(/ssh\.identityFile/);
  });

  it('decrypts a key with a passphrase from the environment, or from one prompt for all hosts', async () => {
    const server = await start({ passphrase: 'open sesame' });
    const user = as([server]);
    const host = sshHost(server.port);
    expect((await failure(user, host)).message).toMatch(/id_ed25519, which needs a passphrase; fams-ops cannot prompt for it/);
    const named = sshHost(server.port, { passphraseEnv: 'PHRASE' });
    expect((await failure(user, named)).message).toMatch(/needs a passphrase; \$PHRASE is not set/);
    expect((await failure({ ...user, env: { ...user.env, PHRASE: 'wrong' } }, named)).message).toMatch(
      /could not be decrypted with the passphrase in \$PHRASE/,
    );
    await login({ ...user, env: { ...user.env, PHRASE: 'open sesame' } }, named);
    const prompter = answering('open sesame');
    const all = await connectHosts([host, { ...host, name: 'web2' }, { ...host, name: 'web3' }], {
      questions: prompter,
      acceptNewHostKeys: false,
      signal: new AbortController().signal,
      env: user.env,
    });
    for (const found of all.values()) if (found.ok) found.session.close();
    expect([...all.values()].map((found) => found.ok)).toEqual([true, true, true]);
    expect(prompter.asked).toEqual(['Enter passphrase for ~/.ssh/id_ed25519']);
  });

  it.each(['password', 'keyboard-interactive'] as const)('sends a password with the %s method', async (method) => {
    const server = await start({ methods: [method], password: 'right' });
    const user = as([server]);
    await login({ ...user, env: { ...user.env, PW: 'right' } }, sshHost(server.port, { passwordEnv: 'PW' }));
    const prompter = answering('right');
    await login(user, sshHost(server.port), { questions: prompter });
    expect(prompter.asked).toEqual([`Password for fams@127.0.0.1:${server.port}`]);
    expect((await failure(user, sshHost(server.port, { passwordEnv: 'PW' }))).message).toMatch(
      /password authentication, but \$PW is not set/,
    );
  });

  it('prompts once for hosts with the same user, and again only if the password is rejected', async () => {
    const [one, two, other] = [await start(password('first')), await start(password('first')), await start(password('second'))];
    const user = as([one, two, other]);
    user.write('id_ed25519', '');
    const hosts = [one, two, other].map((server, i) => ({ ...sshHost(server.port), name: `web${i}` }));
    const connect = async (questions: Prompter): Promise<readonly boolean[]> => {
      const options = { questions, acceptNewHostKeys: false, signal: new AbortController().signal, env: user.env, parallel: 1 };
      const all = [...(await connectHosts(hosts, options)).values()];
      for (const found of all) if (found.ok) found.session.close();
      return all.map((found) => found.ok);
    };
    const right = answeringInOrder('first', 'second');
    expect(await connect(right)).toEqual([true, true, true]);
    const label = (server: TestServer): string => `Password for fams@127.0.0.1:${server.port}`;
    expect(right.asked).toEqual([label(one), `Permission denied, please try again. ${label(other)}`]);
    const mistyped = answeringInOrder('frist', 'first', 'second');
    expect(await connect(mistyped)).toEqual([true, true, true]);
    expect(mistyped.asked).toEqual([
      label(one),
      `Permission denied, please try again. ${label(one)}`,
      `Permission denied, please try again. ${label(other)}`,
    ]);
    const wrong = answeringInOrder('wrong');
    expect(await connect(wrong)).toEqual([false, false, false]);
    expect(wrong.asked.length).toBeLessThanOrEqual(9);
  });

  it('never sends the password of a cluster host to a jump host', async () => {
    const [jump, target] = [await start(password('jump-password')), await start(password('host-password'))];
    const user = as([jump, target]);
    user.write('id_ed25519', '');
    const near = await start(password('host-password'));
    user.write('known_hosts', [jump, target, near].map(({ hostKeyLine }) => `${hostKeyLine}\n`).join(''));
    const questions = answeringInOrder('host-password', 'jump-password');
    const hosts = [sshHost(near.port), { ...sshHost(target.port, { jump: `127.0.0.1:${jump.port}` }), name: 'web2' }];
    const options = { questions, acceptNewHostKeys: false, signal: new AbortController().signal, env: user.env, parallel: 1 };
    const all = [...(await connectHosts(hosts, options)).values()];
    for (const found of all) if (found.ok) found.session.close();
    expect(all.map((found) => found.ok)).toEqual([true, true]);
    expect(questions.asked[1]).toBe(`Password for fams@127.0.0.1:${jump.port}`);
    expect(jump.logins.filter((method) => method === 'password')).toHaveLength(1);
  });

  it('does not prompt if a key is accepted or the server allows no passwords', async () => {
    const server = await start();
    const user = as([server]);
    const prompter = answering('right');
    await login(user, sshHost(server.port), { questions: prompter });
    user.write('id_ed25519', (await start()).clientKey);
    await failure(user, sshHost(server.port), { questions: prompter });
    expect(prompter.asked).toEqual([]);
  });

  it('prompts for a password if there is no key', async () => {
    const server = await start({ methods: ['password'], password: 'right' });
    const bare = as([], { empty: true });
    bare.write('known_hosts', `${server.hostKeyLine}\n`);
    await login(bare, sshHost(server.port), { questions: answering('right') });
  });

  it('pauses the login timeout while prompting', async () => {
    const server = await start({ methods: ['password'], password: 'right' });
    await login(as([server]), sshHost(server.port), { questions: answering('right', 6000), timing: { loginMs: 5000 } });
  });

  it('rejects a key file that other users can read', async () => {
    const server = await start();
    const user = as([server]);
    chmodSync(join(user.home, '.ssh/id_ed25519'), 0o644);
    expect((await failure(user, sshHost(server.port))).message).toMatch(/permissions 644 are too open/);
  });
});

describe('ssh-agent', { tags: ['ssh'] }, () => {
  it('offers all its keys, or only the configured ones with IdentitiesOnly', async () => {
    const server = await start();
    const other = await start();
    const user = as([server]);
    const socket = join(user.home, 'agent');
    const agent = spawn('ssh-agent', ['-D', '-a', socket], { stdio: ['ignore', 'pipe', 'inherit'] });
    onCleanup(() => agent.kill());
    await once(agent.stdout, 'data');
    const env = { ...user.env, SSH_AUTH_SOCK: socket };
    for (const key of [other.clientKey, server.clientKey]) {
      spawnSync('ssh-add', ['-q', user.write('key', key)], { env });
    }
    user.write('id_ed25519', other.clientKey);
    await login({ ...user, env }, sshHost(server.port));

    user.write('named.pub', other.clientPublicKey);
    user.write('config', 'IdentitiesOnly yes\nIdentityFile ~/.ssh/named\n');
    const error = await failure({ ...user, env }, sshHost(server.port));
    expect(error.message).toMatch(/tried ssh-agent at ~\/agent with SHA256:[^,]+; the server/);
    user.write('named.pub', server.clientPublicKey);
    await login({ ...user, env }, sshHost(server.port));
  });
});

describe('~/.ssh/config', () => {
  it('supplies the values that the inventory omits', async () => {
    const server = await start();
    const user = as([server]);
    user.write('elsewhere', server.clientKey);
    user.write('id_ed25519', '');
    user.write('config', `Host front\n  HostName 127.0.0.1\n  Port ${server.port}\n  User other\n  IdentityFile ~/.ssh/elsewhere\n`);
    const session = await sessionTo(user, sshHost(22, { host: 'front', given: [] }));
    expect(session.label).toBe(`other@127.0.0.1:${server.port}`);
    session.close();
    expect(existsSync(join(user.home, '.ssh/known_hosts'))).toBe(true);
  });
});
