// Lists the connectors, converters and transformations in a plugin's jars, so that a wrong class name is found before any restart.
import { open } from 'node:fs/promises';
import { errorMessageOf } from '../../errors/reason.js';
import { ZipReader } from '../archive/zip-reader.js';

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

/** Empty if the jars have no plugin. @param jars paths by name @throws Error for a jar that is not a zip file */
export async function pluginClassesIn(jars: ReadonlyMap<string, string>): Promise<readonly string[]> {
  const manifests = await fromEach(jars, (zip) =>
    Promise.all(
      [...zip.entries.keys()]
        .filter((name) => name.startsWith(MANIFEST_PREFIX))
        .map(async (name) => ({ name, text: String(await zip.read(name)) })),
    ),
  );
  const listed = manifests.flatMap(({ text }) => text.replace(/#.*/g, '').match(/\S+/g) ?? []);
  const classes = manifests.some(({ name }) => CONNECTOR_MANIFEST.test(name))
    ? listed
    : [...listed, ...(await fromEach(jars, candidatesIn))];
  return [...new Set(classes)].toSorted();
}

/** Older plugins have no manifest. Any class that refers to Connect's API may be a plugin, and so may a subclass of one. */
async function candidatesIn(zip: ZipReader): Promise<readonly string[]> {
  const classes = [...zip.entries.keys()].filter((name) => name.endsWith('.class') && !name.startsWith('org/apache/kafka/common/'));
  const using: string[] = [];
  for (const name of classes) if ((await zip.read(name))?.includes('org/apache/kafka/connect/') === true) using.push(name);
  const subclasses = using.length === 0 ? [] : classes.filter((name) => /(Connector|Converter|\$Key|\$Value)\.class$/.test(name));
  return [...using, ...subclasses].map((name) => name.slice(0, -'.class'.length).replaceAll('/', '.'));
}
