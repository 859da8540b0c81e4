// Finds two connectors that use a resource which only one can use.
import { reportedTargetState } from '../../model/admin.js';
import { claimsOf, hasClaimOn } from '../../model/claims.js';
import type { Connector } from '../../model/settings.js';
import type { Claim } from '../../model/plugins/family.js';
import { severityOf, type ConnectorProblem, type ConnectorRule, type RuleInputs } from './rule.js';
import { withSecretKeys } from '../../model/config-values.js';

const isDeployedWith = (connector: Connector, { key }: Claim, inputs: RuleInputs): boolean =>
  severityOf(connector, key, inputs) === 'warning';

/** Reports the new one of two conflicting connectors, or else the later one: the other has the offsets that match the resource. */
export const sharedResources: ConnectorRule = (connector, inputs) => {
  const declared = inputs.cluster.connect?.connectors ?? [];
  const undeclared = (inputs.deployed ?? []).filter(({ name }) => !declared.some((one) => one.name === name));
  return claimsOf(withSecretKeys(connector)).flatMap((claim): readonly ConnectorProblem[] => {
    const { key, resource, ifShared, isExclusive = false } = claim;
    const isDeployed = isDeployedWith(connector, claim, inputs);
    const comesFirst = (other: Connector): boolean =>
      isDeployedWith(other, claim, inputs) === isDeployed ? declared.indexOf(other) < declared.indexOf(connector) : !isDeployed;
    const messageFor = (other: string): string => `connector ${other} also uses the ${resource}, and ${ifShared}`;
    const ownValue = `Set ${key} to a value of its own.`;
    const rival = declared.find((other) => other !== connector && comesFirst(other) && hasClaimOn(withSecretKeys(other), claim));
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
