// Finds classes in the jar of a user's application.
import { nearestName } from '../../errors/nearest.js';
import type { ZipReader } from './zip-reader.js';

/** Packages of Spark and of libraries that an application jar may include. */
export const LIBRARY_PACKAGES = /^(org\/apache\/|scala\/|kafka\/|java\/|com\/google\/)/;

/** The class of the jar that the user may have meant. */
export function similarClassIn({ entries }: ZipReader, mainClass: string): string | undefined {
  const candidates = [...entries.keys()]
    .filter((name) => name.endsWith('.class') && !LIBRARY_PACKAGES.test(name) && !name.includes('$'))
    .map((name) => name.slice(0, -'.class'.length).replaceAll('/', '.'));
  const simpleName = (name: string): string => name.slice(name.lastIndexOf('.') + 1);
  return candidates.find((name) => simpleName(name) === simpleName(mainClass)) ?? nearestName(mainClass, candidates);
}
