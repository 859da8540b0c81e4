import { defineClusterDataSource, defineHostDataSource, readableFacts, restartRemedy } from '../../model/checks/check.js';
import { remedy, ops } from '../../model/checks/remedy.js';
import type { BrokerMetadata } from '../../model/observed.js';
import type { CredentialsAndAcls } from '../../model/acls.js';
import type { HostEvidenceSource, EvidenceReadContext } from '../../model/check.js';
import { isApplication } from '../../model/queries/applications.js';
import { instanceOnHost, placedInstancesOf, KAFKA_COMPONENT, desiredBrokerRegistration } from '../../model/queries/instances.js';
import { consoleRoundTrip, createProbeSender } from './generations.js';
import { readClusterTime } from '../../model/checks/cluster-clock.js';
import type { ConsumerGroupsSnapshot } from './consumer-groups.js';
import { readOffsetSamples } from './offset-samples.js';
import { readGroupsWithStalls } from './stalls/read.js';
import { readOpenTransactionsReport, type OpenTransactionsReport } from './transactions.js';
import { probeAdvertisedListeners } from './advertised-listeners.js';
import { probePartitions, probePartitionsWithRetry } from './probe.js';
import { isCompacted } from '../../model/queries/topics.js';
import { isBrokerMetadataCurrent } from '../../model/queries/metadata-drift.js';

const REQUEST_TIMEOUT_MS = 8000;
/** Timeouts for reading the cluster metadata: per quorum member that is tried, and in total. */
const METADATA_ATTEMPT_MS = 7000;
const METADATA_MS = 15_000;
const ADVERTISED_MS = 3000;
const GROUPS_MS = 10_000;
/** Timeout for producing and fetching one probe record. */
const PROBE_MS = 12_000;
/** Timeout for running the console producer and then the console consumer, each of which also has its own timeout. */
const CONSOLE_MS = 100_000;
/** Added to a data source's timeout, so that the request times out first and gives a more specific error. */
const SLACK_MS = 2000;
const MINUTE = 60_000;
/** Minimum interval between the two metadata reads that kafka.steady compares. */
const MIN_REREAD_DELAY_MS = 150;

const QUORUM_FIX = remedy`Fix the metadata quorum first. Run ${ops.status} to see what is down.`;

const BROKERS_FIX = remedy`Check whether any broker is responding: see the kafka.metadata check and ${ops.logs('kafka')}.`;

const readClusterMetadata = ({ resolved, live, createAdmin }: EvidenceReadContext) =>
  createAdmin(resolved, live, METADATA_ATTEMPT_MS).metadata();

export const metadata = defineClusterDataSource({
  id: 'registry',
  what: 'the cluster metadata',
  fix: QUORUM_FIX,
  deadlineMs: METADATA_MS,
  read: readClusterMetadata,
});

/** Null for a release without users and ACLs. */
export const usersAndAclsSource = defineClusterDataSource<CredentialsAndAcls | null>({
  id: 'users',
  what: 'the users and ACLs',
  fix: QUORUM_FIX,
  deadlineMs: METADATA_MS,
  read: async ({ resolved, live, createAdmin }) => (await createAdmin(resolved, live, METADATA_ATTEMPT_MS).users?.read()) ?? null,
});

export const endOfRunMetadataSource = defineClusterDataSource({
  id: 'later',
  what: 'the cluster metadata at the end of the run',
  fix: QUORUM_FIX,
  deadlineMs: METADATA_MS,
  round: 1,
  notBeforeMs: MIN_REREAD_DELAY_MS,
  repeats: metadata,
  read: readClusterMetadata,
});

/** Empty on Kafka 0.8, which does not keep the registrations of stopped nodes. */
export const registeredNodes = defineClusterDataSource({
  id: 'nodes',
  what: 'the registered nodes',
  fix: QUORUM_FIX,
  deadlineMs: METADATA_MS,
  read: ({ resolved, live, createAdmin }) => createAdmin(resolved, live, METADATA_ATTEMPT_MS).registeredNodes(),
});

export const brokerMetadataResponses: HostEvidenceSource<BrokerMetadata> = defineHostDataSource({
  id: 'metadata',
  of: KAFKA_COMPONENT,
  what: "the broker's Metadata response",
  fix: (host) => restartRemedy(KAFKA_COMPONENT, host),
  deadlineMs: REQUEST_TIMEOUT_MS + SLACK_MS,
  read: (host, { resolved, live, createAdmin }) =>
    createAdmin(resolved, live, REQUEST_TIMEOUT_MS).brokerMetadata(
      host,
      desiredBrokerRegistration(instanceOnHost(host, KAFKA_COMPONENT, resolved)).port,
    ),
  // Leadership may have moved between reading the cluster metadata and querying the brokers.
  shouldReread: (evidence) => {
    const clusterMetadata = evidence.cluster(metadata);
    if (!clusterMetadata.ok) return false;
    const responses = [...evidence.hosts(brokerMetadataResponses).values()];
    return responses.some((read) => read.ok && !isBrokerMetadataCurrent(read.value, clusterMetadata.value));
  },
});

/** Produces and fetches one record on every partition of the probe topic. */
export const roundTripProbeSource = defineClusterDataSource({
  id: 'probe',
  maxAgeMs: MINUTE / 2,
  what: 'the round-trip result',
  fix: BROKERS_FIX,
  deadlineMs: 2 * (REQUEST_TIMEOUT_MS + PROBE_MS) + SLACK_MS,
  read: async (context) => {
    const { resolved, live, reachable } = context;
    const send = createProbeSender(resolved, live, PROBE_MS);
    const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(({ instance }) => reachable.includes(instance.host.name));
    return probePartitionsWithRetry(
      await anyMetadata(context),
      () => Promise.any(brokers.map(({ instance }) => brokerMetadataResponses.read(instance.host.name, context))),
      (answer) => probePartitions(resolved, { metadata: answer, reachable }, send),
    );
  },
});

/** The response of the first broker that answers. */
async function anyMetadata(context: EvidenceReadContext): Promise<BrokerMetadata> {
  const answers = [...context.each(brokerMetadataResponses).values()];
  const value = await Promise.any(
    answers.map(async (answer) => {
      const read = await answer;
      if (read.ok) return read.value;
      throw new Error(read.reason);
    }),
  ).catch(() => null);
  if (value !== null) return value;
  const reasons = (await Promise.all(answers)).flatMap((read) => (read.ok ? [] : [read.reason]));
  throw new Error(`no broker is responding: ${reasons[0] ?? 'there are no brokers'}`);
}

/** Direct connections from the local machine to the advertised listeners. */
export const listenerReachabilitySource = defineClusterDataSource({
  id: 'operatorReach',
  maxAgeMs: MINUTE,
  what: 'the reachability of the brokers from this machine',
  fix: QUORUM_FIX,
  deadlineMs: METADATA_MS + ADVERTISED_MS + SLACK_MS,
  read: async (context) =>
    probeAdvertisedListeners(await context.once(metadata), context.resolved, { deadlineMs: ADVERTISED_MS, signal: context.live.signal }),
});

/** On Kafka 0.8, only the groups that register in ZooKeeper. */
export const consumerGroupsSource = defineClusterDataSource<ConsumerGroupsSnapshot>({
  id: 'groups',
  maxAgeMs: MINUTE / 2,
  what: 'the consumer groups',
  fix: QUORUM_FIX,
  deadlineMs: METADATA_MS + GROUPS_MS,
  read: async (context) => {
    const { resolved, live, createAdmin, stateDir } = context;
    const [current, now, facts] = await Promise.all([context.once(metadata), readClusterTime(context), readableFacts(context)]);
    const admin = createAdmin(resolved, live, METADATA_ATTEMPT_MS, current);
    const readSamples = () => readOffsetSamples(resolved, live, '2 hours');
    // On Kafka 0.8, only the Scala consumer registers, and most applications have another client.
    const which = resolved.components.some(isApplication) ? 'recent' : 'registered';
    return {
      ...(await readGroupsWithStalls({ admin, resolved, facts, metadata: current, now, readSamples, stateDir }, which)),
      now,
    };
  },
});

export const openTransactionsSource = defineClusterDataSource<OpenTransactionsReport>({
  id: 'transactions',
  maxAgeMs: MINUTE / 2,
  what: 'the open transactions',
  fix: BROKERS_FIX,
  deadlineMs: METADATA_MS + GROUPS_MS,
  read: async (context) => {
    const { resolved, live, createAdmin } = context;
    const current = await context.once(metadata);
    return readOpenTransactionsReport(createAdmin(resolved, live, METADATA_ATTEMPT_MS, current), current, context);
  },
});

/** Runs last and alone, because the load of its two JVMs would distort the other measurements. */
export const consoleRoundTripSource = defineClusterDataSource({
  id: 'console',
  what: 'the result of the console round trip',
  fix: remedy`Check that bin/kafka-console-producer.sh runs on the hosts, and see ${ops.logs('kafka')}.`,
  deadlineMs: CONSOLE_MS,
  round: 2,
  read: async (context) => {
    const { resolved, live, reachable, topic } = context;
    // The console producer sends no key. On a compacted topic, Kafka 4 rejects such a record, and on 0.8 it kills every log cleaner.
    if (topic !== null) {
      const { topics } = await context.once(metadata);
      if (topics.some(({ name, config, inherited }) => name === topic && isCompacted({ ...inherited, ...config })))
        throw new Error(`${topic} is compacted, and the console producer would send it a record without a key`);
    }
    return consoleRoundTrip(resolved, live, reachable, topic);
  },
});
