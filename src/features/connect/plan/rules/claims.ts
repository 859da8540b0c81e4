// Finds two connectors that use a resource which only one can use.
import { reportedTargetState } from '../../model/admin.js';
import { claimsOf, hasClaimOn } from '../../model/claims.js';
import type { Connector } from '../../model/settings.js';
import { profileOf } from '../../model/plugins/registry.js';
import type { Claim, NamedConfig } from '../../model/plugins/family.js';
import { severityOf, type ConnectorProblem, type ConnectorRule, type RuleInputs } from './rule.js';
import { withSecretKeys } from '../../model/config-values.js';

/** A value that fams-ops derives, such as a server id, claims a resource too. */
function withDefaults(connector: Connector, { cluster }: RuleInputs): NamedConfig {
  const named = withSecretKeys(connector);
  const defaults = profileOf(named.config)?.defaults?.(named, { cluster: cluster.name, earlier: [] });
  return { name: named.name, config: { ...defaults, ...named.config } };
}

const isDeployedWith = (connector: Connector, { key }: Claim, inputs: RuleInputs): boolean =>
  severityOf({ ...connector, config: { ...withDefaults(connector, inputs).config, ...connector.config } }, key, inputs) === 'warning';

/** Reports the new one of two conflicting connectors, or else the later one: the other has the offsets that match the resource. */
export const sharedResources: ConnectorRule = (connector, inputs) => {
  const declared = inputs.cluster.connect?.connectors ?? [];
  const undeclared = (inputs.deployed ?? []).filter(({ name }) => !declared.some((one) => one.name === name));
  return claimsOf(withDefaults(connector, inputs)).flatMap((claim): readonly ConnectorProblem[] => {
    const { key, resource, ifShared, isExclusive = false } = claim;
    const isDeployed = isDeployedWith(connector, claim, inputs);
    const comesFirst = (other: Connector): boolean =>
      isDeployedWith(other, claim, inputs) === isDeployed ? declared.indexOf(other) < declared.indexOf(connector) : !isDeployed;
    const messageFor = (other: string): string => `connector ${other} also uses the ${resource}, and ${ifShared}`;
    const ownValue = `Set ${key} to a value of its own.`;
    const rival = declared.find((other) => other !== connector && comesFirst(other) && hasClaimOn(withDefaults(other, inputs), claim));
    if (rival !== undefined) {
      const works = isDeployed && (!isExclusive || [connector, rival].some(({ state }) => state === 'stopped'));
      const repair = isDeployed ? ` Both may have missed changes: "fams-ops connectors reset" copies everything again.` : '';
      return [{ key, message: messageFor(rival.name), hint: `${ownValue}${repair}`, severity: works ? 'warning' : 'error' }];
    }
    const holder = undeclared.find((other) => !inputs.toRemove.includes(other.name) && hasClaimOn(other, claim));
    if (holder === undefined) return [];
    const hint = `${ownValue} If it replaces ${holder.name}, add --remove-connector ${holder.name}.`;
    const works = isDeployed || reportedTargetState(holder) === 'stopped';
    return [{ key, message: messageFor(holder.name), hint, severity: works ? 'warning' : 'error' }];
  });
};
