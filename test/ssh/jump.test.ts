// Connecting through jump hosts.
import { describe, expect, it } from 'vitest';
import { connectHosts } from '../../src/hosts/open-sessions.js';
import { nonInteractive, sshHost } from '../support/bed/operator.js';
import { as, failure, login, start } from '../support/fakes/ssh-fixtures.js';

describe('jump hosts', () => {
  it('are verified hop by hop, and share one connection among all hosts behind them', async () => {
    const [first, second, target] = [await start(), await start(), await start()];
    const user = as([target, first, second]);
    const keys = { first: user.write('first', first.clientKey), second: user.write('second', second.clientKey) };
    user.write(
      'config',
      `Match host 127.0.0.1\n  IdentityFile ${keys.first}\n  IdentityFile ${keys.second}\n  IdentityFile ~/.ssh/id_ed25519\n`,
    );
    const jump = `127.0.0.1:${first.port},me@127.0.0.1:${second.port}`;
    const host = sshHost(target.port, { jump });
    const all = await connectHosts([host, { ...host, name: 'web2' }], {
      questions: nonInteractive,
      acceptNewHostKeys: false,
      signal: new AbortController().signal,
      env: user.env,
    });
    for (const found of all.values()) {
      if (!found.ok) throw found.error;
      expect(await found.session.run('echo through', [], { deadlineMs: 10_000 })).toMatchObject({ stdout: 'through\n' });
    }
    expect([first.connections(), second.connections()]).toEqual([1, 1]);
    const [one, two] = [...all.values()];
    if (one?.ok) one.session.close();
    if (two?.ok) {
      expect(await two.session.run('echo still', [], { deadlineMs: 10_000 })).toMatchObject({ stdout: 'still\n' });
      two.session.close();
    }
    user.write('known_hosts', `${target.hostKeyLine}\n${first.hostKeyLine}\n`);
    const error = await failure(user, host);
    expect(error).toMatchObject({ code: 'HOST_KEY_UNKNOWN', where: { host: 'web1' } });
    expect(error.message).toMatch(new RegExp(`^web1: The host key of the jump host me@127.0.0.1:${second.port} is not in known_hosts`));
  });

  it('from ProxyJump authenticate with their own Host block, as the error advises', async () => {
    const [jump, target] = [await start(), await start()];
    const user = as([target, jump]);
    const key = user.write('jump-key', jump.clientKey);
    const blocks = `Host gate\n  HostName 127.0.0.1\n  Port ${jump.port}\n`;
    const config = `Match host 127.0.0.1 originalhost 127.0.0.1\n  IdentityFile ~/.ssh/id_ed25519\n  ProxyJump gate\n`;
    user.write('config', `${config}${blocks}`);
    const error = await failure(user, sshHost(target.port));
    expect(error.todo.join('\n')).toContain('set User and IdentityFile under "Host gate" in ~/.ssh/config');
    user.write('config', `${config}${blocks}  User me\n  IdentityFile ${key}\n`);
    await login(user, sshHost(target.port));
  });

  it('distinguish failures of the target from failures of the jump host', async () => {
    const jump = await start();
    const user = as([jump]);
    const through = { jump: `127.0.0.1:${jump.port}` };
    const closed = await start();
    await closed.stop();
    expect((await failure(user, sshHost(closed.port, through))).message).toMatch(/^web1 \(.*\) cannot be reached: connection refused/);
    const strict = await start({ forbidForwarding: true });
    const other = as([strict]);
    expect((await failure(other, sshHost(1, { jump: `127.0.0.1:${strict.port}` }))).message).toMatch(
      /jump host 127\.0\.0\.1 does not allow TCP forwarding/,
    );
    expect((await failure(user, sshHost(22, { jump: `127.0.0.1:${closed.port}` }))).message).toMatch(
      /^web1: the jump host .* connection refused/i,
    );
    expect((await failure(user, sshHost(22, { jump: 'a b:c:d' }))).message).toMatch(/expected \[user@\]host\[:port\], got a b:c:d/);
  });
});
