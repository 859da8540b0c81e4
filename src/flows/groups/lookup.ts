// Pure: resolves the group and topic that the user named, and refuses changes while the group has active consumers.
import { isGroupActive, lastOffsetCommitTime } from '../../model/queries/group-activity.js';
import { escapeInvisibleChars, pluralize, formatList } from '../../util/text.js';
import type { GroupsWithOffsets } from '../../kafka/live.js';
import { AppError } from '../../errors/app-error.js';
import { nearestName } from '../../errors/nearest.js';
import type { ObservedGroup } from './summary.js';

/** `name` may be raw or escaped. @throws AppError USAGE with a suggestion; NOT_READY if the group may be among the unreadable ones */
export function requireGroup(name: string, { groups, missing }: GroupsWithOffsets): ObservedGroup {
  const group = groups.find((one) => one.name === name) ?? groups.find((one) => escapeInvisibleChars(one.name) === name);
  if (group !== undefined) return group;
  const names = groups.map((one) => escapeInvisibleChars(one.name));
  const suggestion = nearestName(name.trim(), names);
  if (missing.length > 0) {
    const message = `Consumer group "${escapeInvisibleChars(name)}" was not found, but some groups could not be read. ${missing.join(' ')}`;
    const hint = suggestion === undefined ? [] : [`Did you mean "${suggestion}"?`];
    throw new AppError('NOT_READY', message, { todo: [...hint, 'Run "fams-ops verify" to find the cause.'] });
  }
  throw new AppError('USAGE', `Consumer group "${escapeInvisibleChars(name)}" does not exist.`, {
    todo: [suggestion === undefined ? 'Run "fams-ops groups" to list the groups.' : `Did you mean "${suggestion}"?`],
  });
}

/** A null `topic` selects the group's only topic. @throws AppError USAGE if there is not exactly one, or `topic` was not consumed */
export function resolveGroupTopic({ name, partitions, left }: ObservedGroup, topic: string | null): string {
  const topics = [...new Set([...partitions, ...left].map((partition) => partition.topic))];
  const [only] = topics;
  if (topic === null) {
    if (only !== undefined && topics.length === 1) return only;
    const consumed = topics.length === 0 ? 'no topics yet' : `${pluralize(topics.length, 'topic')}: ${formatList(topics)}`;
    const todo = only === undefined ? [] : [`Choose one, for example: --topic ${only}.`];
    throw new AppError('USAGE', `Group ${name} has consumed ${consumed}.`, { todo });
  }
  if (topics.includes(topic)) return topic;
  const suggestion = nearestName(topic, topics);
  const hint =
    suggestion === undefined ? `Topics consumed by the group: ${formatList(topics) || 'none yet'}.` : `Did you mean "${suggestion}"?`;
  throw new AppError('USAGE', `Group ${name} has not consumed topic "${topic}".`, { todo: [hint] });
}

/** @param topic null for all topics. @throws AppError RISK_REFUSED, because an active consumer would overwrite the changed offsets */
export function refuseActiveConsumers(group: ObservedGroup, topic: string | null, now: number): void {
  const { members, partitions } = group;
  const name = escapeInvisibleChars(group.name);
  const isAssigned = partitions.some((partition) => partition.topic === topic && partition.owner !== null);
  const consumers = members?.filter(({ topics }) => topic === null || (topics?.includes(topic) ?? isAssigned)) ?? [];
  if (consumers.length > 0) {
    const hosts = [...new Set(consumers.map(({ id, host }) => host ?? id))];
    const message = `Group ${name} has ${pluralize(consumers.length, 'active consumer')} on ${formatList(hosts)}. Nothing was changed.`;
    throw new AppError('RISK_REFUSED', message, {
      todo: [
        `Stop the ${consumers.length === 1 ? 'consumer' : 'consumers'}, then try again. A running consumer would overwrite the offsets.`,
        'A killed consumer remains a group member until its session times out.',
      ],
    });
  }
  const last = lastOffsetCommitTime(group, now);
  // If `standalone` is set, the caller watches for further commits instead, because a single recent commit may be an offset reset.
  if (members === null && group.standalone === undefined && isGroupActive(group, now) === true && last !== null) {
    const seconds = Math.max(0, Math.round((now - last) / 1000));
    throw new AppError('RISK_REFUSED', `A client committed offsets for group ${name} ${seconds} s ago. Nothing was changed.`, {
      todo: [`Stop all clients that use group id ${name}, wait five minutes, then try again.`],
    });
  }
}
