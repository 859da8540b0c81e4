// The remedies that checks print. test/support/faults has the faults on which the cluster suites see them help.
import { expect, it } from 'vitest';
import { remedyTexts } from '../../support/faults/remedy-texts.js';

it('no remedy stops a working service', () => {
  const printed = remedyTexts();
  expect(printed.length).toBeGreaterThan(100);
  expect(printed.filter((text) => /fams-ops (?:stop|destroy|launch --stop)\b/.test(text))).toEqual([]);
});
