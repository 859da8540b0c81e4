// The findings of kafka.corruption and kafka.truncation, and of kafka.cleaner on Kafka 4.
import { describe, expect, it } from 'vitest';
import { kafkaCleaner } from '../../../../src/kafka/checks/cleaner.js';
import { kafkaCorruption } from '../../../../src/kafka/checks/corruption.js';
import { kafkaLag } from '../../../../src/kafka/checks/lag.js';
import { kafkaTruncation } from '../../../../src/kafka/checks/truncation.js';
import type { BrokerDamageLog } from '../../../../src/kafka/live/corruption/broker-log.js';
import { corruptionSource, damageLogSource, replicaComparisonSource } from '../../../../src/kafka/live/corruption/sources.js';
import { logCleanerSource, type UncleanablePartitions } from '../../../../src/kafka/live/log-cleaner.js';
import { consumerGroupsSource, metadata } from '../../../../src/kafka/live/sources.js';
import { buildCheckEvidence, clusterEvidenceEntry, perHostEvidenceEntry } from '../../../../src/model/checks/evidence.js';
import { commandLine } from '../../../../src/model/checks/remedy.js';
import type { ConsumerGroup } from '../../../../src/model/observed.js';
import { metadataOf } from '../../../../src/model/queries/topics.js';
import { evaluateChecks } from '../../../../src/verify/judge.js';
import { read } from '../../../support/fixtures/evidence.js';
import { clusterFor } from '../../../support/fixtures/facts.js';
import type { IncompleteReplica } from '../../../../src/model/incomplete-replicas.js';

const HOSTS = ['a', 'b', 'c'];
const ID = { topic: 't', partition: 0 };
const partition = { ...ID, leader: 0, replicas: [0, 1, 2], isr: [0, 1, 2], isCompacted: false };
const resolved = clusterFor({ kafka: '4.4.0', hosts: HOSTS });

/** `kept` and `uncleanable` are on host a. */
interface Given extends Partial<UncleanablePartitions & Pick<BrokerDamageLog, 'kept'>> {
  readonly states?: readonly ('intact' | 'corrupt' | 'down')[];
  readonly committed?: number;
  readonly incomplete?: readonly IncompleteReplica[];
  readonly irrecoverable?: readonly IncompleteReplica[];
  readonly unread?: readonly string[];
}

function problems({ states = [], committed = 10, kept = [], uncleanable = [], incomplete = [], irrecoverable = [], unread = [] }: Given) {
  const replicas = states.map((state, broker) => ({
    broker,
    host: HOSTS[broker] ?? '',
    unreadable: state === 'corrupt' ? [{ from: 10, to: 20 }] : [],
    failure: state === 'down' ? 'connection refused' : null,
  }));
  const position = { ...ID, committed, owner: null, committedAt: null, storage: null, reason: '', earliest: 0, latest: 99 };
  const groups = [{ name: 'g', members: [], partitions: [position] }];
  const each = <T>(onA: T) => new Map(HOSTS.map((host) => [host, read(host === 'a' ? onA : null)]));
  const evidence = buildCheckEvidence([
    clusterEvidenceEntry(metadata, read(metadataOf([], [{ name: 't', config: {}, partitions: [partition] }]))),
    clusterEvidenceEntry(
      corruptionSource,
      read({ partitions: states.length === 0 ? [] : [{ partition, replicas }], reports: new Map(), groups }),
    ),
    clusterEvidenceEntry(
      replicaComparisonSource,
      read({ incomplete, irrecoverable, unread: new Map(unread.map((host) => [host, 'no answer'])) }),
    ),
    perHostEvidenceEntry(damageLogSource, each({ reports: [], truncations: [], kept, position: null, isRecordStale: false })),
    perHostEvidenceEntry(logCleanerSource, each({ uncleanable })),
  ]);
  return evaluateChecks([kafkaCorruption, kafkaCleaner], { evidence, ms: {} }, resolved)
    .filter(({ status, causedBy }) => status !== 'ok' && causedBy === undefined)
    .map(({ status, commands }) => [status, ...commands.map(commandLine)]);
}

const INCOMPLETE = { ...ID, broker: 0, host: 'a', dir: '/logs/t-0', from: 0, to: 50, sources: [1] };
const REPLACE = 'fams-ops replace a --replica t-0';
const RESTORE = 'fams-ops restore DIR --topics t --as t-restored';

it.each<[string, Given, readonly string[]]>([
  [
    'deleted segments on a stopped broker',
    { incomplete: [INCOMPLETE] },
    ['crit', 'fams-ops stop kafka --limit a', 'rm -r /logs/t-0', 'fams-ops start kafka --limit a'],
  ],
  ['deleted segments that no replica has', { irrecoverable: [INCOMPLETE] }, ['warn', RESTORE, "find /logs/t-0 -name '*.lost' -delete"]],
  [
    'deleted offsets of groups',
    { irrecoverable: [{ ...INCOMPLETE, topic: '__consumer_offsets' }] },
    ['warn', 'fams-ops groups', "find /logs/t-0 -name '*.lost' -delete"],
  ],
  ['replicas that could not be listed', { unread: ['a'] }, ['unknown']],
  ['one corrupt replica', { states: ['corrupt', 'intact'] }, ['crit', REPLACE]],
  ['a suspect replica that is down', { states: ['down', 'intact'] }, ['unknown', 'fams-ops start kafka --limit a']],
  ['a corrupt replica while the other is down', { states: ['corrupt', 'down'] }, ['crit', 'fams-ops start kafka --limit b']],
  [
    'a corrupt replica while a third is down',
    { states: ['corrupt', 'down', 'intact'] },
    ['crit', 'fams-ops start kafka --limit b', REPLACE],
  ],
  ['no intact replica', { states: ['corrupt', 'corrupt'] }, ['crit', 'fams-ops groups reset --topic t --partition 0 --to 20 g', RESTORE]],
  ['damage that all groups have passed', { states: ['corrupt', 'corrupt'], committed: 20 }, ['warn', RESTORE]],
  ['an unfinished repair', { kept: [{ ...ID, path: '/kept' }] }, ['warn', REPLACE]],
  ['the kept replica of a deleted topic', { kept: [{ ...ID, topic: 'gone', path: '/kept' }] }, ['warn', 'rm -r /kept']],
  ['an uncleanable partition', { uncleanable: [{ ...ID, isKnownCorrupt: false }] }, ['crit', REPLACE]],
  ['a corrupt and uncleanable one', { states: ['corrupt', 'intact'], uncleanable: [{ ...ID, isKnownCorrupt: true }] }, ['crit', REPLACE]],
])('gives one finding for %s', (_name, given, expected) => {
  expect(problems(given)).toEqual([expected]);
});

describe('after a truncation of t-0', () => {
  const pastTheEnd = { committed: 20, owner: null, committedAt: null, storage: null, reason: '', earliest: 0, latest: 10 };
  const groupOn = (topic: string, name = 'g'): ConsumerGroup => ({ name, members: [], partitions: [{ ...ID, topic, ...pastTheEnd }] });

  function remedyOf(checkId: string, groups: readonly ConsumerGroup[] | null) {
    const log = { reports: [], truncations: [{ ...ID, from: 10, to: 20, at: 1000 }], kept: [], position: null, isRecordStale: false };
    const evidence = buildCheckEvidence([
      clusterEvidenceEntry(metadata, read(metadataOf([], [{ name: 't', config: {}, partitions: [partition] }]))),
      clusterEvidenceEntry(corruptionSource, read({ partitions: [], reports: new Map(), groups })),
      clusterEvidenceEntry(consumerGroupsSource, read({ groups: groups ?? [], missing: [], now: 2000 })),
      perHostEvidenceEntry(damageLogSource, new Map(HOSTS.map((host) => [host, read(log)]))),
    ]);
    return evaluateChecks([kafkaTruncation, kafkaLag], { evidence, ms: {} }, resolved).find(({ id }) => id === checkId)?.fix;
  }

  it('a group past the log end of another topic keeps its own remedy', () => {
    expect(remedyOf('kafka.lag', [groupOn('u')])).toContain('groups reset --topic u --partition 0');
  });

  it('the loss is not offered for acceptance while the groups are unreadable', () => {
    expect(remedyOf('kafka.truncation', [])).toContain('acceptedUntil');
    expect(remedyOf('kafka.truncation', null)).toMatch(/^(?!.*acceptedUntil).*groups could not be read/);
  });

  it('the consumers must stay stopped until every reset has been listed', () => {
    const groups = Array.from({ length: 23 }, (_, i) => groupOn('t', `g${i}`));
    expect(remedyOf('kafka.truncation', groups)).toMatch(/Keep the consumers stopped.* 3 more/);
  });
});
