// Why an application cannot use Kafka. Its client would retry for minutes or for ever, so the logs are consulted.
import { isRepartitionTopic } from '../../../model/queries/topics.js';
import type { Cluster, Host } from '../../../model/cluster.js';
import { coversAcl, requiredAclsOf } from '../../../model/queries/acls.js';
import { changes, conditional, ops, remedy } from '../../../model/checks/remedy.js';
import type { Remedy } from '../../../model/check.js';
import { escapeInvisibleChars, formatList } from '../../../util/text.js';
import { principalOf } from './principals.js';
import { usesSpark, type Application } from './settings.js';
import { clientPortKey } from '../../../kafka/index.js';
import { sparkGenerationOf } from '../../streaming/index.js';

export interface Denial {
  readonly principal: string;
  readonly on: 'group' | 'topic' | 'transactions';
  readonly operation: 'describe' | 'read' | 'write' | 'create';
  readonly name: string;
  readonly ageMs: number;
}

interface RefusedConnection {
  readonly client: string;
  readonly ageMs: number;
}

/** From the logs of the brokers and controllers. */
export interface Refusals {
  readonly denials: readonly Denial[];
  readonly handshakes: readonly RefusedConnection[];
  /** Requests with an API version that Kafka no longer supports. */
  readonly oldRequests: readonly (RefusedConnection & { readonly request: string })[];
}

export interface ProgramOutput {
  readonly ageMs: number;
  /** Set if it has logged nothing for minutes, so that its lines may be from an earlier outage. */
  readonly isQuiet?: true;
  /** About connections, since its last start. */
  readonly lines: readonly string[];
  /** The topics that its client has not found since its last start. They may exist by now. */
  readonly unknownTopics: readonly string[];
  /** Since its last start. */
  readonly failedWrites: readonly FailedWrite[];
}

export interface FailedWrite {
  readonly cause: 'too-large' | 'timed-out' | 'fenced';
  readonly ageMs: number;
}

export interface HostOutputs {
  /** The inventory may have only a name. */
  readonly addresses: readonly string[];
  /** Of all applications on the host, by name. */
  readonly outputs: ReadonlyMap<string, ProgramOutput>;
}

export interface AccessEvidence extends HostOutputs {
  readonly refusals: Refusals;
  /** Set if the application has crashed within this time. What is harmless for a running one may then be the cause. */
  readonly crashedWithinMs?: number;
  readonly failure?: string;
  readonly isRolledBack?: boolean;
}

export interface AccessProblem {
  /** `was-denied`: the inventory allows it by now, but some clients give up at their first denial. */
  readonly kind: 'denied' | 'was-denied' | 'no-tls' | 'too-old' | 'wrong-address';
  /** Completes `Application NAME`. */
  readonly message: string;
  readonly fix: Remedy;
}

interface Subject {
  readonly application: Application;
  readonly cluster: Cluster;
  readonly host: Host;
}

const RECENT_MS = 60_000;

/** What Java's client, librdkafka, kafkajs and the Python clients log when a TLS listener closes their connection. */
const CLOSED_BY_BROKER =
  /in-flight API_VERSIONS|Bootstrap broker .* disconnected|state APIVERSION_QUERY|requesting ApiVersion|Closed connection|socket disconnected|Connection at .* closed|SSL handshake failed/;

/** Java's client takes a TLS alert for the length of a response of 350 MB. */
const FAILS_WITHOUT_TLS = /Java heap space|available brokers|NoBrokersAvailable|Closed connection|EOF/;

const CONNECTION_FAILED =
  /Connection refused|ECONNREFUSED|ENOTFOUND|EAI_AGAIN|could not be established|(Failed to|Couldn't) resolve|no such host|Connect call failed|dial tcp: lookup/i;

/** The defaults of examples and Compose files. */
const EXAMPLE_ADDRESS = /(?<![\w.-])(localhost|\[?::1\]?|127\.0\.0\.1|kafka[\w-]{0,20}|broker[\w-]{0,20}):\d?909[2-9]\b/;

export function findAccessProblem(subject: Subject, evidence: AccessEvidence): AccessProblem | null {
  const own = evidence.outputs.get(subject.application.name);
  if (own === undefined) return null;
  return (
    findDenial(subject, evidence, own) ??
    findWrongAddress(subject, own) ??
    findOldClient(subject, evidence, own) ??
    findMissingTls(subject, evidence, own)
  );
}

function findDenial(
  { application, cluster, host }: Subject,
  { refusals, crashedWithinMs, isRolledBack = false }: AccessEvidence,
  own: ProgramOutput,
): AccessProblem | null {
  const principal = principalOf(application, cluster, host);
  const acls = requiredAclsOf(principal);
  // Clients try to create topics that exist, and the launcher describes the topics of Spark's sources on other clusters.
  const isHarmless = ({ on, operation, name }: Denial): boolean =>
    (operation === 'create' && !isStreamsTopic(name)) || (on === 'topic' && usesSpark(application));
  const denials = refusals.denials
    .filter((one) => one.principal === principal.name && one.ageMs < (crashedWithinMs ?? own.ageMs))
    // The launcher polls this group until the host has its assignment.
    .filter((one) => !(one.on === 'group' && one.name === application.name) && (crashedWithinMs !== undefined || !isHarmless(one)));
  const missing = denials.filter((one) => !acls.some((acl) => coversAcl(acl, { ...one, user: principal.name, pattern: 'exactly' })));
  const restart = conditional(changes('fams-ops restart', application.name));
  if (denials.length === 0) return null;
  if (missing.length === 0) {
    // Its next run tries again.
    if (application.everyMs !== null && crashedWithinMs === undefined) return null;
    const fix = remedy`Some clients give up at a denial. Run ${ops.provision} to apply the ACLs, then ${restart}.`;
    return { kind: 'was-denied', message: `was not allowed to ${describeDenials(denials)}`, fix };
  }
  const additions = namesBy(missing.map(withGeneratedPartAsWildcard), keyOf)
    .map(([key, names]) => `${formatList(names, MAX_LISTED)} to ${key}`)
    .join(', and ');
  // Setting the key replaces its default.
  const groups = cluster.users.find(({ name }) => name === application.user)?.groups ?? [];
  const kept =
    groups.length > 0 && missing.some(({ on }) => on === 'group') ? `, and keep its groups '${groups.join("', '")}' in that list` : '';
  const again = crashedWithinMs === undefined && !isRolledBack ? restart : conditional(ops.launch);
  const fix = remedy`In the user ${application.user ?? `of ${application.name}`}, add ${additions}${kept}. Then run ${conditional(ops.provision)} and ${again}.`;
  return { kind: 'denied', message: `may not ${describeDenials(missing)}`, fix };
}

/** Spring's retry topics have a group each. Whatever is left out costs the user another round of provision and restart. */
const MAX_LISTED = 12;

function namesBy(denials: readonly Denial[], label: (denial: Denial) => string): readonly (readonly [string, readonly string[]])[] {
  return [...new Set(denials.map(label))].map((key) => [key, [...new Set(denials.filter((one) => label(one) === key).map(quoted))]]);
}

const quoted = ({ name }: Denial): string => `'${escapeInvisibleChars(name)}'`;

const describeDenials = (denials: readonly Denial[]): string =>
  namesBy(denials, actionOf)
    .map(([action, names]) => `${action}${names.length === 1 ? '' : 's'} ${formatList(names, MAX_LISTED)}`)
    .join(', or ');

const actionOf = ({ on, operation }: Denial): string =>
  on === 'topic' ? `${operation} the topic` : `use the ${on === 'group' ? 'consumer group' : 'transactional id'}`;

const UUID_SUFFIX = /(?<=.)[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}.*$/;

/** Kafka Streams and Spring put a random UUID into transactional ids and groups, so an ACL for the whole name would not last. */
const withGeneratedPartAsWildcard = (denial: Denial): Denial =>
  denial.on === 'topic' ? denial : { ...denial, name: denial.name.replace(UUID_SUFFIX, '*') };

/** Kafka Streams creates these itself, and only if they do not exist. */
export const isStreamsTopic = (name: string): boolean => name.endsWith('-changelog') || isRepartitionTopic(name);

function keyOf({ on, operation, name }: Denial): string {
  if (on !== 'topic') return on === 'group' ? 'groups' : on;
  if (operation === 'create' || isStreamsTopic(name)) return 'manage';
  return operation === 'describe' ? 'read or write' : operation;
}

function findWrongAddress({ application, cluster }: Subject, { lines }: ProgramOutput): AccessProblem | null {
  const isOurs = (name: string): boolean =>
    cluster.hosts.some(
      ({ address, advertise }) => [address, advertise?.host].includes(name) || (name === 'localhost' && address === '127.0.0.1'),
    );
  const [address] = lines.flatMap((line) => {
    const [found, name = ''] = (CONNECTION_FAILED.test(line) ? EXAMPLE_ADDRESS.exec(line) : null) ?? [];
    return found === undefined || isOurs(name) ? [] : [found];
  });
  if (address === undefined) return findClosedListener(application, cluster, lines);
  return {
    kind: 'wrong-address',
    message: `connects to ${address}, where no broker of this cluster listens`,
    fix: connectionRemedy(application),
  };
}

/** Kafka's usual port is that of the plaintext listener, which a closed cluster does not have. */
function findClosedListener(application: Application, cluster: Cluster, lines: readonly string[]): AccessProblem | null {
  if (cluster.access !== 'closed' || sparkGenerationOf(cluster).hasLegacyClient) return null;
  const failed = lines.filter((line) => CONNECTION_FAILED.test(line)).map((line): readonly string[] => line.match(/[\w.-]+/g) ?? []);
  for (const { address, settings } of cluster.hosts) {
    const port = settings.kafka?.ports[clientPortKey('open')];
    if (port !== undefined && failed.some((words) => words.includes(address) && words.includes(String(port))))
      return { kind: 'no-tls', message: `connects without TLS to ${address}:${port}, which is closed`, fix: connectionRemedy(application) };
  }
  return null;
}

/**
 * A broker logs only the address. The application is blamed if its own log agrees, or if the failures began with it and with no other.
 * @returns whom to name in the message; null if it is not to blame
 */
function culpritOf(
  connections: readonly RefusedConnection[],
  { application, host }: Subject,
  { addresses, outputs, crashedWithinMs, failure = '' }: AccessEvidence,
  own: ProgramOutput,
): string | null {
  const ages = connections.filter(({ client }) => [host.address, ...addresses].includes(client)).map(({ ageMs }) => ageMs);
  const startMs = crashedWithinMs ?? own.ageMs;
  const countBetween = (from: number, to: number): number => ages.filter((age) => age >= from && age < to).length;
  const isScheduled = application.everyMs !== null;
  if (countBetween(-RECENT_MS, isScheduled ? startMs : Math.min(startMs, RECENT_MS)) < (crashedWithinMs === undefined ? 2 : 1)) return null;
  const hasOtherSuspect = [...outputs.values()].some((other) => other !== own && Math.abs(other.ageMs - startMs) < RECENT_MS);
  const hasBegunWithIt = countBetween(startMs, startMs + RECENT_MS / 3) === 0 && countBetween(startMs - RECENT_MS, startMs) > 0;
  const isCertain =
    FAILS_WITHOUT_TLS.test(failure) ||
    ((isScheduled || own.isQuiet !== true) && own.lines.some((line) => CLOSED_BY_BROKER.test(line))) ||
    (hasBegunWithIt && !hasOtherSuspect);
  const hasOtherCulprit = [...outputs.values()].some(
    (other) => other.isQuiet !== true && other.lines.some((line) => CLOSED_BY_BROKER.test(line)),
  );
  if (!isCertain && (crashedWithinMs === undefined || hasOtherCulprit)) return null;
  return isCertain ? '' : 'or another program on its host ';
}

function findOldClient(subject: Subject, evidence: AccessEvidence, own: ProgramOutput): AccessProblem | null {
  const { oldRequests } = evidence.refusals;
  const culprit = culpritOf(oldRequests, subject, evidence, own);
  if (culprit === null) return null;
  const { request = '' } = oldRequests.findLast(({ client }) => [subject.host.address, ...evidence.addresses].includes(client)) ?? {};
  const fix = remedy`Upgrade its Kafka client, or set the broker version in its config to 2.1 or later. Then run ${conditional(ops.launch)}.`;
  return { kind: 'too-old', message: `${culprit}sends ${request} requests, which Kafka 4 no longer supports`, fix };
}

function findMissingTls(subject: Subject, evidence: AccessEvidence, own: ProgramOutput): AccessProblem | null {
  const culprit = culpritOf(evidence.refusals.handshakes, subject, evidence, own);
  if (culprit === null) return null;
  const { failure = '' } = evidence;
  const message = `${culprit}connects to the brokers without TLS, or without the cluster's CA and its certificate${failure.includes('heap space') ? ', which makes a Java client run out of memory' : ''}`;
  return { kind: 'no-tls', message, fix: connectionRemedy(subject.application) };
}

const PEM_FILES =
  'FAMS_OPS_KAFKA_BROKERS, and TLS with the PEM files in FAMS_OPS_KAFKA_CA_FILE, FAMS_OPS_KAFKA_CERT_FILE and FAMS_OPS_KAFKA_KEY_FILE';

const CONNECTION_ADVICE = {
  pyspark:
    "Import json and os, and replace its option kafka.bootstrap.servers with .options(**json.load(open(os.environ['FAMS_OPS_KAFKA_OPTIONS'])))",
  'spark-jar': 'Give its Kafka sources and sinks the options in the JSON file that FAMS_OPS_KAFKA_OPTIONS names',
  java: "Have it load the file that FAMS_OPS_KAFKA_PROPERTIES names. For Spring Boot, only add env: { SPRING_CONFIG_ADDITIONAL_LOCATION: '${FAMS_OPS_KAFKA_SPRING}' } to the inventory",
  python: `Give confluent-kafka the settings json.load(open(os.environ['FAMS_OPS_KAFKA_CONFIG'])). Give another client ${PEM_FILES}`,
  command: `Give its client ${PEM_FILES}. A configurable program can get them in args or env, as in '\${FAMS_OPS_KAFKA_BROKERS}'`,
} as const;

const connectionRemedy = ({ program }: Application): Remedy =>
  remedy`${CONNECTION_ADVICE[program.kind]}. Then run ${conditional(ops.launch)}.`;
