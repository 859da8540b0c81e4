import { expect, it } from 'vitest';
import { addStyleMarkers } from '../../../../src/views/terminal/style.js';
import { truncateToWidth, formatTable, formatTableWithLongNames, displayWidth } from '../../../../src/views/terminal/table.js';

it('aligns columns by display width', () => {
  expect(
    formatTable([
      ['host', 'state'],
      ['192.168.1.1', 'ok'],
      ['热点', 'warn'],
    ]),
  ).toBe('host         state\n192.168.1.1  ok\n热点         warn');
  expect(displayWidth(addStyleMarkers('red', 'red'))).toBe(3);
});

it('puts a name that is too long for the terminal on its own line', () => {
  const long = 'n'.repeat(50);
  const rows = [
    ['TOPIC', 'COPIES'],
    [long, '3'],
    ['a', '2'],
  ];
  expect(formatTableWithLongNames(rows, 80)).toBe(`TOPIC  COPIES\n${long}\n       3\na      2`);
  expect(formatTableWithLongNames(rows, 0)).toBe(formatTable(rows));
});

it('clips a line to the terminal width with an ellipsis', () => {
  expect(truncateToWidth('short', 10)).toBe('short');
  expect(truncateToWidth('a longer line', 8)).toBe('a longe…');
  expect(displayWidth(truncateToWidth('今日热点今日热点', 7))).toBeLessThanOrEqual(7);
});
