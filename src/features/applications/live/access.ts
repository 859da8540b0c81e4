// Reads the evidence of an application's access to Kafka from its log and from those of the brokers.
import { loadRemoteScript, requireScriptSuccess } from '../../../hosts/session/scripts.js';
import type { HostName } from '../../../model/cluster.js';
import type { LiveCluster } from '../../../model/live.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../../model/queries/instances.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { sparkGenerationOf } from '../../streaming/index.js';
import {
  findAccessProblem,
  type AccessEvidence,
  type AccessProblem,
  type Denial,
  type FailedWrite,
  type HostOutputs,
  type Refusals,
} from '../model/access.js';
import { findApplication } from '../model/settings.js';
import { clientPortKey, CONTROLLER } from '../../../kafka/index.js';
import { msBetweenLogTimes } from '../../../kafka/live.js';

export const ACCESS_READ_MS = 20_000;

const DENIAL =
  /^(\S+ [\d:]+),.*? Principal = User:(\S+) is Denied operation = (\w+) from host = \S+ on resource = (\w+):LITERAL:(.*) for request = .* rule DefaultDeny$/;
const RESOURCES: Readonly<Record<string, Denial['on']>> = { Group: 'group', Topic: 'topic', TransactionalId: 'transactions' };
const OPERATIONS = ['describe', 'read', 'write', 'create'] as const;
const HANDSHAKE = /^(\S+ [\d:]+),.*? Failed authentication with \S+ \(channelId=\S+:(\d+)-(\S+):\d+-[\d-]+\) \(SSL/;
const OLD_REQUEST = /^(\S+ [\d:]+),.*? Closing socket for \S+:(\d+)-(\S+):\d+-[\d-]+ .*\((\w+)\) and unsupported version (\d+)/;
const START = /^\S+ fams-ops: starting (the application|version \w+)$/;

/** What Java's client, librdkafka and kafka-python log. No broker logs a request for a topic that it lacks. */
const UNKNOWN_TOPIC =
  /[{ ]([\w.-]+)=UNKNOWN_TOPIC_OR_PARTITION|topic not available: ([\w.-]+): Broker: Unknown topic|Topic ([\w.-]+) not (?:found in cluster|present in) metadata/g;

const unknownTopicsIn = (line: string): readonly string[] =>
  [...line.matchAll(UNKNOWN_TOPIC)].flatMap(([, java, librdkafka, other]) => java ?? librdkafka ?? other ?? []);

/** The delivery errors of Java's client, librdkafka, kafkajs and the Python clients. */
const TOO_LARGE = /RecordTooLargeException|MessageSizeTooLarge|M(SG_SIZE|ESSAGE)_TOO_LARGE|Message size too large/;
const TIMED_OUT = /Expiring \d+ record|_MSG_TIMED_OUT|Local: Message timed out/;
const FENCED = /ProducerFencedException|InvalidProducerEpochException|PRODUCER_FENCED|\b_FENCED|fenced by a newer instance/;

function failedWritesIn(line: string, nowMs: number): readonly FailedWrite[] {
  const ageMs = nowMs - Date.parse(line.slice(0, line.indexOf(' ')));
  if (TOO_LARGE.test(line)) return [{ cause: 'too-large', ageMs }];
  if (FENCED.test(line)) return [{ cause: 'fenced', ageMs }];
  return TIMED_OUT.test(line) ? [{ cause: 'timed-out', ageMs }] : [];
}

/** @param ports the listeners that count. kafka.client-listener fails a handshake with another on purpose */
export function parseRefusals(output: string, ports: readonly number[]): Refusals {
  const [now = '', ...lines] = output.split('\n');
  return {
    denials: lines.flatMap((line) => {
      const [, time = '', principal = '', verb = '', resource = '', name = ''] = DENIAL.exec(line) ?? [];
      const on = Object.hasOwn(RESOURCES, resource) ? RESOURCES[resource] : undefined;
      const operation = OPERATIONS.find((one) => one === verb.toLowerCase());
      return on === undefined || operation === undefined ? [] : [{ principal, on, operation, name, ageMs: msBetweenLogTimes(time, now) }];
    }),
    handshakes: lines.flatMap((line) => {
      const [, time = '', port, client = ''] = HANDSHAKE.exec(line) ?? [];
      return ports.includes(Number(port)) ? [{ client, ageMs: msBetweenLogTimes(time, now) }] : [];
    }),
    oldRequests: lines.flatMap((line) => {
      const [, time = '', port, client = '', api = '', version = ''] = OLD_REQUEST.exec(line) ?? [];
      return ports.includes(Number(port)) ? [{ client, ageMs: msBetweenLogTimes(time, now), request: `${api} v${version}` }] : [];
    }),
  };
}

export function parseOutputs(output: string): HostOutputs {
  const outputs = new Map<
    string,
    { readonly ageMs: number; isQuiet?: true; lines: string[]; unknownTopics: string[]; failedWrites: FailedWrite[] }
  >();
  const nowMs = Number(/^now (\d+)$/m.exec(output)?.[1]) * 1000;
  for (const [, name = '', key, text = ''] of output.matchAll(/(?<=^|\n)app-(\S+) (age|line|quiet|topic|write) ([^\n]*)/g)) {
    const own = outputs.get(name);
    if (key === 'age') outputs.set(name, { ageMs: Number(text) * 1000, lines: [], unknownTopics: [], failedWrites: [] });
    else if (own !== undefined && key === 'quiet') own.isQuiet = true;
    else if (own !== undefined && key === 'topic')
      own.unknownTopics = START.test(text) ? [] : [...own.unknownTopics, ...unknownTopicsIn(text)];
    else if (own !== undefined && key === 'write')
      own.failedWrites = START.test(text) ? [] : [...own.failedWrites, ...failedWritesIn(text, nowMs)];
    else if (own !== undefined && START.test(text)) own.lines = [];
    else own?.lines.push(text);
  }
  return { outputs, addresses: output.split('\n').flatMap((line) => /^address (\S+)$/.exec(line)?.[1] ?? []) };
}

async function run(
  live: LiveCluster,
  host: HostName,
  script: 'application-output' | 'application-refusals',
  argument: string,
): Promise<string> {
  const session = live.session(host);
  const outcome = await session.run(loadRemoteScript(script), [argument], { deadlineMs: ACCESS_READ_MS, signal: live.signal });
  return requireScriptSuccess(session, outcome, 'search its logs').stdout;
}

export const readOutputs = async ({ instance, layout }: PlacedInstance, live: LiveCluster): Promise<HostOutputs> =>
  parseOutputs(await run(live, instance.host.name, 'application-output', layout.service.base));

/** Asks the nodes that can be reached. A controller logs the denials of what a broker forwards to it. Kafka 0.8 refuses nobody. */
export async function readRefusals(resolved: ResolvedCluster, live: LiveCluster): Promise<Refusals> {
  const { hasLegacyClient, brokerPort } = sparkGenerationOf(resolved.cluster);
  const nodes = (hasLegacyClient ? [] : [KAFKA_COMPONENT, CONTROLLER])
    .flatMap((component) => placedInstancesOf(resolved, component))
    .filter(({ instance }) => live.isReachable(instance.host.name));
  const all = await Promise.all(
    nodes.map(async ({ instance: { host, settings }, layout }) =>
      parseRefusals(
        await run(live, host.name, 'application-refusals', layout.service.logs[0] ?? ''),
        [clientPortKey(resolved.cluster.access), brokerPort].flatMap((port) => settings.ports[port] ?? []),
      ),
    ),
  );
  return {
    denials: all.flatMap(({ denials }) => denials),
    handshakes: all.flatMap(({ handshakes }) => handshakes),
    oldRequests: all.flatMap(({ oldRequests }) => oldRequests),
  };
}

/** Null also if a log cannot be read, which must not end a launch. application.access then says that it could not look. */
export async function readAccessProblem(
  placed: PlacedInstance,
  resolved: ResolvedCluster,
  live: LiveCluster,
  situation: Pick<AccessEvidence, 'crashedWithinMs' | 'failure' | 'isRolledBack'> = {},
): Promise<AccessProblem | null> {
  const { cluster } = resolved;
  const application = findApplication(cluster, placed.instance.component);
  const [refusals, outputs] = await Promise.allSettled([readRefusals(resolved, live), readOutputs(placed, live)]);
  if (application === undefined || refusals.status === 'rejected' || outputs.status === 'rejected') return null;
  const evidence = { refusals: refusals.value, ...outputs.value, ...situation };
  return findAccessProblem({ application, cluster, host: placed.instance.host }, evidence);
}
