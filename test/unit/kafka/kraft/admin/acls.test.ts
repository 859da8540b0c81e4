// ACLs are classified as managed or unmanaged. None is dropped, whatever its codes.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { classifyAcls, type ProtocolAcl } from '../../../../../src/kafka/kraft/admin/acls.js';

const MARKER_GROUP = 'rights-kept-by-fams-ops';
const READ_ORDERS: ProtocolAcl = {
  principal: 'User:shop',
  host: '*',
  resourceType: 2,
  resourceName: 'orders',
  patternType: 3,
  operation: 3,
  permissionType: 3,
};

it('keeps every ACL', async () => {
  const code = fc.integer({ min: -1, max: 17 });
  const acl = fc.record({
    principal: fc.constantFrom('User:shop', 'User:*', 'Group:ops', ''),
    host: fc.constantFrom('*', 'fams-ops', '10.0.0.1'),
    resourceName: fc.constantFrom('orders', MARKER_GROUP),
    resourceType: code,
    patternType: fc.integer({ min: 2, max: 5 }),
    operation: code,
    permissionType: fc.integer({ min: 2, max: 4 }),
  });
  await fc.assert(
    fc.property(fc.array(acl), (acls) => {
      const { acls: managed, otherAcls, managedUsers, recordedAcls = [] } = classifyAcls(acls);
      expect(managed.length + otherAcls.length + managedUsers.length + recordedAcls.length).toBe(acls.length);
    }),
    { seed: 1 },
  );
});

it('recognises the ACLs and the marker that fams-ops writes', () => {
  const marker = { ...READ_ORDERS, host: 'fams-ops', resourceType: 3, resourceName: MARKER_GROUP, operation: 8 };
  expect(classifyAcls([READ_ORDERS, marker])).toEqual({
    acls: [{ user: 'shop', operation: 'read', on: 'topic', name: 'orders', pattern: 'exactly' }],
    otherAcls: [],
    managedUsers: ['shop'],
  });
  expect(classifyAcls([{ ...marker, principal: 'User:*' }]).managedUsers).toEqual([]);
});

it.each([
  [{ principal: 'User:*' }, { principal: 'User:*', permission: 'Allow' }],
  [{ host: '10.0.0.1' }, { host: '10.0.0.1' }],
  [{ permissionType: 2 }, { permission: 'Deny' }],
  [
    { resourceType: 7, operation: 13 },
    { resourceType: 'User', operation: 'CreateTokens' },
  ],
  [
    { resourceType: 42, operation: 43 },
    { resourceType: 'Unknown(42)', operation: 'Unknown(43)' },
  ],
])('decodes an unmanaged ACL: %j', (change, expected) => {
  expect(classifyAcls([{ ...READ_ORDERS, ...change }])).toMatchObject({ acls: [], otherAcls: [expected] });
});
