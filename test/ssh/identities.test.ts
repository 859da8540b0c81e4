// Which SSH keys are offered, from files or from ssh-agent, and which key formats are supported.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { PrivateKeyCache } from '../../src/hosts/ssh/keys/private-keys.js';
import { sshHost, type Operator } from '../support/bed/operator.js';
import { onCleanup, as, failure, login, start } from '../support/fakes/ssh-fixtures.js';
import { newKey } from '../support/fakes/ssh-server.js';

const OPENSSH = spawnSync('ssh-add', ['-l']).error === undefined;

async function startAgent(user: Operator, keys: readonly string[]): Promise<NodeJS.ProcessEnv> {
  const socket = join(user.home, 'agent');
  const agent = spawn('ssh-agent', ['-D', '-a', socket], { stdio: ['ignore', 'pipe', 'inherit'] });
  onCleanup(() => agent.kill());
  await once(agent.stdout, 'data');
  const env = { ...user.env, SSH_AUTH_SOCK: socket };
  for (const key of keys) spawnSync('ssh-add', ['-q', '-'], { env, input: key });
  return env;
}
const eightOthers = (): readonly string[] => Array.from({ length: 8 }, () => newKey('ed25519').private);

describe('a configured key that is in ssh-agent', { tags: ['ssh'] }, () => {
  it.each(['IdentitiesOnly yes\n', ''])(
    'is offered before eight other keys when the identity file is its public key (%j)',
    async (more) => {
      const server = await start({ maxAuthTries: 3 });
      const user = as([server], { empty: true });
      user.write('known_hosts', `${server.hostKeyLine}\n`);
      user.write('work.pub', server.clientPublicKey);
      const env = await startAgent(user, [...eightOthers(), server.clientKey]);
      const { SSH_AUTH_SOCK: socket = '', ...bare } = env;
      user.write('config', `IdentityFile ~/.ssh/work.pub\n${more}IdentityAgent ${socket}\n`);
      await login({ ...user, env: bare }, sshHost(server.port));
      await login({ ...user, env }, sshHost(server.port, { identityFile: '~/.ssh/work.pub', given: ['host', 'port', 'identityFile'] }));
    },
  );

  it('is matched to an encrypted private key file', async () => {
    const server = await start({ passphrase: 'p', maxAuthTries: 3 });
    const user = as([server]);
    const file = user.write('id_ed25519', server.clientKey);
    const env = await startAgent(user, eightOthers());
    execFileSync('ssh-add', ['-q', file], { env: { ...env, SSH_ASKPASS_REQUIRE: 'force', SSH_ASKPASS: user.script('echo p') } });
    await login({ ...user, env }, sshHost(server.port));
  });

  it('is reported if the agent lacks it, and IdentitiesOnly prevents offering other keys', async () => {
    const server = await start();
    const user = as([server]);
    user.write('work.pub', server.clientPublicKey);
    user.write('config', 'IdentityFile ~/.ssh/work.pub\nIdentitiesOnly yes\n');
    const env = await startAgent(user, eightOthers());
    const error = await failure({ ...user, env }, sshHost(server.port));
    expect(error.message).toMatch(
      /tried key ~\/\.ssh\/work\.pub, which contains only a public key, and ssh-agent does not have the private key; the server/,
    );
    expect(server.logins).toEqual(['none']);
  });
});

describe('a key file', () => {
  const { privateKey: rsa } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const { privateKey: ec } = generateKeyPairSync('ec', { namedCurve: 'prime256v1' });
  const { privateKey: ed } = generateKeyPairSync('ed25519');
  it.each([
    ['RSA', rsa],
    ['ECDSA', ec],
    ['Ed25519', ed],
  ])('can be a PKCS#8 %s key, plain or encrypted', async (_kind, key) => {
    const user = as([], { empty: true });
    const clear = user.write('clear', key.export({ type: 'pkcs8', format: 'pem' }));
    const secret = user.write('secret', key.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'open sesame' }));
    const keys = new PrivateKeyCache();
    const open = await keys.open(clear);
    expect(open).toMatchObject({ kind: 'open' });
    expect(await keys.open(secret)).toEqual({ kind: 'locked' });
    expect(await keys.unlock(secret, 'a', () => Promise.resolve('wrong'))).toEqual({ kind: 'wrong-passphrase' });
    const unlocked = await keys.unlock(secret, 'b', () => Promise.resolve('open sesame'));
    if (open.kind !== 'open' || unlocked.kind !== 'open') throw new Error('not opened');
    expect(unlocked.fingerprint).toBe(open.fingerprint);
    const signed = open.key.sign('text', open.key.type === 'ssh-rsa' ? 'sha512' : undefined);
    expect(unlocked.key.verify('text', signed, open.key.type === 'ssh-rsa' ? 'sha512' : undefined)).toBe(true);
    // Compare with OpenSSH, which reads PKCS#8 keys except for Ed25519.
    if (OPENSSH && key !== ed) expect(execFileSync('ssh-keygen', ['-l', '-f', clear], { encoding: 'utf8' })).toContain(open.fingerprint);
  });

  it('in an unsupported format is rejected with a command to convert or replace it', async () => {
    const server = await start();
    const user = as([server]);
    const errorForKey = async (text: string): Promise<string> => {
      user.write('odd', text);
      return (await failure(user, sshHost(server.port, { identityFile: '~/.ssh/odd', given: ['identityFile'] }))).message;
    };
    expect(await errorForKey('PuTTY-User-Key-File-3: ssh-ed25519\nEncryption: none\n')).toMatch(
      /a PuTTY key, which OpenSSH cannot read either; convert it: puttygen \S+odd -O private-openssh -o \S+odd\.key/,
    );
    expect(await errorForKey('-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n')).toMatch(/odd, which cannot be used: /);
    const { privateKey } = generateKeyPairSync('x25519');
    expect(await errorForKey(privateKey.export({ type: 'pkcs8', format: 'pem' }))).toMatch(
      /does not support key type x25519.*ssh-keygen -t ed25519/,
    );
    expect(await errorForKey('what is this')).toMatch(/ssh-keygen -p -f \S+odd/);
  });

  it('is usable after running the conversion command from the error', { tags: ['ssh'] }, async () => {
    const server = await start();
    const user = as([server]);
    const file = user.write('id_ed25519', server.clientKey);
    const command = /"(ssh-keygen -p -f \S+)"/.exec(
      (await failure(user, sshHost(server.port, { identityFile: user.write('odd', 'x'), given: ['identityFile'] }))).message,
    )?.[1];
    const words = (command ?? '').replace(/\S+$/, file).split(' ');
    execFileSync(words[0] ?? '', [...words.slice(1), '-N', '', '-P', '']);
    expect(readFileSync(file, 'utf8')).toMatch(/BEGIN OPENSSH PRIVATE KEY/);
    await login(user, sshHost(server.port));
  });
});

it('reports that a certificate was skipped', { tags: ['ssh'] }, async () => {
  const server = await start();
  const user = as([server]);
  const ca = user.write('ca', newKey('ed25519').private);
  const file = user.write('id_ed25519', newKey('ed25519').private);
  user.write('id_ed25519.pub', execFileSync('ssh-keygen', ['-y', '-f', file], { encoding: 'utf8' }));
  execFileSync('ssh-keygen', ['-q', '-s', ca, '-I', 'me', '-n', 'fams', `${file}.pub`]);
  expect(existsSync(`${file}-cert.pub`)).toBe(true);
  const error = await failure(user, sshHost(server.port));
  expect(error.message).toMatch(/certificate ~\/\.ssh\/id_ed25519-cert\.pub \(skipped: not supported by the built-in SSH client\)/);
  expect(error.todo.join('\n')).toMatch(/does not support certificates such as ~\/\.ssh\/id_ed25519-cert\.pub.*connection: openssh/s);
});
