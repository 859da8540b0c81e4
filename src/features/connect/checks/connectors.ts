// connect.connectors: the connectors on the workers match the inventory.
import { formatList } from '../../../util/text.js';
import { asDrift, check, CLUSTER_FINDING_TARGET, ok, okFindingWithAdvice, warn } from '../../../model/checks/check.js';
import { conditional, destroys, ops, remedy } from '../../../model/checks/remedy.js';
import type { Finding } from '../../../model/check.js';
import type { Cluster } from '../../../model/cluster.js';
import { reportedTargetState, type DeployedConnector } from '../model/admin.js';
import { changedKeys, isManagedConnector, renderConnectorConfig } from '../model/connector-config.js';
import { connectorFilesSource, connectorsSource } from '../live/sources.js';
import { CONNECT } from '../model/names.js';
import { planSecretFiles, type FilesByWorker } from '../model/secret-files.js';
import type { Connector } from '../model/settings.js';
import { featureConnectorOf } from '../model/feature-connectors.js';

const NOT_RUNNING = 'not-running';

export const connectConnectors = check({
  id: 'connect.connectors',
  title: 'Connectors match the inventory',
  needs: { state: connectorsSource, files: connectorFilesSource },
  of: CONNECT,
  disturbedBy: ['failover'],
  impact: ({ value }) => (value === NOT_RUNNING ? 'connector-stopped' : null),
  explain:
    'Compares the config and the state of each connector with the inventory, and checks that every worker has its secrets. The values ' +
    'of secrets are compared only by "fams-ops plan". A connector that was removed from the inventory is a warning. One that fams-ops ' +
    'did not create is a note.',
  judge: ({ state: { connectors }, files }, { cluster }) => {
    const declared = cluster.connect?.connectors ?? [];
    const findings = [
      ...declared.map((one) => asDrift(judgeDeclared(one, connectors, files, cluster), { connect: cluster.connect })),
      ...connectors.filter(({ name }) => !declared.some((one) => one.name === name)).map(judgeUndeclared),
    ];
    return findings.length > 0 ? findings : [ok(CLUSTER_FINDING_TARGET, 0, 'there are no connectors')];
  },
});

function judgeDeclared(connector: Connector, all: readonly DeployedConnector[], files: FilesByWorker, cluster: Cluster): Finding {
  const target = `connector ${connector.name}`;
  const fix = remedy`Review the differences with ${ops.plan}, then run ${ops.provision} to fix them.`;
  const deployed = all.find(({ name }) => name === connector.name);
  if (deployed === undefined) return warn(target, null, 'does not exist', fix);
  const secrets = planSecretFiles(connector, deployed.config, files, {});
  const keys = changedKeys(
    deployed.config,
    renderConnectorConfig(connector, new Map(secrets.map(({ key, file }) => [key, file])), cluster, all),
  );
  const state = reportedTargetState(deployed);
  const problems = [
    ...(keys.length === 0 ? [] : [`differs from the inventory in ${formatList(keys)}`]),
    ...(state === connector.state ? [] : [`is ${state}, but the inventory specifies ${connector.state}`]),
    ...secrets.flatMap(({ key, missingOn }) =>
      missingOn.length === 0 ? [] : [`the secret ${key} is missing on ${formatList(missingOn)}`],
    ),
  ];
  const value = connector.state === 'running' && state !== 'running' ? NOT_RUNNING : problems.length;
  return problems.length === 0 ? ok(target, 0, 'matches the inventory') : warn(target, value, problems.join('; '), fix);
}

function judgeUndeclared(connector: DeployedConnector): Finding {
  const target = `connector ${connector.name}`;
  const feature = featureConnectorOf(connector.name)?.feature;
  if (feature !== undefined) return ok(target, 0, `belongs to the ${feature}; see the ${feature} checks`);
  if (!isManagedConnector(connector))
    return okFindingWithAdvice(target, null, 'was created outside the inventory', 'To manage it, add it to connect.connectors.');
  const remove = conditional(destroys('fams-ops provision --remove-connector', connector.name));
  return asDrift(warn(target, null, 'is no longer in the inventory', remedy`Remove it with ${remove}, or add it back to the inventory.`));
}
