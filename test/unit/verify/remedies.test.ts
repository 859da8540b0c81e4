// The remedies that checks print. test/support/faults has the faults on which the cluster suites see them help.
import { expect, it } from 'vitest';
import { remedyTexts } from '../../support/faults/remedy-texts.js';

it('no remedy stops a working service', () => {
  const printed = remedyTexts();
  expect(printed.length).toBeGreaterThan(100);
  // A worker whose host has left the inventory runs tasks that nobody manages.
  // A node at a previous address cannot take part in a rolling restart, and the same remedy starts it again.
  // An incomplete leader must stop before an intact replica can lead, and the remedy says what that costs.
  // A running program would overwrite the file that is put back, and the same remedy launches it again.
  expect(
    printed.filter((text) =>
      /fams-ops (?:stop(?! connect --limit HOST| --limit …", then "fams-ops provision"| kafka --limit … --allow min-isr"; writes may fail| …", move the earlier file)|destroy|launch --stop)\b/.test(
        text,
      ),
    ),
  ).toEqual([]);
});
