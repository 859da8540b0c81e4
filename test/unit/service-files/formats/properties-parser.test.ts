// Parsing of Java properties files.
import { describe, expect, it } from 'vitest';
import * as fc from 'fast-check';
import { formatPropertyLines } from '../../../../src/service-files/formats/properties.js';
import { readProperties } from '../../../../src/service-files/formats/properties-parser.js';
import { cpuTimer } from '../../../support/runner/cpu-time.js';

const read = (text: string): Readonly<Record<string, string>> => Object.fromEntries(readProperties(text));

describe('readProperties', () => {
  it('round-trips any encoded entries', async () => {
    const text = fc.string({ unit: 'binary' });
    await fc.assert(
      fc.property(
        fc.uniqueArray(
          fc.tuple(
            text.filter((key) => key !== ''),
            text,
          ),
          { selector: ([key]) => key },
        ),
        (entries) => {
          expect([...readProperties(formatPropertyLines(entries))]).toEqual(entries);
        },
      ),
    );
  });

  it('reads a long run of backslashes in linear time', () => {
    const cpuMs = cpuTimer();
    expect(read(`key=${'\\'.repeat(100_000)}x`)).toEqual({ key: `${'\\'.repeat(50_000)}x` });
    expect(cpuMs()).toBeLessThan(1000);
  });

  it('reads a hand-written file as Java does', () => {
    expect(read('# a\n! b\n\n  log.dirs = /a , /b\nport: 9092\r\nbroker.id 3\nempty\nlist=a,\\\n   b\nport=9093')).toEqual({
      'log.dirs': '/a , /b',
      port: '9093',
      'broker.id': '3',
      empty: '',
      list: 'a,b',
    });
  });
});
