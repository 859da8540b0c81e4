// ~/.ssh/config against a real server: aliases, ProxyCommand and host key options.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { SshAccess } from '../../src/model/cluster.js';
import { sessionTo, sshHost, type Operator } from '../support/bed/operator.js';
import { as, failure, login, start } from '../support/fakes/ssh-fixtures.js';
import { waitUntil } from '../support/runner/wait-until.js';

/** Returns a command that relays stdin and stdout to a TCP port, like nc. */
const pipeTo = (user: Operator): string =>
  `${process.execPath} ${user.write('pipe.cjs', "const s = require('net').connect(+process.argv[3], process.argv[2]); process.stdin.pipe(s).pipe(process.stdout)")}`;
const alias: Partial<SshAccess> = { host: 'lab-n1', given: ['host', 'user'] };

describe('ssh.host', () => {
  it('can be a Host alias', async () => {
    const server = await start();
    const user = as([server]);
    user.write('config', `Host lab-n1\n  HostName 127.0.0.1\n  Port ${server.port}\n`);
    const session = await sessionTo(user, sshHost(22, alias));
    expect(session.label).toBe(`fams@127.0.0.1:${server.port}`);
    session.close();
  });

  it('can be an IPv6 address, with or without brackets, listed in known_hosts as [address]:port', async () => {
    const server = await start();
    const user = as([server]);
    // An IPv4-mapped address works without an IPv6 loopback.
    user.write('known_hosts', `${server.hostKeyLine.replace('127.0.0.1', '::ffff:127.0.0.1')}\n`);
    for (const host of ['::ffff:127.0.0.1', '[::ffff:127.0.0.1]']) {
      const session = await sessionTo(user, sshHost(server.port, { host }));
      expect(session.label).toBe(`fams@[::ffff:127.0.0.1]:${server.port}`);
      session.close();
    }
  });
});

describe('ProxyCommand', () => {
  it('carries the connection and exits when it closes', { tags: ['linux'] }, async () => {
    const server = await start();
    const user = as([server]);
    const pid = join(user.home, 'pid');
    const command = user.script(`echo $$ >${pid}; exec ${pipeTo(user)} 127.0.0.1 ${server.port}`);
    user.write('config', `Host lab-n1\n  ProxyCommand ${command} %h %p\n`);
    const knownHosts = user.write('known_hosts', '');
    const error = await failure(user, sshHost(22, alias));
    expect(error.message).toMatch(
      /^The host key of web1 \(fams@lab-n1:22 via the ProxyCommand at ~\/\.ssh\/config:2\) is not in known_hosts/,
    );
    expect(error.todo.join()).toMatch(/looked up as lab-n1; .* set HostKeyAlias .* again in a terminal and type yes\./);
    writeFileSync(knownHosts, `lab-n1 ${server.hostKeyLine.split(' ').slice(1).join(' ')}\n`);
    const session = await sessionTo(user, sshHost(22, alias));
    expect(await session.run('echo through', [], { deadlineMs: 10_000 })).toMatchObject({ kind: 'exit', stdout: 'through\n' });
    const alive = (): boolean => existsSync(`/proc/${readFileSync(pid, 'utf8').trim()}`);
    expect(alive()).toBe(true);
    session.close();
    await waitUntil('the command to exit', 5000, () => Promise.resolve(!alive() || 'still running'));
  });

  it('is reported with its location, exit code and stderr when it fails', async () => {
    const user = as([]);
    user.write('config', `Host lab-n1\n  ProxyCommand ${user.script('echo "no way to $1:$2" >&2; exit 7')} %h %p\n`);
    const error = await failure(user, sshHost(22, alias));
    expect(error).toMatchObject({ code: 'HOST_UNREACHABLE', where: { host: 'web1' } });
    expect(error.message).toMatch(/ProxyCommand \(~\/\.ssh\/config:2\) exited with 7; stderr: no way to lab-n1:22/);
  });

  it('is named in the error for an unknown host key', async () => {
    const server = await start();
    const user = as([server]);
    const command = `${pipeTo(user)} 127.0.0.1 ${server.port}`;
    user.write('config', `Host lab-n1\n  HostName 10.77.0.1\n  ProxyCommand ${command}\n`);
    const error = await failure(user, sshHost(22, alias));
    expect(error.code).toBe('HOST_KEY_UNKNOWN');
    expect(error.message).toContain('web1 (fams@10.77.0.1:22 via the ProxyCommand at ~/.ssh/config:3)');
    expect(error.todo.join('\n')).toContain('again in a terminal and type yes.');
  });

  it('can connect to the first jump host', async () => {
    const [jump, target] = [await start(), await start()];
    const user = as([jump, target]);
    user.write('target', target.clientKey);
    user.write(
      'config',
      `Host gate\n  HostKeyAlias gate\n  ProxyCommand ${pipeTo(user)} 127.0.0.1 ${jump.port}\n` +
        `Match host 127.0.0.1,gate\n  IdentityFile ~/.ssh/target\n  IdentityFile ~/.ssh/id_ed25519\n`,
    );
    user.write('known_hosts', `gate ${jump.hostKeyLine.split(' ').slice(1).join(' ')}\n${target.hostKeyLine}\n`);
    await login(user, sshHost(target.port, { jump: 'gate' }));
    expect([jump.connections(), target.connections()]).toEqual([1, 1]);
  });
});

describe('host keys', () => {
  it('are looked up by HostKeyAlias in UserKnownHostsFile and GlobalKnownHostsFile', async () => {
    const server = await start();
    const other = await start();
    const user = as([server], {});
    const key = server.hostKeyLine.split(' ').slice(1).join(' ');
    user.write('known_hosts', `${other.hostKeyLine.replace(/:\d+/, `:${server.port}`)}\n`);
    await failure(user, sshHost(server.port)).then((error) => expect(error.code).toBe('HOST_KEY_CHANGED'));
    user.write('config', 'HostKeyAlias cluster\nUserKnownHostsFile ~/.ssh/ours ~/.ssh/theirs\n');
    expect((await failure(user, sshHost(server.port))).code).toBe('HOST_KEY_UNKNOWN');
    user.write('theirs', `cluster ${key}\n`);
    await login(user, sshHost(server.port));
    user.write('config', 'HostKeyAlias cluster\nUserKnownHostsFile none\nGlobalKnownHostsFile ~/.ssh/theirs\n');
    await login(user, sshHost(server.port));
  });

  it('are saved under the alias with accept-new, unless the inventory overrides it', async () => {
    const server = await start();
    const user = as([server]);
    user.write('known_hosts', '');
    user.write('config', 'HostKeyAlias cluster\nStrictHostKeyChecking accept-new\n');
    const strict = sshHost(server.port, { given: ['host', 'port', 'user', 'knownHosts'] });
    expect((await failure(user, strict)).code).toBe('HOST_KEY_UNKNOWN');
    await login(user, sshHost(server.port));
    expect(readFileSync(join(user.home, '.ssh/known_hosts'), 'utf8')).toBe(`cluster ${server.hostKeyLine.split(' ').slice(1).join(' ')}\n`);
    await login(user, strict);
  });

  it('mention an unsupported directive only in the error that it could cause', async () => {
    const server = await start();
    const user = as([server]);
    user.write('known_hosts', '');
    user.write('config', 'KnownHostsCommand /bin/keys\nPKCS11Provider /usr/lib/p11.so\n');
    const error = await failure(user, sshHost(server.port));
    expect(error.todo[0]).toMatch(
      /^The built-in SSH client does not support KnownHostsCommand \/bin\/keys \(~\/\.ssh\/config:1\)\. Save the command's output to a file/,
    );
    expect(error.todo.join()).not.toMatch(/PKCS11Provider/);
    user.write('known_hosts', `${server.hostKeyLine}\n`);
    user.write('id_ed25519', (await start()).clientKey);
    expect((await failure(user, sshHost(server.port))).todo[0]).toMatch(/PKCS11Provider .*ssh-add -s/);
  });
});
