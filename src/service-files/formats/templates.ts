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

// Fills the ${placeholders} of a template. A missing value and an unused value are both errors.
// Placeholders look like shell variables, so shell templates write their own variables without braces.

const PLACEHOLDER = /\$\{([a-zA-Z][a-zA-Z0-9.]*)\}/g;

/** Inserts values verbatim; the caller must escape them for the template's syntax. */
export function fillTemplate(template: string, values: Readonly<Record<string, string>>): string {
  const used = new Set<string>();
  const filled = template.replace(PLACEHOLDER, (_, name: string) => {
    const value = Object.hasOwn(values, name) ? values[name] : undefined;
    if (value === undefined) throw new Error(`template: no value for \${${name}}`);
    used.add(name);
    return value;
  });
  const unused = Object.keys(values).filter((name) => !used.has(name));
  if (unused.length > 0) throw new Error(`template: no placeholder for ${unused.join(', ')}`);
  return filled;
}
