import type { InitResult } from '../flows/init.js';
import { differenceLines } from '../inventory/adopt/survey.js';
import { pluralize } from '../util/text.js';

export function initText({ path, source }: InitResult): string {
  if (source === undefined) return `Created ${path}. Review it: it describes the whole cluster.`;
  const { topics, users, bootstrapServer, isComplete, differences } = source;
  return [
    `Created ${path} with ${pluralize(topics, 'topic')} and ${pluralize(users, 'user')} of ${bootstrapServer}.`,
    ...(isComplete ? [] : ['It is partial, because some of the cluster could not be read.']),
    ...(differences.length === 0
      ? []
      : ['', 'Differences from the old cluster, which the file lists too:', ...differences.flatMap(differenceLines), '']),
  ].join('\n');
}
