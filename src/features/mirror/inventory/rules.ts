// Rules for `mirror`, as far as they can be checked without the other cluster.
import { resolve } from 'node:path';
import { MIRROR_NAME, isSelectedTopic } from '../model/names.js';
import { CONNECT } from '../../connect/model/names.js';
import { hasWorkers, declaredConnectorsOf } from '../model/connect.js';
import type { FeatureRuleContext } from '../../../inventory/feature-context.js';

export function checkMirror({ cluster, problems, hostsValid }: FeatureRuleContext): void {
  const { mirror, access, users, file } = cluster;
  if (mirror === undefined) return;
  if (!hasWorkers(cluster) && hostsValid)
    problems.keyError(
      ['mirror'],
      'needs Kafka 4 and a host with the connect role',
      'Add connect to the roles of one or more hosts, in both clusters.',
    );
  else if (access !== 'closed')
    problems.error(
      ['access'],
      'must be closed with mirror',
      'Set access: closed. No ACL can block the writes of an unauthenticated client.',
    );
  if (cluster.hosts.some(({ settings }) => (settings[CONNECT]?.config['exactly.once.source.support'] ?? 'enabled') !== 'enabled'))
    problems.keyError(
      ['mirror'],
      'needs exactly.once.source.support: enabled',
      'Remove that key from connect.config. The mirror would copy records twice.',
    );
  if (resolve(mirror.from) === resolve(file))
    problems.error(['mirror', 'from'], 'is this inventory', 'Name the inventory of the cluster to copy.');
  for (const [i, topic] of mirror.topics.entries())
    if (!isSelectedTopic(topic.replace(/\*$/, 'x'), [topic]))
      problems.error(
        ['mirror', 'topics', i],
        'selects only internal topics, which are never mirrored',
        topic.startsWith('.')
          ? "An entry is a topic name or a prefix, not a regular expression. Use '*' for all topics."
          : 'Remove this entry.',
      );
  for (const [i, { name }] of users.entries())
    if (name === MIRROR_NAME)
      problems.error(['users', i, 'name'], 'is the name of the user that the mirror creates', 'Choose another name.');
  for (const [i, { name }] of declaredConnectorsOf(cluster).entries())
    if (name.startsWith(MIRROR_NAME))
      problems.error(['connect', 'connectors', i, 'name'], 'is reserved for the mirror', 'Choose another name.');
}
