import { expect, it } from 'vitest';
import { withApplicationsAsMembers } from '../../../src/features/mirror/flows/member/member.js';
import { freshHost, runningService } from '../../support/fixtures/facts.js';

it.each([
  ['running', 1],
  ['stopped', 0],
] as const)('for a failover, the group of a %s application has %i members', (state, count) => {
  const facts = new Map([['h1', freshHost('h1', { services: { 'app-totals': runningService('', { state }) } })]]);
  expect(withApplicationsAsMembers({ name: 'totals', members: [], partitions: [] }, facts).members).toHaveLength(count);
});
