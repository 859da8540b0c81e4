// What the plan of a restore says about output that no backup has.
import { expect, it } from 'vitest';
import { unsavedOutputWarnings } from '../../../src/features/applications/model/consequences.js';
import type { StoredQuery } from '../../../src/features/applications/model/queries.js';

const queryTo = (sink: StoredQuery['sink'], output: string | null = null): Pick<StoredQuery, 'sink' | 'output'> => ({ sink, output });

it.each([
  [queryTo('delta'), 'its Delta table'],
  [queryTo('iceberg'), 'its Iceberg table'],
  [queryTo('files', '/srv/lake'), '/srv/lake'],
])('names the output of %o, and how to write it again', (query, output) => {
  expect(unsavedOutputWarnings('lake', [query, queryTo('kafka')])).toEqual([
    expect.stringContaining(`earlier output in ${output}. If that is lost too, "fams-ops applications reset lake"`),
  ]);
});

it('says nothing about a topic, which the backup has', () => {
  expect(unsavedOutputWarnings('lake', [queryTo('kafka')])).toEqual([]);
});
