// The sections of an inventory that come from an existing cluster.
import type { AdoptedSections } from '../init.js';
import type { GrantKey } from './grants.js';
import { differenceLines, type ClusterSurvey, type Difference } from './survey.js';
import { adoptTopics, type AdoptedTopics } from './topics.js';
import { adoptUsers, type AdoptedUser } from './users.js';
import { configValueText, flowList, flowScalar, listItemLines, sizeText, type Field } from './yaml-text.js';

export interface Adoption extends AdoptedSections {
  readonly counts: { readonly topics: number; readonly users: number };
  readonly differences: readonly Difference[];
}

const configFields = (config: Readonly<Record<string, string>>): readonly Field[] =>
  Object.entries(config).map(([key, value]) => [key, configValueText(key, value)]);

const mappingField = (key: string, fields: readonly Field[]): readonly Field[] => (fields.length === 0 ? [] : [[key, fields]]);

const topicLines = ({ name, partitions, replicationFactor, config }: AdoptedTopics['topics'][number]): readonly string[] =>
  listItemLines([
    ['name', flowScalar(name)],
    ['partitions', String(partitions)],
    ['replicationFactor', String(replicationFactor)],
    ...mappingField('config', configFields(config)),
  ]);

function userLines({ name, subject, grants: { names }, quota, isPending }: AdoptedUser): readonly string[] {
  const list = (key: string, of: GrantKey): readonly Field[] => (names(of).length === 0 ? [] : [[key, flowList(names(of))]]);
  const cluster: readonly Field[] = names('describedCluster').length === 0 ? [] : [['cluster', 'true']];
  // Without the key, a user that reads would get groups named after it.
  const groups: readonly Field[] =
    [...names('read'), ...names('manage'), ...names('groups')].length === 0 ? [] : [['groups', flowList(names('groups'))]];
  const certificate: readonly Field[] = subject === null ? [] : [['certificate', flowScalar(subject)]];
  const lines = listItemLines([
    ['name', flowScalar(name)],
    ...certificate,
    ...(['read', 'write', 'manage'] as const).flatMap((key) => list(key, key)),
    ...groups,
    ...list('transactions', 'transactions'),
    ...mappingField('describe', [...list('topics', 'describedTopics'), ...list('groups', 'describedGroups'), ...cluster]),
    ...mappingField(
      'quota',
      Object.entries(quota).map(([key, rate]) => [key, sizeText(rate).replace(/^\d{1,3}$/, '$&B')]),
    ),
  ]);
  return isPending ? lines.map((line) => `  # ${line.slice(2)}`) : lines;
}

export function adoptCluster(survey: ClusterSurvey, brokers: number, version: string): Adoption {
  const { topics, brokerConfig, ...ofTopics } = adoptTopics(survey, brokers, version);
  const { users, ...ofUsers } = adoptUsers(
    survey,
    topics.map(({ name }) => name),
  );
  const differences = [...survey.unread, ...ofUsers.differences, ...ofTopics.differences];
  const declared = users.filter(({ isPending }) => !isPending).length;
  return {
    counts: { topics: topics.length, users: declared },
    differences,
    comment:
      differences.length === 0
        ? []
        : ['Differences from the old cluster:', ...differences.flatMap(differenceLines)].map((line) => `# ${line}`),
    brokerConfig: Object.entries(brokerConfig).map(([key, value]) => `${key}: ${configValueText(key, value)}`),
    topics: topics.flatMap(topicLines),
    users: [
      '# Passwords cannot be read from a cluster. Get a new one with "fams-ops client-config --user NAME", or supply the old one with passwordEnv.',
      '# Super users have no ACLs, and so are not listed.',
      declared === 0 ? '# users:' : 'users:',
      ...users.flatMap(userLines),
    ],
  };
}
