// Every remedy that a check prints is tested by a fault on the test bed, or is listed with the reason why it is not.
import { describe, expect, it } from 'vitest';
import { ZOOKEEPER_FAULTS } from '../../support/faults/zookeeper-faults.js';
import { REMEDIES } from '../../support/faults/remedies.js';
import { REMEDY_PROOFS } from '../../support/faults/remedy-proofs.js';
import { remedyTexts } from '../../support/faults/remedy-texts.js';

describe('remedies', () => {
  const printed = [...new Set(remedyTexts())];

  it('are tested by a fault or have a reason why not', () => {
    expect(printed.filter((text) => REMEDY_PROOFS[text] === undefined)).toEqual([]);
  });

  it('are listed only while a check prints them', () => {
    expect(Object.keys(REMEDY_PROOFS).filter((text) => !printed.includes(text))).toEqual([]);
  });

  it('never stop a working service', () => {
    expect(printed.filter((text) => /fams-ops (?:stop|destroy|launch --stop)\b/.test(text))).toEqual([]);
  });

  it('refer only to existing faults', () => {
    const faults = [...REMEDIES, ...ZOOKEEPER_FAULTS].map(({ name }) => name);
    const named = Object.values(REMEDY_PROOFS).flatMap(({ tried }) => (tried === undefined ? [] : [tried]));
    expect(named.filter((name) => !faults.includes(name))).toEqual([]);
    expect(new Set(faults).size).toBe(faults.length);
  });
});
