// The words for each kind of impact, worst first, and whether it is worth waking somebody.
import { CLUSTER_FINDING_TARGET } from '../../model/checks/check.js';
import type { ClientImpactKind, ImpactKind, RiskKind, WorkloadImpactKind } from '../../model/impact.js';
import { applicationNameOf, isApplication } from '../../model/queries/applications.js';
import { isInternalTopicName } from '../../model/queries/topics.js';
import { pluralize } from '../../util/text.js';

const MAX_NAMES = 3;

export interface Wording {
  readonly isUrgent: boolean;
  /** @param targets of the findings */
  readonly text: (targets: readonly string[]) => string;
}

const urgent = (text: Wording['text']): Wording => ({ isUrgent: true, text });
const minor = (text: Wording['text']): Wording => ({ isUrgent: false, text });

const unique = (names: readonly string[]): readonly string[] => [...new Set(names)];

/** `a`, `a and b`, `a, b, c and 4 more` */
function listOf(names: readonly string[], max = MAX_NAMES, more = (count: number): string => `${count} more`): string {
  const items = names.length > max ? [...names.slice(0, max), more(names.length - max)] : names;
  return [items.slice(0, -1).join(', '), ...items.slice(-1)].filter(Boolean).join(' and ');
}

/** `a is down`, `a and b are down` */
export const are = (names: readonly string[], state: string): string => `${listOf(names)} ${names.length === 1 ? 'is' : 'are'} ${state}`;

/** Internal topics are only counted, unless no other is affected. */
function topics(targets: readonly string[]): string {
  const names = unique(targets.map((target) => target.replace(/^topic |\/\d+$/, ''))).toSorted();
  const own = names.filter((name) => !isInternalTopicName(name));
  const shown = Math.max(1, Math.min(own.length, MAX_NAMES));
  return listOf(unique([...own, ...names]), shown, (count) => pluralize(count, 'more topic'));
}

const hosts = (targets: readonly string[]): string => listOf(unique(targets.map((target) => target.split('/')[0] ?? '')));
const components = (targets: readonly string[]): readonly string[] => unique(targets.flatMap((target) => target.split('/')[1] ?? []));

/** Words one or several things of a kind. Without names, as for a finding about a host, it is all of them. */
const named =
  (noun: string, namesOf: (targets: readonly string[]) => readonly string[]) =>
  (one: string, several: string): Wording['text'] =>
  (targets) => {
    const names = unique(namesOf(targets));
    if (names.length === 0) return `the ${noun}s ${several}`;
    return names.length === 1 ? `${noun} ${listOf(names)} ${one}` : `${noun}s ${listOf(names)} ${several}`;
  };

const after =
  (prefix: string) =>
  (targets: readonly string[]): readonly string[] =>
    targets.flatMap((target) => (target.startsWith(prefix) ? [target.slice(prefix.length)] : []));

const applications = named('application', (targets) => [
  ...components(targets).filter(isApplication).map(applicationNameOf),
  ...after('application ')(targets),
]);
const connectors = named('connector', after('connector '));
const users = named('user', (targets) => (targets.includes('User:*') ? [] : ['user ', 'User:'].flatMap((one) => after(one)(targets))));
const groups = named('consumer group', (targets) => targets.map((target) => target.slice(0, target.lastIndexOf('/'))));

const inTopics = (targets: readonly string[]): string => (targets.includes(CLUSTER_FINDING_TARGET) ? '' : ` in ${topics(targets)}`);

export const CLIENT_WORDINGS: Readonly<Record<ClientImpactKind, Wording>> = {
  'kafka-down': urgent(() => 'Kafka is down, so all reads and writes fail'),
  'writes-fail': urgent((targets) => `writes to ${topics(targets)} fail`),
  'test-writes-fail': urgent(() => 'test writes fail, so those of clients may fail too'),
  'writes-rejected': urgent((targets) => `a producer's writes to ${topics(targets)} are rejected`),
  'topic-missing': urgent((targets) => `clients have lost ${topics(targets)}`),
  'records-unreadable': urgent((targets) => `consumers may fail on corrupt records in ${topics(targets)}`),
  'broker-unusable': urgent((targets) => `clients cannot use the broker on ${hosts(targets)}`),
  'logins-fail': urgent(users('cannot log in to every broker', 'cannot log in to every broker')),
  'no-quorum': urgent(() => 'the metadata quorum is lost'),
  'clients-unknown': urgent(() => 'whether clients are affected is unknown'),
  'primary-unknown': urgent(() => 'the primary cannot be read, so its clients may be affected'),
  'clients-unchecked': minor(() => 'whether clients are affected was not checked'),
  'all-unreachable-from-here': minor(() => 'clients on this machine cannot reach any broker'),
  'unreachable-from-here': minor(() => 'clients on this machine cannot reach every broker'),
  'writes-may-fail': minor((targets) => {
    const isOfBrokers = targets.some((target) => target === CLUSTER_FINDING_TARGET || target.includes('/'));
    return `the config of ${isOfBrokers ? 'the brokers' : topics(targets)} may reject some writes`;
  }),
  'client-refused': minor((targets) => `a client at ${listOf(targets)} cannot log in`),
  'access-differs': minor(users('may be refused', 'may be refused')),
};

export const WORKLOAD_WORDINGS: Readonly<Record<WorkloadImpactKind, Wording>> = {
  'application-down': urgent(applications('is down', 'are down')),
  'application-probably-down': urgent(applications('is probably down', 'are probably down')),
  'application-ended': urgent(applications('has ended', 'have ended')),
  'application-cut-off': urgent(
    applications('cannot reach all that it needs on other hosts', 'cannot reach all that they need on other hosts'),
  ),
  'application-stalled': urgent(applications('is stalled', 'are stalled')),
  'application-run-failed': urgent(applications('has failed in its last run', 'have failed in their last runs')),
  'application-denied': urgent(applications('is refused by Kafka', 'are refused by Kafka')),
  'application-cannot-write': urgent(applications('fails to write records', 'fail to write records')),
  'application-loses-state': urgent(applications('is losing its state', 'are losing their state')),
  'connect-down': urgent(() => 'Kafka Connect is down, so no connector runs'),
  'connector-failed': urgent(connectors('has failed', 'have failed')),
  'hot-list-stale': urgent(() => 'the hot list is not updated'),
  'records-missed': urgent(groups('has lost unread records', 'have lost unread records')),
  'records-expire': urgent((targets) => `new records in ${topics(targets)} are deleted at once`),
  'standby-incomplete': urgent((targets) => `the standby is not kept up to date${inTopics(targets)}`),
  'records-lost': minor(() => 'committed records were lost earlier'),
  'topic-recreated': minor((targets) => `the earlier records of ${topics(targets)} were deleted`),
  'application-lacks-state': minor(applications('no longer uses a part of its state', 'no longer use a part of their state')),
  'application-lacks-worker': minor(applications('has lost a worker', 'have lost workers')),
  'application-unreachable': minor(applications('cannot be reached from other hosts', 'cannot be reached from other hosts')),
  'application-reduced': minor((targets) =>
    listOf(
      unique(targets).map((target) => `application ${applicationNameOf(components([target]).join())} works on ${hosts([target])} hosts`),
    ),
  ),
  'application-stopped': minor(applications('is stopped', 'are stopped')),
  'application-elsewhere': minor(applications('is still on its previous host', 'are still on their previous hosts')),
  'application-absent': minor(applications('is not launched', 'are not launched')),
  'application-unstable': minor(applications('is not running steadily', 'are not running steadily')),
  'application-late': minor(applications('is late for its next run', 'are late for their next runs')),
  'application-lacks-topic': minor(applications('uses a topic that does not exist', 'use topics that do not exist')),
  'application-outdated': minor(applications('is not fully updated', 'are not fully updated')),
  'service-stopped': minor((targets) => are(components(targets), `stopped on ${hosts(targets)}`)),
  'service-suspended': minor((targets) => are(components(targets), `suspended on ${hosts(targets)}`)),
  'service-absent': minor((targets) => are(components(targets), `not installed on ${hosts(targets)}`)),
  'hot-list-waits': minor(() => 'the hot list is not updated until Spark runs'),
  'hot-list-late': minor(() => 'the hot list lags behind'),
  'hot-list-input': minor(() => 'the hot list gets no new views'),
  'hot-list-malformed': minor(() => 'the hot list leaves out malformed records'),
  'hot-list-site': minor(() => 'the public hot list is empty or outdated'),
  'connector-stopped': minor(connectors('is not running', 'are not running')),
  'connector-behind': minor(connectors('is stalled or lags behind', 'are stalled or lag behind')),
  'connector-skips': minor(connectors('skips records', 'skip records')),
  'standby-behind': minor((targets) => `the standby lags behind${inTopics(targets)}`),
  'group-shared': urgent(
    groups('loses records to a consumer outside its application', 'lose records to consumers outside their applications'),
  ),
  'group-behind': minor(groups('lags behind', 'lag behind')),
  'application-unknown': minor(applications('is in an unknown state', 'are in an unknown state')),
  'connector-unknown': minor(connectors('is in an unknown state', 'are in an unknown state')),
  'hot-list-unknown': minor(() => 'the hot list is in an unknown state'),
  'standby-unknown': minor(() => "the standby's lag is unknown"),
};

export const RISK_WORDINGS: Readonly<Record<RiskKind, Wording>> = {
  'disk-at-risk': urgent((targets) => `data is at risk on a full or failing disk of ${hosts(targets)}`),
  'data-at-risk': urgent(() => 'data is at risk'),
  'no-spare': minor(() => 'one more failure stops writes'),
};

const WORDINGS: Readonly<Record<ImpactKind, Wording>> = { ...CLIENT_WORDINGS, ...WORKLOAD_WORDINGS, ...RISK_WORDINGS };

export const isUrgentImpact = (kind: ImpactKind): boolean => WORDINGS[kind].isUrgent;
