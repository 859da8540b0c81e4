// Parsing and type guards for untrusted JSON.

export type JsonObject = Readonly<Record<string, unknown>>;

export const isObject = (value: unknown): value is JsonObject => typeof value === 'object' && value !== null && !Array.isArray(value);
export const isString = (value: unknown): value is string => typeof value === 'string';

/** Undefined if the text is not JSON. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Null if the text is not a JSON object. */
export function parseJsonObject(text: string): JsonObject | null {
  const value = tryParseJson(text);
  return isObject(value) ? value : null;
}
