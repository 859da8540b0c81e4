// Extracts the Kafka protocol schemas, with their licence, from the locked kafka-clients jar at build time.
import { mkdir, open, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { writeFileAtomically } from '../util/atomic-write.js';
import { packageFileUrl } from '../util/package-files.js';
import { ZipReader } from './archive/zip-reader.js';
import { withTempDirectory } from './cache.js';
import type { BundleCacheOptions } from './from-cache.js';
import { readBundleLockFile, type PinnedJar } from './lock.js';
import { fetchJars } from './maven/maven.js';
import { kafkaProduct } from './products/kafka.js';
import { sha256 } from '../util/sha256.js';

const FOLDER = fileURLToPath(packageFileUrl('protocol/'));
const RELEASE = { version: '4.4.0', scala: '2.13', sha256: null };
const LICENCES = ['LICENSE', 'NOTICE'];

/** Writes the named schemas to `protocol/messages.json` unless it is up to date. @throws AppError BUNDLE_MISSING if the download fails */
export async function extractProtocolSchemas(names: readonly string[], options: BundleCacheOptions, folder = FOLDER): Promise<void> {
  const lock = await readBundleLockFile(kafkaProduct, RELEASE);
  const jar = lock?.jars.find(({ artifact }) => artifact === 'kafka-clients');
  if (lock === undefined || jar === undefined) throw new Error('no lock file lists kafka-clients');
  const file = join(folder, 'messages.json');
  const source = stampOf(jar, names);
  const existing = await readFile(file, 'utf8').catch(() => '');
  if (existing.startsWith(jsonPrefixOf(source))) return;
  options.progress('Extracting the Kafka 4 protocol schemas from kafka-clients');
  await withTempDirectory(options.cacheDir, async (dir) => {
    const workaround = 'Or copy the protocol/ folder from a machine where "npm run build" works.';
    await fetchJars({ ...lock, jars: [jar] }, dir, { ...options, purpose: 'fetch the Kafka 4 protocol schemas', workaround });
    const texts = await readZipEntries(join(dir, jar.file), [...LICENCES, ...names.map((name) => `common/message/${name}.json`)]);
    const schemas = Object.fromEntries(names.map((name, i) => [name, stripDescriptions(parseSchema(texts[LICENCES.length + i] ?? ''))]));
    await mkdir(folder, { recursive: true });
    for (const [i, name] of LICENCES.entries()) await writeFile(join(folder, name), texts[i] ?? '');
    // messages.json is written last, because it marks the folder as complete.
    await writeFileAtomically(file, `${jsonPrefixOf(source)}${JSON.stringify(schemas)}}\n`);
  });
}

const stampOf = (jar: PinnedJar, names: readonly string[]): string => sha256([jar.sha256, ...names].join('\n'));
const jsonPrefixOf = (source: string): string => `{"source":"${source}","schemas":`;

async function readZipEntries(path: string, names: readonly string[]): Promise<readonly string[]> {
  const file = await open(path, 'r');
  try {
    const zip = await ZipReader.open(file);
    const texts: string[] = [];
    for (const name of names) {
      const bytes = await zip.read(name);
      if (bytes === undefined) throw new Error(`${path} does not contain ${name}`);
      texts.push(bytes.toString());
    }
    return texts;
  } finally {
    await file.close();
  }
}

/** Kafka's schema files are JSON with full-line comments. */
const parseSchema = (text: string): unknown => JSON.parse(text.replace(/^\s*\/\/.*$/gm, ''));

/** Drops the `about`, `entityType` and `mapKey` keys, which make up half of a Kafka protocol schema. */
function stripDescriptions(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(stripDescriptions);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).filter(([key]) => !['about', 'entityType', 'mapKey'].includes(key));
  return Object.fromEntries(entries.map(([key, child]) => [key, stripDescriptions(child)]));
}
