// Host key verification against known_hosts.
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { connectHosts } from '../../src/hosts/open-sessions.js';
import { sshKeyFingerprint } from '../../src/hosts/ssh/host-keys/known-hosts.js';
import { answering, sshHost, answeringInOrder } from '../support/bed/operator.js';
import { as, failure, login, start } from '../support/fakes/ssh-fixtures.js';

describe('host key verification', () => {
  it('rejects an unknown key and shows its fingerprint, or saves it when accepted', async () => {
    const server = await start();
    const user = as([server]);
    user.write('known_hosts', '# nothing');
    const host = sshHost(server.port);
    const refused = await failure(user, host);
    expect(refused).toMatchObject({
      code: 'HOST_KEY_UNKNOWN',
      exitCode: 4,
      message: expect.stringMatching(/is not in known_hosts: ssh-ed25519 SHA256:/) as string,
    });
    await failure(user, host, { questions: answering('no') });
    await login(user, host, { acceptNewHostKeys: true });
    expect(readFileSync(join(user.home, '.ssh/known_hosts'), 'utf8')).toBe(`# nothing\n${server.hostKeyLine}\n`);
    await login(user, host);
  });

  it('prompts again after an invalid answer, and accepts the fingerprint as ssh does', async () => {
    const server = await start();
    const again = "Please type 'yes', 'no' or the fingerprint";
    const unknown = async (...answers: readonly [string, ...string[]]): Promise<readonly string[]> => {
      const user = as([server]);
      user.write('known_hosts', '');
      const questions = answeringInOrder(...answers);
      const error = await failure(user, sshHost(server.port), { questions });
      expect(error).toMatchObject({ code: 'HOST_KEY_UNKNOWN' });
      expect(error.todo[0]).toMatch(/run the same command again in a terminal and type yes\.$/);
      return questions.asked.slice(1);
    };
    expect(await unknown('y', 'SHA256:x', 'NO')).toEqual([again, again]);
    expect(await unknown(' ')).toEqual([]);
    const expectedFingerprint = sshKeyFingerprint(Buffer.from(server.hostKeyLine.split(' ')[2] ?? '', 'base64'));
    for (const answer of ['Yes ', ` ${expectedFingerprint}`]) {
      const user = as([server]);
      user.write('known_hosts', '');
      await login(user, sshHost(server.port), { questions: answeringInOrder('y', answer) });
      await login(user, sshHost(server.port));
    }
  });

  it('prompts once for a server with two names, and creates known_hosts and its directory', async () => {
    const server = await start();
    const user = as([server]);
    const prompter = answering('yes', 200);
    const host = sshHost(server.port, { knownHostsFile: '~/deep/er/known', given: ['host', 'port', 'user', 'knownHostsFile'] });
    const options = { questions: prompter, acceptNewHostKeys: false, signal: new AbortController().signal, env: user.env };
    const all = await connectHosts([host, { ...host, name: 'web2' }], options);
    for (const found of all.values()) if (found.ok) found.session.close();
    expect([...all.values()].every((found) => found.ok)).toBe(true);
    expect(prompter.asked).toHaveLength(1);
    expect(prompter.asked[0]).toMatch(/is not in known_hosts: ssh-ed25519 SHA256:/);
    const file = join(user.home, 'deep/er/known');
    expect(readFileSync(file, 'utf8')).toBe(`${server.hostKeyLine}\n`);
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect(statSync(join(user.home, 'deep')).mode & 0o777).toBe(0o700);
  });

  it('updates the key of a replaced host after confirmation, and only for that host', async () => {
    const server = await start();
    const other = await start();
    const user = as([server]);
    const old = `[127.0.0.1]:${server.port} ${other.hostKeyLine.split(' ').slice(1).join(' ')}`;
    user.write('known_hosts', `# first\n${old}\n`);
    const host = sshHost(server.port);
    expect(await failure(user, host, { replacedHosts: ['another'], questions: answering('yes') })).toMatchObject({
      code: 'HOST_KEY_CHANGED',
    });
    expect(await failure(user, host, { replacedHosts: [host.name], questions: answering('no') })).toMatchObject({
      code: 'HOST_KEY_CHANGED',
    });
    await login(user, host, { replacedHosts: [host.name], questions: answering('yes') });
    expect(readFileSync(join(user.home, '.ssh/known_hosts'), 'utf8')).toBe(`# first\n${server.hostKeyLine}\n`);
    expect(readFileSync(join(user.home, '.ssh/known_hosts.old'), 'utf8')).toContain(old);
  });

  it('always rejects a changed or revoked key, showing the fingerprints and the known_hosts line', async () => {
    const server = await start();
    const other = await start();
    const user = as([server]);
    const key = other.hostKeyLine.split(' ').slice(1).join(' ');
    user.write('known_hosts', `# first\n[127.0.0.1]:${server.port} ${key}\n`);
    const accept = sshHost(server.port, { knownHosts: 'accept-new' });
    const changed = await failure(user, accept, { acceptNewHostKeys: true, questions: answering('yes') });
    expect(changed).toMatchObject({
      code: 'HOST_KEY_CHANGED',
      where: { host: 'web1', file: join(user.home, '.ssh/known_hosts'), line: 2 },
    });
    expect(changed.message).toMatch(/Expected: ssh-ed25519 SHA256:\S+ \(~\/\.ssh\/known_hosts:2\)\. Received: ssh-ed25519 SHA256:/);
    expect(new Set(changed.message.match(/SHA256:[\w+/]+/g)).size).toBe(2);
    user.write('known_hosts', `${server.hostKeyLine}\n@revoked * ${server.hostKeyLine.split(' ').slice(1).join(' ')}\n`);
    const revoked = await failure(user, accept, { acceptNewHostKeys: true });
    expect(revoked).toMatchObject({ code: 'HOST_KEY_CHANGED', message: expect.stringMatching(/revoked/) as string, where: { line: 2 } });
    expect(server.logins).toEqual([]);
  });

  it('negotiates the known key type with a server that has several keys', async () => {
    const server = await start({ hostKeyTypes: ['ed25519', 'ecdsa'] });
    const user = as([server]);
    user.write('known_hosts', `${server.hostKeyLines[1] ?? ''}\n`);
    await login(user, sshHost(server.port));
  });
});
