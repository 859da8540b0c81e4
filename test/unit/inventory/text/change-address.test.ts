// Changing a host address in the inventory text while preserving its formatting.
import { expect, it } from 'vitest';
import { changeApplicationHosts, changeHostAddress } from '../../../../src/inventory/text/change-address.js';

const changed = (text: string, from = '10.0.0.2') => changeHostAddress(text, { from, to: '10.0.0.9', ids: { brokerId: 1 } });

it.each([
  ['a plain address', 'hosts: [10.0.0.1, 10.0.0.2] # two\n', 'hosts: [10.0.0.1, { address: 10.0.0.9, brokerId: 1 }] # two\n'],
  [
    'a block list with comments',
    'hosts:\n  # left\n  - 10.0.0.1\n  - "10.0.0.2" # right\ntopics: []\n',
    'hosts:\n  # left\n  - 10.0.0.1\n  - { address: 10.0.0.9, brokerId: 1 } # right\ntopics: []\n',
  ],
  [
    'a flow mapping',
    'hosts:\n  - { address: 10.0.0.2, roles: [kafka] }\n',
    'hosts:\n  - { address: 10.0.0.9, brokerId: 1, roles: [kafka] }\n',
  ],
  [
    'a block mapping',
    'hosts:\n  - name: two\n    address: 10.0.0.2 # here\n    roles: [kafka]\n',
    'hosts:\n  - name: two\n    address: 10.0.0.9\n    brokerId: 1 # here\n    roles: [kafka]\n',
  ],
  [
    'a host with an id and an SSH address',
    'hosts: [{ address: 10.0.0.2, brokerId: 7, ssh: { host: 10.0.0.2 } }]\n',
    'hosts: [{ address: 10.0.0.9, brokerId: 7, ssh: { host: 10.0.0.9 } }]\n',
  ],
])('changes the address in %s and preserves the rest', (_name, before, after) => {
  expect(changed(before)).toBe(after);
});

it('finds a host by its name', () => {
  expect(changed('hosts: [{ name: two, address: 10.0.0.2 }]\n', 'two')).toBe('hosts: [{ name: two, address: 10.0.0.9, brokerId: 1 }]\n');
});

it('returns null if no host matches', () => {
  expect(changed('hosts: [10.0.0.1]\n')).toBeNull();
});

it('changes the hosts of applications, and no other text', () => {
  const text = 'applications:\n  - { host: OLD, args: [10.0.0.2] }\n  - hosts: [10.0.0.1, OLD] # two\n';
  expect(changeApplicationHosts(text.replaceAll('OLD', '10.0.0.2'), { from: '10.0.0.2', to: '10.0.0.9', ids: {} })).toBe(
    text.replaceAll('OLD', '10.0.0.9'),
  );
});
