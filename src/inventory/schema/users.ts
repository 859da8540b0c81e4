// Schema of `access` and `users`: client authentication and ACLs.
import { z } from 'zod';
import { parseByteRate } from '../../util/units.js';
import { patternValidator, validatePlainText, validateEnvVarName, FIELD_PATTERNS, type FieldValidator } from './fields.js';
import { validatedStringSchema } from './shared.js';
import { parseSubject, unknownAttributeIn } from '../../certificates/subject.js';
import { isIssuedByFamsOps } from '../../model/queries/users.js';

const NAME = '^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$';
const PATTERN = String.raw`^[A-Za-z0-9._-]{0,249}\*?$`;

export const validateSaslUser = patternValidator(
  NAME,
  'is not a valid user name',
  'Use up to 64 letters, digits and . _ -, starting with a letter or digit.',
);

export const validateTopicPattern: FieldValidator = (value) =>
  value !== '' && new RegExp(PATTERN).test(value)
    ? undefined
    : { message: 'is not a valid topic name or prefix', hint: 'Use only letters, digits and . _ -. A trailing * makes the name a prefix.' };

export const topicPatternSchema = validatedStringSchema(validateTopicPattern, 'A topic name, or a prefix followed by *.', {
  pattern: PATTERN,
});

const topicListSchema = (description: string) => z.array(topicPatternSchema).meta({ description }).optional();

/** The maximum string length is the only limit that the Kafka protocol puts on these ids. */
const MAX_ID_BYTES = 32_767;

const validateIdPattern: FieldValidator = (value) =>
  value !== '' && Buffer.byteLength(value) <= MAX_ID_BYTES
    ? undefined
    : { message: 'is not a valid id or prefix', hint: 'Use any text of 1 to 32767 bytes. A trailing * makes it a prefix.' };

/** Unlike topic names, group names and transactional ids may contain any character. */
const idListSchema = (description: string) =>
  z
    .array(validatedStringSchema(validateIdPattern, 'An id, or a prefix followed by *. Any characters are allowed.'))
    .meta({ description })
    .optional();

/** `Mb` is refused, because it usually means megabits. */
const validateByteRate: FieldValidator = (text) =>
  !/[KMGT]i?b/.test(text) && parseByteRate(text) >= 1 && Number.isSafeInteger(parseByteRate(text))
    ? undefined
    : { message: 'is not a valid rate', hint: 'Use bytes per second, such as 500kB, 5MB or 1GiB.' };

/** A lower rate stops every client, so such a number has almost certainly lost its unit. */
const MIN_RATE_WITHOUT_UNIT = 1000;

const rateSchema = (direction: string) =>
  z
    .union([z.int().min(1).max(999_999_999_999), validatedStringSchema(validateByteRate, 'A size with a unit.')])
    .check(({ value, issues }) => {
      if (typeof value !== 'number' || value < 1 || value >= MIN_RATE_WITHOUT_UNIT) return;
      const hint = `Write ${value}MB, or ${value}B if you mean bytes per second.`;
      issues.push({ code: 'custom', input: value, message: 'has no unit, and would stop the clients of this user', params: { hint } });
    })
    .meta({ description: `Bytes per second that the user may ${direction} each broker, such as 5MB.` })
    .optional();

function subjectHint(text: string): string {
  if (/^\s*(subject[=:]|Owner:)\s*$|^(URI:)?spiffe:/i.test(text))
    return 'Kafka identifies a client by its subject, not by a SPIFFE id or another alternative name. Use a certificate with a subject of its own.';
  const unknown = unknownAttributeIn(text.slice(0, 2000));
  return unknown === undefined
    ? 'Use true, or the line that "openssl x509 -noout -subject -nameopt RFC2253 -in FILE" prints.'
    : `The attribute ${unknown} is unknown. Use the line that "openssl x509 -noout -subject -nameopt RFC2253,oid,dump_all -in FILE" prints.`;
}

const validateSubject: FieldValidator = (text) => {
  const subject = text.length > 2000 ? null : parseSubject(text);
  if (subject === null) return { message: 'is not a valid subject', hint: subjectHint(text) };
  return isIssuedByFamsOps(subject) ? { message: 'is reserved for the certificates that fams-ops issues', hint: 'Use true.' } : undefined;
};

const validateTokenSubject: FieldValidator = (text) =>
  text === '' || text.length > 255 || text !== text.trim()
    ? { message: 'is not a valid subject', hint: 'Use true, or the "sub" claim of a token: 1 to 255 characters.' }
    : validatePlainText(text);

const describeSchema = z
  .union([
    z.boolean(),
    z.strictObject({
      topics: topicListSchema('Topics whose partitions, offsets and configs the user may see.'),
      groups: idListSchema('Consumer groups whose members, offsets and configs the user may see.'),
      cluster: z
        .boolean()
        .meta({
          description: 'Whether the user may see broker configs, log directories, ACLs, quotas and the names of all groups.',
          default: false,
        })
        .optional(),
    }),
  ])
  .meta({
    description:
      'What a monitoring tool may see (Describe and DescribeConfigs), without reading records or moving offsets. true: all topics, all groups and the cluster.',
    default: false,
  });

const userSchema = z
  .strictObject({
    name: validatedStringSchema(validateSaslUser, 'Name of the user. With a password, also its SASL/SCRAM user name.', { pattern: NAME }),
    passwordEnv: validatedStringSchema(
      validateEnvVarName,
      'Name of the environment variable that contains the password. If it is not set, the current password stays.',
      { pattern: FIELD_PATTERNS.variable },
    ).optional(),
    passwordFile: validatedStringSchema(
      (text) => (text === '' ? { message: 'is empty', hint: 'Give the path of a file.' } : validatePlainText(text)),
      'File that contains the password, relative to the inventory. A final newline is not part of the password.',
    ).optional(),
    certificate: z
      .union([z.boolean(), validatedStringSchema(validateSubject, 'The subject of a certificate from a CA in tls.clientCa.')])
      .meta({
        description:
          'Authenticate with a client certificate instead of a password. true: "fams-ops client-config" issues it. Otherwise its subject, as openssl or keytool print it.',
      })
      .optional(),
    oauth: z
      .union([z.boolean(), validatedStringSchema(validateTokenSubject, 'The "sub" claim of the tokens.')])
      .meta({
        description: 'Authenticate with a token from the provider in oauth. true: its "sub" claim is the name. Otherwise that claim.',
      })
      .optional(),
    certificateRevision: z
      .int()
      .min(1)
      .max(999_999)
      .meta({ description: 'With certificate: true, raise this to shut out the certificates issued so far.', default: 1 })
      .optional(),
    read: topicListSchema('Topics that the user may read.'),
    write: topicListSchema('Topics that the user may write to.'),
    manage: topicListSchema(
      'Topics that the user may read, write, create, configure, purge and delete, as Kafka Streams and Connect need.',
    ),
    groups: idListSchema(
      "Consumer groups that the user may use. Default for a user with read or manage access: NAME and NAME-*, where NAME is the user's name.",
    ),
    transactions: idListSchema('Transactional ids that the user may use.'),
    describe: describeSchema.optional(),
    quota: z
      .strictObject({ produce: rateSchema('send to'), consume: rateSchema('fetch from') })
      .meta({ description: 'Bandwidth quotas, shared by all clients of this user.' })
      .optional(),
  })
  .meta({
    description: 'An application, its credential and its ACLs. By default, "fams-ops client-config --user NAME" generates a password.',
  });

/** The `access` and `users` keys, which are valid only for Kafka releases that support client authentication. */
export const clientAuthSchemaFields = {
  access: z
    .enum(['closed', 'both', 'open'])
    .meta({
      description:
        'How clients connect to the brokers (Kafka 4 only). closed: TLS and SASL/SCRAM only. open: plaintext without authentication, ' +
        'for trusted networks. both: one listener of each kind, so that clients can migrate.',
      default: 'closed',
    })
    .optional(),
  users: z.array(userSchema).meta({ description: 'Users whose credentials and ACLs fams-ops manages (Kafka 4 only).' }).optional(),
};
