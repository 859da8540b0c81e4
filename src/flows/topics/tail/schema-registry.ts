// Chooses the schema registry of `topics tail`, from the flags or the inventory.
import { readPemFile } from '../../../certificates/tls-files.js';
import { AppError } from '../../../errors/app-error.js';
import { validateServiceUrl } from '../../../inventory/schema/services.js';
import type { Cluster, SchemaRegistrySettings } from '../../../model/cluster.js';
import { secretsOf, secretsPlaceOf } from '../../../model/queries/secrets.js';
import type { FlowOptions } from '../../../run/options.js';
import { RecordDecoder } from '../../../wire/schemas/records.js';
import { unescape } from 'node:querystring';

export interface SchemaRegistryOptions extends Pick<FlowOptions, 'env' | 'signal'> {
  readonly schemaRegistry?: string | undefined;
  readonly schemaRegistryCa?: string | undefined;
  /** Ignore the inventory's registry. */
  readonly raw?: boolean;
}

const PASSWORD_VARIABLE = 'FAMS_OPS_SCHEMA_REGISTRY_PASSWORD';

const usageError = (problem: string, todo: string): AppError => new AppError('USAGE', problem, { todo: [todo] });

/** The inventory's login goes only to the inventory's server. */
function settingsOf(declared: SchemaRegistrySettings | undefined, url: string | undefined): SchemaRegistrySettings | undefined {
  if (url === undefined) return declared;
  const fault = validateServiceUrl(url);
  if (fault !== undefined)
    throw usageError(
      `--schema-registry ${fault.message}.`,
      `Use https://[USER@]HOST[:PORT][/PATH], and put a password in ${PASSWORD_VARIABLE}.`,
    );
  return declared !== undefined && new URL(declared.url).origin === new URL(url).origin ? { ...declared, url } : { url };
}

async function readPem(path: string): Promise<string> {
  const file = await readPemFile(path);
  if (typeof file !== 'string' && file.bytes.includes('-----BEGIN')) return file.bytes.toString();
  const reason = typeof file === 'string' ? file : `${path} is not a PEM file`;
  throw usageError(`Cannot connect to the schema registry: ${reason}.`, 'Correct the path, or pass --raw to print the records undecoded.');
}

/** Null without a registry. @throws AppError USAGE */
export async function recordDecoderFor(
  cluster: Pick<Cluster, 'schemaRegistry' | 'envFile'>,
  { schemaRegistry, schemaRegistryCa, raw = false, env, signal }: SchemaRegistryOptions,
  onOutage: (text: string) => void,
): Promise<RecordDecoder | null> {
  const settings = raw ? undefined : settingsOf(cluster.schemaRegistry, schemaRegistry);
  if (settings === undefined) return null;
  const { origin, pathname, username } = new URL(settings.url);
  const { passwordEnv = PASSWORD_VARIABLE, certificate } = settings;
  const user = username === '' ? settings.user : unescape(username);
  const password = secretsOf(cluster, env)[passwordEnv] ?? '';
  if (user !== undefined && password === '')
    throw usageError(
      `${passwordEnv} is not set${secretsPlaceOf(cluster)}.`,
      `Set it to the password of ${user} at the schema registry, or pass --raw.`,
    );
  const ca = schemaRegistryCa ?? settings.ca;
  const own = certificate === undefined ? undefined : await readPem(certificate);
  const tls = { ...(ca !== undefined && { ca: await readPem(ca) }), ...(own !== undefined && { cert: own, key: own }) };
  const url = origin + pathname;
  return new RecordDecoder({ url, ...(user !== undefined && { auth: `${user}:${password}` }), tls, signal }, (reason) =>
    onOutage(`Cannot read the schema registry at ${url}: ${reason}. Check its URL, its CA (--schema-registry-ca) and the login.`),
  );
}
