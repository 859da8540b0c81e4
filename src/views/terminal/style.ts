// Text styles as inline markers, which become color codes on output. A random nonce prevents untrusted text from forging a marker.
import { randomInt } from 'node:crypto';

const CODES = { bold: [1, 22], red: [31, 39], green: [32, 39], yellow: [33, 39], magenta: [35, 39], gray: [90, 39] } as const;
export type TextStyle = keyof typeof CODES;

const NONCE = Array.from({ length: 6 }, () => String(randomInt(1000, 10_000))).join(';');
const MARKER = new RegExp(String.raw`\u001b\[${NONCE};(\d{1,2})m`);
const MARKERS = new RegExp(MARKER, 'g');

export function addStyleMarkers(style: TextStyle, text: string): string {
  const [begin, end] = CODES[style];
  return `\u001b[${NONCE};${begin}m${text}\u001b[${NONCE};${end}m`;
}

/** Turns markers into color escapes, and passes all other text through `filter`. */
export const styleMarkersToAnsi = (text: string, filter: (piece: string) => string): string =>
  text
    .split(MARKER)
    .map((piece, i) => (i % 2 === 0 ? filter(piece) : `\u001b[${piece}m`))
    .join('');

export const stripStyleMarkers = (text: string): string => text.replace(MARKERS, '');
