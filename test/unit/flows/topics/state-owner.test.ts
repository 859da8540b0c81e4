// What topics delete says of a stream processor's changelog.
import { expect, it } from 'vitest';
import { reviewStateTopicDeletion } from '../../../../src/flows/topics/state-owner.js';
import type { GroupMember } from '../../../../src/model/observed.js';

const MEMBER: GroupMember = { id: 'one', clientId: 'one', host: '10.0.0.1', topics: ['sales'] };

const review = (topic: string, members: readonly GroupMember[], missing: readonly string[] = []): Promise<readonly string[]> =>
  reviewStateTopicDeletion(topic, { groups: () => Promise.resolve({ groups: [{ name: 'counter', members, partitions: [] }], missing }) });

it.each(['counter-counts-changelog', 'changelog__counter--default'])('refuses %s only while its group runs', async (topic) => {
  await expect(review(topic, [MEMBER])).rejects.toThrow('the running group counter keeps its state in it');
  expect(await review(topic, [])).toEqual([expect.stringContaining('fams-ops groups delete counter')]);
});

it.each(['counter-output', 'other-counts-changelog'])('says nothing of %s', async (topic) => {
  expect(await review(topic, [MEMBER])).toEqual([]);
});

it('says if the owner may be a group that could not be read', async () => {
  expect(await review('other-counts-changelog', [], ['Broker 1 is down.'])).toEqual([expect.stringContaining('could not be read')]);
});
