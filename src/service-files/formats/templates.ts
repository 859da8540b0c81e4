import { readFileSync } from 'node:fs';
import { packageFileUrl } from '../../util/package-files.js';

const ROOT = packageFileUrl('templates/');
const cache = new Map<string, string>();

/** @param path relative to templates/: `kafka/server.properties` */
export function readTemplate(path: string): string {
  const text = cache.get(path) ?? readFileSync(new URL(path, ROOT), 'utf8');
  cache.set(path, text);
  return text;
}
