// Combines topics that failed for the same reason into one error.
import { formatList } from '../../util/text.js';
import { AppError } from '../../errors/app-error.js';
import type { HostName } from '../../model/cluster.js';

export interface TopicProblem {
  readonly topic: string;
  readonly why: string;
  readonly todo: string;
}

export function errorsByTopic(problems: readonly TopicProblem[], host: HostName): ReadonlyMap<string, AppError> {
  const byReason = new Map<string, TopicProblem[]>();
  for (const problem of problems) {
    const key = JSON.stringify([problem.why, problem.todo]);
    const group = byReason.get(key);
    if (group === undefined) byReason.set(key, [problem]);
    else group.push(problem);
  }
  return new Map(
    [...byReason.values()].flatMap((group) => {
      const error = errorOf(group, host);
      return group.map(({ topic }) => [topic, error] as const);
    }),
  );
}

function errorOf(group: readonly TopicProblem[], host: HostName): AppError {
  const names = group.map(({ topic }) => topic);
  const [{ why, todo } = { why: '', todo: '' }] = group;
  const subject = names.length === 1 ? `Topic ${names.join()} does` : `${names.length} topics (${formatList(names, 3)}) do`;
  return new AppError('TOPIC_FAILED', `${subject} not match the inventory: ${why}.`, { where: { host }, todo: [todo] });
}
