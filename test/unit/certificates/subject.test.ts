// Subjects as openssl and keytool print them, compared with the name that Java gives the same certificate.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { parseSubject, subjectOfCertificate } from '../../../src/certificates/subject.js';

const PROGRAM = fileURLToPath(new URL('../../support/java/PrintSubjects.java', import.meta.url));
const SUBJECTS = [
  '/CN=erp.example.com',
  '/CN=erp.example.com/O=Example',
  '/C=DE/ST=Bayern/L=München/O=Müller, Inc./OU=a/OU=b/CN=密/emailAddress=erp@example.com',
  '/DC=com/DC=example/UID=7/street=A 1/serialNumber=42/title=Dr/GN=A/SN=B/postalCode=80331/CN=x',
  String.raw`/O=a\+b "c" <d>;e=f#/OU=#g\\h/CN= i\/j `,
  '/O=Example/CN=long name+OU=x+UID=1',
];

it('gives the name that Java gives, for every way to print a subject', { tags: ['openssl', 'javac'] }, () => {
  const openssl = (args: readonly string[], input = ''): string =>
    execFileSync('openssl', args, { input, encoding: 'utf8', stdio: 'pipe' });
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', '/dev/null'];
  const pems = SUBJECTS.map((subject) => openssl(['req', '-x509', ...key, '-utf8', '-multivalue-rdn', '-subj', subject]));
  const lines = execFileSync('java', ['-XX:TieredStopAtLevel=1', PROGRAM], { input: pems.join(''), encoding: 'utf8' }).split('\n');
  for (const [i, pem] of pems.entries()) {
    const [name = '', keytool = ''] = lines[i]?.split('\t') ?? [];
    // The second is the default from OpenSSL 3.2 on.
    const styles = ['oneline', 'esc_2253,esc_ctrl,utf8,use_quote,sep_comma_plus_space,sname', 'RFC2253', 'RFC2253,oid,dump_all'];
    const printed = styles.map((style) => openssl(['x509', '-noout', '-subject', '-nameopt', style], pem));
    const forms = [...printed, printed[0]?.replace('subject=', '') ?? '', `Owner: ${keytool}`, keytool, name];
    expect(forms.map(parseSubject), forms.join('\n')).toEqual(forms.map(() => name));
    expect(subjectOfCertificate(pem)).toBe(name);
  }
});

it('reads the string types from a certificate', { tags: ['openssl'] }, () => {
  const dir = mkdtempSync(join(tmpdir(), 'fams-subject-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const subjectWith = (mask: string): string | null => {
    writeFileSync(join(dir, 'config'), `[req]\ndistinguished_name=dn\nstring_mask=${mask}\n[dn]\n`);
    const args = [
      'req',
      '-x509',
      '-newkey',
      'ed25519',
      '-nodes',
      '-keyout',
      'key',
      '-config',
      'config',
      '-utf8',
      '-subj',
      '/postalCode=1/CN=密',
    ];
    return subjectOfCertificate(execFileSync('openssl', args, { cwd: dir, encoding: 'utf8', stdio: 'pipe' }));
  };
  expect(['default', 'utf8only'].map(subjectWith)).toEqual(['CN=密,2.5.4.17=#130131', 'CN=密,2.5.4.17=#0c0131']);
});

it.each([
  ['subject=C=US, O=Example, Inc., CN=erp', String.raw`CN=erp,O=Example\, Inc.,C=US`],
  ['subject=O=A+B "C", CN=erp + OU=x', String.raw`OU=x+CN=erp,O=A\+B \"C\"`],
  ['subject=CN=Doe, Jane', String.raw`CN=Doe\, Jane`],
  ['subject=C = US, O = SPIRE, x500UniqueIdentifier = 9f', '2.5.4.45=#13023966,O=SPIRE,C=US'],
])('reads %s', (printed, name) => {
  expect(parseSubject(printed)).toBe(name);
});

it('reads the form of "openssl req -subj"', () => {
  expect(parseSubject(String.raw`/C=DE/O=M\xC3\xBCller, Inc./CN=a\/b`)).toBe(String.raw`CN=a/b,O=Müller\, Inc.,C=DE`);
});

it.each([
  '',
  'erp',
  'CN=',
  'CN=a,',
  'CN=a,b',
  'XY=a',
  'CN="a',
  'CN=a\\0Ab',
  'CN=a\nO=b',
  'CN=#0c0261',
  'C=US, O=Example, Inc.',
  'subject=CN=a,O=Example, Inc.',
  'CN=\\ff',
])('refuses %j', (text) => {
  expect(parseSubject(text)).toBeNull();
});

it('never throws, and reads its own output unchanged', async () => {
  const parts = fc.constantFrom('CN=', 'O = ', 'E=', '1.2.3=', ',', ', ', '+', '/', '"', '\\', '#', ' ', 'a', 'ü', '0c', 'subject=');
  await fc.assert(
    fc.property(fc.array(parts, { maxLength: 10 }), (pieces) => {
      const subject = parseSubject(`CN=${pieces.join('')}`);
      if (subject !== null) expect(parseSubject(subject)).toBe(subject);
    }),
    { seed: 1, numRuns: 3000 },
  );
});
