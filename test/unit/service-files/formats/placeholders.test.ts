// Reading templates and filling in their placeholders.
import { describe, expect, it } from 'vitest';
import { fillTemplate, readTemplate } from '../../../../src/service-files/formats/templates.js';

describe('placeholders', () => {
  it('are replaced at every occurrence', () => {
    expect(fillTemplate('${a}-${b.c}-${a}', { a: '1', 'b.c': '2' })).toBe('1-2-1');
  });

  it('insert values literally', () => {
    expect(fillTemplate('x=${a}', { a: '${b} $& $1' })).toBe('x=${b} $& $1');
  });

  it('must match the given values exactly', () => {
    expect(() => fillTemplate('${a} ${b}', { a: '1' })).toThrow('no value for ${b}');
    expect(() => fillTemplate('${a}', { a: '1', b: '2' })).toThrow('no placeholder for b');
    expect(() => fillTemplate('${toString}', {})).toThrow('no value for ${toString}');
  });

  it('do not include shell variables or ${...}', () => {
    expect(fillTemplate('$a $(b) ${...}', {})).toBe('$a $(b) ${...}');
  });
});

it('reads templates from the root of the package', () => {
  expect(readTemplate('service/jvm.run')).toMatch(/^#!\/bin\/sh\n/);
  expect(() => readTemplate('service/none')).toThrow('ENOENT');
});
