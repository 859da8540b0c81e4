// The login of a user with a client certificate. A private key that fams-ops generates is written only to the client config.
import { readFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { readSecretFromHosts } from '../../apply/executors/secret.js';
import { certificatesIn, parseCertificate, privateKeyIn } from '../../certificates/parse.js';
import { AppError } from '../../errors/app-error.js';
import { newCaValidity } from '../../kafka/index.js';
import { issuedCertificatesOf, recordIssuedCertificate } from '../../model/queries/issued-certificates.js';
import { issuedSubjectOf, userPrincipalOf } from '../../model/queries/users.js';
import { DAY_MS } from '../../util/units.js';
import type { LoginRequest, PreparedLogin } from './login.js';
import { subjectOfCertificate } from '../../certificates/subject.js';

const withoutStringTypes = (subject: string): string => subject.replace(/(?<=\d=#)../g, '');

const VALIDITY_MS = 365 * DAY_MS;

/** Earlier certificates of the same revision stay valid. @throws AppError NOT_READY */
export async function issuedCertificateLogin({ user, users, observation, live }: LoginRequest, revision: number): Promise<PreparedLogin> {
  const { resolved, facts } = observation;
  const { name: issuer = '', certificates = '', key: sha256 = null } = resolved.trust?.clients?.authority ?? {};
  const caKey = sha256 === null ? null : await readSecretFromHosts(sha256, { ...resolved, live });
  if (caKey === null)
    throw new AppError('NOT_READY', `Cannot issue a certificate for ${user.name}: no reachable host has the key of the client CA.`, {
      todo: ['Bring the controller hosts back online, run "fams-ops provision", then try again.'],
    });
  const { issueCertificate } = await import('../../certificates/issue.js');
  const issuedAt = Date.now();
  const notAfter = Math.min(issuedAt + VALIDITY_MS, parseCertificate(certificates)?.notAfter ?? 0);
  const login = await issueCertificate(
    { certificate: certificates, key: caKey },
    {
      name: user.name,
      clientSubject: issuedSubjectOf(user.name, revision),
      address: null,
      from: new Date(newCaValidity(facts, issuedAt, null).from),
      until: new Date(notAfter),
    },
  );
  const record = { principal: userPrincipalOf(user), issuer, issuedAt, notAfter };
  const apply = async (): Promise<void> => users.alterQuotas(recordIssuedCertificate(record, await users.read()));
  const isRenewal = issuedCertificatesOf(record.principal, await users.read()).some((earlier) => earlier.notAfter > issuedAt);
  return { login, test: login, isRenewal, change: { what: 'new certificate', apply } };
}

/**
 * The config gets the key and the certificate from USER.pem beside it, so that it works on another machine. Without that file, it refers
 * to it by name. @throws AppError CERTIFICATE_REFUSED
 */
export async function ownCertificateLogin({ user, path, observation }: LoginRequest, subject: string): Promise<PreparedLogin> {
  const keystore = join(dirname(path), `${user.name}.pem`);
  const pem = await readFile(keystore, 'utf8').then(
    (text) => text.replaceAll('\r\n', '\n'),
    () => null,
  );
  const contents = 'the unencrypted PKCS #8 key, the certificate and its intermediate certificates';
  if (pem === null)
    return {
      login: { keystore: basename(keystore) },
      test: null,
      todo: `Put ${contents} in ${keystore}. Then run this command again, or start the client in that directory.`,
    };
  const refuse = (problem: string, todo: string): AppError =>
    new AppError('CERTIFICATE_REFUSED', `${keystore} ${problem}. Nothing was written.`, { where: { file: keystore }, todo: [todo] });
  const [key, certificate] = [privateKeyIn(pem), certificatesIn(pem).join('')];
  if (key === null || parseCertificate(certificate) === null)
    throw refuse(`does not have ${contents}`, `Create it with "(openssl pkey -in KEY; cat CERTIFICATE INTERMEDIATES) >${keystore}".`);
  // A handshake succeeds with any subject, so the login cannot show a mismatch.
  const subjects = certificatesIn(certificate).map(subjectOfCertificate);
  const [actual] = subjects;
  const position = subjects.findIndex((one) => one !== null && withoutStringTypes(one) === withoutStringTypes(subject));
  if (position > 0) throw refuse('has its certificates in the wrong order', 'Put the client certificate before the intermediate ones.');
  if (position === 0 && actual !== subject)
    throw refuse(
      `encodes an attribute of its subject with another string type than the inventory, so Kafka gives it none of the ACLs of user ${user.name}`,
      `Set "certificate: '${actual?.replaceAll("'", "''") ?? ''}'" for this user, and run "fams-ops provision --remove-user ${user.name}".`,
    );
  if (position < 0)
    throw refuse(
      `has the subject ${actual ?? '(unsupported)'}, but user ${user.name} has ${subject}`,
      'Use another certificate, or put this subject in the inventory and run "fams-ops provision".',
    );
  const { clientDefectOf } = await import('../../certificates/defects.js');
  const defect = clientDefectOf(key, certificate, observation.resolved.trust?.clients?.deployedCas ?? '', Date.now());
  if (defect !== null) throw refuse(`has a certificate that ${defect.reason}`, defect.remedy);
  return { login: { key, certificate }, test: { key, certificate } };
}
