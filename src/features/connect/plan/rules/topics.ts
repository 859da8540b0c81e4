// Rules for the topics that a connector reads and writes.
import { stateTopicsOf } from '../../model/plugin-clients.js';
import { formatList } from '../../../../util/text.js';
import type { Cluster } from '../../../../model/cluster.js';
import type { Connector } from '../../model/settings.js';
import {
  DEAD_LETTER_KEY,
  deadLetterBytesOf,
  isReservedTopic,
  isTopicName,
  largestInputBytes,
  ownTopicsOf,
} from '../../model/connector-topics.js';
import type { SourceOutput, PluginTopic } from '../../model/plugins/family.js';
import { keepsTopics, profileOf } from '../../model/plugins/registry.js';
import { covers, userAclsOf } from '../../model/principals.js';
import { severityOf, type ConnectorProblem, type ConnectorRule, type RuleInputs } from './rule.js';
import { listIn } from '../../model/config-values.js';
import { isSink, selectedTopics } from '../../model/connector-type.js';

/** Whether a topic can match both a pattern of `patterns` and `wanted`. Each is a name, or a prefix that ends with `*`. */
const overlaps = (patterns: readonly string[], wanted: string): boolean =>
  patterns.some(
    (pattern) => covers([pattern.toLowerCase()], wanted.toLowerCase()) || covers([wanted.toLowerCase()], pattern.toLowerCase()),
  );

/** Null if the config does not tell where a source writes. Connect has no standard key for that, but many plugins use one of these. */
function outputOf({ config }: Connector): SourceOutput | null {
  if (!keepsTopics(config)) return null;
  const profile = profileOf(config);
  if (profile !== undefined) return profile.output?.(config) ?? null;
  const key = ['topic', 'kafka.topic'].find((one) => isTopicName(config[one] ?? ''));
  return key === undefined ? null : { key, topics: [config[key] ?? ''] };
}

/** Null if the topics of the cluster are unknown. */
const knownTopics = ({ cluster, topics }: RuleInputs): readonly string[] | null =>
  topics && [...new Set([...topics, ...cluster.topics.map(({ name }) => name)])];

const createsTopicsOnUse = ({ hosts }: Cluster): boolean =>
  hosts.some(({ settings }) => settings.kafka?.config['auto.create.topics.enable'] === 'true');

/** A stopped connector can wait for a topic, as it does before a restore. */
const severityOfMissing = ({ state }: Connector, otherwise: ConnectorProblem['severity']): ConnectorProblem['severity'] =>
  state === 'stopped' ? 'warning' : otherwise;

export const sourceTopics: ConnectorRule = (connector, inputs) => {
  const output = isSink(connector) ? null : outputOf(connector);
  if (output === null) return [];
  const { key, topics } = output;
  const user = connector.user ?? '';
  const { write, manage = [] } = userAclsOf(connector, inputs.cluster);
  // Several keys make up the name of a topic.
  const severity = Object.keys(connector.config).some((one) => severityOf(connector, one, inputs) === 'error') ? 'error' : 'warning';
  const denied = topics.filter((topic) => !overlaps([...write, ...manage], topic));
  if (denied.length > 0) {
    const message = `user ${user} may not write topic ${formatList(denied)}`;
    // A topic that exists shows that the source has something to write to it.
    const isInUse = connector.state !== 'stopped' && denied.some((topic) => inputs.topics?.includes(topic) === true);
    return [{ key, message, hint: "Add it to the user's manage list.", severity: isInUse ? 'error' : severity }];
  }
  const known = knownTopics(inputs);
  const missing = topics.filter((topic) => known !== null && !overlaps([...known, ...manage], topic));
  if (missing.length === 0) return [];
  const message = `topic ${formatList(missing)} does not exist, and user ${user} may not create it`;
  const hint = "Declare it under topics, or add it to the user's manage list.";
  const hasOtherCreator = missing.every((topic) => creatorOf(topic, inputs) !== null);
  return [{ key, message, hint, severity: hasOtherCreator ? 'warning' : severityOfMissing(connector, severity) }];
};

/** The possible creator of a missing, undeclared topic, or null. `fams-ops` stands for a source connector or the mirror. */
function creatorOf(topic: string, { cluster, isCreatedByFeature }: RuleInputs): 'fams-ops' | 'application' | null {
  const sources = (cluster.connect?.connectors ?? []).filter((one) => !isSink(one));
  const mayCreate = sources.filter((source) => covers(userAclsOf(source, cluster).manage ?? [], topic));
  if (mayCreate.some((source) => overlaps(outputOf(source)?.topics ?? ['*'], topic))) return 'fams-ops';
  if (isCreatedByFeature(topic, cluster)) return 'fams-ops';
  const applications = cluster.users.filter(({ name }) => !mayCreate.some(({ user }) => user === name));
  const isOpen = cluster.access !== 'closed' || createsTopicsOnUse(cluster);
  return isOpen || applications.some(({ manage = [] }) => covers(manage, topic)) ? 'application' : null;
}

export const missingSinkTopics: ConnectorRule = (connector, inputs) => {
  const known = knownTopics(inputs);
  if (!isSink(connector) || known === null) return [];
  const key = 'topics';
  return listIn(connector.config[key]).flatMap((topic): readonly ConnectorProblem[] => {
    const creator = !isTopicName(topic) || known.includes(topic) ? 'fams-ops' : creatorOf(topic, inputs);
    if (creator === 'fams-ops') return [];
    const hint = 'Correct the name, or declare the topic under topics.';
    if (creator === 'application')
      return [{ key, message: `topic ${topic} does not exist until an application creates it`, hint, severity: 'warning' }];
    const message = `topic ${topic} does not exist, and nothing in the inventory creates it`;
    return [{ key, message, hint, severity: severityOfMissing(connector, severityOf(connector, key, inputs)) }];
  });
};

/** A consumer is not told of a topic that it may not describe, so the sink would leave it out without an error. */
export const unreadableSinkTopics: ConnectorRule = (connector, inputs) => {
  const key = 'topics.regex';
  const pattern = connector.config[key];
  if (!isSink(connector) || pattern === undefined) return [];
  const { cluster } = inputs;
  const { read, manage = [] } = userAclsOf(connector, cluster);
  const readable = [...read, ...manage];
  const outputs = (cluster.connect?.connectors ?? []).flatMap((one) => (isSink(one) ? [] : (outputOf(one)?.topics ?? [])));
  const candidates = [...(knownTopics(inputs) ?? []), ...outputs].filter((topic) => isTopicName(topic) && !isReservedTopic(topic));
  const denied = selectedTopics(connector, [...new Set(candidates)]).filter((topic) => !covers(readable, topic));
  // The text that every match starts with. A quantifier takes back the character before it.
  const start = pattern.includes('|') ? '' : (/^\^?((?:(?:[\w-]|\\\.)(?![*?{]))*)/.exec(pattern)?.[1] ?? '').replaceAll('\\', '');
  const topics = denied.length > 0 ? denied : overlaps(readable, `${start}*`) ? [] : [`${start}*`];
  if (topics.length === 0) return [];
  const message = `selects topic ${formatList(topics)}, which user ${connector.user ?? ''} may not read`;
  const hint = "Add it to the user's read list, or narrow the pattern.";
  return [{ key, message, hint, severity: severityOf(connector, key, inputs) }];
};

export const deadLetterTopic: ConnectorRule = (connector, inputs) => {
  const key = DEAD_LETTER_KEY;
  const bytes = deadLetterBytesOf(connector, inputs.cluster);
  const isTolerant = connector.config['errors.tolerance']?.trim().toLowerCase() === 'all';
  if (bytes === undefined) {
    const message = 'drops bad records, and a plugin that reads this key itself may drop more than is counted';
    const isUnknownSink = isSink(connector) && profileOf(connector.config) === undefined;
    return isTolerant && isUnknownSink ? [{ key: 'errors.tolerance', message, hint: `Set ${key}.`, severity: 'warning' }] : [];
  }
  const problems: ConnectorProblem[] = [];
  if (!isTolerant)
    problems.push({
      key,
      message: 'does not keep a bad record from failing the task',
      hint: 'Set errors.tolerance: all.',
      severity: 'warning',
    });
  const largest = largestInputBytes(connector, inputs.cluster);
  if (bytes < largest) {
    const message = `accepts records of ${bytes} bytes, but the topics of the sink accept ${largest}. A larger bad record would be lost`;
    problems.push({ key, message, hint: 'Remove max.message.bytes from its entry under topics.', severity: 'warning' });
  }
  return problems;
};

export const expiringState: ConnectorRule = (connector, inputs) =>
  ownTopicsOf(connector).flatMap(({ name, key, use }) => {
    const config = inputs.cluster.topics.find((topic) => topic.name === name)?.config ?? {};
    const isUnlimited = (value = '-1'): boolean => Number(value) < 0 || Number(value) > Number.MAX_SAFE_INTEGER;
    const limits = [
      ...['retention.ms', 'retention.bytes'].filter((one) => !isUnlimited(config[one])),
      ...(config['cleanup.policy']?.includes('compact') === true ? ['cleanup.policy'] : []),
    ];
    if (use !== 'state' || limits.length === 0) return [];
    const message = `needs every record of topic ${name} whenever it restarts`;
    return [
      { key, message, hint: `Remove ${formatList(limits)} from its entry under topics.`, severity: severityOf(connector, key, inputs) },
    ];
  });

/** The state topics that the deployed connector has used, and that were deleted or purged. */
export function lostStateOf(
  connector: Connector,
  { deployed, topics, purgedTopics = [] }: Pick<RuleInputs, 'deployed' | 'topics' | 'purgedTopics'>,
): readonly PluginTopic[] {
  const before = deployed?.find(({ name }) => name === connector.name);
  const used = before === undefined ? [] : stateTopicsOf(before).map(({ name }) => name);
  return ownTopicsOf(connector).filter(
    ({ name, use, isRebuilt }) =>
      use === 'state' && isRebuilt !== true && used.includes(name) && (topics?.includes(name) === false || purgedTopics.includes(name)),
  );
}

/** An empty topic in its place would hide the loss until the task's next start. */
export const lostState: ConnectorRule = (connector, inputs) =>
  (inputs.withOffsets?.includes(connector.name) === true ? lostStateOf(connector, inputs) : []).map(({ name, key }) => ({
    key,
    message: `cannot continue from its offsets, because the records of topic ${name} have been deleted`,
    hint: `Delete the topic if it exists, and run "fams-ops restore DIR --topics ${name}". Without a backup, run "fams-ops connectors reset ${connector.name}". It copies everything again once provision has created the topic.`,
    severity: 'error',
  }));
