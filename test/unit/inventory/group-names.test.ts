// Group names and transactional ids under `users:`.
import { expect, it } from 'vitest';
import { componentSpecs } from '../../../src/registry/specs.js';
import { parseInventory, type ParsedInventory } from '../../../src/inventory/parse.js';

const parse = (...users: readonly object[]): ParsedInventory =>
  parseInventory(`cluster: a\nhosts: [b]\nkafka: { version: 4.4.0 }\nusers: ${JSON.stringify(users)}\n`, 'a.yaml', {
    home: '/home/operator',
    specs: componentSpecs,
  });
const overlaps = ({ warnings }: ParsedInventory): number =>
  warnings.filter(({ message }) => message.includes('default group prefix')).length;

it('accepts any non-empty text, unlike topic names', () => {
  const names = ['billing:eu', 'a b/ü*', '-$(x)"', 'a*b'];
  expect(parse({ name: 'app', groups: names, transactions: names }).cluster.users).toMatchObject([{ groups: names, transactions: names }]);
  expect(() => parse({ name: 'app', groups: [''] })).toThrow(expect.objectContaining({ code: 'INVENTORY_INVALID' }));
  expect(() => parse({ name: 'app', read: ['a:b'] })).toThrow(expect.objectContaining({ code: 'INVENTORY_INVALID' }));
});

it("warns if a user's default group prefix matches another user's groups, unless groups are listed", () => {
  const other = { name: 'shop-eu', read: ['*'] };
  expect(overlaps(parse({ name: 'shop', read: ['*'] }, other))).toBe(1);
  expect(overlaps(parse({ name: 'shop', read: ['*'], groups: ['shop'] }, other))).toBe(0);
});
