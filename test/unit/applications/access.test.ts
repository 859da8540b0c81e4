// Whom the logs blame when the brokers refuse a client.
import { expect, it } from 'vitest';
import { parseOutputs, parseRefusals } from '../../../src/features/applications/live/access.js';
import { findAccessProblem, type AccessProblem } from '../../../src/features/applications/model/access.js';
import { principalOf } from '../../../src/features/applications/model/principals.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { clusterWith, totalsOf } from '../../support/applications/fixtures.js';

const cluster = clusterWith({ type: 'java' });
const { application, placed } = totalsOf(resolveClusterFromInventory(cluster));
const { host } = placed.instance;

const at = (age: number): string => `2027-01-01 10:00:${59 - age},000 INFO`;
const denied = (
  age: number,
  operation: string,
  type: string,
  name: string,
  principal = principalOf(application, cluster, host).name,
): string =>
  `${at(age)} logger [t] Principal = User:${principal} is Denied operation = ${operation} from host = 10.0.0.1 on resource = ${type}:LITERAL:${name} for request = Metadata with resourceRefCount = 1 based on rule DefaultDeny`;
const handshakes = (ages: readonly number[], client = '10.0.0.1', port = 9092): readonly string[] =>
  ages.map(
    (age) =>
      `${at(age)} Selector [t] Failed authentication with /${client} (channelId=10.0.0.2:${port}-${client}:50000-1-2) (SSL handshake failed)`,
  );

const oldRequest = (age: number): string =>
  `${at(age)} Processor [t] Closing socket for 10.0.0.2:9092-10.0.0.1:50000-1-2 because of error org.apache.kafka.common.errors.UnsupportedVersionException: Received request for api with key 0 (Produce) and unsupported version 0`;

/** The application has started 20 s ago. */
const problemOf = (broker: readonly string[], own: readonly string[] = [], more = {}): AccessProblem | null =>
  findAccessProblem(
    { application, cluster, host },
    {
      refusals: parseRefusals(['2027-01-01 10:00:59', ...broker].join('\n'), [9092]),
      ...parseOutputs(['app-totals age 20', ...own].join('\n')),
      ...more,
    },
  );

const CLOSED = 'app-totals line Bootstrap broker 10.0.0.2:9092 (id: -1) disconnected';
const REFUSED = 'app-totals line localhost:9092/bootstrap: Connect failed: Connection refused';

it.each<[string, readonly string[], readonly string[], string | undefined]>([
  ['a foreign group', [denied(5, 'DESCRIBE', 'Group', 'shop')], [], 'denied'],
  ['a group that the user has by now', [denied(5, 'DESCRIBE', 'Group', 'etl-a')], [], 'was-denied'],
  ['a denial before its start', [denied(25, 'DESCRIBE', 'Group', 'shop')], [], undefined],
  ['a denial of another application', [denied(5, 'DESCRIBE', 'Group', 'shop', 'CN=app-other.00000000')], [], undefined],
  ["the launcher's wait for its assignment", [denied(5, 'DESCRIBE', 'Group', 'totals')], [], undefined],
  ['an attempt to create its topic', [denied(5, 'CREATE', 'Topic', 'orders')], [], undefined],
  ['an attempt to create its changelog', [denied(5, 'CREATE', 'Topic', 'shop-counts-changelog')], [], 'denied'],
  ['requests of a removed version', [9, 3].map(oldRequest), [], 'too-old'],
  ['such requests since before its start', [25, 9, 3].map(oldRequest), [], undefined],
  ['handshakes that have begun with it', handshakes([9, 3]), [], 'no-tls'],
  ['handshakes from another address of its host', handshakes([9, 3], '10.1.1.1'), ['address 10.1.1.1'], 'no-tls'],
  ['handshakes from another host', handshakes([9, 3], '10.0.0.3'), [CLOSED], undefined],
  ['handshakes with the certificate listener', handshakes([9, 3], '10.0.0.1', 9095), [], undefined],
  ['handshakes that have begun earlier', handshakes([25, 9, 3]), [], undefined],
  ['handshakes while another has started too', handshakes([9, 3]), ['app-other age 21'], undefined],
  ['handshakes that its log confirms', handshakes([25, 9, 3]), [CLOSED, 'app-other age 21'], 'no-tls'],
  ['handshakes long after its last line', handshakes([25, 9, 3]), [CLOSED, 'app-totals quiet yes'], undefined],
  ['a Pushgateway', [], [REFUSED.replace('9092', '9091')], undefined],
  ['the restart of a broker', [], [CLOSED], undefined],
  ['the closed plaintext port', [], [REFUSED.replace('localhost', '10.0.0.2')], 'no-tls'],
  ['a broker that is down', [], [REFUSED.replace('localhost:9092', '10.0.0.2:9094')], undefined],
  ['localhost', [], [REFUSED], 'wrong-address'],
  ['localhost of the previous version', [], [REFUSED, 'app-totals line TIME fams-ops: starting version 1a'], undefined],
  ['localhost before its start', [], [REFUSED, 'app-totals line TIME fams-ops: starting the application'], undefined],
])('%s', (_, broker, own, kind) => expect(problemOf(broker, own)?.kind).toBe(kind));

it('names the key for each denial of a crashed application', () => {
  const log = [denied(25, 'CREATE', 'Topic', 'a b'), denied(25, 'DESCRIBE', 'TransactionalId', 'tx')];
  expect(problemOf(log, [], { crashedWithinMs: 30_000 })?.fix.fix).toContain("add 'a b' to manage, and 'tx' to transactions");
});

it('does not blame a crash on the handshakes of another application', () => {
  const other = ['app-other age 21', CLOSED.replace('totals', 'other')];
  expect(problemOf(handshakes([9, 3]), other, { crashedWithinMs: 30_000 })).toBeNull();
  expect(problemOf(handshakes([9]), other, { crashedWithinMs: 30_000, failure: 'Java heap space' })?.kind).toBe('no-tls');
});

it('names all the groups of a listener with retry topics at once', () => {
  const groups = ['a', 'a-1', 'a-2', 'a-3', 'a-dlt'];
  const problem = problemOf([...groups.map((name) => denied(5, 'DESCRIBE', 'Group', name)), denied(5, 'WRITE', 'Topic', 'b')]);
  expect(problem?.message).toBe("may not use the consumer groups 'a', 'a-1', 'a-2', 'a-3', 'a-dlt', or write the topic 'b'");
  expect(problem?.fix.fix).toContain("add 'a', 'a-1', 'a-2', 'a-3', 'a-dlt' to groups, and 'b' to write");
});

it('suggests a prefix for a name that the client generates', () => {
  const id = '0b9e6c1a-7f52-4d0e-9a41-3c5d8e2f6b70';
  const log = [denied(5, 'DESCRIBE', 'Group', `anonymous.${id}`), denied(5, 'DESCRIBE', 'TransactionalId', `totals-${id}-1`)];
  expect(problemOf(log)?.fix.fix).toContain("add 'anonymous.*' to groups, and 'totals-*' to transactions");
});

it.each<[string, readonly string[], readonly string[]]>([
  ['librdkafka', ['KafkaError{code=MSG_SIZE_TOO_LARGE,val=10}', 'KafkaError{code=_MSG_TIMED_OUT,val=-192}'], ['too-large', 'timed-out']],
  ['Java', ['RecordTooLargeException: The request', 'TimeoutException: Expiring 3 record(s) for a-0'], ['too-large', 'timed-out']],
  [
    'a fenced producer',
    ['ProducerFencedException: There is a newer producer', 'KafkaError{FATAL,code=_FENCED,val=-144}'],
    ['fenced', 'fenced'],
  ],
  ['an earlier process', ['MessageSizeTooLargeError', 'fams-ops: starting the application'], []],
  ['a web server', ['413 Request Entity Too Large', 'upstream timed out'], []],
])('finds the failed writes in the log of %s', (_, lines, causes) => {
  const logged = lines.map((line) => `app-totals write 1970-01-01T00:01:00.000Z ${line}`);
  const { outputs } = parseOutputs(['now 90', 'app-totals age 20', ...logged].join('\n'));
  expect(outputs.get('totals')).toMatchObject({ failedWrites: causes.map((cause) => ({ cause, ageMs: 30_000 })), lines: [] });
});

it.each<[string, readonly string[], readonly string[]]>([
  ['librdkafka', ['str="Subscribed topic not available: order: Broker: Unknown topic or partition"'], ['order']],
  ['Java', ['correlation id 3 : {a.b=UNKNOWN_TOPIC_OR_PARTITION, c=LEADER_NOT_AVAILABLE, d-1=UNKNOWN_TOPIC_OR_PARTITION}'], ['a.b', 'd-1']],
  ['kafka-python', ['ERROR:kafka.cluster:Topic order not found in cluster metadata'], ['order']],
  ['an earlier process', ['Topic order not found in cluster metadata', 'TIME fams-ops: starting the application'], []],
  ['an unknown partition', ['Received unknown topic or partition error in fetch for partition orders-3'], []],
])('finds the unknown topics in the log of %s', (_, lines, topics) => {
  const { outputs } = parseOutputs(['app-totals age 20', ...lines.map((line) => `app-totals topic ${line}`)].join('\n'));
  expect(outputs.get('totals')).toMatchObject({ unknownTopics: topics, lines: [] });
});
