// Looking up host keys in known_hosts.
import { execFileSync } from 'node:child_process';
import { createHmac, randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  sshKeyFingerprint,
  checkHostKey,
  sshKeyType,
  knownHostsLine,
  knownHostKeyTypes,
  parseKnownHosts,
} from '../../../../../src/hosts/ssh/host-keys/known-hosts.js';
import { newKey } from '../../../../support/fakes/ssh-server.js';

const blobOf = (key: string): Buffer => Buffer.from(key.split(' ')[1] ?? '', 'base64');
const key = newKey('ed25519').public;
const other = newKey('ed25519').public;
const blob = blobOf(key);
const judge = (text: string, host = 'web1', port = 22) => checkHostKey(parseKnownHosts(text, 'f'), host, port, blob);

function hashed(name: string): string {
  const salt = randomBytes(20);
  return `|1|${salt.toString('base64')}|${createHmac('sha1', salt).update(name).digest('base64')}`;
}

describe('a host key', () => {
  it.each([
    ['a plain name', `web1 ${key}`, 'known'],
    ['one of several names', `web2,web1,10.0.0.1 ${key} comment`, 'known'],
    ['a name in upper case', `WEB1 ${key}`, 'known'],
    ['a wildcard', `web? ${key}`, 'known'],
    ['a negated pattern', `*,!web1 ${key}`, 'unknown'],
    ['a dot, which is not a wildcard', `we.1 ${key}`, 'unknown'],
    ['a hashed name', `${hashed('web1')} ${key}`, 'known'],
    ['another hashed name', `${hashed('web2')} ${key}`, 'unknown'],
    ['a comment', `# web1 ${key}`, 'unknown'],
    ['spaces and tabs', `  web1\t${key}\r`, 'known'],
    ['a line without a key', 'web1 ssh-ed25519', 'unknown'],
    ['a truncated key', 'web1 ssh-ed25519 AAA', 'unknown'],
    ['a key with the wrong type label', `web1 ssh-rsa ${other.split(' ')[1] ?? ''}`, 'unknown'],
    ['another key', `web1 ${other}`, 'changed'],
    // As in OpenSSH 9.9, a server that no longer presents its known key type counts as changed, not as new.
    ['only a key of another type', `web1 ${newKey('ecdsa').public}`, 'changed'],
    ['another key and this one', `web1 ${other}\nweb1 ${key}`, 'known'],
    ['a revoked key', `web1 ${key}\n@revoked web1 ${key}`, 'revoked'],
    ['another revoked key', `@revoked web1 ${other}`, 'unknown'],
    ['a certificate authority', `@cert-authority web1 ${key}`, 'unknown'],
    ['an unknown marker', `@else web1 ${key}`, 'unknown'],
    ['the name on another port', `[web1]:2222 ${key}`, 'unknown'],
  ])('is checked against %s', (_what, text, kind) => {
    expect(judge(text).kind).toBe(kind);
  });

  it.each([
    ['[web1]:2222', 'known'],
    [hashed('[web1]:2222'), 'known'],
    ['[*]:2222', 'known'],
    // As in OpenSSH, an entry without a port is accepted for any port.
    ['web1', 'known'],
    ['[web1]:2223', 'unknown'],
  ])('on port 2222 is checked against an entry for %s', (names, kind) => {
    expect(judge(`${names} ${key}`, 'web1', 2222).kind).toBe(kind);
  });

  it('on port 2222 is unknown, not changed, if it differs from the entry for port 22', () => {
    expect(judge(`web1 ${other}`, 'web1', 2222).kind).toBe('unknown');
  });

  it('is reported with the lines that decide the verdict', () => {
    const { kind, lines, authority } = judge(`# one\nweb1 ${other}\n\n@cert-authority * ${other}`);
    expect({ kind, lines: lines.map(({ file, line }) => `${file}:${line}`), authority: authority?.line }).toEqual({
      kind: 'changed',
      lines: ['f:2'],
      authority: 4,
    });
  });

  it('can be of any type that known_hosts lists for the host', () => {
    const [one, two, three] = [newKey('ecdsa').public, newKey('ecdsa').public, newKey('ecdsa').public];
    const known = (...lines: readonly string[]): readonly string[] =>
      knownHostKeyTypes(parseKnownHosts(lines.join('\n'), 'f'), 'web1', 2222);
    expect(known(`[web1]:2222 ${key}`, `web1 ${one}`)).toEqual(['ssh-ed25519', 'ecdsa-sha2-nistp256']);
    expect(known(`[web1]:2222 ${key}`, `@revoked web1 ${two}`, `web2 ${three}`)).toEqual(['ssh-ed25519']);
  });
});

it('agrees with ssh-keygen about fingerprints, and writes lines that ssh-keygen finds', { tags: ['ssh'] }, () => {
  const dir = mkdtempSync(join(tmpdir(), 'fams-ops-known-'));
  const file = join(dir, 'known_hosts');
  writeFileSync(file, `${knownHostsLine('::1', 2222, blob)}\n`);
  writeFileSync(join(dir, 'key.pub'), key);
  try {
    expect(execFileSync('ssh-keygen', ['-lf', join(dir, 'key.pub')], { encoding: 'utf8' })).toContain(sshKeyFingerprint(blob));
    expect(execFileSync('ssh-keygen', ['-F', '[::1]:2222', '-f', file], { encoding: 'utf8' })).toContain('found: line 1');
    execFileSync('ssh-keygen', ['-H', '-f', file], { stdio: 'ignore' });
  } finally {
    rmSync(dir, { recursive: true });
  }
  expect(sshKeyType(blob)).toBe('ssh-ed25519');
});
