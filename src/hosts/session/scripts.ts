import { readFileSync } from 'node:fs';
import { packageFileUrl } from '../../util/package-files.js';

const SCRIPTS_DIR = packageFileUrl('templates/scripts/');
const cache = new Map<string, string>();

export const concatRemoteScripts = (...names: readonly string[]): string => names.map(loadRemoteScript).join('\n');

export function loadRemoteScript(name: string): string {
  const text = cache.get(name) ?? readFileSync(new URL(`${name}.sh`, SCRIPTS_DIR), 'utf8');
  cache.set(name, text);
  return text;
}
