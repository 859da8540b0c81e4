// Fuzzes the parsers of SSH configuration, known_hosts and key files.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { generateKeyPairSync } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { toSshConfigEntry } from '../../../../src/hosts/ssh/config/entry.js';
import { parseSshDirectives } from '../../../../src/hosts/ssh/config/directives.js';
import { evaluateSshConfig } from '../../../../src/hosts/ssh/config/match.js';
import { rejectUnsafeSshDirectives } from '../../../../src/hosts/ssh/config/unsupported.js';
import { hostKeyError } from '../../../../src/hosts/ssh/host-keys/host-key-failure.js';
import { checkHostKey, knownHostKeyTypes, parseKnownHosts } from '../../../../src/hosts/ssh/host-keys/known-hosts.js';
import { PrivateKeyCache } from '../../../../src/hosts/ssh/keys/private-keys.js';
import { resolveSshRoute } from '../../../../src/hosts/ssh/route.js';
import { cpuTimer } from '../../../support/runner/cpu-time.js';
import { FUZZ_TIMEOUT_MS } from '../../../support/fuzz/fuzz-limits.js';
import { fuzzTextParser } from '../../../support/fuzz/fuzz-text.js';
import { sshHost } from '../../../support/bed/operator.js';
import { newKey } from '../../../support/fakes/ssh-server.js';

const CONFIG = `# all
Host web* !web9 "*"
  HostName %h.example.org
  Port = 2222
  User %u-x
  IdentityFile "~/.ssh/%r@%h"
  UserKnownHostsFile ~/.ssh/a /b
  ProxyJump me@gate-%h:22,[fe80::1]:23
Match host web* exec "test %n" !user root tagged ""
  ProxyCommand nc %h %p
  IdentityAgent $SOCK
Match final localnetwork 10.0.0.0/8
  CanonicalizeHostname no
Include conf.d/%n
`;

const KEYWORDS = [
  ...['Host', 'Match', 'Include', 'HostName', 'Port', 'User', 'Tag', 'IdentityFile', 'IdentitiesOnly', 'IdentityAgent', 'CertificateFile'],
  ...['ProxyJump', 'ProxyCommand', 'HostKeyAlias', 'StrictHostKeyChecking', 'UserKnownHostsFile', 'GlobalKnownHostsFile', 'AddressFamily'],
  ...['BindAddress', 'CanonicalizeHostname', 'RevokedHostKeys', 'ControlPath', 'constructor', '__proto__'],
];
const ARGUMENTS = [
  ...[
    '*',
    '!web1',
    'web?',
    'all',
    'final',
    '!final',
    'host',
    'exec',
    'user=u',
    'tagged',
    'localnetwork',
    '127.0.0.0/8',
    '::1/129',
    'fe80::1%lo/64',
  ],
  ...['none', 'yes', 'no', 'inet6', '22', '65536', 'ssh', '~', '~/a', '%h', '%C', '%', '${A}', '$A', '""', '"a b"', 'a@b:1,[::1]:2', '#'],
  ...['constructor', '__proto__', '$constructor', '${constructor}'],
];
const directive = fc
  .tuple(fc.constantFrom(...KEYWORDS), fc.constantFrom(' ', '=', ' = '), fc.array(fc.constantFrom(...ARGUMENTS), { maxLength: 3 }))
  .map(([keyword, separator, args]) => `${keyword}${separator}${args.join(' ')}\n`);
const generatedConfig = fc.array(directive, { maxLength: 5 }).map((lines) => lines.join(''));

const tokens = { name: 'web1', host: 'web1', port: 22, user: 'u', localUser: 'me', home: '/h', keyName: 'web1', jump: '' };
const account = { home: '/h', user: 'me' };

async function evaluateConfig(text: string): Promise<unknown> {
  const directives = parseSshDirectives(text, '/h/.ssh/config', false);
  const target = { name: 'web1', user: null, otherwise: 'u', localUser: 'me' };
  // The text is random, so never run commands or read included files.
  const outside = { succeeds: () => Promise.resolve(true), included: () => [] };
  const values = await evaluateSshConfig(directives, target, outside);
  const place = (): string => 'config';
  rejectUnsafeSshDirectives(values, place);
  // Cloning fails on a function, which a lookup of `constructor` in a plain object yields.
  return structuredClone(toSshConfigEntry(values, tokens, { home: '/h', env: {}, place }));
}

it('does not take the name of an Object member for a variable or an address family', async () => {
  expect(await evaluateConfig('IdentityAgent $constructor\nAddressFamily constructor\n')).toMatchObject({
    identityAgent: 'none',
    family: 0,
  });
  await expect(evaluateConfig('IdentityFile ${constructor}\n')).rejects.toThrow('environment variable constructor is not set');
});

it.each([
  ['spaces between arguments', `IdentityFile a${' '.repeat(60_000)}b  `, ['a']],
  ['unclosed variables', `IdentityFile ${'${'.repeat(30_000)}`, ['${'.repeat(30_000)]],
])('reads a long run of %s in linear time', async (_what, line, identityFiles) => {
  const cpuMs = cpuTimer();
  expect(await evaluateConfig(line)).toMatchObject({ identityFiles });
  expect(cpuMs()).toBeLessThan(500);
});

describe('corrupt input yields a value or one clear error:', { timeout: FUZZ_TIMEOUT_MS }, () => {
  let dir: string;
  beforeAll(() => (dir = mkdtempSync(join(tmpdir(), 'fams-ops-any-'))));
  afterAll(() => rmSync(dir, { recursive: true }));

  it('ssh_config', () => fuzzTextParser([CONFIG], evaluateConfig, { generated: generatedConfig }));

  it('known_hosts, including the error for an unknown key', async () => {
    const [hop] = await resolveSshRoute(sshHost(22), () => evaluateConfig('') as never, account);
    if (hop === undefined) throw new Error('a route has at least one hop');
    const [own, other] = [newKey('ed25519').public, newKey('ecdsa').public];
    const blob = Buffer.from(own.split(' ')[1] ?? '', 'base64');
    const hashed = `|1|${Buffer.alloc(20).toString('base64')}|${Buffer.alloc(20).toString('base64')} ${own}`;
    const text = `# x\nweb1,10.0.0.* ${other}\n@revoked * ${other}\n[web1]:22 ${other}\n${hashed}\n@cert-authority *.x ${own}\n`;
    await fuzzTextParser([text], (damaged) => {
      const keys = parseKnownHosts(damaged, 'f');
      knownHostKeyTypes(keys, 'web1', 22);
      return hostKeyError('web1', hop, { blob, verdict: checkHostKey(keys, 'web1', 22, blob) }, '/h').message;
    });
  });

  it('a private key', async () => {
    const format = { type: 'pkcs8', format: 'pem' } as const;
    const pkcs8 = generateKeyPairSync('ed25519', { privateKeyEncoding: format, publicKeyEncoding: { type: 'spki', format: 'pem' } });
    const file = join(dir, 'key');
    await fuzzTextParser([newKey('ed25519').private, newKey('ecdsa').private, pkcs8.privateKey, newKey('ed25519').public], async (text) => {
      writeFileSync(file, text, { mode: 0o600 });
      const keys = new PrivateKeyCache();
      return [await keys.open(file), await keys.publicKey(file)];
    });
  });

  it('a chain of jump hosts', () =>
    fuzzTextParser(['a@one:23,[fe80::1]:24,ssh://three'], (jump) =>
      resolveSshRoute(sshHost(22, { jump, given: ['jump'] }), () => evaluateConfig('') as never, account),
    ));
});
