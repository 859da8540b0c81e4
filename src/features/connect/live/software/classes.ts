// Lists the connectors, converters and transformations in a plugin's jars, so that a wrong class name is found before any restart.
import { open } from 'node:fs/promises';
import { errorMessageOf } from '../../../../errors/app-error.js';
import { ZipReader } from '../../../../bundle/archive/zip-reader.js';
import { parseJavaClassFile } from '../../../../util/class-file.js';

const MANIFEST_PREFIX = 'META-INF/services/org.apache.kafka.connect.';
const CONNECTOR_MANIFEST = /^META-INF\/services\/org\.apache\.kafka\.connect\.(source|sink)\./;

async function fromEach<T>(jars: ReadonlyMap<string, string>, read: (zip: ZipReader) => Promise<readonly T[]>): Promise<readonly T[]> {
  const found: T[] = [];
  for (const [name, path] of jars) {
    const file = await open(path);
    try {
      for (const one of await read(await ZipReader.open(file))) found.push(one);
    } catch (cause) {
      throw new Error(`${name} ${errorMessageOf(cause)}`, { cause });
    } finally {
      await file.close();
    }
  }
  return found;
}

export interface PluginClasses {
  /** Empty if the jars have no plugin. */
  readonly classes: readonly string[];
  /** Those in a jar without a manifest, beside a connector with one. A worker finds them only by scanning. */
  readonly unlisted: readonly string[];
}

/**
 * @param jars paths by name
 * @param areListed whether the manifests are known to be complete, which saves reading every class
 * @throws Error for a jar that is not a zip file
 */
export async function pluginClassesIn(jars: ReadonlyMap<string, string>, areListed = false): Promise<PluginClasses> {
  const manifests = await fromEach(jars, (zip) =>
    Promise.all(
      [...zip.entries.keys()]
        .filter((name) => name.startsWith(MANIFEST_PREFIX))
        .map(async (name) => ({ name, text: String(await zip.read(name)) })),
    ),
  );
  const listed = manifests.flatMap(({ text }) => text.replace(/#.*/g, '').match(/\S+/g) ?? []);
  const hasConnectorManifest = manifests.some(({ name }) => CONNECTOR_MANIFEST.test(name));
  const unlisted = hasConnectorManifest && !areListed ? implementationsIn(await fromEach(jars, headersWithoutManifest), listed) : [];
  const candidates = hasConnectorManifest ? unlisted : await fromEach(jars, candidatesIn);
  return { classes: [...new Set([...listed, ...candidates])].toSorted(), unlisted };
}

interface ClassHeader {
  readonly name: string;
  /** The superclass and the interfaces. */
  readonly parents: readonly string[];
  readonly isInstantiable: boolean;
}

const dotted = (name: string): string => name.replaceAll('/', '.');

const PLUGIN_TYPES = [
  ...['transforms.Transformation', 'transforms.predicates.Predicate', 'storage.Converter', 'storage.HeaderConverter'],
  ...['source.SourceConnector', 'sink.SinkConnector'],
].map((name) => `org.apache.kafka.connect.${name}`);

/** The worker loads Kafka's own classes from its class path, even if a plugin has a copy. */
async function headersWithoutManifest(zip: ZipReader): Promise<readonly ClassHeader[]> {
  const names = [...zip.entries.keys()];
  if (names.some((name) => name.startsWith(MANIFEST_PREFIX))) return [];
  const headers: ClassHeader[] = [];
  for (const name of names.filter((one) => one.endsWith('.class') && !one.startsWith('org/apache/kafka/'))) {
    const parsed = parseJavaClassFile((await zip.read(name)) ?? Buffer.alloc(0));
    if (parsed === null) continue;
    const parents = [parsed.superclass, ...parsed.interfaces].map(dotted);
    headers.push({ name: dotted(parsed.name), parents, isInstantiable: parsed.isInstantiable });
  }
  return headers;
}

function implementationsIn(headers: readonly ClassHeader[], listed: readonly string[]): readonly string[] {
  const known = new Set([...PLUGIN_TYPES, ...listed]);
  const found: ClassHeader[] = [];
  for (;;) {
    const children = headers.filter(({ name, parents }) => !known.has(name) && parents.some((parent) => known.has(parent)));
    if (children.length === 0) return found.flatMap(({ name, isInstantiable }) => (isInstantiable ? [name] : []));
    for (const { name } of children) known.add(name);
    found.push(...children);
  }
}

/** Older plugins have no manifest. Any class that refers to Connect's API may be a plugin, and so may a subclass of one. */
async function candidatesIn(zip: ZipReader): Promise<readonly string[]> {
  const classes = [...zip.entries.keys()].filter((name) => name.endsWith('.class') && !name.startsWith('org/apache/kafka/common/'));
  const using: string[] = [];
  for (const name of classes) if ((await zip.read(name))?.includes('org/apache/kafka/connect/') === true) using.push(name);
  const subclasses = using.length === 0 ? [] : classes.filter((name) => /(Connector|Converter|\$Key|\$Value)\.class$/.test(name));
  return [...using, ...subclasses].map((name) => dotted(name.slice(0, -'.class'.length)));
}
