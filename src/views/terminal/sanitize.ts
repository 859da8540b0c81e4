// Sanitizes untrusted text (from hosts, topics, logs, files) so that it cannot move the cursor, set the clipboard, or hide or reverse text.

/** Replaces a removed character. One column wide, so that tables stay aligned. */
const REPLACEMENT = '\ufffd';

/**
 * Control characters (C0 including ESC, CR and backspace, DEL, C1), format characters (bidi, zero width, tags), lone surrogates, Unicode
 * line separators and other invisible characters. Excludes tab, line feed and variation selectors, which emoji need.
 */
const INVISIBLE = String.raw`(?![\t\n\ufe00-\ufe0f\u{e0100}-\u{e01ef}])[\p{Cc}\p{Cf}\p{Cs}\p{Default_Ignorable_Code_Point}\u2028\u2029]`;
const ARABIC_OR_INDIC = String.raw`[\u0620-\u06d5\u06ee-\u06ff\u0900-\u0dff]`;
/** A zero-width joiner or non-joiner is part of the spelling next to an Arabic or Indic letter, and between two emoji. */
const JOINER = String.raw`(?<=${ARABIC_OR_INDIC})[\u200c\u200d]|[\u200c\u200d]${ARABIC_OR_INDIC}|(?<=[\p{ExtPict}\p{EMod}]\ufe0f?)\u200d\p{ExtPict}`;
const UNSAFE = new RegExp(`(?!${JOINER})${INVISIBLE}`, 'gu');

/** Sanitizes multi-line text. The number of characters stays the same, except that CRLF becomes LF. */
export const sanitizeForTerminal = (text: string): string => text.replaceAll('\r\n', '\n').replace(UNSAFE, REPLACEMENT);

/** Sanitizes text that must stay on one line. `maxLength` is in UTF-16 code units and includes the ellipsis. */
export function sanitizeLine(text: string, maxLength = Infinity): string {
  // If the cut splits a surrogate pair, the remaining half is replaced below.
  const cut = text.length > maxLength ? `${text.slice(0, maxLength - 3)}...` : text;
  return cut
    .replace(/[\r\n]/g, REPLACEMENT)
    .replaceAll('\t', ' ')
    .replace(UNSAFE, REPLACEMENT);
}

/** Style escapes that libraries emit, as in help headings: bold, dim, italic, underline, the 16 colors, and their resets. */
const COLOURS = /(\u001b\[(?:(?:[0-4]|2[2-4]|3[0-7]|39|9[0-7])(?:;(?=\d))?){1,4}m)/;

/** Sanitizes the output of libraries, allowing only color escapes. */
export const sanitizeKeepingColours = (text: string): string =>
  text
    .split(COLOURS)
    .map((piece, i) => (i % 2 === 0 ? sanitizeForTerminal(piece) : piece))
    .join('');

/** Indents all lines after the first, so that untrusted text cannot fake a line such as a second "error:". */
export const indentContinuationLines = (text: string, indent: string): string => text.replace(/\r?\n/g, `\n${indent}`);

export const toSingleLine = (text: string): string => text.replace(/\s*[\r\n]+\s*/g, ' ');
