// Rules for plugins and connectors, as far as they can be checked without a worker.
import { nearestName } from '../../../errors/nearest.js';
import type { KeyPath } from '../../../inventory/text/path.js';
import { CONNECT, CONNECT_TOPICS, DEFAULT_CONNECT_VERSION } from '../model/names.js';
import { connectionSettings } from '../model/plugin-clients.js';
import { covers, userAclsOf } from '../model/principals.js';
import { isPlainSecret, looksLikeSecret } from '../model/plain-secrets.js';
import { isReservedTopic, isTopicName, requestedTopicsOf } from '../model/connector-topics.js';
import type { Connector, ConnectPlugin } from '../model/settings.js';
import { reasonKeyIsManaged } from '../model/connector-config.js';
import type { FeatureRuleContext } from '../../../inventory/feature-context.js';
import { isSink } from '../model/connector-type.js';

export function checkConnect(context: FeatureRuleContext): void {
  const { cluster, specs, source, problems, hostsValid } = context;
  if (cluster.connect === undefined) {
    const isUnused = hostsValid && specs.some(({ name }) => name === CONNECT) && source.has([CONNECT]);
    if (isUnused) problems.keyError([CONNECT], 'needs a host with the connect role', 'Add connect to the roles of one or more hosts.');
    return;
  }
  const { version, plugins, connectors } = cluster.connect;
  checkVersion(version, context);
  for (const [i, plugin] of plugins.entries()) checkPlugin(plugin, [CONNECT, 'plugins', i], context);
  for (const [i, connector] of connectors.entries()) {
    const path = [CONNECT, 'connectors', i];
    const first = connectors.findIndex(({ name }) => name === connector.name);
    if (first < i)
      problems.error(
        [...path, 'name'],
        `duplicates the name of ${problems.label('connect', 'connectors', first).replace(/^connect\./, '')}`,
        'Give each connector a unique name.',
      );
    checkConfig(connector, path, context);
    checkKafkaClients(connector, path, context);
    checkOwnTopics(connector, path, context);
    if (hasValidUser(connector, path, context)) checkTopicAccess(connector, path, context);
  }
  checkConfigTopicIsClosed(context);
  checkWorkerSecrets(context);
}

/** The extension in jobs/connect relies on log messages and internals of Connect and MirrorMaker, which a minor release may change. */
function checkVersion(version: string, { problems }: FeatureRuleContext): void {
  const minorOf = (release: string): number => Number(release.split('.')[1]);
  if (minorOf(version) > minorOf(DEFAULT_CONNECT_VERSION))
    problems.warning(
      [CONNECT, 'version'],
      `Kafka Connect ${version} has not been tested with this fams-ops, so lost records may go unreported and a mirror may fail`,
      `Use ${DEFAULT_CONNECT_VERSION}, which also works with newer brokers, or update fams-ops.`,
    );
}

function checkPlugin(plugin: ConnectPlugin, path: KeyPath, { cluster, problems }: FeatureRuleContext): void {
  const first = cluster.connect?.plugins.find(({ name }) => name === plugin.name);
  if (first !== plugin)
    problems.error(path, `is a second plugin named ${plugin.name}`, 'List one version of each plugin, or give this one a name.');
  for (const [i, { kind, location, sha256 }] of plugin.sources.entries()) {
    const at = i === 0 ? path : [...path, 'extra', i - 1];
    if (kind === 'url' && sha256 === null) problems.error(at, 'is downloaded without a checksum', 'Use { source: URL, sha256: CHECKSUM }.');
    if (kind === 'maven' && sha256 !== null)
      problems.error([...at, 'sha256'], 'does not apply to Maven coordinates', 'Remove this key: a lock file records their checksums.');
    if (kind === 'maven' && /:(LATEST|RELEASE|[^:]*-SNAPSHOT)(:|$)/.test(location))
      problems.error(at, 'has no fixed version', 'Use a released version, or the path of your own build.');
  }
}

/** It is part of a file name. */
const SECRET_KEY = /^\w[\w.-]{0,149}$/;

function checkConfig({ config, secretsEnv, secretFiles }: Connector, path: KeyPath, { problems, cluster }: FeatureRuleContext): void {
  if ((config['connector.class'] ?? '').trim() === '')
    problems.error([...path, 'config'], 'has no connector.class', "Add the class name from the plugin's documentation.");
  for (const [field, keys] of Object.entries({ config, secretsEnv, secretFiles }))
    for (const key of Object.keys(keys)) {
      const reason = reasonKeyIsManaged(key);
      if (reason !== null) problems.keyError([...path, field, key], 'cannot be set in the inventory', `Remove this line: ${reason}.`);
    }
  for (const [key, value] of Object.entries(config))
    if (isPlainSecret(key, value))
      problems.keyError(
        [...path, 'config', key],
        'has a secret, which Connect would store in a topic',
        `Move it to secretsEnv: { ${key}: VARIABLE }.`,
      );
  for (const [key, file] of Object.entries(secretFiles))
    if (file === cluster.envFile?.path)
      problems.error(
        [...path, 'secretFiles', key],
        'is the envFile, which is never uploaded',
        'Name its variable under secretsEnv instead.',
      );
  for (const [field, secrets] of Object.entries({ secretsEnv, secretFiles }))
    for (const key of Object.keys(secrets)) {
      const at = [...path, field, key];
      const other = Object.hasOwn(config, key) ? 'config' : secrets === secretFiles && Object.hasOwn(secretsEnv, key) ? 'secretsEnv' : null;
      if (!SECRET_KEY.test(key)) problems.keyError(at, 'is not a valid key for a secret', 'Use up to 150 letters, digits and . _ -.');
      else if (other !== null) problems.keyError(at, `is also set under ${other}`, 'Remove one of the two.');
    }
}

function checkKafkaClients(connector: Connector, path: KeyPath, { problems }: FeatureRuleContext): void {
  const { name, kafkaClients, config, secretsEnv, secretFiles } = connector;
  for (const [i, prefix] of kafkaClients.entries()) {
    const keys = Object.keys(connectionSettings(name, prefix));
    if (keys.some((key) => reasonKeyIsManaged(key) !== null))
      problems.error([...path, 'kafkaClients', i], 'is a client of Connect, not of the plugin', 'Remove it: fams-ops connects it anyway.');
    for (const [field, values] of Object.entries({ config, secretsEnv, secretFiles }))
      for (const key of keys.filter((one) => Object.hasOwn(values, one)))
        problems.keyError([...path, field, key], 'is set by kafkaClients', 'Remove this line.');
  }
}

/** fams-ops neither creates such a topic nor grants its ACLs. */
function checkOwnTopics(connector: Connector, path: KeyPath, { cluster, problems }: FeatureRuleContext): void {
  const { write, manage = [] } = userAclsOf(connector, cluster);
  for (const { name, key } of requestedTopicsOf(connector)) {
    const at = [...path, 'config', key];
    if (isReservedTopic(name) && !covers([...write, ...manage], name))
      problems.error(at, `topic ${name} is reserved for the cluster itself`, 'Choose another name.');
    else if (!isTopicName(name) && !name.includes('${'))
      problems.warning(at, 'does not give a valid topic name', 'Use up to 249 letters, digits and . _ -.');
  }
}

/** The workers' config file is not kept secret. */
function checkWorkerSecrets({ cluster, problems, source }: FeatureRuleContext): void {
  for (const [i, { settings }] of cluster.hosts.entries())
    for (const [key, value] of Object.entries(settings[CONNECT]?.config ?? {})) {
      const ofHost = ['hosts', i, CONNECT, 'config', key];
      const hint = 'Set it under secretsEnv of each connector that needs it.';
      if (looksLikeSecret(key, value))
        problems.warning(source.has(ofHost) ? ofHost : [CONNECT, 'config', key], 'looks like a secret', hint);
    }
}

function hasValidUser({ user }: Connector, path: KeyPath, { cluster, problems }: FeatureRuleContext): boolean {
  const names = cluster.users.map(({ name }) => name);
  if (user === null ? cluster.access === 'open' : names.includes(user)) return true;
  const guess = user === null ? undefined : nearestName(user, names);
  if (user === null) problems.error(path, 'has no user', 'Set user to the entry of users whose ACLs the connector gets.');
  else
    problems.error(
      [...path, 'user'],
      'is not in users',
      guess === undefined ? 'Add the user with the topics of this connector.' : `Did you mean "${guess}"?`,
    );
  return false;
}

/** Connect has no standard key for the topics of a source, and a transformation can route records elsewhere. */
function checkTopicAccess(connector: Connector, path: KeyPath, { cluster, problems }: FeatureRuleContext): void {
  const { config, user } = connector;
  const { read, write, manage = [] } = userAclsOf(connector, cluster);
  const [readable, writable] = [read.concat(manage), write.concat(manage)];
  const deny = (key: string, access: 'read' | 'write', topic: string, list: string = access): void =>
    problems.error(
      [...path, 'config', key],
      `user ${user ?? ''} may not ${access} topic ${topic}`,
      `Add '${topic}' to the user's ${list} list.`,
    );
  const requireAccess = (key: string, access: 'read' | 'write'): void => {
    const topics = (config[key] ?? '').split(',').flatMap((topic) => (/^[\w.-]+$/.test(topic.trim()) ? [topic.trim()] : []));
    const denied = topics.find((topic) => !covers(access === 'read' ? readable : writable, topic));
    if (denied !== undefined) deny(key, access, denied);
  };
  const prefix = config['topic.prefix'];
  const needed = isSink(connector) ? readable : writable;
  if (needed.length === 0) {
    const [access, type] = isSink(connector) ? ['read', 'sink'] : ['write', 'source'];
    problems.error(
      [...path, 'user'],
      `may not ${access} any topic`,
      `Add the topics of this ${type} to the user's ${access} or manage list.`,
    );
  } else if (isSink(connector)) {
    requireAccess('topics', 'read');
  } else if (config['transforms'] === undefined) {
    for (const key of ['topic', 'kafka.topic']) requireAccess(key, 'write');
    if (prefix !== undefined && !covers(writable, prefix) && !writable.some((pattern) => pattern.startsWith(prefix)))
      deny('topic.prefix', 'write', `${prefix}*`, 'manage');
  }
}

/** A record in the config topic creates a connector, which runs as the cluster's OS user. */
function checkConfigTopicIsClosed({ cluster, problems }: FeatureRuleContext): void {
  const risk = `may write to ${CONNECT_TOPICS.configs}, and so run code on the Connect workers`;
  if (cluster.access !== 'closed') problems.warning(['access'], `unauthenticated clients ${risk}`, 'Set access: closed.');
  for (const [i, { name, write, manage = [] }] of cluster.users.entries())
    if (covers([...write, ...manage], CONNECT_TOPICS.configs))
      problems.warning(['users', i], `user ${name} ${risk}`, 'Use a narrower topic prefix.');
}
