// Counts and judges the records that a connector has skipped. Its offsets advance past them, so no other sign shows the loss.
import { pluralize } from '../../../../util/text.js';
import { conditional, ops, remedy } from '../../../../model/checks/remedy.js';
import type { ConnectState, DeployedConnector, TaskActivity } from '../../model/admin.js';
import { DEAD_LETTER_KEY } from '../../model/connector-topics.js';
import { CONNECT } from '../../model/names.js';
import { rootCauseOf } from '../../model/root-cause.js';
import { warning, type Problem } from './problem.js';
import { sumOf } from '../../../../util/collections.js';
import { profileOf } from '../../model/plugins/registry.js';

export const REJECTION_LIMITS = { droppedSeconds: 86_400, deadLettersInARow: 100 };

const RETENTION_FIX = remedy`Fill the gap in its destination from the source or a backup. Raise the retention of its topics above its longest outage.`;

const TRUNCATION_FIX = 'After a TRUNCATE, empty that table in the destination, and reset the source connector.';

export interface Rejections {
  /** Records that reached neither their destination nor the dead letter topic. */
  readonly dropped: number;
  readonly deadLettered: number;
}

/** The connector's activity on all workers that respond, including those on which it no longer runs. */
export const activitiesOf = (name: string, { activity }: ConnectState): readonly TaskActivity[] =>
  [...activity.values()].flatMap((read) => (read.ok ? read.value.filter(({ connector }) => connector === name) : []));

export function countRejections(activities: readonly TaskActivity[]): Rejections {
  const total = (key: keyof Rejections): number => sumOf(activities, ({ rejected }) => rejected?.[key] ?? 0);
  return { dropped: total('dropped'), deadLettered: total('deadLettered') };
}

export function judgeRejections(
  connector: DeployedConnector,
  activities: readonly TaskActivity[],
  limits: typeof REJECTION_LIMITS,
): Problem | null {
  const topic = connector.config[DEAD_LETTER_KEY]?.trim() ?? '';
  const trace = activities.findLast(({ rejection }) => rejection !== null)?.rejection ?? null;
  const cause = trace === null ? '' : `: ${rootCauseOf(trace)}`;
  const drops = activities.flatMap(({ rejected }) => (rejected !== null && rejected.dropped > 0 ? [rejected] : []));
  const ageMs = Math.min(...drops.map(({ droppedAgeMs }) => droppedAgeMs));
  if (ageMs < limits.droppedSeconds * 1000) {
    const count = sumOf(drops, ({ dropped }) => dropped);
    const keep = connector.type === 'sink' ? `Set ${DEAD_LETTER_KEY} to keep such records, and` : 'Set';
    const fix = !/^all$/i.test(connector.config['errors.tolerance']?.trim() ?? '')
      ? remedy`${ops.logs(CONNECT)} has a warning for each record or value that its plugin has dropped. It says why. ${TRUNCATION_FIX}`
      : topic === ''
        ? remedy`${keep} errors.log.enable to see why they fail. Without errors.tolerance, the task stops at a bad record instead.`
        : remedy`Check ${ops.logs(CONNECT)}: records are dropped if topic ${topic} does not accept them, as without an ACL or above its max.message.bytes.`;
    const when = ageMs < 120_000 ? `${Math.round(ageMs / 1000)} s` : `${Math.round(ageMs / 60_000)} minutes`;
    const deleted = sumOf(drops, (one) => one.deleted);
    const missed = `Kafka deleted up to ${pluralize(deleted, 'record')} before it read them`;
    if (deleted === count) return warning(`has skipped records, the last ${when} ago: ${missed}`, RETENTION_FIX);
    const detail = connector.type === 'sink' ? 'that no dead letter topic holds' : 'in whole or in part';
    const skipped = `has skipped ${pluralize(count - deleted, 'record')} ${detail}, the last ${when} ago${cause}`;
    return warning(deleted === 0 ? skipped : `${skipped}; ${missed}`, fix);
  }
  const [silent] = profileOf(connector.config)?.silentSkips?.(connector.config) ?? [];
  if (silent !== undefined)
    return warning(
      `may drop data without a trace, because of its ${silent.key}`,
      remedy`Remove that key, or ${silent.fix} to have the losses counted. Then run ${conditional(ops.provision)}.`,
    );
  const inARow = Math.max(0, ...activities.map(({ records, rejectedInARow }) => (records === null ? 0 : rejectedInARow)));
  if (topic === '' || inARow < limits.deadLettersInARow) return null;
  return warning(
    `has sent its last ${pluralize(inARow, 'record')} to the dead letter topic ${topic}, and none to its destination${cause}`,
    remedy`Check its converters and transformations; errors.log.enable shows why the records fail. Then run ${conditional(ops.provision)}.`,
  );
}
