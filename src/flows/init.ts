// init: writes a commented inventory for the given addresses.
import { mkdir, open, readFile, rm, stat, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { hasErrorCode, AppError } from '../errors/app-error.js';
import { quoteShellArg } from '../errors/shell-quote.js';
import { resolveKafkaVersion } from '../kafka/index.js';
import type { Difference } from '../inventory/adopt/survey.js';
import { renderStarterInventory, type AdoptedSections } from '../inventory/init.js';
import { MAX_INVENTORY_BYTES } from '../inventory/text/source.js';
import { writeFileAtomically } from '../util/atomic-write.js';
import { packageFileUrl } from '../util/package-files.js';
import { successOutcome, type Outcome } from '../run/options.js';

export interface InitResult {
  readonly path: string;
  /** Only with --bootstrap-server. */
  readonly source?: {
    readonly bootstrapServer: string;
    /** How many were declared. */
    readonly topics: number;
    readonly users: number;
    readonly isComplete: boolean;
    readonly differences: readonly Difference[];
  };
}

export interface InitSettings {
  readonly name: string;
  readonly streaming?: boolean | undefined;
  readonly kafka?: string | undefined;
}

export const cannotCreateError = (file: string, alreadyExists: boolean, cause?: unknown): AppError =>
  new AppError('USAGE', alreadyExists ? 'The file already exists and was not overwritten.' : 'Cannot create the inventory file.', {
    where: { file },
    todo: ['Choose another path with -i FILE, or remove the existing file first.'],
    cause,
  });

/** Copied beside the inventory, because the path of the package differs on every machine that checks the inventory out. */
const SCHEMA_COPY = 'fams-ops.schema.json';

/** @throws AppError USAGE if the file already exists; it is never overwritten */
export async function init(
  addresses: readonly string[],
  path: string,
  { name, kafka, streaming = true }: InitSettings,
  adopted?: AdoptedSections,
): Promise<Outcome<InitResult>> {
  await rejectFileArguments(addresses);
  const text = renderStarterInventory(addresses, {
    name,
    streaming,
    schema: SCHEMA_COPY,
    ...(kafka !== undefined && { kafka: resolveKafkaVersion(kafka) }),
    ...(adopted && { adopted }),
  });
  if (Buffer.byteLength(text) > MAX_INVENTORY_BYTES)
    throw new AppError('USAGE', 'The inventory would exceed its limit of 1 MiB.', {
      todo: ['Select fewer topics with --topics or --exclude.'],
    });
  const file = await createNewFile(path).catch((cause: unknown) => {
    throw cannotCreateError(path, hasErrorCode(cause, 'EEXIST'), cause);
  });
  try {
    await file.writeFile(text);
    await writeFileAtomically(join(dirname(path), SCHEMA_COPY), await readFile(packageFileUrl('inventory/schema.json')));
  } catch (error) {
    // A partially written inventory would block the next attempt.
    await rm(path, { force: true });
    throw error;
  } finally {
    await file.close();
  }
  return successOutcome(name, { path });
}

/** Rejects a file passed instead of addresses. Checks only file-like names, because a host name may happen to match a local file. */
async function rejectFileArguments(addresses: readonly string[]): Promise<void> {
  for (const name of addresses.filter((address) => /\/|\.(?:txt|lst|list|csv)$/i.test(address))) {
    const stats = await stat(name).catch(() => null);
    if (stats?.isFile() === true)
      throw new AppError('USAGE', `Expected host addresses, but ${name} is a file.`, {
        todo: [`If the file contains only addresses, run: fams-ops init $(cat ${quoteShellArg(name)})`],
      });
  }
}

async function createNewFile(path: string): Promise<FileHandle> {
  await mkdir(dirname(path), { recursive: true });
  return open(path, 'wx');
}
