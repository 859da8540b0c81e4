// Reviews the config changes of deployed connectors for effects that users do not expect.
import { AppError } from '../../../errors/app-error.js';
import type { Cluster } from '../../../model/cluster.js';
import type { DeployedConnector } from '../model/admin.js';
import { isSink } from '../model/connector-type.js';
import { sinkGroupOf, SINK_GROUP_KEY } from '../model/names.js';
import { stateTopicsOf } from '../model/plugin-clients.js';
import type { ChangeWarning } from '../model/plugins/family.js';
import { profileOf } from '../model/plugins/registry.js';
import type { Connector } from '../model/settings.js';

export interface ChangeReview {
  readonly warnings: readonly string[];
  /** The changes after which a connector cannot continue where it is. */
  readonly detaching: readonly AppError[];
}

export function reviewChanges({ connect, file }: Cluster, deployed: readonly DeployedConnector[]): ChangeReview {
  const all = (connect?.connectors ?? []).flatMap((connector) => {
    const before = deployed.find(({ name }) => name === connector.name);
    const changes = before === undefined ? [] : changesOf(before, connector);
    // The change of a failed connector is likely to be the way back.
    const hasFailed = before?.tasks.some(({ state }) => state === 'FAILED') === true;
    return changes.flatMap((change) =>
      Object.hasOwn(connector.secretsEnv, change.key) || (hasFailed && change.detaches) ? [] : [{ connector, ...change }],
    );
  });
  return {
    warnings: all.map(({ connector, key, message, hint }) => `warning: connector ${connector.name}: ${key}: ${message}. ${hint}`),
    detaching: all
      .filter(({ detaches }) => detaches)
      .map(
        ({ connector: { name, position, positions }, key, message, hint }) =>
          new AppError('RISK_REFUSED', `With another ${key}, connector ${name} cannot continue where it is: ${message}.`, {
            where: { file, ...(positions[key] ?? position) },
            todo: [hint, 'To change it anyway, add --allow data-loss.'],
          }),
      ),
  };
}

function changesOf(before: DeployedConnector, after: Connector): readonly ChangeWarning[] {
  const keep = { hint: 'Keep the previous value.', detaches: true };
  const movesGroup = isSink(after) && sinkGroupOf(before) !== sinkGroupOf(after);
  const renamed = stateTopicsOf(before).filter((old) =>
    stateTopicsOf(after).some(({ key, name, isRebuilt }) => key === old.key && name !== old.name && isRebuilt !== true),
  );
  return [
    ...(movesGroup ? [{ key: SINK_GROUP_KEY, message: `its offsets stay with group ${sinkGroupOf(before)}`, ...keep }] : []),
    ...renamed.map(({ key, name }) => ({ key, message: `its state stays in topic ${name}`, ...keep })),
    ...(profileOf(after.config)?.changeWarnings?.(before.config, after.config) ?? []),
  ];
}
