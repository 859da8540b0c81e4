/** `a, b, c and 4 more` */
export function formatList(names: readonly string[], max = 5): string {
  const rest = names.length - max;
  return rest > 0 ? `${names.slice(0, max).join(', ')} and ${rest} more` : names.join(', ');
}

export const pluralize = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`;

/** Control and format characters, and others that a terminal does not draw. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Default_Ignorable_Code_Point}\u2028\u2029]/gu;

/**
 * Escapes a client-chosen name, such as a group id, in which Kafka accepts any characters. Shows invisible characters as the `\xNN`
 * escapes of their UTF-8 bytes, so that different names look different.
 */
export const escapeInvisibleChars = (name: string): string =>
  name.replace(INVISIBLE, (character) => Buffer.from(character).toString('hex').replace(/../g, '\\x$&'));

/** `1,000` */
export const formatCount = (count: number): string => String(count).replaceAll(/\B(?=(\d{3})+$)/g, ',');
