// Group names and transactional ids under `users:`.
import { expect, it } from 'vitest';
import { componentSpecs } from '../../../src/registry/specs.js';
import { parseInventory, type ParsedInventory } from '../../../src/inventory/parse.js';

const parse = (...users: readonly object[]): ParsedInventory =>
  parseInventory(`cluster: a\nhosts: [b]\nkafka: { version: 4.4.0 }\nusers: ${JSON.stringify(users)}\n`, 'a.yaml', {
    home: '/home/operator',
    specs: componentSpecs,
  });

it('accepts any non-empty text, unlike topic names', () => {
  const names = ['billing:eu', 'a b/ü*', '-$(x)"', 'a*b'];
  expect(parse({ name: 'app', groups: names, transactions: names }).cluster.users).toMatchObject([{ groups: names, transactions: names }]);
  expect(() => parse({ name: 'app', groups: [''] })).toThrow(expect.objectContaining({ code: 'INVENTORY_INVALID' }));
  expect(() => parse({ name: 'app', read: ['a:b'] })).toThrow(expect.objectContaining({ code: 'INVENTORY_INVALID' }));
});

it("refuses a default group prefix that matches another user's groups, unless groups are listed", () => {
  const other = { name: 'shop-eu', read: ['*'] };
  const problems = [{ hint: "List this user's groups explicitly, for example groups: [shop]." }].map((one): unknown =>
    expect.objectContaining(one),
  );
  expect(() => parse({ name: 'shop', read: ['*'] }, other)).toThrow(expect.objectContaining({ code: 'INVENTORY_INVALID', problems }));
  expect(parse({ name: 'shop', read: ['*'], groups: ['shop'] }, other).cluster.users).toHaveLength(2);
});
