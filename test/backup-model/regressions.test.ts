// Histories that once broke a guarantee, shrunk. Each topic starts with two records, and each history ends with a backup.
import { expect, it } from 'vitest';
import { runHistory } from './run-history.js';
import { COMPACTED_TOPIC as accounts, REPARTITION_TOPIC as repartition, type History, type Step } from './steps.js';

const orders = 'orders';
const backup: Step = { do: 'backup' };

type Example = Partial<History> & Pick<History, 'steps'> & { readonly name: string };

const TRUNCATION: readonly Example[] = [
  ...[10, 11, 12].map((request): Example => ({
    name: `retention at request ${request} after a truncation`,
    steps: [
      { do: 'wait', hours: 200 },
      backup,
      { do: 'unclean-election', topic: orders, batches: 1, keys: 'd e f' },
      { do: 'backup', during: { request, steps: [{ do: 'clean', topic: orders }] } },
    ],
  })),
  {
    name: 'a truncated restore with --until',
    steps: [
      { do: 'produce', topic: orders, keys: 'a b' },
      { do: 'produce', topic: orders, keys: 'a b' },
      backup,
      { do: 'restore', topic: orders, into: 'deleted', until: 40 },
      { do: 'unclean-election', topic: orders, batches: 3, keys: 'b c a' },
    ],
  },
  {
    name: 'a restore over a truncated foreign write',
    steps: [
      { do: 'produce', topic: orders, keys: 'b c a' },
      backup,
      { do: 'restore', topic: orders, into: 'emptied', timeoutAt: 9 },
      { do: 'backup', during: { request: 4, steps: [{ do: 'produce', topic: orders, keys: 'ab c' }] } },
      { do: 'unclean-election', topic: orders, batches: 2, keys: '' },
    ],
  },
  {
    name: 'a truncation that leaves only aborted records',
    steps: [
      { do: 'produce', topic: orders, keys: 'a', transaction: 'aborted' },
      backup,
      { do: 'unclean-election', topic: orders, batches: 2, keys: '' },
      { do: 'produce', topic: orders, keys: 'c d e', transaction: 'aborted' },
    ],
  },
  {
    name: 'a return to a cold copy of a foreign cluster',
    cluster: 'foreign',
    steps: [backup, { do: 'cold-copy', topic: orders, batches: 2, keys: 'a b' }],
  },
  { name: 'an unclean election', steps: [backup, { do: 'unclean-election', topic: orders, batches: 1, keys: 'a' }] },
  { name: 'an unclean election without new records', steps: [backup, { do: 'unclean-election', topic: orders, batches: 1, keys: '' }] },
  { name: 'a return to a cold copy', steps: [backup, { do: 'cold-copy', topic: orders, batches: 1, keys: 'a' }] },
  {
    name: 'a truncation on Kafka 0.8',
    cluster: 'kafka-0.8',
    steps: [backup, { do: 'unclean-election', topic: orders, batches: 1, keys: 'a' }],
  },
  {
    name: 'a truncated compacted topic',
    topics: [accounts],
    steps: [backup, { do: 'cold-copy', topic: accounts, batches: 1, keys: 'B C a' }],
  },
];

const COMPACTION: readonly Example[] = [
  ...[7, 8, 9, 10].map((request): Example => ({
    name: `compaction before request ${request} of the first backup`,
    topics: [accounts],
    steps: [
      { do: 'produce', topic: accounts, keys: 'c d e' },
      {
        do: 'backup',
        during: {
          request,
          steps: [
            { do: 'produce', topic: accounts, keys: 'f g h cde i' },
            { do: 'clean', topic: accounts },
          ],
        },
      },
    ],
  })),
  {
    name: 'a short inherited delete.retention.ms',
    cluster: 'foreign',
    topics: [accounts],
    inherits: true,
    steps: [backup, { do: 'clean-twice', topic: accounts, keys: 'A b' }],
  },
  {
    name: '--keep on a topic whose configs cannot be read',
    cluster: 'foreign',
    topics: [accounts],
    steps: [
      { do: 'backup', unreadable: { what: 'configs', topic: accounts } },
      { do: 'wait', hours: 2 },
      { do: 'backup', keepHours: 1, unreadable: { what: 'configs', topic: accounts } },
    ],
  },
  {
    name: '--until before a backup that an open transaction held back',
    topics: [accounts],
    steps: [{ do: 'produce', topic: accounts, keys: 'B C a', transaction: 'open' }, backup, backup, { do: 'wait', hours: 50 }],
  },
  {
    name: '--until after a topic was created again with an open transaction',
    topics: [accounts],
    steps: [
      backup,
      { do: 'recreate', topic: accounts },
      { do: 'produce', topic: accounts, keys: 'a', transaction: 'open' },
      backup,
      { do: 'wait', hours: 200 },
      { do: 'produce', topic: accounts, keys: 'a' },
      { do: 'wait', hours: 2 },
    ],
  },
  {
    name: '--until between two copies',
    topics: [accounts],
    steps: [backup, { do: 'produce', topic: accounts, keys: 'ab c' }, { do: 'wait', hours: 200 }],
  },
];

const RESTORES: readonly Example[] = [
  {
    name: 'a backup during a staged restore',
    steps: [
      { do: 'produce', topic: orders, keys: 'a' },
      backup,
      { do: 'restore', topic: orders, into: 'deleted', staging: true, until: 0 },
      backup,
      { do: 'restore-again', inFull: true },
    ],
  },
  { name: 'a backup after a killed restore', steps: [backup, { do: 'restore', topic: orders, into: 'deleted', killAt: 7 }, backup] },
  { name: 'a restore into the emptied topic', steps: [backup, { do: 'restore', topic: orders, into: 'emptied' }] },
  {
    name: 'a foreign write into a partial restore',
    steps: [
      { do: 'produce', topic: orders, keys: 'a' },
      backup,
      { do: 'restore', topic: orders, into: 'deleted', staging: true, until: 0 },
      { do: 'produce', topic: orders, keys: 'a' },
      backup,
    ],
  },
  {
    name: 'a second restore of a group',
    steps: [
      { do: 'commit', topic: orders, percent: 60 },
      backup,
      { do: 'restore', topic: orders, into: 'deleted' },
      { do: 'restore-again' },
    ],
  },
  {
    name: '--as with a group',
    steps: [{ do: 'commit', topic: orders, percent: 60 }, backup, { do: 'restore', topic: orders, into: 'another' }],
  },
  { name: 'a topic that is created again and stays empty', steps: [backup, { do: 'recreate', topic: orders }] },
  { name: 'an inherited retention', inherits: true, steps: [] },
  {
    name: 'batches that the broker compresses again',
    topics: [repartition],
    steps: [{ do: 'produce', topic: repartition, keys: 'abc def abc def' }],
  },
];

const LOSSES: readonly Example[] = [
  {
    name: 'a damaged manifest and data file',
    steps: [backup, { do: 'damage', file: 'manifest', how: 'shorten', index: 0 }, { do: 'damage', file: 'data', how: 'flip', index: 0 }],
  },
  {
    name: 'a fast clock before a topic is created again',
    steps: [
      { do: 'produce', topic: orders, keys: 'a', oddity: 'future' },
      backup,
      { do: 'delete-topic', topic: orders },
      { do: 'produce', topic: orders, keys: 'a' },
    ],
  },
  ...(['data', 'manifest', 'identity'] as const).flatMap((file) =>
    (['remove', 'shorten', 'flip'] as const).map((how): Example => ({
      name: `damage to the ${file} file: ${how}`,
      steps: [backup, { do: 'damage', file, how, index: 0 }],
    })),
  ),
  {
    name: 'a missing file that Kafka no longer has',
    steps: [backup, { do: 'damage', file: 'data', how: 'remove', index: 0 }, { do: 'delete-records', topic: orders, percent: 100 }],
  },
  {
    name: 'a missing file between others of one run',
    steps: [
      { do: 'produce', topic: orders, keys: 'a b', oddity: 'large' },
      backup,
      { do: 'damage', file: 'data', how: 'remove', index: 0 },
    ],
  },
  {
    name: '--keep with a local clock that is ahead',
    steps: [backup, { do: 'set-local-clock', hoursAhead: 1000 }, { do: 'backup', keepHours: 168 }],
  },
  {
    name: 'the loss of the manifest and the first data file',
    steps: [
      backup,
      { do: 'produce', topic: orders, keys: 'a' },
      backup,
      { do: 'damage', file: 'manifest', how: 'remove', index: 0 },
      { do: 'damage', file: 'data', how: 'remove', index: 0 },
    ],
  },
  {
    name: 'new records after a restore that was killed before it staged the topic',
    steps: [
      backup,
      { do: 'restore', topic: orders, into: 'emptied', killAt: 9, timeoutAt: 9 },
      { do: 'produce', topic: orders, keys: 'abc' },
    ],
  },
  {
    name: 'the loss of restored records from both Kafka and their source copy',
    steps: [
      backup,
      { do: 'restore', topic: orders, into: 'deleted' },
      { do: 'delete-records', topic: orders, percent: 100 },
      { do: 'damage', file: 'data', how: 'remove', index: 0 },
      { do: 'produce', topic: orders, keys: 'a' },
    ],
  },
  {
    name: 'a restore from a copy that no backup has completed',
    partitions: 2,
    steps: [
      { do: 'produce', topic: orders, partition: 1, keys: 'B C a' },
      { do: 'backup', unreadable: { what: 'partition', topic: orders } },
      { do: 'produce', topic: orders, partition: 1, keys: 'A b' },
      { do: 'unclean-election', topic: orders, partition: 1, batches: 4, keys: '' },
      { do: 'restore', topic: orders, into: 'emptied' },
    ],
  },
  { name: '--until with a timestamp from a fast clock', steps: [{ do: 'produce', topic: orders, keys: 'a b', oddity: 'future' }] },
  {
    name: 'a purged repartition topic',
    topics: [repartition],
    steps: [backup, { do: 'produce', topic: repartition, keys: 'a' }, { do: 'purge', topic: repartition }],
  },
];

const later: Step = { do: 'wait', hours: 50 };
const prune: Step = { do: 'backup', keepHours: 24 };
const trim: Step = { do: 'delete-records', topic: orders, percent: 100 };

const PRUNING: readonly Example[] = [
  { name: 'records that --keep has pruned', steps: [backup, trim, backup, later, prune] },
  ...(['kafka-4', 'kafka-0.8', 'foreign'] as const).flatMap((cluster): readonly Example[] => [
    { name: `--keep on old records that ${cluster} still has`, cluster, steps: [backup, later, prune] },
    { name: `--keep just after ${cluster} has trimmed a topic`, cluster, steps: [backup, later, trim, prune] },
    {
      name: `--keep just after ${cluster} has deleted a topic`,
      cluster,
      steps: [backup, later, { do: 'delete-topic', topic: orders }, prune],
    },
  ]),
  { name: '--keep just after a topic was created again', steps: [backup, later, { do: 'recreate', topic: orders }, prune] },
  {
    name: '--keep just after a truncation',
    steps: [backup, later, { do: 'unclean-election', topic: orders, batches: 1, keys: 'c' }, prune],
  },
  {
    name: '--keep just after compaction',
    topics: [accounts],
    steps: [backup, later, { do: 'produce', topic: accounts, keys: 'a b' }, { do: 'clean', topic: accounts }, prune],
  },
  {
    name: '--keep once a local clock that was behind is corrected',
    steps: [backup, { do: 'set-local-clock', hoursAhead: -50 }, trim, backup, { do: 'set-local-clock', hoursAhead: 0 }, prune],
  },
];

it.each([...TRUNCATION, ...COMPACTION, ...RESTORES, ...LOSSES, ...PRUNING].map((example) => [example.name, example] as const))(
  'keeps the guarantees after %s',
  async (_, example) => {
    const { violations, trace } = await runHistory(
      { cluster: 'kafka-4', topics: [orders], partitions: 1, inherits: false, ...example },
      () => false,
    );
    expect(violations, trace.join('\n')).toEqual([]);
  },
);
