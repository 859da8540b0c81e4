// Adds the SCRAM placeholders to a cluster whose passwords an earlier release has set or deleted, before a node replays its metadata log.
import type { CredentialsAndAcls } from '../../model/acls.js';
import { actionHead, componentsRestartedBy, type Action, type Stage } from '../../model/plan/action.js';
import { KAFKA_COMPONENT, placedInstancesOf, quorumComponent } from '../../model/queries/instances.js';
import { missingPlaceholdersOf, removedPasswordUsersOf } from '../../model/queries/scram-placeholders.js';
import type { ObservedCluster } from '../../model/resolved.js';
import { formatList } from '../../util/text.js';

/** A stop counts, because nothing can be added to a stopped cluster before its next start. */
export function startsOrStopsNodes(stages: readonly Stage[], { resolved }: ObservedCluster): boolean {
  const nodes: readonly string[] = [KAFKA_COMPONENT, quorumComponent(resolved.specs)];
  const componentsOf = (action: Action): readonly string[] =>
    ['service-start', 'service-stop', 'segments-restart'].includes(action.kind) ? [action.component] : componentsRestartedBy(action);
  return stages.some(({ actions }) => actions.flatMap(componentsOf).some((component) => nodes.includes(component)));
}

/** Without a restart, only a recorded removal is a reason: a crash or a reboot would replay it too. */
export function placeholderStages(
  security: CredentialsAndAcls,
  isRestart: boolean,
  { resolved, facts }: ObservedCluster,
): readonly Stage[] {
  const isAtRisk = removedPasswordUsersOf(security).length > 0 || (isRestart && security.credentials.length > 0);
  const users = isAtRisk ? missingPlaceholdersOf(security) : [];
  const host = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => facts.has(instance.host.name))?.instance.host.name;
  if (users.length === 0 || host === undefined) return [];
  const summary = `add SCRAM credentials without a password (${formatList(users, 3)}), so that Kafka loses no password when a node restarts`;
  const action: Action = { ...actionHead(host, KAFKA_COMPONENT, 'scram-placeholders'), summary, users };
  return [{ id: 'scram-placeholders', title: 'Protect the passwords', actions: [action], width: 'all', ignoresLimit: true, after: [] }];
}
