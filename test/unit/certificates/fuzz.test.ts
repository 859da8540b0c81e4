// @module-tag openssl
// Fuzzes the readers of PEM files, with damage to the text and to the DER bytes inside it.
import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { buildChain } from '../../../src/certificates/chain.js';
import { CertificateError, readPrivateKey, requireUsableCertificate, type PemFile } from '../../../src/certificates/listener.js';
import { commonNamesIn, isoDate, parseCertificate, privateKeyIn, verifyCertificate } from '../../../src/certificates/parse.js';
import { CompanyCa } from '../../support/fixtures/company-ca.js';
import { corrupted, fuzzBinaryParser } from '../../support/fuzz/fuzz-bytes.js';
import { FUZZ_TIMEOUT_MS } from '../../support/fuzz/fuzz-limits.js';
import { fuzzTextParser } from '../../support/fuzz/fuzz-text.js';

const NAME = 'kafka.test';

let ca: CompanyCa;
/** Parsed once: after Node.js has read a damaged extension, a leftover OpenSSL error fails its next createPrivateKey. */
let serverKey: KeyObject;
beforeAll(() => {
  ca = new CompanyCa(mkdtempSync(join(tmpdir(), 'fams-ops-pem-')));
  ca.issue('server', `DNS:${NAME}`);
  serverKey = createPrivateKey(ca.read('server.key'));
});
afterAll(() => rmSync(ca.dir, { recursive: true }));

const file = (text: string): PemFile => ({ path: 'file.pem', bytes: Buffer.from(text) });
const pemOf = (label: string, der: Buffer): string =>
  `-----BEGIN ${label}-----\n${der.toString('base64').replace(/.{1,64}/g, '$&\n')}-----END ${label}-----\n`;
const derOf = (name: string): Buffer => new X509Certificate(ca.read(name)).raw;
const chainOf = (certificate: string, root: string): ReturnType<typeof buildChain> =>
  buildChain({
    certificateFile: file(certificate),
    caFile: file(root),
    key: serverKey,
    name: NAME,
    deployedCa: root,
    now: Date.now(),
  });
const isClear = (error: unknown): boolean => error instanceof CertificateError;

function allowClearError(work: () => unknown): void {
  try {
    work();
  } catch (error) {
    if (!isClear(error)) throw error;
  }
}

/** Reads the text as the files that `tls` names. */
function readAsListenerFiles(certificate: string, root: string): void {
  const chain = chainOf(certificate, root);
  requireUsableCertificate(chain.chain, NAME, serverKey);
}

/** Reads the text as a file on a host. Only the check of the name may throw. */
function readAsDeployed(pem: string): void {
  commonNamesIn(pem);
  privateKeyIn(pem);
  verifyCertificate(pem, ca.read('intermediate.crt'), NAME);
  verifyCertificate(ca.read('server.crt'), pem, null);
  const info = parseCertificate(pem);
  if (info === null) return;
  expect([info.notBefore, info.notAfter].map(isoDate)).toHaveLength(2);
  allowClearError(() => requireUsableCertificate(pem, NAME, null));
}

describe('corrupt input yields a value or one clear error:', { timeout: FUZZ_TIMEOUT_MS }, () => {
  it('the text of a chain', () =>
    fuzzTextParser(
      [ca.read('server.crt')],
      (text) => {
        readAsDeployed(text);
        readAsListenerFiles(text, ca.read('root.crt'));
      },
      { isClear },
    ));

  it('the text of a key', () => {
    const forms = (['pkcs8', 'sec1'] as const).flatMap((type) => [
      serverKey.export({ type, format: 'pem' }),
      serverKey.export({ type, format: 'pem', cipher: 'aes-128-cbc', passphrase: 'secret' }),
    ]);
    return fuzzTextParser(forms.map(String), (text) => [readPrivateKey(file(text), undefined), readPrivateKey(file(text), 'secret')], {
      isClear,
    });
  });

  it.each(['server-alone.crt', 'intermediate.crt', 'root.crt'])('the DER bytes of %s', async (name) => {
    const read = (der: Buffer): void => {
      const damaged = pemOf('CERTIFICATE', der);
      const text = (one: string): string => (one === name ? damaged : ca.read(one));
      readAsDeployed(damaged);
      allowClearError(() => readAsListenerFiles(text('server-alone.crt') + text('intermediate.crt'), text('root.crt')));
    };
    await fuzzBinaryParser(corrupted([derOf(name)]), read, 200);
  });

  it('the DER bytes of a key', async () => {
    const der = serverKey.export({ type: 'pkcs8', format: 'der' });
    const chain = ca.read('server.crt');
    const read = (bytes: Buffer): void =>
      allowClearError(() => requireUsableCertificate(chain, NAME, readPrivateKey(file(pemOf('PRIVATE KEY', bytes)), undefined)));
    await fuzzBinaryParser(corrupted([der]), read, 200);
  });
});

it.each([
  ['start date', Buffer.from('301e170d', 'hex')],
  ['public key', Buffer.from('034200', 'hex')],
])('a certificate with a damaged %s is reported as damaged', (_what, prefix) => {
  const der = Buffer.from(derOf('root.crt'));
  der[der.indexOf(prefix) + prefix.length] = 0x7f;
  const damaged = pemOf('CERTIFICATE', der);
  expect(() => new X509Certificate(damaged)).not.toThrow();
  expect(parseCertificate(damaged)).toBeNull();
  expect(() => chainOf(damaged, damaged)).toThrow('file.pem contains a damaged certificate');
  // It does no harm in a CA bundle if the chain does not need it.
  expect(chainOf(ca.read('server.crt'), ca.read('root.crt') + damaged).ca).toBe(ca.read('root.crt'));
});
