// When topics delete refuses a stream processor's changelog.
import { expect, it } from 'vitest';
import { requireNoStateOwner } from '../../../../src/flows/topics/state-owner.js';
import { featureResourcesOf } from '../../../../src/model/feature-resources.js';

const CHANGELOG = 'counter-counts-changelog';

const adminWith = (missing: readonly string[] = []): Parameters<typeof requireNoStateOwner>[2] => ({
  groups: () => Promise.resolve({ groups: [{ name: 'counter', members: [], partitions: [] }], missing }),
});

it.each([CHANGELOG, 'changelog__counter--default'])('refuses %s while its group exists, also without members', async (topic) => {
  await expect(requireNoStateOwner(topic, {}, adminWith())).rejects.toThrow('the group counter keeps its state in it');
});

it.each(['counter-output', 'other-counts-changelog'])('accepts %s', async (topic) => {
  await expect(requireNoStateOwner(topic, {}, adminWith())).resolves.toBeUndefined();
});

it('refuses if the owner may be a group that could not be read', async () => {
  await expect(requireNoStateOwner('other-counts-changelog', {}, adminWith(['Broker 1 is down.']))).rejects.toThrow('could not be read');
});

it('accepts the copy on a standby', async () => {
  const featureResources = { ...featureResourcesOf({}), mirror: { role: 'standby', topics: [CHANGELOG] } } as const;
  await expect(requireNoStateOwner(CHANGELOG, { featureResources }, adminWith())).resolves.toBeUndefined();
});
