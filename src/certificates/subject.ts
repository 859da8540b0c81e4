// Converts a subject as openssl or keytool print it to the form from which Kafka derives a principal: X500Principal.getName(), RFC 2253.
import { X509Certificate } from 'node:crypto';
import { derChildren, oidText, stringOf, type DerValue } from './der.js';

const [UTF8, PRINTABLE, IA5] = [0x0c, 0x13, 0x16];

interface AttributeType {
  readonly oid: string;
  /** Null for the types that Java spells by name. It spells the others as an OID with the DER value, which starts with this tag. */
  readonly tag: number | null;
  /** Java's name comes first. */
  readonly names: readonly string[];
}

const type = (oid: string, tag: number | null, ...names: readonly string[]): AttributeType => ({ oid, tag, names });

const TYPES: readonly AttributeType[] = [
  type('2.5.4.3', null, 'CN'),
  type('2.5.4.6', null, 'C'),
  type('2.5.4.7', null, 'L'),
  type('2.5.4.8', null, 'ST', 'S'),
  type('2.5.4.9', null, 'STREET'),
  type('2.5.4.10', null, 'O'),
  type('2.5.4.11', null, 'OU'),
  type('0.9.2342.19200300.100.1.25', null, 'DC'),
  type('0.9.2342.19200300.100.1.1', null, 'UID'),
  type('1.2.840.113549.1.9.1', IA5, 'EMAILADDRESS', 'EMAIL', 'E'),
  type('2.5.4.4', UTF8, 'SURNAME', 'SN'),
  type('2.5.4.5', PRINTABLE, 'SERIALNUMBER'),
  type('2.5.4.12', UTF8, 'T', 'TITLE'),
  type('2.5.4.13', UTF8, 'DESCRIPTION'),
  type('2.5.4.15', UTF8, 'BUSINESSCATEGORY'),
  type('2.5.4.17', UTF8, 'POSTALCODE'),
  type('2.5.4.42', UTF8, 'GIVENNAME', 'GN'),
  type('2.5.4.43', UTF8, 'INITIALS'),
  type('2.5.4.45', PRINTABLE, 'X500UNIQUEIDENTIFIER'),
  type('2.5.4.46', PRINTABLE, 'DNQ', 'DNQUALIFIER'),
  type('2.5.4.97', UTF8, 'ORGANIZATIONIDENTIFIER'),
  type('1.3.6.1.4.1.311.60.2.1.3', PRINTABLE, 'JURISDICTIONC'),
];

function typeNamed(name: string): AttributeType | undefined {
  const oid = /^(?:OID\.)?(\d+(?:\.\d+)+)$/i.exec(name)?.[1];
  return (
    TYPES.find((one) => one.oid === oid || one.names.includes(name.toUpperCase())) ?? (oid === undefined ? undefined : type(oid, UTF8))
  );
}

/** Captures the type, the space before `=`, a quoted or a bare value, and the separator with the space after it. */
const COMMA_FORM = /([\w.]+)( ?)= *(?:"((?:\\.|[^"\\])*)"|((?:\\.|[^,+"\\ ]| +(?![ ,+]|$))*)) *(, *(?!$)|\+ *(?!$)|$)/gy;
/** The same groups, for `/C=DE/O=Example`. */
const SLASH_FORM = /([\w.]+)()=(?:(?!)()|((?:\\.|[^\\])*?))([/+](?=[\w.]+=)|$)/gy;

/** The same groups, for OpenSSL 3.2 and later, which neither quotes nor escapes: `subject=C=US, O=Example, Inc., CN=erp`. */
const UNQUOTED_FORM = /([\w.]+)()=(?:(?!)()|((?:(?![,+] *[\w.]+=).)+?))(, (?=[\w.]+=)| \+ (?=[\w.]+=)|$)/gy;

interface Form {
  readonly pattern: RegExp;
  readonly escapes: RegExp;
}

const COMMAS: Form = { pattern: COMMA_FORM, escapes: /\\([\da-f]{2}|.)/gi };
const SLASHES: Form = { pattern: SLASH_FORM, escapes: /\\x([\da-f]{2})|\\([/+])/gi };
const UNQUOTED: Form = { pattern: UNQUOTED_FORM, escapes: /\\([\da-f]{2})|\\(\\)/gi };

/** Null if the text is no subject. */
export function parseSubject(printed: string): string | null {
  const [, label = '', slash = '', text = ''] = /^(subject[=:]|Owner:)? *(\/?)(.*)$/i.exec(printed.trim()) ?? [];
  if (slash !== '') return parseForm(text, SLASHES, false);
  const isFromOpenssl = /^subject/i.test(label);
  return parseForm(text, COMMAS, isFromOpenssl) ?? (isFromOpenssl ? parseForm(text, UNQUOTED, true) : null);
}

function parseForm(text: string, form: Form, isFromOpenssl: boolean): string | null {
  const matches = [...text.matchAll(form.pattern)];
  if (matches.length === 0 || matches.map(([whole]) => whole).join('') !== text) return null;
  const rdns: Attribute[][] = [[]];
  for (const [, name = '', , quoted, bare = '', separator = ''] of matches) {
    const attribute = attributeOf(name, quoted ?? bare, quoted === undefined && form === COMMAS, form.escapes);
    if (attribute === null) return null;
    rdns.at(-1)?.push(attribute);
    if (/^[,/]/.test(separator)) rdns.push([]);
  }
  // RFC 2253 and keytool start with the certificate's last attribute. The other forms of openssl start with its first.
  const startsWithFirst = form === SLASHES || matches[0]?.[2] === ' ' || (isFromOpenssl && matches.some((match) => match[5] === ', '));
  return (startsWithFirst ? rdns.toReversed() : rdns)
    .map((rdn) =>
      rdn
        .toSorted(inDerOrder)
        .map((one) => one.text)
        .join('+'),
    )
    .join(',');
}

/** The first attribute name in a printed subject that is not known by name. */
export const unknownAttributeIn = (printed: string): string | undefined =>
  [...printed.replace(/^\s*(subject[=:]|Owner:)/i, '').matchAll(/(?:^|[,+/]) *([a-z]\w*) ?=/gi)]
    .map(([, name = '']) => name)
    .find((name) => typeNamed(name) === undefined);

/** Reads the DER, because Node.js does not show the string type of an attribute. Null if the subject is empty or unsupported. */
export function subjectOfCertificate(pem: string): string | null {
  const [certificate] = derChildren(new X509Certificate(pem).raw);
  const fields = childrenOf(childrenOf(certificate)[0]).filter(({ tag }) => tag !== VERSION_TAG);
  // The subject follows the serial number, the signature algorithm, the issuer and the validity.
  const rdns = childrenOf(fields[4]).map((rdn) =>
    childrenOf(rdn)
      .map(childrenOf)
      .map(([oid, value]) => (oid === undefined || value === undefined ? '' : `${oidText(oid)}=#${value.encoded.toString('hex')}`))
      .join('+'),
  );
  return parseSubject(rdns.toReversed().join());
}

const VERSION_TAG = 0xa0;

const childrenOf = (value: DerValue | undefined): readonly DerValue[] => (value === undefined ? [] : derChildren(value.content));

interface Attribute {
  readonly oid: string;
  readonly bytes: number;
  readonly text: string;
}

/** DER sorts the attributes of a multi-valued RDN by their encoding, which starts with the length. */
const inDerOrder = (a: Attribute, b: Attribute): number => a.bytes - b.bytes || a.oid.localeCompare(b.oid, 'en', { numeric: true });

const NO_ESCAPES = /(?!)/g;

function attributeOf(name: string, value: string, mayBeHex: boolean, escapes: RegExp): Attribute | null {
  const known = typeNamed(name);
  if (known === undefined || value === '') return null;
  const { oid, tag, names } = known;
  // One byte for every seven bits of each number, and the first two numbers share a byte.
  const oidBytes = oid.split('.').reduce((sum, arc) => sum + Math.ceil(Number(arc).toString(2).length / 7), -1);
  if (mayBeHex && value.startsWith('#')) {
    if (!/^#(?:[\da-f]{2}){3,}$/i.test(value)) return null;
    const bytes = oidBytes + (value.length - 5) / 2;
    if (tag !== null) return { oid, bytes, text: `${oid}=${value.toLowerCase()}` };
    const decoded = attributeOf(name, stringOf(Buffer.from(value.slice(1), 'hex')), false, NO_ESCAPES);
    return decoded === null ? null : { ...decoded, bytes };
  }
  const unescape = (whole: string, escaped: string | undefined): string =>
    escaped?.length === 2 ? String.fromCharCode(parseInt(escaped, 16)) : whole.slice(1);
  const content = Buffer.from(Buffer.from(value).toString('latin1').replace(escapes, unescape), 'latin1');
  if (content.length > 255 || /[\p{Cc}\u2028\u2029\uFFFD]/u.test(content.toString())) return null;
  const bytes = oidBytes + content.length;
  if (tag === null)
    return { oid, bytes, text: `${names[0] ?? ''}=${content.toString().replace(/[,=+<>#;"\\]|(?<=^ *) | (?= *$)/g, '\\$&')}` };
  const header = Buffer.from([tag, ...(content.length < 128 ? [] : [0x81]), content.length]);
  return { oid, bytes, text: `${oid}=#${header.toString('hex')}${content.toString('hex')}` };
}
