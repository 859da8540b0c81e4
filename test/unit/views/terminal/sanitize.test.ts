import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  indentContinuationLines,
  sanitizeForTerminal,
  sanitizeKeepingColours,
  sanitizeLine,
} from '../../../../src/views/terminal/sanitize.js';
import { addStyleMarkers, styleMarkersToAnsi, stripStyleMarkers } from '../../../../src/views/terminal/style.js';
import { truncateToWidth, formatTable, displayWidth } from '../../../../src/views/terminal/table.js';

/** Each of these can move the cursor, write to the clipboard, or hide or reverse text. */
const HOSTILE: Readonly<Record<string, string>> = {
  'OSC 52, which writes to the clipboard': '\u001b]52;c;cm0gLXJm\u0007',
  'OSC 8, a link that shows another address': '\u001b]8;;http://evil/\u001b\\click\u001b]8;;\u001b\\',
  'DCS, a request that the terminal answers': '\u001bP+q544e\u001b\\',
  'CSI, up and clear': '\u001b[3A\u001b[2K',
  'SGR, hidden text': '\u001b[8mhidden\u001b[28m',
  'C1 controls, without an ESC': '\u009b2J\u009d52;c;x\u009c\u0090q\u009c\u0085',
  'carriage return and backspace': 'bad\rgood\b\b',
  'DEL, NUL, BEL, vertical tab, form feed': '\u007f\u0000\u0007\u000b\u000c',
  'bidi overrides and isolates': '\u202eevil\u202c\u2066x\u2069\u200f\u061c',
  'zero width and invisible letters': 'a\u200bb\u200cc\u200dd\ufeffe\u2060f\u00adg\u3164h\u034f',
  'tag characters': '\u{e0041}\u{e0042}\u{e007f}',
  'reserved default-ignorable code points': '\u2065\ufff0\ufff8',
  'lone surrogates': '\ud800x\udc00',
  'Unicode line separators': 'a\u2028error: b\u2029c',
};
// Deliberately not the same patterns as in the implementation.
const HARMLESS = /^[\t\n\u0020-\u007e\u00a0-\u00ac\u00ae-\u{10ffff}]*$/u;
const DANGEROUS = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u00ad\u061c\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff0-\ufff8]/;

/** True if the text has no lone surrogates. */
const wellFormed = (text: string): boolean => Buffer.from(text, 'utf8').toString('utf8') === text;

describe('untrusted text on a terminal', () => {
  it.each(Object.entries(HOSTILE))('is stripped of %s', (_what, text) => {
    for (const harmless of [sanitizeForTerminal(text), sanitizeLine(text), sanitizeKeepingColours(text)]) {
      expect(harmless).toMatch(HARMLESS);
      expect(wellFormed(harmless)).toBe(true);
    }
    expect(sanitizeForTerminal(text)).not.toMatch(DANGEROUS);
    expect(sanitizeForTerminal(text)).toContain('\ufffd');
  });

  it('keeps ordinary text in any script', () => {
    const text = 'Größe 首页 страница ελληνικά עברית 😀 e\u0301 a\tb\nc';
    expect(sanitizeForTerminal(text)).toBe(text);
    expect(sanitizeForTerminal('a\r\nb')).toBe('a\nb');
    expect(sanitizeLine('a\nb\tc')).toBe('a\ufffdb c');
  });

  it('keeps a joiner only where it is part of the spelling', () => {
    for (const text of ['می\u200cخواهم', 'PDF\u200cها', 'क्\u200dष', '👩🏽\u200d💻', '🏳\ufe0f\u200d🌈', '👨\u200d👩\u200d👧'])
      expect(sanitizeLine(text)).toBe(text);
    expect(sanitizeLine('ی\u200c\u200c 👩\u200da é\u200d')).toBe('ی\u200c\ufffd 👩\ufffda é\ufffd');
  });

  it('is safe for any input', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 0, max: 0xffff })), (units) => {
        const text = String.fromCharCode(...units);
        expect(sanitizeForTerminal(text).replace(/(?<=[^ -~])[\u200c\u200d]|[\u200c\u200d](?=[^ -~])/g, '')).not.toMatch(DANGEROUS);
        expect(wellFormed(sanitizeForTerminal(text))).toBe(true);
        expect(sanitizeForTerminal(sanitizeForTerminal(text))).toBe(sanitizeForTerminal(text));
      }),
    );
  });

  it("keeps a library's colours, but no other escapes", () => {
    expect(sanitizeKeepingColours('\u001b[1mUSAGE\u001b[22m \u001b[31;1mx\u001b[0m')).toBe(
      '\u001b[1mUSAGE\u001b[22m \u001b[31;1mx\u001b[0m',
    );
    for (const escape of ['\u001b[8m', '\u001b[38;5;1m', '\u001b[2J', '\u001b[1;5H', '\u001b[1;m'])
      expect(sanitizeKeepingColours(`a${escape}b`)).not.toContain('\u001b');
  });

  it('cannot forge a new line of output', () => {
    expect(indentContinuationLines('one\nerror: two\r\n  do: three', '    | ')).toBe('one\n    | error: two\n    |   do: three');
    expect(
      formatTable([
        ['a', 'one\nerror: two'],
        ['b', ''],
      ]).split('\n'),
    ).toHaveLength(2);
  });
});

describe('style markers', () => {
  it('are rendered and cannot be forged', () => {
    const text = `${addStyleMarkers('red', 'error:')} \u001b[31mforged\u001b[39m`;
    expect(styleMarkersToAnsi(text, sanitizeForTerminal)).toBe('\u001b[31merror:\u001b[39m \ufffd[31mforged\ufffd[39m');
    expect(stripStyleMarkers(text)).toBe('error: \u001b[31mforged\u001b[39m');
  });

  it('have no width, while a replaced character has one', () => {
    expect(displayWidth(addStyleMarkers('bold', 'ab'))).toBe(2);
    expect(displayWidth('a\u001b]52;c;x\u0007')).toBe(10);
    expect(displayWidth(truncateToWidth('\u001b[2Jabc\u202edef', 6))).toBeLessThanOrEqual(6);
  });
});
