// The files of the inventory's `tls`, as openssl writes them.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { loadListenerCertificate } from '../../../src/certificates/tls-files.js';
import { CompanyCa } from '../../support/fixtures/company-ca.js';

let pki: CompanyCa;
const load = (
  certificate: string,
  key: string,
  name = 'kafka1.example.com',
  env: NodeJS.ProcessEnv = { PASS: 'secret' },
): ReturnType<typeof loadListenerCertificate> =>
  loadListenerCertificate(
    { certificate: join(pki.dir, certificate), key: join(pki.dir, key), ca: join(pki.dir, 'root.crt'), passphraseEnv: 'PASS' },
    name,
    null,
    env,
  );

beforeAll(() => {
  pki = new CompanyCa(mkdtempSync(join(tmpdir(), 'fams-pki-')));
  pki.issue('rsa', 'DNS:*.example.com', 90, 'rsa');
  pki.issue('ec', 'DNS:kafka1.example.com');
  pki.openssl('pkey', '-in', 'rsa.key', '-traditional', '-out', 'pkcs1.key');
  pki.openssl('pkey', '-in', 'ec.key', '-traditional', '-out', 'sec1.key');
  pki.openssl('pkey', '-in', 'ec.key', '-aes256', '-passout', 'pass:secret', '-out', 'encrypted.key');
  pki.openssl('x509', '-in', 'ec.crt', '-text', '-out', 'text.crt');
  pki.openssl('x509', '-in', 'ec.crt', '-outform', 'der', '-out', 'ec.der');
  pki.openssl('pkcs12', '-export', '-in', 'ec.crt', '-inkey', 'ec.key', '-passout', 'pass:', '-out', 'ec.p12');
  pki.write('reversed.crt', (pki.read('root.crt') + pki.read('intermediate.crt') + pki.read('text.crt')).replaceAll('\n', '\r\n'));
  pki.write('all.pem', Buffer.from(`\uFEFF${pki.read('ec.key')}${pki.read('ec.crt')}`, 'utf16le'));
});
afterAll(() => {
  rmSync(pki.dir, { recursive: true });
});

describe('a listener certificate', () => {
  it.for([
    ['rsa.crt', 'rsa.key', 'rsa.crt'],
    ['rsa.crt', 'pkcs1.key', 'rsa.crt'],
    ['ec.crt', 'sec1.key', 'ec.crt'],
    ['reversed.crt', 'encrypted.key', 'ec.crt'],
    ['all.pem', 'all.pem', 'ec.crt'],
  ] as const)('loads from %s and %s', async ([certificate, key, chain]) => {
    expect(await load(certificate, key)).toMatchObject({
      kind: 'loaded',
      hasKey: true,
      defect: null,
      chain: pki.read(chain),
      ca: pki.read('root.crt'),
    });
  });

  it.for([
    ['ec.crt', 'rsa.key', 'does not match'],
    ['ec-alone.crt', 'ec.key', 'missing intermediate'],
    ['ec.der', 'ec.key', 'openssl x509 -inform der'],
    ['ec.p12', 'ec.key', 'openssl pkcs12'],
  ] as const)('is refused from %s and %s', async ([certificate, key, cause]) => {
    const state = await load(certificate, key);
    expect([state.kind, JSON.stringify(state)]).toEqual(['invalid', expect.stringContaining(cause)]);
  });

  it('is refused for another name or with a wrong passphrase', async () => {
    expect(await load('rsa.crt', 'rsa.key', 'a.b.example.com')).toMatchObject({ kind: 'invalid' });
    expect(await load('ec.crt', 'encrypted.key', undefined, { PASS: 'wrong' })).toMatchObject({ kind: 'invalid' });
  });

  it('loads without its key or passphrase', async () => {
    expect(await load('ec.crt', 'missing.key')).toMatchObject({ kind: 'loaded', hasKey: false });
    expect(await load('ec.crt', 'encrypted.key', undefined, {})).toMatchObject({ kind: 'loaded', hasKey: false });
  });
});
