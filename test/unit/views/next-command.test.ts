// The command that `verify` suggests must be one that can be run.
import { expect, it } from 'vitest';
import { withInventory } from '../../../src/model/checks/remedy-text.js';

it('adds the inventory, unless the remedy names one', () => {
  expect(withInventory(['fams-ops', 'connectors'], 'east.yaml')).toBe('fams-ops connectors -i east.yaml');
  expect(withInventory(['fams-ops', 'connectors', '-i', 'west.yaml'], 'east.yaml')).toBe('fams-ops connectors -i west.yaml');
  expect(withInventory(['fams-ops', 'exec', '--', 'df', '-i'], 'east.yaml')).toBe('fams-ops exec -i east.yaml -- df -i');
});
