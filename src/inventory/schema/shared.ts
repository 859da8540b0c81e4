// Schemas that appear both at the top level and in a host entry: connection, ssh, paths and java.
import { z } from 'zod';
import { INVENTORY_DEFAULTS } from '../build/defaults.js';
import { SSH_HOST_PATTERN, validateSshHost, validateJumpHosts } from '../build/ssh-fields.js';
import * as fields from './fields.js';

const { FIELD_PATTERNS } = fields;

/** A string schema checked by a validator. `pattern` is an approximation for editors. */
export function validatedStringSchema(
  validate: fields.FieldValidator,
  description: string,
  extra: { pattern?: string; default?: unknown } = {},
) {
  return z
    .string()
    .check((context) => {
      const fault = validate(context.value);
      if (fault) context.issues.push({ code: 'custom', input: context.value, message: fault.message, params: { hint: fault.hint } });
    })
    .meta({ description, ...(extra.pattern !== undefined && { pattern: extra.pattern }), ...schemaDefaultAnnotation(extra.default) });
}

/** Documents the default, if there is one, without applying it. */
export const schemaDefaultAnnotation = (fallback: unknown): { readonly default?: unknown } =>
  fallback === undefined ? {} : { default: fallback };

export const portSchema = z.int().min(1).max(65535);
export const hostPathSchema = (description: string, fallback?: string) =>
  validatedStringSchema(fields.validateHostPath, description, { pattern: FIELD_PATTERNS.hostPath, default: fallback });

/** Defaults to document in the schema. All are optional, because host entries have none: they inherit the top-level values. */
type DocumentedDefaults<T> = { readonly [K in keyof T]?: T[K] };

export const connectionSchema = (fallback?: string) =>
  z.enum(['ssh', 'openssh', 'local']).meta({
    description:
      'How fams-ops connects to a host. ssh: with its built-in SSH client. openssh: with your ssh command. local: the host is the machine that fams-ops runs on.',
    ...schemaDefaultAnnotation(fallback),
  });

const sshShape = (fallback: DocumentedDefaults<typeof INVENTORY_DEFAULTS.ssh>) => ({
  user: validatedStringSchema(
    fields.validateUserName,
    'SSH user. Unless runAs is set, this user owns everything that fams-ops installs on the host. It does not need root. With runAs, the default is your own user name.',
    { pattern: FIELD_PATTERNS.user, default: fallback.user },
  ).optional(),
  runAs: validatedStringSchema(
    fields.validateUserName,
    'Service account that owns and runs everything on the host. The SSH user switches to it with sudo -n.',
    { pattern: FIELD_PATTERNS.user },
  )
    .nullable()
    .optional(),
  port: portSchema.meta({ description: 'SSH port.', ...schemaDefaultAnnotation(fallback.port) }).optional(),
  identityFile: validatedStringSchema(
    fields.validateLocalPath,
    'Local path of the SSH private key, or of the public key if an SSH agent holds the private key. If null, ~/.ssh/config, the agent and the default key files are used.',
  )
    .nullable()
    .optional(),
  passwordEnv: validatedStringSchema(fields.validateEnvVarName, 'Name of the environment variable that contains the SSH password.', {
    pattern: FIELD_PATTERNS.variable,
  })
    .nullable()
    .optional(),
  passphraseEnv: validatedStringSchema(
    fields.validateEnvVarName,
    'Name of the environment variable that contains the passphrase of the SSH private key.',
    { pattern: FIELD_PATTERNS.variable },
  )
    .nullable()
    .optional(),
  knownHosts: z
    .enum(['strict', 'accept-new'])
    .meta({
      description:
        'Host key checking. strict: the host key must already be in the known hosts file. accept-new: the key of a new host is added on first connection.',
      ...schemaDefaultAnnotation(fallback.knownHosts),
    })
    .optional(),
  knownHostsFile: validatedStringSchema(fields.validateLocalPath, 'Local path of the SSH known hosts file.', {
    default: fallback.knownHostsFile,
  }).optional(),
  jump: validatedStringSchema(validateJumpHosts, 'SSH jump hosts as [user@]host[:port], comma-separated in connection order.')
    .nullable()
    .optional(),
});
export const sshSchema = z.strictObject(sshShape(INVENTORY_DEFAULTS.ssh)).meta({ description: 'SSH settings for all hosts.' });
export const hostSshSchema = z
  .strictObject({
    host: validatedStringSchema(
      validateSshHost,
      "Host to connect to over SSH, if different from the host's address: a host name, an IPv4 or IPv6 address, or a Host alias from ~/.ssh/config.",
      { pattern: SSH_HOST_PATTERN },
    ).optional(),
    ...sshShape({}),
  })
  .meta({ description: 'SSH settings for this host. They override the top-level ssh settings.' });
export const pathsSchema = z
  .strictObject({
    home: hostPathSchema(
      'Base directory for everything that fams-ops installs on a host. "~" is allowed only with connection: local. Default: /home/<ssh.runAs> or /home/<ssh.user>, or your home directory with connection: local.',
    ).optional(),
  })
  .meta({ description: 'Directories on the hosts.' });

/** The checksums of the archive that a `bundle` key names. */
export const checksumFields = (whenRequired: string, publisher: string) => ({
  sha256: validatedStringSchema(
    (text) => fields.validateSha256(fields.parseSha256(text)),
    `SHA-256 checksum of the archive that \`bundle\` names. ${whenRequired}`,
    { pattern: '^[0-9a-fA-F]{64}(\\s+\\S+)?\\s*$' },
  )
    .nullable()
    .optional(),
  sha512: validatedStringSchema(
    fields.validateSha512,
    `SHA-512 checksum of the archive that \`bundle\` names. The content of the .sha512 file that ${publisher} publishes can be pasted as is.`,
  )
    .nullable()
    .optional(),
});

export const javaSchema = z
  .strictObject({
    home: hostPathSchema(
      'JAVA_HOME on the host. If null, fams-ops picks the newest compatible Java on the host, preferring tested major versions. Services keep their current Java as long as it is compatible.',
    )
      .nullable()
      .optional(),
    bundle: validatedStringSchema(
      fields.validateJavaArchiveSource,
      "A vendor's JRE or JDK for Linux (tar.gz) to install on the host, without root: a path (relative to the inventory) or a URL. A change is a rolling restart.",
    )
      .nullable()
      .optional(),
    ...checksumFields('A URL needs sha256 or sha512.', 'the vendor'),
  })
  .meta({ description: "Java runtime for the services. A host's home or bundle replaces this whole section." });

export const memorySchema = (description: string, fallback: string) =>
  validatedStringSchema(fields.validateHeap, description, { pattern: FIELD_PATTERNS.heap, default: fallback }).optional();

const validateJvmOption: fields.FieldValidator = (text) => {
  if (/^-(?:Xm[sx]|XX:(?:Max|Initial)HeapSize=)/.test(text)) return { message: 'sets the heap size', hint: 'Use the heap key instead.' };
  if (/^(?:-cp|-classpath|--class-path|-jar|-m|--module|--?version|--?help|--dry-run)(?:$|[\s=])/.test(text))
    return { message: 'would keep the service from starting', hint: 'Remove this option.' };
  if (!text.startsWith('-') || /^-[^\s"']*\s+-/.test(text))
    return {
      message: 'is not a single JVM option',
      hint: 'Use one list entry per option, such as -XX:MaxGCPauseMillis=20 or --add-opens=MODULE/PACKAGE=TARGET.',
    };
  return fields.validatePlainText(text);
};

export const jvmOptionsSchema = z
  .array(validatedStringSchema(validateJvmOption, 'One JVM option.'))
  .meta({ description: "Additional JVM options. They follow those that fams-ops sets, and a host's options follow the top-level ones." });
