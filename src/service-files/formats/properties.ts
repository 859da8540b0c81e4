// Encodes and renders Java properties files. java.util.Properties reads any encoded value back as one value of one key.
import { fillTemplate } from './templates.js';

type Config = Readonly<Record<string, string>>;

const ESCAPES: Readonly<Record<string, string>> = { '\\': '\\\\', '\t': '\\t', '\n': '\\n', '\r': '\\r', '\f': '\\f' };
const unicode = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

// Java reads the file as Latin-1, so non-ASCII characters are written as escaped UTF-16 code units.
const escaped = (text: string): string => text.replace(/[\\\u0000-\u001f\u007f-\uffff]/g, (unit) => ESCAPES[unit] ?? unicode(unit));

/** Java strips leading spaces from a value; escaping the first one preserves them all. */
export const escapePropertyValue = (text: string): string => escaped(text).replace(/^ /, '\\ ');

export const escapePropertyKey = (text: string): string => escaped(text).replace(/[ :=#!]/g, '\\$&');

/** Keeps the given order and adds no trailing newline. Throws on a duplicate key. */
export function formatPropertyLines(entries: readonly (readonly [key: string, value: string])[]): string {
  const seen = new Set<string>();
  return entries
    .map(([key, value]) => {
      if (seen.has(key)) throw new Error(`properties: ${key} is set twice`);
      seen.add(key);
      return `${escapePropertyKey(key)}=${escapePropertyValue(value)}`;
    })
    .join('\n');
}

export interface PropertiesFile {
  readonly template: string;
  /** Placeholder values, not yet encoded. */
  readonly values: Readonly<Record<string, string>>;
  /** Placeholder values that are complete, already encoded lines. */
  readonly blocks?: Readonly<Record<string, string>>;
  /** Configs from the inventory. They override the template's values, without duplicating a key. */
  readonly config?: Config;
}

const LINE = /^([A-Za-z][A-Za-z0-9._]*)=(.*)$/;

export function renderProperties({ template, values, blocks = {}, config = {} }: PropertiesFile): string {
  const encoded = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, escapePropertyValue(value)]));
  const keys = new Set<string>();
  const lines = fillTemplate(template, { ...encoded, ...blocks })
    .split('\n')
    .map((line) => {
      const [, key, value] = LINE.exec(line) ?? [];
      if (key === undefined) return line;
      if (keys.has(key)) throw new Error(`properties: ${key} is set twice`);
      const override = Object.hasOwn(config, key) ? config[key] : undefined;
      if (override !== undefined && escapePropertyValue(override) !== value) return `# ${line} (overridden by the inventory, below)`;
      keys.add(key);
      return line;
    });
  const rest = Object.entries(config)
    .filter(([key]) => !keys.has(key))
    .toSorted(([a], [b]) => (a < b ? -1 : 1));
  const overrides = rest.length === 0 ? '' : `\n# --- From the inventory\n${formatPropertyLines(rest)}\n`;
  return `${lines.join('\n').trimEnd()}\n${overrides}`;
}
